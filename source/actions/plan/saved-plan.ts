import type {AuditEntry} from '../../audit/entries.ts';
import {isConfig} from '../../consequences/config-data.ts';
import {recordKindsByDriver} from '../../kubernetes/object-metadata.ts';
import {getLiveObjectName} from '../../kubernetes/resource-name.ts';
import {formatGroupKind} from '../../manifest/address.ts';
import type {Recommendation} from '../../release/history/rollback-target.ts';
import type {LockVerdict} from '../../release/history/types.ts';
import type {PlannedPatch} from '../../release/storage/types.ts';
import {toStringList} from '../../sequence/annotations.ts';
import {backupFormat, isStringOrNull, type SavedPlan} from '../../session/backups.ts';
import {getOwnField, isList, isMapping, parseJson, type JsonValue} from '../../shared/json.ts';
import {formatChange} from '../../triage/changes.ts';
import {formatNeeds} from '../../triage/prerequisites.ts';
import type {Triage} from '../../triage/types.ts';
import {changesOnlyManagers, formatRecordAddress} from './writes.ts';
import type {Plan} from './types.ts';

/**
 * Lists the records that Helm's uninstall deletes, oldest first, as our own deletions so that undo can recreate them.
 */
const listUninstallRecordDeletions = ({action, release, cluster, prunes}: Plan): readonly PlannedPatch[] =>
	action === 'uninstall'
		? prunes
				.toReversed()
				.map(({name}) => ({
					subject: 'record',
					object: formatRecordAddress({
						kind: recordKindsByDriver[release.driver],
						namespace: release.namespace ?? cluster.namespace,
						name,
					}),
					operation: 'delete',
					changes: [],
				}))
		: [];

export const serializeBackupPlan = (plan: Plan, resources: ReadonlyMap<string, JsonValue>): string => {
	const {action, digest, release, cluster, steps} = plan;
	// Reverting the restarts that follow a Helm run would not undo that run.
	const reversible = steps.some(({id}) => id === 'run') ? [] : steps;
	const saved: SavedPlan = {
		action,
		digest,
		release: {namespace: release.namespace ?? cluster.namespace, name: release.name, driver: release.driver},
		cluster: {context: cluster.context, server: cluster.server, uid: cluster.uid},
		writes: [
			...listUninstallRecordDeletions(plan),
			...reversible.flatMap(({patch}) =>
				patch === null || 'content' in patch || 'hiddenChanges' in patch || changesOnlyManagers(patch)
					? []
					: [patch],
			),
		],
		configs: [...resources].flatMap(([address, live]) => (isMapping(live) && isConfig(live) ? [address] : [])),
		namespaces: Array.from(resources.values(), live => getLiveObjectName(live))
			.filter(resource => formatGroupKind(resource) === 'Namespace')
			.map(({name}) => name),
	};
	return `${JSON.stringify({format: backupFormat, ...saved}, null, '\t')}\n`;
};

/** A backup that helm-triage made on this machine before an action. */
export type LocalBackup = {
	/** The ID to pass to `undo`. */
	readonly id: string;
	/** The action's plan, or null if the plan file is unreadable. */
	readonly plan: SavedPlan | null;
	/** The number of release records in the backup. */
	readonly records: number;
	/** The action that made the backup, or null if it is not in the journal. */
	readonly act: AuditEntry | null;
};

/** If the plan is unreadable, falls back to the backup ID, which ends with the release's namespace and name. */
export const isBackupOfRelease = (
	{id, plan}: Pick<LocalBackup, 'id' | 'plan'>,
	{namespace, name}: {readonly namespace: string; readonly name: string},
): boolean =>
	plan === null
		? id.endsWith(`-${namespace}-${name}`)
		: plan.release.name === name && plan.release.namespace === namespace;

/** The backup file that stores the diagnosis made before the action. */
export const diagnosisFileName = '_seen.json';

/** A finding as stored in a backup or report. `row` is the rule ID. */
export type SavedFinding = {
	readonly row: string;
	readonly severity: string;
	readonly confidence: string;
	readonly title: string;
	readonly meaning: string;
	readonly evidence: ReadonlyArray<{readonly what: string; readonly where: string; readonly seen: boolean}>;
	/** The root cause and the changes behind it. Older backups have neither. */
	readonly cause?: string;
	readonly changes?: readonly string[];
};

/** The diagnosis of a release at one point in time. Not redacted. */
export type SavedDiagnosis = {
	/** RFC 3339 UTC, by this machine's clock. */
	readonly time: string;
	readonly verdict: LockVerdict | string;
	readonly findings: readonly SavedFinding[];
	readonly recommended: {
		readonly title: string;
		readonly command: string | null;
		readonly needs: string | null;
		readonly effect?: string;
	} | null;
	/** The recommended rollback target and the revisions that were skipped. */
	readonly target: Recommendation;
};

export const toSavedDiagnosis = ({verdict, findings, recommended, target}: Triage, time: string): SavedDiagnosis => ({
	time,
	verdict,
	findings: findings.map(({row, severity, confidence, title, meaning, evidence, cause, changes = []}) => ({
		row,
		severity,
		confidence,
		title,
		meaning,
		evidence: evidence.map(({what, where, seen}) => ({what, where, seen})),
		...(cause && {cause: cause.summary}),
		// An age would be wrong by the time it is read.
		...(changes.length > 0 && {changes: [...new Set(changes.map(change => formatChange({...change, age: null})))]}),
	})),
	recommended:
		recommended === null
			? null
			: {
					title: recommended.title,
					command: recommended.command,
					needs: formatNeeds(recommended.needs),
					effect: recommended.effect,
				},
	target: {revision: target.revision, why: target.why, passedOver: target.passedOver},
});

export const serializeSavedDiagnosis = (seen: SavedDiagnosis): string => `${JSON.stringify(seen, null, '\t')}\n`;

const hasStringFields = (value: JsonValue, ...keys: readonly string[]): boolean =>
	isMapping(value) && keys.every(key => typeof value[key] === 'string');

const getArrayField = (value: JsonValue, key: string): readonly JsonValue[] | null => {
	const list = getOwnField(value, key);
	return isList(list) ? list : null;
};

const isSavedFinding = (value: JsonValue): boolean =>
	hasStringFields(value, 'row', 'severity', 'confidence', 'title', 'meaning') &&
	isMapping(value) &&
	isStringOrNull(value['cause'] ?? null) &&
	(value['changes'] === undefined || toStringList(value['changes']) !== null) &&
	getArrayField(value, 'evidence')?.every(
		item => hasStringFields(item, 'what', 'where') && isMapping(item) && typeof item['seen'] === 'boolean',
	) === true;

const isNumberOrNull = (value: JsonValue | undefined): boolean => value === null || typeof value === 'number';

const isSavedRollbackTarget = (value: JsonValue): boolean =>
	hasStringFields(value, 'why') &&
	isMapping(value) &&
	isNumberOrNull(value['revision']) &&
	getArrayField(value, 'passedOver')?.every(
		item => hasStringFields(item, 'why') && isMapping(item) && typeof item['revision'] === 'number',
	) === true;

const isSavedRecommendation = (value: JsonValue): boolean =>
	value === null ||
	(hasStringFields(value, 'title') &&
		isMapping(value) &&
		isStringOrNull(value['command']) &&
		isStringOrNull(value['needs']));

/** Earlier versions saved each change with its age at the time: `Revision 7, 3 min ago: …`. */
const dropSavedAges = (diagnosis: SavedDiagnosis): SavedDiagnosis => ({
	...diagnosis,
	findings: diagnosis.findings.map(({changes, ...finding}) => ({
		...finding,
		...(changes && {changes: changes.map(change => change.replace(/, \d[\w ]* ago\b/u, ''))}),
	})),
});

/** Returns null if the file does not have the expected shape, for example after a manual edit. */
export const parseSavedDiagnosis = (text: string): SavedDiagnosis | null => {
	const value = parseJson(text);
	return hasStringFields(value, 'time', 'verdict') &&
		isMapping(value) &&
		getArrayField(value, 'findings')?.every(finding => isSavedFinding(finding)) === true &&
		isSavedRecommendation(value['recommended'] ?? null) &&
		isSavedRollbackTarget(value['target'] ?? null)
		? dropSavedAges(value as unknown as SavedDiagnosis)
		: null;
};
