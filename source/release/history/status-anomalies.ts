import {compact} from '../../shared/compact.ts';
import {
	capitalize,
	formatNumberRanges,
	formatRevisionList,
	getRevisionNumbers,
	joinWithAnd,
} from '../../shared/format.ts';
import {isHelm2Record} from '../record/storage-object.ts';
import type {RecordMismatch} from '../record/types.ts';
import {createAnomaly, formatAnomalySubject, type RecordSummary} from './draft.ts';
import {filterLocationMismatches} from './identity.ts';
import {isPending, isReleaseStatus, type DescriptionKind} from './status.ts';
import {
	findReachableStatuses,
	getInitialTransition,
	isReachableRecordState,
	type ReleaseOperation,
} from './transitions.ts';
import type {Anomaly} from './types.ts';

const hasDeployedStatus = ({labelStatus, status}: RecordSummary): boolean =>
	labelStatus === 'deployed' || status === 'deployed';

/**
 * Finds multiple revisions marked deployed in their label or body, which concurrent clients or manual edits can cause.
 * Helm uses the highest one labeled deployed. An upgrade supersedes only that one, so the others stay deployed
 * (verified on Helm 3 and 4).
 */
export const findMultipleDeployedRevisions = (summaries: readonly RecordSummary[]): readonly Anomaly[] => {
	const found = summaries.filter(summary => summary.read && hasDeployedStatus(summary));
	if (new Set(found.map(({record}) => record.object)).size < 2) {
		return [];
	}

	const mismatched = found.filter(({labelStatus, status}) => labelStatus !== status);
	const labeledDeployed = found
		.filter(({labelStatus}) => labelStatus === 'deployed')
		.map(({revision}) => revision ?? -1);
	const detail = [
		...mismatched.map(
			({revision, labelStatus, status}) =>
				`Revision ${revision}: label ${labelStatus ?? 'none'}, body ${status ?? 'none'}.`,
		),
		labeledDeployed.length === 0
			? 'None is labeled deployed, so Helm finds no deployed revision.'
			: `Helm treats revision ${Math.max(...labeledDeployed)} as deployed.`,
	].join(' ');
	const message = `${capitalize(formatRevisionList(getRevisionNumbers(found)))} are marked deployed at the same time. ${detail}`;
	return [{...createAnomaly('several-deployed', found, message), detail}];
};

const explainsMissingDeployedRevision = (status: string | null): boolean =>
	isPending(status) || status === 'failed' || status === 'uninstalling' || status === 'uninstalled';

/**
 * Reports a history with no deployed revision, unless the latest record is pending, failed, uninstalled or unreadable.
 * Helm itself leaves nothing deployed during a first install, after a failed rollback and between the last two writes
 * of an upgrade.
 */
export const findMissingDeployedRevision = (summaries: readonly RecordSummary[]): readonly Anomaly[] => {
	const visibleToHelm = summaries.filter(summary => summary.read);
	const [newest] = visibleToHelm;
	const hasNewerUnreadable =
		newest !== undefined &&
		summaries.some(summary => !summary.read && (summary.revision ?? 0) > (newest.revision ?? 0));
	if (
		newest === undefined ||
		hasNewerUnreadable ||
		visibleToHelm.some(summary => hasDeployedStatus(summary)) ||
		explainsMissingDeployedRevision(newest.status)
	) {
		return [];
	}

	const message =
		newest.status === 'superseded'
			? `No revision is deployed. Revision ${newest.revision}, the latest that Helm can read, is ` +
				'superseded, but its successor is missing.'
			: `No revision is deployed, and the status of revision ${newest.revision} ` +
				`(${newest.status ?? 'none'}) does not explain why.`;
	return [createAnomaly('none-deployed', [newest], message)];
};

/**
 * An `uninstalling` record means a running or interrupted uninstall. Helm never updates it once a newer revision
 * exists.
 */
export const findUnfinishedUninstalls = (summaries: readonly RecordSummary[]): readonly Anomaly[] => {
	const visibleToHelm = summaries.filter(summary => summary.read);
	const found = visibleToHelm.filter(({status}) => status === 'uninstalling');
	const older = found.filter(summary => summary !== visibleToHelm[0]);
	const newestMessage =
		`Revision ${visibleToHelm[0]?.revision} is uninstalling: ` +
		'the uninstall is still running, or was interrupted and left resources behind.';
	const olderMessage =
		`${capitalize(formatRevisionList(getRevisionNumbers(older)))} ` +
		`${older.length === 1 ? 'is' : 'are'} still marked uninstalling after an interrupted ` +
		'uninstall. Deleted resources were recreated only if a newer revision includes them.';
	return compact([
		found.length > older.length && createAnomaly('uninstalling-left-behind', [visibleToHelm[0]!], newestMessage),
		older.length > 0 && createAnomaly('uninstalling-left-behind', older, olderMessage),
	]);
};

export const findDuplicateRevisions = (summaries: readonly RecordSummary[]): readonly Anomaly[] => {
	const byRevision = Map.groupBy(
		summaries.filter(summary => summary.read && summary.revision !== null),
		({revision}) => revision!,
	);
	return [...byRevision]
		.filter(([, copies]) => copies.length > 1)
		.map(([revision, copies]) => ({
			code: 'duplicate-revision' as const,
			revisions: [revision],
			message:
				`${copies.length} release records contain revision ${formatNumberRanges([revision])}: ` +
				`${joinWithAnd(copies.map(({record}) => record.object.name + (record.object.origin === null ? '' : ` (${record.object.origin})`)))}. ` +
				'Helm picks one of them arbitrarily.',
		}));
};

const reportTransition = (summary: RecordSummary, message: string): readonly Anomaly[] => [
	createAnomaly('impossible-transition', [summary], message),
];

const descriptionKindsByOperation: ReadonlyArray<readonly [ReleaseOperation, readonly DescriptionKind[]]> = [
	['install', ['install-underway', 'install-complete']],
	['upgrade', ['upgrade-preparing', 'upgrade-complete', 'upgrade-failed']],
	['rollback', ['rollback-to', 'rollback-failed']],
];

/** Infers the operation that created a revision from its status or description. */
const inferRevisionOperation = ({status, parsed: {kind}}: RecordSummary): ReleaseOperation | null =>
	descriptionKindsByOperation.find(
		([operation, kinds]) => status === `pending-${operation}` || kinds.includes(kind),
	)?.[0] ?? null;

const operationPreconditionMessages: Readonly<Record<string, string>> = {
	install: 'Helm only installs a release that is new, failed or uninstalled',
	upgrade: 'Helm rejects an upgrade while the latest revision is pending',
};

/** The previous revision must have a status that allows the operation to start, or one reachable from such a status. */
const checkPreviousStatus = (summary: RecordSummary, previous: RecordSummary | undefined): readonly Anomaly[] => {
	const operation = inferRevisionOperation(summary);
	const allowedStatuses = operation === null ? null : (getInitialTransition(operation)?.over ?? null);
	if (allowedStatuses === null || summary.revision === null) {
		return [];
	}

	if (summary.revision === 1) {
		return allowedStatuses.includes(null) || operation === 'install'
			? []
			: reportTransition(
					summary,
					`Revision 1 was created by ${operation === 'upgrade' ? 'an upgrade' : 'a rollback'}, ` +
						'which requires an earlier revision. A record was edited or renamed.',
				);
	}

	if (previous?.revision !== summary.revision - 1 || !previous.read || !isReleaseStatus(previous.status)) {
		return [];
	}

	return findReachableStatuses(allowedStatuses.filter(status => status !== null)).has(previous.status)
		? []
		: reportTransition(
				summary,
				`Revision ${summary.revision} was created by an ${operation} after revision ` +
					`${previous.revision}, which is ${previous.status}, but ` +
					`${operationPreconditionMessages[operation ?? ''] ?? 'Helm does not allow that'}. ` +
					'One of the two records was edited or restored.',
			);
};

/** A rollback always targets an older revision. */
const checkRollbackTargetIsOlder = (summary: RecordSummary): readonly Anomaly[] =>
	summary.rollbackTo !== null && summary.revision !== null && summary.rollbackTo >= summary.revision
		? reportTransition(
				summary,
				`Revision ${summary.revision} is a rollback to revision ${summary.rollbackTo}, which is ` +
					'not older. Its number or description was edited.',
			)
		: [];

/** Detects a combination of status and description that Helm never writes. */
const checkStatusMatchesDescription = (summary: RecordSummary): readonly Anomaly[] =>
	summary.bodyRead && isReleaseStatus(summary.status) && !isReachableRecordState(summary.status, summary.parsed.kind)
		? reportTransition(
				summary,
				`Revision ${summary.revision ?? summary.record.object.name} is ${summary.status}, which ` +
					'does not match its description: ' +
					`${JSON.stringify(summary.description?.split('\n')[0]?.slice(0, 80) ?? '')}. ` +
					'Its status was changed outside Helm.',
			)
		: [];

/**
 * A successful revision supersedes the deployed one, so no older revision should still be deployed. Multiple deployed
 * revisions are reported separately.
 */
const checkDeployedWasSuperseded = (
	summaries: readonly RecordSummary[],
	completed: ReadonlyMap<RecordSummary, boolean | null>,
): readonly Anomaly[] => {
	const deployedIndex = summaries.findIndex(({status}) => status === 'deployed');
	const newer =
		deployedIndex === -1
			? undefined
			: summaries
					.slice(0, deployedIndex)
					.findLast(summary => summary.status === 'superseded' && completed.get(summary) === true);
	return newer === undefined
		? []
		: reportTransition(
				summaries[deployedIndex]!,
				`Revision ${summaries[deployedIndex]!.revision} is still deployed, although revision ` +
					`${newer.revision} succeeded later and should have superseded it. ` +
					'Two clients ran concurrently, or a record was edited.',
			);
};

/**
 * Finds states that Helm's status transitions cannot produce, among the records that Helm can read. `summaries` must be
 * sorted newest first.
 * These states are valid: a pending or uninstalled revision followed by a rollback, a deployed revision followed by
 * failures, and a superseded failure.
 */
export const findImpossibleTransitions = (
	summaries: readonly RecordSummary[],
	completed: ReadonlyMap<RecordSummary, boolean | null>,
): readonly Anomaly[] => {
	const visibleToHelm = summaries.filter(summary => summary.read);
	return [
		...visibleToHelm.flatMap((summary, index) => [
			...checkStatusMatchesDescription(summary),
			...checkPreviousStatus(summary, visibleToHelm[index + 1]),
			...checkRollbackTargetIsOlder(summary),
		]),
		...checkDeployedWasSuperseded(visibleToHelm, completed),
	];
};

const quoteInBackticks = (value: string): string => `\`${value}\``;

const describeRecordMismatch = ({field, body, label, object}: RecordMismatch): string =>
	joinWithAnd([
		...(body === null ? [] : [`the body has ${field} ${quoteInBackticks(body)}`]),
		...(label === null || label === body
			? []
			: [`the label has${body === null ? ` ${field}` : ''} ${quoteInBackticks(label)}`]),
		...(object === null || object === body ? [] : [`the object metadata has ${quoteInBackticks(object)}`]),
	]);

const describeMismatchImpact = (fields: ReadonlySet<string>): string =>
	fields.has('status')
		? ' Helm checks the body for a pending operation, but finds the deployed revision by label.'
		: '';

/**
 * Helm selects records by label and then uses their body (`pkg/storage/storage.go` in Helm 3 and 4), so editing only
 * one of the two has a partial effect.
 */
export const findLabelMismatches = (summaries: readonly RecordSummary[]): readonly Anomaly[] =>
	summaries.flatMap(summary => {
		const {record} = summary;
		const subject = formatAnomalySubject(summary);
		if (!isHelm2Record(record.object) && record.object.labels['owner'] !== 'helm') {
			const message = `${subject} has no owner=helm label, so Helm ignores it.`;
			return [createAnomaly('label-mismatch', [summary], message)];
		}

		const missing = ['name', 'status'].filter(label => record.object.labels[label] === undefined);
		if (!isHelm2Record(record.object) && missing.length > 0) {
			const message =
				`${subject} has no ${missing.join(' or ')} label, so Helm cannot find it ` +
				`${missing.includes('name') ? 'as part of this release' : 'when it looks for the deployed revision'}.`;
			return [createAnomaly('label-mismatch', [summary], message)];
		}

		const mismatches = (record.decoded?.mismatches ?? []).filter(
			({body, label}) => label !== null && label !== body,
		);
		const detail = `${subject}: ${mismatches.map(describeRecordMismatch).join('; ')}.`;
		const message = detail + describeMismatchImpact(new Set(mismatches.map(({field}) => field)));
		return mismatches.length === 0 ? [] : [{...createAnomaly('label-mismatch', [summary], message), detail}];
	});

/**
 * Finds records whose namespace or object name does not match their body. Helm uses the namespace it is called with, so
 * rolling back a moved record succeeds but creates resources in the wrong namespace (verified on Helm 3 and 4).
 */
export const findMisplacedRecords = (summaries: readonly RecordSummary[]): readonly Anomaly[] =>
	summaries.flatMap(summary => {
		const mismatches = filterLocationMismatches(summary.record.decoded?.mismatches ?? []);
		const message =
			`${formatAnomalySubject(summary)} was ` +
			'moved or copied: ' +
			`${mismatches.map(({field, body, object}) => `${field} is ${quoteInBackticks(object!)} in its metadata but ${quoteInBackticks(body!)} in its body`).join('; ')}. ` +
			'Helm would apply its manifest in the namespace where the record is now stored.';
		return mismatches.length === 0 ? [] : [createAnomaly('elsewhere', [summary], message)];
	});
