import {summarizeError} from '../../explain/error-text.ts';
import {filterLocationMismatches, isMisplacedRecord} from '../../release/history/identity.ts';
import {recommendRevision} from '../../release/history/rollback-target.ts';
import type {History, Revision} from '../../release/history/types.ts';
import type {Blocker} from '../plan/blocker.ts';
import {validateHelmArguments, type HelmContext} from '../plan/context.ts';
import {findNewestRecord, findStoredRevision, type ApplyCheck, type ApplyFacts} from './apply-facts.ts';

/** Rejects names that Helm or a shell could misinterpret. */
export const checkRollbackArguments = (facts: HelmContext): readonly Blocker[] => {
	const validationError = validateHelmArguments(facts);
	return validationError === null
		? []
		: [
				{
					code: 'bad-name',
					message: `Cannot build a safe Helm command: ${validationError}.`,
					object: facts.release.name,
				},
			];
};

/**
 * Reports a target revision that is missing, undecodable or unread. Helm 3.22.0 and 4.3.1 report the first two as
 * `release has no N version`.
 */
export const checkRollbackTarget: ApplyCheck = ({history, to, release}) => {
	const target = findStoredRevision(history, to);
	if (target === null) {
		return [
			{
				code: 'target-missing',
				message: `Revision ${to} of ${release.name} does not exist. It was pruned, deleted or never created.`,
			},
		];
	}

	const {record, decodeError} = target;
	if (record.decoded === null) {
		return [
			{
				code: 'record-unread',
				message: `Revision ${to} could not be read, so the rollback cannot be previewed.`,
				object: record.object.name,
			},
		];
	}

	return record.decoded.ok && record.decoded.release !== null
		? []
		: [
				{
					code: 'target-undecodable',
					message:
						`Helm cannot read revision ${to} (${decodeError?.message ?? 'its record is corrupt'}) and ` +
						'will not roll back to it.',
					object: record.object.name,
				},
			];
};

/** `effect` says what Helm does instead if it cannot decode the latest record. */
export const checkLatestRecord = (history: History, effect: string): readonly Blocker[] => {
	const newest = findNewestRecord(history);
	if (newest === null || newest.record.decoded?.ok === true) {
		return [];
	}

	const object = newest.record.object.name;
	const subject = `latest release record, revision ${newest.revision}`;
	const message = `Helm cannot read the ${subject}. ${effect} Remove the record first with helm-triage repair --fix aside.`;
	return newest.record.decoded === null
		? [{code: 'record-unread', message: `The ${subject}, could not be read.`, object}]
		: [{code: 'newest-undecodable', message, object}];
};

export const checkLatestRecordDecodable = ({history}: Pick<ApplyFacts, 'history'>): readonly Blocker[] =>
	checkLatestRecord(history, 'It would reuse that number and fail with "release: already exists".');

/** Helm 3.22.0 and 4.3.1 panic on a record without `info` and may leave the release locked. An uninstall has no `to`. */
export const checkRollbackRecordInfo = ({history, to}: HelmContext & {readonly to?: number}): readonly Blocker[] => {
	const touched = new Set([history.helmView.last, ...(to === undefined ? [] : [history.helmView.deployed, to])]);
	return history.revisions
		.filter(
			({revision, record}) =>
				revision !== null && touched.has(revision) && record.decoded?.release?.hasInfo === false,
		)
		.map(({revision, record}): Blocker => ({
			code: 'record-without-info',
			message: `The release record of revision ${revision} has no "info" field, which crashes Helm.`,
			object: record.object.name,
		}));
};

/** If a record was moved or copied, Helm trusts its payload and changes the wrong namespace without an error. */
export const checkMisplacedRecords = ({history}: Pick<ApplyFacts, 'history'>): readonly Blocker[] => {
	const misplaced = history.revisions.filter(revision => isMisplacedRecord(revision));
	const blockers = misplaced.map(({record: {object}, mismatches, revision}): Blocker => {
		const {field, body, object: metadataValue} = filterLocationMismatches(mismatches)[0]!;
		return {
			code: 'record-elsewhere',
			message:
				`Revision ${revision ?? '?'} has ${field} ${body} in its payload but ${metadataValue} in its ` +
				'metadata, so it was copied or restored from elsewhere. Helm would use the value in the payload.',
			object: object.namespace === null ? object.name : `${object.namespace}/${object.name}`,
		};
	});
	const anomalies = history.anomalies.filter(({code}) => code === 'elsewhere');
	return blockers.length > 0
		? blockers
		: anomalies.map(({message}): Blocker => ({code: 'record-elsewhere', message}));
};

/** True if the revision was working until the release was uninstalled, so its status does not indicate a failure. */
const wasRunningUntilUninstall = (history: History, {revision, status}: Revision): boolean =>
	(status === 'uninstalled' || status === 'uninstalling') && recommendRevision(history).revision === revision;

/** Helm rolls back to any revision, even one that never succeeded. */
export const checkTargetCompleted: ApplyCheck = ({history, to}) => {
	const target = findStoredRevision(history, to);
	if (
		target === null ||
		target.completed === true ||
		target.record.decoded?.ok !== true ||
		wasRunningUntilUninstall(history, target)
	) {
		return [];
	}

	const description = target.description === null ? '' : `: ${summarizeError(target.description)}`;
	return [
		{
			code: 'target-not-completed',
			message:
				`${target.completed === false ? `Revision ${to} did not complete` : `Revision ${to} may never have completed`} ` +
				`(${target.status ?? 'no status'}${description}). Helm will apply its resources anyway.`,
		},
	];
};

/**
 * Reports a rollback that would only run hooks and add a revision. It is not reported if the live resources have
 * drifted.
 */
export const checkNoOpRollback: ApplyCheck = ({history, to, current, target}, changes, objects) => {
	const last = findStoredRevision(history, history.helmView.last);
	const isReadable = [...current, ...target].every(({content}) => content !== 'invalid');
	const isSame =
		isReadable &&
		changes.created.length + changes.changed.length + changes.dropped.length === 0 &&
		objects.every(({change}) => change === 'same' || change === 'keep');
	return last?.status === 'deployed' && isSame && findStoredRevision(history, to)?.record.decoded?.ok === true
		? [
				{
					code: 'same-manifest',
					message:
						to === last.revision
							? `Revision ${to} is already deployed.`
							: `Revision ${to} has the same manifest as deployed revision ${last.revision}, so only hooks could change anything.`,
				},
			]
		: [];
};
