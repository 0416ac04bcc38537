/** People open triage because something is wrong. If nothing visible fails, the last upgrade is the best lead. */
import {getLastRevision} from '../../release/history/revisions.ts';
import {describeRevision} from '../blame/entries.ts';
import {getTimeline} from '../evidence/timeline.ts';
import {createReleaseCause} from '../causes/cause.ts';
import {createProblem} from '../link/roots.ts';
import {buildTriageCommand, offerLastGoodRevision, warnAboutHooks} from '../options/options.ts';
import {recommend} from '../recommend/recommend.ts';
import {isRollback} from '../revisions.ts';
import type {Facts, Option, Triage} from '../types.ts';

/** The rollback passes through the recommend stage, which adds its consequences and respects a GitOps owner. */
function offerRollback(facts: Facts): Option | null {
	const cause = createReleaseCause(facts, {
		rule: 'values-changed-alone',
		severity: 'info',
		summary: 'Nothing visible fails',
		meaning: '',
		evidence: [],
		fixes: [offerLastGoodRevision(facts, warnAboutHooks(facts, ['pre-upgrade', 'post-upgrade']))],
	});
	const option = recommend(facts, createProblem(cause), null).options.find(({id}) => id === 'rollback') ?? null;
	// Triage of a working release sends no dry runs, so the command shows the plan instead of running it.
	return option?.request === undefined || option.command === null
		? option
		: {
				...option,
				helmCommand: undefined,
				command: buildTriageCommand(facts, {...option.request, dryRun: true}).command,
			};
}

/** A rollback is left out, because undoing it would restore the revision that someone has just abandoned. */
export function describeLastUpgrade(facts: Facts, {status}: Triage['observed']): Triage['lastUpgrade'] {
	const last = getLastRevision(facts.history);
	if (status === 'failing' || last?.status !== 'deployed' || last.revision === null || isRollback(last)) {
		return null;
	}

	const entry = getTimeline(facts)
		.filter(item => item.source === 'revision')
		.find(({revision}) => revision.revision === last);
	const changes = entry === undefined ? [] : describeRevision(entry).changes;
	return changes.length === 0 ? null : {revision: last.revision, changes, rollback: offerRollback(facts)};
}
