import {getRevisionByNumber} from '../ledger/believed.ts';
import type {Revision} from '../ledger/types.ts';
import {joinWithAnd} from '../ledger/words.ts';
import {hasKeepPolicy} from '../object/resource-policy.ts';
import {toDecodedRevision} from './base.ts';
import {compareReleaseManifests} from './dropped-objects.ts';
import {getRemovedApisForRevision} from './gone-apis.ts';
import {formatHookNames, findStartedHooks} from './hooks.ts';
import {getPendingOperation} from './live-hooks.ts';
import {getMatchScore} from './live-whole.ts';
import {dataLossKinds} from './precious.ts';
import type {Facts, Risk} from './types.ts';

/** The risk of rolling back a locked release, with the most important warning. */
type RollbackRisk = {readonly risk: Risk; readonly warning: string | null};

const warnAboutHooks = (facts: Facts, pending: Revision): string | null => {
	if (toDecodedRevision(pending) === null) {
		return `The record body of revision ${pending.revision} was not read, so it is unknown which hooks ran.`;
	}

	const operation = getPendingOperation(pending);
	const hooks = findStartedHooks(facts.history, pending, [`pre-${operation}`, `post-${operation}`]);
	return hooks.length === 0 ? null : `${formatHookNames(hooks)} may have run for revision ${pending.revision}: a rollback does not undo ${hooks.length === 1 ? 'its' : 'their'} effects.`;
};

/**
 * Helm builds the latest and the target manifest first. If either uses a removed API, the rollback leaves another
 * pending revision (verified on Helm 3.22.0 and 4.3.1).
 */
const warnAboutRemovedApis = (facts: Facts, pending: Revision, to: number): string | null => {
	const [removed] = [...getRemovedApisForRevision(facts, pending.revision), ...getRemovedApisForRevision(facts, to)];
	return removed === undefined ? null : `The cluster no longer serves ${removed.apiVersion} ${removed.kind}, which revision ${removed.revisions.includes(to) ? to : pending.revision} uses: a rollback would stay pending.`;
};

/** Warns about PVCs, CRDs and namespaces that a rollback would delete because only the pending revision has them. */
const warnAboutDataLoss = (facts: Facts, pending: Revision, to: number): string | null => {
	const [current, target] = [toDecodedRevision(pending), toDecodedRevision(getRevisionByNumber(facts.history, to))];
	if (current === null || target === null) {
		return null;
	}

	const live = facts.drift.known ? facts.drift.value.report.objects : [];
	const lost = compareReleaseManifests(current.release, target.release).dropped.filter(object => dataLossKinds.has(object.kind) && !hasKeepPolicy(object.document.annotations) && live.find(({address}) => address === object.address)?.state !== 'missing');
	return lost.length === 0 ? null : `The rollback deletes ${joinWithAnd(lost.map(({kind, name}) => `${kind}/${name}`))} and ${lost.length === 1 ? 'its' : 'their'} contents: revision ${to} has no such resource.`;
};

/** Assesses a rollback from a pending revision. The risk is low unless the collected facts produce a warning. */
export const assessRollbackRisk = (facts: Facts, pending: Revision, to: number): RollbackRisk => {
	if (pending.status !== 'pending-rollback' && getMatchScore(facts, pending.revision)?.whole === 'yes') {
		return {risk: 'high', warning: `Revision ${pending.revision} is fully applied and ready: a rollback would revert it.`};
	}

	const warning = warnAboutRemovedApis(facts, pending, to) ?? warnAboutHooks(facts, pending) ?? warnAboutDataLoss(facts, pending, to);
	return warning === null ? {risk: 'low', warning: null} : {risk: 'high', warning};
};
