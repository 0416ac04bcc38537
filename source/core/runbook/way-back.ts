import {revisionByNumber} from '../ledger/believed.ts';
import type {Revision} from '../ledger/types.ts';
import {joinAnd} from '../ledger/words.ts';
import {asksToBeKept} from '../object/resource-policy.ts';
import {readOf} from './base.ts';
import {changesBetween} from './dropped-objects.ts';
import {goneApis} from './gone-apis.ts';
import {hookNames, startedHooks} from './hooks.ts';
import {operationOf} from './live-hooks.ts';
import {scoreOf} from './live-whole.ts';
import {preciousKinds} from './precious.ts';
import type {Facts, Risk} from './types.ts';

/** The risk of rolling back a locked release, with the most important warning. */
type Caution = {readonly risk: Risk; readonly warning: string | null};

const ofHooks = (facts: Facts, pending: Revision): string | null => {
	if (readOf(pending) === null) {
		return `The record body of revision ${pending.revision} was not read, so it is unknown which hooks ran.`;
	}

	const operation = operationOf(pending);
	const hooks = startedHooks(facts.history, pending, [`pre-${operation}`, `post-${operation}`]);
	return hooks.length === 0 ? null : `${hookNames(hooks)} may have run for revision ${pending.revision}: a rollback does not undo ${hooks.length === 1 ? 'its' : 'their'} effects.`;
};

/**
 * Helm builds the latest and the target manifest first. If either uses a removed API, the rollback leaves another
 * pending revision (verified on Helm 3.22.0 and 4.3.1).
 */
const ofApis = (facts: Facts, pending: Revision, to: number): string | null => {
	const [gone] = [...goneApis(facts, pending.revision), ...goneApis(facts, to)];
	return gone === undefined ? null : `The cluster no longer serves ${gone.apiVersion} ${gone.kind}, which revision ${gone.revisions.includes(to) ? to : pending.revision} uses: a rollback would stay pending.`;
};

/** Warns about PVCs, CRDs and namespaces that a rollback would delete because only the pending revision has them. */
const ofDropped = (facts: Facts, pending: Revision, to: number): string | null => {
	const [current, target] = [readOf(pending), readOf(revisionByNumber(facts.history, to))];
	if (current === null || target === null) {
		return null;
	}

	const live = facts.drift.known ? facts.drift.value.report.objects : [];
	const lost = changesBetween(current.release, target.release).dropped.filter(object => preciousKinds.has(object.kind) && !asksToBeKept(object.document.annotations) && live.find(({address}) => address === object.address)?.state !== 'missing');
	return lost.length === 0 ? null : `The rollback deletes ${joinAnd(lost.map(({kind, name}) => `${kind}/${name}`))} and ${lost.length === 1 ? 'its' : 'their'} contents: revision ${to} has no such resource.`;
};

/** Assesses a rollback from a pending revision. The risk is low unless the collected facts produce a warning. */
export const wayBackFrom = (facts: Facts, pending: Revision, to: number): Caution => {
	if (pending.status !== 'pending-rollback' && scoreOf(facts, pending.revision)?.whole === 'yes') {
		return {risk: 'high', warning: `Revision ${pending.revision} is fully applied and ready: a rollback would revert it.`};
	}

	const warning = ofApis(facts, pending, to) ?? ofHooks(facts, pending) ?? ofDropped(facts, pending, to);
	return warning === null ? {risk: 'low', warning: null} : {risk: 'high', warning};
};
