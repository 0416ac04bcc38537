import {deployedRevision, lastRevision} from '../ledger/believed.ts';
import {isPending} from '../ledger/status.ts';
import type {History} from '../ledger/types.ts';
import {timeoutCause} from '../policy/timeout-cause.ts';
import {howHelmEnded} from './helm-error.ts';
import type {RollbackOutcome} from './outcome.ts';
import {ourRevision} from './strangers.ts';

/** A rollback succeeded if the revision it created is the latest and is deployed. */
export const hasSucceeded = ({plan, after}: RollbackOutcome): boolean => {
	const ours = after === null ? null : ourRevision(plan, after);
	return ours?.status === 'deployed' && after?.believed.last === ours.revision;
};

export const stateNow = (history: History): readonly string[] => {
	const last = lastRevision(history);
	if (last === null) {
		return ['Helm no longer finds any record of this release.'];
	}

	const deployed = deployedRevision(history);
	return [
		isPending(last.status)
			? `Revision ${last.revision} (${last.status}) is now the latest and locks the release against upgrades.`
			: `Revision ${last.revision} (${last.status ?? 'no status'}) is now the latest.`,
		...last.status === 'deployed' ? [] : [deployed === null ? 'No revision is deployed.' : `Revision ${deployed.revision} is deployed.`],
	];
};

export const goodEnd = ({plan, after, revision, strangers, backup}: RollbackOutcome): readonly string[] => [
	...after === null ? [] : stateNow(after),
	`${revision === null || revision === after?.believed.last ? 'It' : `Revision ${revision}`} is a rollback to revision ${plan.to} and can only be reversed by another upgrade or rollback.`,
	...strangers.map(({what}) => what),
	...backup === null ? [] : [`The previous release records are backed up in ${backup}.`],
];

export const badEnd = (outcome: RollbackOutcome): string => {
	const {exitCode, after, strangers, plan, output} = outcome;
	const why = exitCode === 0
		? `Helm reported rolling back ${plan.release.name}, but the release records do not confirm it.`
		: `The rollback of ${plan.release.name} to revision ${plan.to} failed: ${howHelmEnded(outcome)}`;
	const cause = exitCode === 0 ? null : timeoutCause(plan.policy, output.lines.join('\n'));
	return [why, ...cause === null ? [] : [cause], ...after === null ? ['The release records could not be read afterward.'] : stateNow(after), ...strangers.map(({what}) => what)].join('\n');
};

export const afterBadEnd = ({plan, backup, after}: RollbackOutcome): string => {
	const {namespace, name} = plan.release;
	const unstarted = after !== null && ourRevision(plan, after) === null;
	return [
		unstarted ? 'Helm did not create a revision.' : 'Some resources may have changed: Helm keeps patching the others when one is rejected.',
		`Run \`helm-triage triage ${namespace === null ? '' : `${namespace}/`}${name}\` for next steps.`,
		...backup === null ? [] : [`The previous release records are backed up in ${backup}.`],
	].join(' ');
};
