import {getDeployedRevision, getLastRevision} from '../ledger/believed.ts';
import {isPending} from '../ledger/status.ts';
import type {History} from '../ledger/types.ts';
import {describeExpiredTimeout} from '../policy/timeout-cause.ts';
import {describeHelmExit} from './helm-error.ts';
import type {RollbackOutcome} from './outcome.ts';
import {findRollbackRevision} from './strangers.ts';

/** A rollback succeeded if the revision it created is the latest and is deployed. */
export const didRollbackSucceed = ({plan, after}: RollbackOutcome): boolean => {
	const rollbackRevision = after === null ? null : findRollbackRevision(plan, after);
	return rollbackRevision?.status === 'deployed' && after?.believed.last === rollbackRevision.revision;
};

export const describeCurrentReleaseState = (history: History): readonly string[] => {
	const last = getLastRevision(history);
	if (last === null) {
		return ['Helm no longer finds any record of this release.'];
	}

	const deployed = getDeployedRevision(history);
	return [
		isPending(last.status)
			? `Revision ${last.revision} (${last.status}) is now the latest and locks the release against upgrades.`
			: `Revision ${last.revision} (${last.status ?? 'no status'}) is now the latest.`,
		...last.status === 'deployed' ? [] : [deployed === null ? 'No revision is deployed.' : `Revision ${deployed.revision} is deployed.`],
	];
};

export const describeRollbackSuccess = ({plan, after, revision, strangers: concurrentWrites, backup}: RollbackOutcome): readonly string[] => [
	...after === null ? [] : describeCurrentReleaseState(after),
	`${revision === null || revision === after?.believed.last ? 'It' : `Revision ${revision}`} is a rollback to revision ${plan.to} and can only be reversed by another upgrade or rollback.`,
	...concurrentWrites.map(({what: message}) => message),
	...backup === null ? [] : [`The previous release records are backed up in ${backup}.`],
];

export const describeRollbackFailure = (outcome: RollbackOutcome): string => {
	const {exitCode, after, strangers: concurrentWrites, plan, output} = outcome;
	const summary = exitCode === 0
		? `Helm reported rolling back ${plan.release.name}, but the release records do not confirm it.`
		: `The rollback of ${plan.release.name} to revision ${plan.to} failed: ${describeHelmExit(outcome)}`;
	const cause = exitCode === 0 ? null : describeExpiredTimeout(plan.policy, output.lines.join('\n'));
	return [summary, ...cause === null ? [] : [cause], ...after === null ? ['The release records could not be read afterward.'] : describeCurrentReleaseState(after), ...concurrentWrites.map(({what: message}) => message)].join('\n');
};

export const formatRollbackFailureHint = ({plan, backup, after}: RollbackOutcome): string => {
	const {namespace, name} = plan.release;
	const unstarted = after !== null && findRollbackRevision(plan, after) === null;
	return [
		unstarted ? 'Helm did not create a revision.' : 'Some resources may have changed: Helm keeps patching the others when one is rejected.',
		`Run \`helm-triage triage ${namespace === null ? '' : `${namespace}/`}${name}\` for next steps.`,
		...backup === null ? [] : [`The previous release records are backed up in ${backup}.`],
	].join(' ');
};
