/** Reports that something on the path of a failing application changed, whatever the wording of its error. */
import {formatReleaseAddress, type ReleaseAddress} from '../../../release/address.ts';
import {formatShortDuration} from '../../../shared/time.ts';
import {buildFix, formatResource} from '../../causes/cause.ts';
import type {Cause, ChangeSearch} from '../../causes/types.ts';
import {findSymptomOf} from '../../evidence/symptoms.ts';
import {buildTriageCommand} from '../../options/options.ts';
import type {Facts, Option} from '../../types.ts';
import {explainFailure} from './explain-failure.ts';

export const offerUpstreamRollback = (facts: Facts, release: ReleaseAddress, to: number): Option =>
	buildFix(
		`Roll back release ${formatReleaseAddress(release)} to revision ${to}`,
		buildTriageCommand(facts, {action: 'rollback', to, release}),
		'Affects every client of that release. If its change was intended, adapt the values of this release instead.',
		'Run another upgrade or rollback of that release.',
	);

/** Relates the change to the start of the failure only if their order is known. */
function formatLead(facts: Facts, client: Cause, leadMs: number | null, age: string | null): string {
	if (leadMs !== null && leadMs >= 1000) {
		return `${formatShortDuration(leadMs / 1000)} before the failure began`;
	}

	const isExact = leadMs !== null && findSymptomOf(facts, client.resource)?.onset?.kind !== 'pod-created';
	return isExact ? 'at about the time that the failure began' : (age ?? 'recently');
}

export function traceToChange(facts: Facts, client: Cause, search: ChangeSearch): Cause | null {
	const blame = search.blameCause(client);
	if (blame.server === undefined) {
		return null;
	}

	const {resource, release, isDirect, leadMs} = blame.server;
	const subject = release === null ? formatResource(resource) : `Release ${formatReleaseAddress(release)}`;
	const target = blame.survivesRollback === null ? (blame.baselines[0]?.revision.revision ?? null) : null;
	const isGuess = blame.changes.every(({confidence}) => confidence === 'cannot-tell');
	const change = `${subject}, which it ${isDirect ? 'calls' : 'depends on'}, changed ${formatLead(facts, client, leadMs, blame.changes[0]?.age ?? null)}`;
	return explainFailure(client, {
		code: 'dependency-changed',
		rule: 'dependency-failed',
		summary: `${client.summary}. ${change}`,
		quote: client.quote,
		unquoted: client.unquoted && `${client.unquoted}. ${change}`,
		blame: release === null ? blame : {...blame, edits: [], baselines: [], values: []},
		fixes: release === null || target === null ? [] : [{...offerUpstreamRollback(facts, release, target), isGuess}],
		avoid: [],
		...(release && {upstream: release}),
	});
}
