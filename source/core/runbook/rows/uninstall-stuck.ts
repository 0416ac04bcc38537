import {deployedRevision, lastRevision, readByHelm} from '../../ledger/believed.ts';
import {ageOf, isOverdue} from '../../ledger/lock-clock.ts';
import {joinAnd} from '../../ledger/words.ts';
import {lastChange} from '../../ledger/writers.ts';
import {span} from '../../text/times.ts';
import {deployedNow, inRecord, notSeen, seenAt, writtenBy} from '../evidence.ts';
import {finalizerOptions} from '../finalizer-options.ts';
import {hookNames, openHooks, startedHooks} from '../hooks.ts';
import {finalizersOf, holderAtWork, leavingOwned, leftEvidence} from '../leaving-objects.ts';
import {uninstallHangs} from '../no-record-left.ts';
import {bringBackOption, rollbackOption, uninstallOption, waitOption} from '../options.ts';
import {recommendRevision} from '../recommend.ts';
import type {Evidence, Facts, Finding, Option, OptionId, Row} from '../types.ts';

/** Reports which resources still exist and which finalizers block their deletion. */
const leftBehind = (facts: Facts): readonly Evidence[] => {
	if (!facts.ownership.known) {
		return [notSeen('remaining resources and their finalizers', 'not read')];
	}

	const stored = facts.ownership.value.filter(({revisions}) => revisions.includes(facts.history.believed.last ?? -1));
	const there = stored.filter(({owner}) => owner.kind !== 'absent' && owner.kind !== 'unknown');
	return [seenAt(`${there.length} of ${stored.length} resources still ${there.length === 1 ? 'exists' : 'exist'}${leavingOwned(facts).length === 0 ? ', and none is being deleted' : ''}`, 'live resources'), ...leftEvidence(facts)];
};

/** If nothing has been deleted yet, updating the release record is enough to cancel the uninstall. */
const isWhole = (facts: Facts): boolean => facts.ownership.known
	&& facts.ownership.value.filter(({revisions}) => revisions.includes(facts.history.believed.last ?? -1)).every(({owner, leaving}) => owner.kind !== 'absent' && owner.kind !== 'unknown' && leaving === null);

/**
 * While a finalizer blocks deletion, neither uninstall nor rollback helps: anything written to a terminating resource
 * is deleted with it.
 */
const holderOption = (facts: Facts): readonly Option[] => {
	const holders = finalizersOf(leavingOwned(facts));
	return holders.length === 0
		? []
		: [waitOption(holderAtWork(joinAnd(holders)), 'The resources are deleted. Then uninstall again, or roll back to recreate them. An earlier rollback would only update terminating resources.')];
};

const recommend = (facts: Facts): OptionId | null => {
	if (holderOption(facts).length > 0) {
		return 'wait';
	}

	return isWhole(facts) ? 'complete' : null;
};

const judge = (facts: Facts): Finding | null => {
	const {history} = facts;
	const last = lastRevision(history);
	if (last?.status !== 'uninstalling') {
		return uninstallHangs(facts);
	}

	const since = lastChange(last.record.object);
	const overdue = facts.clientDead === null ? isOverdue(since, facts) : true;
	if (overdue === false || facts.lock?.verdict === 'held') {
		return null;
	}

	const age = ageOf(since, facts.now);
	const hooks = openHooks(startedHooks(history, last, ['pre-delete']));
	const {revision: to, why} = recommendRevision(history, facts.apis);
	return {
		row: 'uninstall-stuck',
		severity: 'critical',
		confidence: overdue === null ? 'cannot-tell' : (facts.clientDead === null ? 'likely' : 'certain'),
		title: `The uninstall did not finish${age === null || facts.nowIsFloor ? '' : `: uninstalling for ${span(age, 'sentence')}`}.`,
		meaning: hooks.length > 0
			? `A pre-delete hook did not finish, so the resources may all still exist. ${deployedRevision(history) === null ? 'Helm rejects upgrades because there is no deployed revision.' : ''}`.trim()
			: 'Some resources were deleted and others may remain. First decide whether to remove or restore the release.',
		evidence: [
			inRecord(last, `uninstalling, last updated ${age === null ? 'at an unknown time' : `${span(age, 'sentence')} ago by the server's clock`}`),
			...(facts.clientDead === null ? [] : [seenAt(`the Helm client was declared dead: ${facts.clientDead}`, '--client-dead')]),
			...(hooks.length === 0 ? [] : [inRecord(last, `pre-delete hooks started but have no recorded result: ${hookNames(hooks)}`)]),
			deployedNow(deployedRevision(history)),
			...writtenBy(last),
			...leftBehind(facts),
		],
		options: [
			...holderOption(facts),
			...(isWhole(facts) ? [bringBackOption(facts, last.revision)] : []),
			...(to === null ? [] : [rollbackOption(facts, {to, risk: 'medium', warning: `Restores the release (${why}). Deleted resources are recreated; deleted PVCs come back empty.`})]),
			uninstallOption(facts, {title: 'Uninstall again', noHooks: false, effect: hooks.length === 0 ? 'Deletes the remaining resources and the release records.' : 'Reruns the pre-delete hooks first, and gets stuck again if they still fail.'}),
			...(hooks.length === 0 ? [] : [uninstallOption(facts, {title: 'Uninstall without hooks', noHooks: true, effect: 'Deletes the remaining resources and the release records. Any backup or cleanup that the hooks perform is skipped.'})]),
			...finalizerOptions(facts),
		],
		recommended: recommend(facts),
		avoid: [
			'Do not remove finalizers: the external resources they clean up would be left behind.',
			`Do not delete the release ${readByHelm(history).length === 1 ? 'record' : 'records'}: the remaining resources would be orphaned.`,
		],
	};
};

export const uninstallStuck: Row = {
	id: 'uninstall-stuck',
	title: 'An uninstall did not finish',
	severity: 'critical',
	words: {
		meaning: 'Helm sets the status to uninstalling before it deletes anything. The status remains if a pre-delete hook fails, a resource cannot be deleted, or the client is interrupted.',
		impact: 'The release is not locked, but upgrades fail with "has no deployed releases" unless an older record is still labeled deployed, and installs fail because the name is in use. Some resources may already be deleted.',
		evidence: 'Check the pre-delete hook\'s Job, resources with a deletionTimestamp and their finalizers, and whether the controllers for those finalizers are running.',
		safe: 'To remove the release, restore any controller that a finalizer depends on, then uninstall again. Use --no-hooks only if a hook is the sole blocker and you know what it does. To restore the release when no resources are missing, run helm-triage uninstall --bring-back, which only updates the record. Otherwise roll back to the last working revision, which recreates deleted resources.',
		dangerous: 'Removing all finalizers. Deleting the release record, which orphans its resources. Deleting CRDs first.',
		sources: ['helm/helm issues 11513, 10113 and 8380', 'projectsveltos/addon-controller issue 1632', 'pkg/action/uninstall.go of Helm 3 and 4', 'verified on Helm 3.22.0 and 4.3.1'],
	},
	judge,
};
