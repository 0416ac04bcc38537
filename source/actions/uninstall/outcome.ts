import {getLastRevision} from '../../release/history/revisions.ts';
import {describeCurrentReleaseState} from '../../session/journal.ts';
import {compact} from '../../shared/compact.ts';
import {capitalize, formatCount, joinWithAnd} from '../../shared/format.ts';
import {formatOptionalRevision, listNewRevisions} from '../execute/concurrent-writes.ts';
import {describeHelmFailure, type HelmResultEvaluator, type RemainingResource} from '../execute/helm-outcome.ts';
import {listConfigBackups} from '../plan/backup.ts';
import {formatReleaseArgument, quoteTriageCommand, quoteTriageSuggestion} from '../plan/commands.ts';
import type {UninstallOutcome, UninstallPlan} from './types.ts';

/** Helm deletes only the records that it can decode. */
const getDeletableRecordNames = ({before}: UninstallOutcome): ReadonlySet<string> =>
	new Set(before.revisions.filter(({record}) => record.decoded?.ok !== false).map(({record}) => record.object.name));

const recordsConfirmUninstall = (outcome: UninstallOutcome): boolean => {
	const {plan, after} = outcome;
	if (after === null || listNewRevisions(plan, after).length > 0) {
		return false;
	}

	const deletable = getDeletableRecordNames(outcome);
	return plan.keepHistory
		? getLastRevision(after)?.status === 'uninstalled'
		: after.revisions.every(({record}) => !deletable.has(record.object.name));
};

/** Skips terminating resources for which the user acknowledged that a finalizer may block deletion. */
export const shouldWaitForDeletion = (plan: UninstallPlan, {address, deletedAt}: RemainingResource): boolean =>
	deletedAt === null ||
	!plan.reasons.some(
		({code, acknowledged, object}) => code === 'finalizer-may-hang' && acknowledged && object === address,
	);

const findUnexpectedLeftovers = ({plan, left: remaining}: UninstallOutcome): readonly RemainingResource[] =>
	(remaining ?? []).filter(resource => shouldWaitForDeletion(plan, resource));

const describeRemainingResource = ({address, deletedAt, finalizers, isUnreadable}: RemainingResource): string =>
	deletedAt === null
		? `${address} ${isUnreadable ? 'could not be read, so it may still exist' : 'still exists and is not being deleted'}.`
		: `${address} has been terminating since ${deletedAt}` +
			(finalizers.length === 0
				? '.'
				: `, waiting for finalizer${finalizers.length === 1 ? '' : 's'} ${joinWithAnd(finalizers)}.`);

const maxListedLeftovers = 10;

const describeRemainingResources = (remaining: readonly RemainingResource[]): readonly string[] =>
	compact([
		...remaining.slice(0, maxListedLeftovers).map(object => describeRemainingResource(object)),
		remaining.length > maxListedLeftovers && `${remaining.length - maxListedLeftovers} more resources still exist.`,
	]);

const describeRetainedResources = ({objects}: UninstallPlan): readonly string[] => {
	const kept = objects.filter(({change, live}) => change === 'keep' && live !== null).map(({address}) => address);
	return kept.length === 0
		? []
		: [
				`${kept.length === 1 ? 'One resource was kept' : `${kept.length} resources were kept`}: ` +
					kept.slice(0, maxListedLeftovers).join(', ') +
					`${kept.length > maxListedLeftovers ? ' …' : ''}.`,
			];
};

const describeUninstallBackup = ({plan, backup, backupId}: UninstallOutcome): readonly string[] => {
	if (backup === null) {
		return [];
	}

	const restorable = [
		...(plan.keepHistory ? [] : ['release records']),
		...(listConfigBackups(plan).length > 0 ? ['Secrets', 'ConfigMaps'] : []),
	];
	const deletesNamespace = plan.objects.some(({kind, change}) => kind === 'Namespace' && change === 'delete');
	const undo =
		` ${deletesNamespace ? 'Once the deleted namespace exists again, ' : ''}` +
		`${quoteTriageCommand(plan, `undo ${backupId}`)} restores the ${joinWithAnd(restorable)}, but no other resources.`;
	return [`The previous release records are backed up in ${backup}.${restorable.length === 0 ? '' : undo}`];
};

const describeDeletions = (deletedCount: number, plannedCount: number): string => {
	if (deletedCount === plannedCount) {
		return `${plannedCount === 1 ? 'The resource was' : `All ${plannedCount} resources were`} deleted.`;
	}

	if (deletedCount === 0) {
		return plannedCount === 1 ? 'The resource still exists.' : `All ${plannedCount} resources still exist.`;
	}

	return `${deletedCount} of ${formatCount(plannedCount, 'resource')} ${deletedCount === 1 ? 'was' : 'were'} deleted.`;
};

const describeUninstallSuccess: HelmResultEvaluator<UninstallPlan>['describeSuccess'] = outcome => {
	const {plan, after, left: remaining, concurrentWrites} = outcome;
	const plannedCount = plan.objects.filter(({change}) => change === 'delete').length;
	const leftovers = remaining ?? [];
	const deletedCount = plannedCount - leftovers.length;
	return compact([
		plan.keepHistory
			? `${capitalize(formatOptionalRevision(plan.from))} is uninstalled, and the release history was kept.`
			: after === null || getLastRevision(after) === null
				? `Helm no longer finds any record of ${plan.release.name}.`
				: `${plan.release.name} was uninstalled.`,
		plannedCount > 0 && describeDeletions(deletedCount, plannedCount),
		...describeRemainingResources(leftovers),
		leftovers.length > 0 && 'Helm will not retry; deletion completes when the controller removes its finalizer.',
		...describeRetainedResources(plan),
		...concurrentWrites.map(({what: message}) => message),
		...describeUninstallBackup(outcome),
	]);
};

const describeRecordsAfterUninstall = ({after, plan}: UninstallOutcome): readonly string[] => {
	if (after === null) {
		return ['The release records could not be read afterward.'];
	}

	return after.revisions.length === 0
		? [`The release records of ${plan.release.name} were deleted.`]
		: describeCurrentReleaseState(after);
};

const describeDiscrepancy = (outcome: UninstallOutcome, unreadableCount: number): string => {
	if (unreadableCount > 0) {
		return `${formatCount(unreadableCount, 'resource')} could not be checked`;
	}

	const {length} = findUnexpectedLeftovers(outcome);
	return recordsConfirmUninstall(outcome)
		? `${formatCount(length, 'resource')} still ${length === 1 ? 'exists' : 'exist'}`
		: 'the release records do not confirm it';
};

/**
 * Whether Helm succeeded but never deleted a planned resource. Nothing prevents a new revision from appearing between
 * our last check and Helm's read.
 */
const mayHaveUninstalledNewerRevision = ({exitCode, left: remaining, plan}: UninstallOutcome): boolean =>
	exitCode === 0 && !plan.keepHistory && (remaining ?? []).some(({deletedAt}) => deletedAt === null);

const describeUninstallFailure: HelmResultEvaluator<UninstallPlan>['describeFailure'] = outcome => {
	const {left: remaining, concurrentWrites, plan} = outcome;
	const unreadable = (remaining ?? []).filter(({isUnreadable}) => isUnreadable);
	const plannedCount = plan.objects.filter(({change}) => change === 'delete').length;
	return compact([
		...describeHelmFailure(
			outcome,
			`The uninstall of ${plan.release.name}`,
			`Helm reported uninstalling ${plan.release.name}, but ${describeDiscrepancy(outcome, unreadable.length)}.`,
		),
		...describeRecordsAfterUninstall(outcome),
		remaining !== null &&
			plannedCount > 0 &&
			unreadable.length === 0 &&
			(remaining.length === 0
				? describeDeletions(plannedCount, plannedCount)
				: `${remaining.length} of ${formatCount(plannedCount, 'resource')} still ` +
					`${remaining.length === 1 ? 'exists' : 'exist'}.`),
		...describeRemainingResources(
			(remaining ?? []).filter(({deletedAt}) => deletedAt !== null || outcome.exitCode === 0),
		),
		unreadable.length === 0 &&
			mayHaveUninstalledNewerRevision(outcome) &&
			'Helm uninstalls the latest revision. Another client may have created one after this plan ' +
				'was made; if so, its record was deleted too.',
		...concurrentWrites.map(({what: message}) => message),
	]).join('\n');
};

const suggestUninstallNextStep = ({plan, after, left: remaining}: UninstallOutcome): string => {
	const triageCommand = quoteTriageSuggestion(plan);
	const uninstall = `uninstall ${formatReleaseArgument(plan)}`;
	if (after === null) {
		return `Run ${triageCommand} for next steps once the release records are readable.`;
	}

	const last = getLastRevision(after);
	if (last === null) {
		return remaining?.length === 0
			? 'The release was removed; only the step named in the error did not complete.'
			: `Helm will not retry. Run ${triageCommand} to see what blocks deletion of the remaining resources.`;
	}

	return last.status === 'uninstalling'
		? `Fix the cause and run ${quoteTriageCommand(plan, uninstall)} to continue. ` +
				`If no resources are missing, ${quoteTriageCommand(plan, `${uninstall} --bring-back`)} cancels the uninstall.`
		: `Run ${triageCommand} for next steps.`;
};

/** An uninstall succeeded if its records and resources were removed and no other client wrote to the release. */
export const uninstallEvaluator: HelmResultEvaluator<UninstallPlan> = {
	hasSucceeded: outcome => recordsConfirmUninstall(outcome) && findUnexpectedLeftovers(outcome).length === 0,
	isUnconfirmed(outcome) {
		const leftovers = findUnexpectedLeftovers(outcome);
		return (
			recordsConfirmUninstall(outcome) &&
			leftovers.length > 0 &&
			leftovers.every(({isUnreadable}) => isUnreadable)
		);
	},
	describeSuccess: describeUninstallSuccess,
	describeFailure: describeUninstallFailure,
	failureHint: outcome => [suggestUninstallNextStep(outcome), ...describeUninstallBackup(outcome)].join(' '),
	wasDone: ({plan: {release}}) => `${release.name} was uninstalled`,
};
