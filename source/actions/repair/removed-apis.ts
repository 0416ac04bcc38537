import type {StoredRecord} from '../../kubernetes/object-metadata.ts';
import type {PlannedChange} from '../../kubernetes/object-patch.ts';
import {migrateApiVersions, type ApiMigration, type ServedApiSnapshot} from '../../manifest/map-api-versions.ts';
import {isRemovedBuiltInApi} from '../../manifest/removed-apis.ts';
import {isMisplacedRecord} from '../../release/history/identity.ts';
import {getDeployedRevision, getLastRevision} from '../../release/history/revisions.ts';
import {getRemovedApisForRevision} from '../../release/history/rollback-target.ts';
import type {History, ReleaseRecord, Revision} from '../../release/history/types.ts';
import {rewriteRecord} from '../../release/record/encode.ts';
import type {RecordPatch} from '../../release/storage/types.ts';
import {compact} from '../../shared/compact.ts';
import {formatNumberRanges, joinWithAnd} from '../../shared/format.ts';
import {getOwnField, isMapping, type JsonValue, asList} from '../../shared/json.ts';
import {
	canMigrateInNewRevision,
	createRepairSuggestion,
	findMatchingRecords,
	formatRepairRecordLabel,
	isDecodedRevision,
	listDeployedRecords,
} from '../../triage/repairs.ts';
import {findUnreachedTarget} from '../../triage/revisions.ts';
import type {Facts} from '../../triage/types.ts';
import type {PlanStep} from '../plan/types.ts';
import {type Blocker, createBlocker} from '../plan/blocker.ts';
import {
	buildRecordPatch,
	createRecordSizeBlocker,
	createWriteStep,
	diffRecordField,
	formatRecordAddress,
	getPatchRecordName,
	labelPathPrefix,
	splitRecordChanges,
	createSupersedeStep,
} from '../plan/writes.ts';
import {type Fix, type PlannedRepair, type RepairFacts, blockRepair} from './types.ts';

/**
 * Returns the distinct revisions whose manifests Helm's next operation loads: the latest, the deployed one and the
 * target of an unfinished rollback.
 */
const listRevisionsHelmLoads = (history: History): readonly Revision[] => {
	const target = findUnreachedTarget(history);
	const unreached = history.revisions.find(({revision}) => revision === target && target !== null) ?? null;
	const found = [getLastRevision(history), getDeployedRevision(history), unreached];
	return [...new Set(found.filter(revision => revision !== null))];
};

type MigratedRecord = {
	readonly revision: Revision;
	/** Empty if the cluster serves every stored API version. */
	readonly changes: readonly PlannedChange[];
	readonly moves: readonly ApiMigration[];
	/** The location of YAML that cannot be edited safely, such as `line 12 of the manifest`. Null if there is none. */
	readonly unsure: string | null;
};

/** Counts malformed entries too, so that indexes match the stored JSON. */
const listHookManifests = (
	json: string,
): ReadonlyArray<{readonly path: string; readonly text: string; readonly name: string}> =>
	asList(getOwnField(JSON.parse(json) as JsonValue, 'hooks')).flatMap((hook, index) =>
		isMapping(hook) && typeof hook['manifest'] === 'string'
			? [
					{
						path: `hooks.${index}.manifest`,
						text: hook['manifest'],
						name: `hook ${typeof hook['name'] === 'string' ? hook['name'] : index}`,
					},
				]
			: [],
	);

/** Migrates the manifest and hooks to served API versions. Returns null if the record cannot be decoded. */
const migrateRecordApis = (revision: Revision, served: ServedApiSnapshot): MigratedRecord | null => {
	const release = revision.record.decoded?.release ?? null;
	if (release === null) {
		return null;
	}

	const parts = [
		{path: 'manifest', text: release.manifest, name: 'manifest'},
		...listHookManifests(release.json),
	].map(part => ({...part, mapped: migrateApiVersions(part.text, served)}));
	const uneditablePart = parts.find(({mapped}) => !mapped.ok);
	return {
		revision,
		changes: parts.flatMap(({path, text, mapped}): readonly PlannedChange[] =>
			mapped.ok && mapped.manifest !== text ? [{path, from: text, to: mapped.manifest}] : [],
		),
		moves: parts.flatMap(({mapped}) => mapped.moves),
		unsure:
			uneditablePart === undefined
				? null
				: `line ${uneditablePart.mapped.ok ? 1 : uneditablePart.mapped.line} of the ${uneditablePart.name}`,
	};
};

const describeAffectedFields = ({flags}: ApiMigration, lossless: boolean): string =>
	joinWithAnd(flags.filter(flag => flag.lossless === lossless).map(({path, what}) => `${path} ${what}`));

const findConversionBlockers = (migration: ApiMigration, recordLabel: string): readonly Blocker[] => {
	const {object, apiVersion, kind, to, why} = migration;
	const resourceLabel = `${recordLabel} ${object}`;
	if (why === 'definition-gone') {
		return [
			createBlocker(
				'no-successor',
				`The CRD for ${apiVersion} ${kind} no longer exists. ` +
					'The resource will be removed from the manifest, and Helm will stop tracking it. ' +
					'Reinstall the CRD if you still need the resource, or acknowledge this blocker.',
				resourceLabel,
			),
		];
	}

	const converted = describeAffectedFields(migration, true);
	const lossyFields = describeAffectedFields(migration, false);
	return compact([
		lossyFields !== '' &&
			createBlocker(
				'converted-by-hand',
				`From ${apiVersion} to ${to}: ${lossyFields}. This cannot be converted automatically. ` +
					'Upgrade to a chart that uses the new API version.',
				resourceLabel,
			),
		converted !== '' &&
			createBlocker(
				'needs-conversion',
				`From ${apiVersion} to ${to}: ${converted}. The fields will be converted to the ${to} schema. Review the diff.`,
				resourceLabel,
			),
	]);
};

/** Reports fields that need conversion, kinds without a replacement and YAML that cannot be edited safely. */
const findMigrationBlockers = ({revision, moves, unsure}: MigratedRecord): readonly Blocker[] =>
	compact([
		unsure !== null &&
			createBlocker(
				'not-repairable',
				`The value at ${unsure} uses a YAML anchor or other syntax that cannot be edited safely.`,
				revision.record.object.name,
			),
		...moves.flatMap(migration => findConversionBlockers(migration, formatRepairRecordLabel(revision))),
	]);

const buildMigrationNotes = ({revision, moves: migrations}: MigratedRecord): readonly string[] =>
	migrations.map(migration => {
		const {object, kind, apiVersion, to} = migration;
		return to === null
			? `${formatRepairRecordLabel(revision)}: ${object} (${apiVersion}) is removed from the manifest.`
			: `${formatRepairRecordLabel(revision)}: ${object} is migrated from ${apiVersion} to ${to}.` +
					(isRemovedBuiltInApi(migration)
						? ''
						: ` Check in the ${kind} CRD that both versions have the same fields.`);
	});

/** Returns the revision given with `--record`, or those that Helm's next operation loads. */
const selectRevisionsToMigrate = ({history, choice}: RepairFacts): readonly Revision[] =>
	choice.record === null
		? listRevisionsHelmLoads(history)
		: findMatchingRecords(history, choice.record).filter(
				revision => isDecodedRevision(revision) && !isMisplacedRecord(revision),
			);

const buildMigrationStep = ({revision, changes}: MigratedRecord): PlanStep =>
	createWriteStep(buildRecordPatch(revision, changes), {
		title: `migrate the API versions in ${formatRepairRecordLabel(revision)}`,
		effect: 'Helm can load the stored manifest again; live resources do not change',
	});

/** Keeps each record's status, revision number and description. */
const planInPlaceMigration = (repair: RepairFacts): PlannedRepair => {
	const {served, choice} = repair;
	const mapped =
		served === null
			? []
			: selectRevisionsToMigrate(repair)
					.map(revision => migrateRecordApis(revision, served))
					.filter(record => record !== null)
					.filter(({moves, unsure}) => moves.length > 0 || unsure !== null);
	if (mapped.length === 0) {
		return blockRepair(
			'nothing-to-repair',
			'The cluster serves all API versions used in ' +
				`${choice.record === null ? 'the latest and deployed revisions' : `record ${choice.record}`}.`,
		);
	}

	const writes = mapped.filter(({unsure}) => unsure === null);
	return {
		from: mapped.length === 1 ? mapped[0]!.revision.revision : null,
		writes: writes.map(record => buildMigrationStep(record)),
		blockers: mapped.flatMap(record => findMigrationBlockers(record)),
		notes: mapped.flatMap(record => buildMigrationNotes(record)),
		check:
			`check that ${joinWithAnd(mapped.map(({revision}) => formatRepairRecordLabel(revision)))} ` +
			`${mapped.length === 1 ? 'uses' : 'use'} only supported API versions`,
	};
};

type NewRecordResult =
	| {readonly ok: true; readonly record: StoredRecord}
	/** The payload would be `bytes` long, which exceeds the API server's size limit. */
	| {readonly ok: false; readonly bytes: number};

/**
 * Builds the record of a new revision by patching a copy of an existing one. `now` is in milliseconds since the epoch.
 * The record gets Helm's Secret type and standard labels, with timestamps in Unix seconds. `last_deployed` is set to
 * `now` because Helm displays it as the revision's time. Unknown keys, number formatting and other timestamps are
 * preserved.
 */
export const buildRevisionRecord = (
	{object, decoded}: ReleaseRecord,
	patch: RecordPatch,
	now: number,
): NewRecordResult => {
	const {body, labels} = splitRecordChanges(patch);
	const seconds = String(Math.floor(now / 1000));
	const rewritten = rewriteRecord(
		{object, json: decoded?.release?.json ?? ''},
		{
			body: [...body, {path: ['info', 'last_deployed'], value: new Date(now).toISOString()}],
			labels: {owner: 'helm', createdAt: seconds, modifiedAt: seconds, ...labels},
		},
	);
	if (!rewritten.ok) {
		return rewritten;
	}

	const name = getPatchRecordName(patch);
	const storedObject = {
		...object,
		name,
		uid: null,
		resourceVersion: null,
		labels: rewritten.labels,
		annotations: {},
		createdAt: null,
		writers: [],
		origin: null,
	};
	const {kind, namespace, type} = storedObject;
	return {
		ok: true,
		record: {
			object: storedObject,
			payload: rewritten.payload,
			raw: JSON.stringify({
				apiVersion: 'v1',
				kind,
				...(kind === 'Secret' && {type: type ?? 'helm.sh/release.v1'}),
				metadata: {name, namespace, labels: rewritten.labels},
				data: {release: rewritten.payload},
			}),
		},
	};
};

/** The patch lists only the differences from the source revision. */
const buildNewRevisionPatch = ({revision: source, changes}: MigratedRecord, newRevision: number): RecordPatch => {
	const {object, decoded} = source.record;
	// The prefix is that of helm-mapkubeapis, so that the revision is recognized as an API migration.
	const description = `Kubernetes deprecated API upgrade by helm-triage, of revision ${source.revision}`;
	return {
		subject: 'record',
		object: formatRecordAddress({
			...object,
			name: `sh.helm.release.v1.${decoded?.release?.name ?? ''}.v${newRevision}`,
		}),
		operation: 'create',
		changes: [
			...diffRecordField('version', source.revision, newRevision),
			...diffRecordField('info.status', decoded?.release?.status ?? null, 'deployed'),
			...diffRecordField('info.description', decoded?.release?.description ?? null, description),
			...changes,
			...diffRecordField(`${labelPathPrefix}status`, object.labels['status'] ?? null, 'deployed'),
			...diffRecordField(`${labelPathPrefix}version`, object.labels['version'] ?? null, String(newRevision)),
		],
	};
};

const checkRevisionNumberFree = ({history}: RepairFacts, {object}: RecordPatch): readonly Blocker[] =>
	history.revisions
		.filter(({record}) => formatRecordAddress(record.object) === object)
		.map(({record}) =>
			createBlocker(
				'not-repairable',
				`The next revision number is used by ${record.object.name}, which Helm cannot read. ` +
					'Back it up and delete it first with --fix aside.',
				record.object.name,
			),
		);

/**
 * Creates a migrated copy of the deployed revision, then marks the original superseded. This order ensures that a
 * deployed revision always exists.
 */
const planNewRevisionMigration = (repair: RepairFacts): PlannedRepair => {
	const {facts, history, served} = repair;
	const source = getDeployedRevision(history);
	const last = getLastRevision(history)?.revision ?? null;
	if (source === null || last === null || served === null) {
		return blockRepair(
			'not-repairable',
			'There is no deployed revision to copy. Use --in-place to migrate the existing records.',
		);
	}

	const mapped = migrateRecordApis(source, served);
	if (mapped === null || (mapped.moves.length === 0 && mapped.unsure === null)) {
		return blockRepair(
			'nothing-to-repair',
			`The cluster serves all API versions used in deployed revision ${source.revision}. ` +
				'To migrate another revision, use --in-place --record REVISION.',
		);
	}

	const newRevision = last + 1;
	const patch = buildNewRevisionPatch(mapped, newRevision);
	const supersedeEffect = `revision ${newRevision} becomes the only deployed revision; live resources do not change`;
	const estimate = buildRevisionRecord(source.record, patch, 0);
	return {
		from: source.revision,
		writes:
			mapped.unsure === null
				? [
						createWriteStep(patch, {
							title: `create revision ${newRevision} from revision ${source.revision} with supported API versions`,
							effect: `the next upgrade starts from revision ${newRevision}; live resources do not change`,
							precondition: 'the revision number is unused; otherwise the API server rejects the write',
							reverse: 'the undo action deletes it unless the release has changed since',
						}),
						...listDeployedRecords(facts).map(old =>
							createSupersedeStep(old, formatRepairRecordLabel(old), supersedeEffect),
						),
					]
				: [],
		blockers: [
			...checkRevisionNumberFree(repair, patch),
			...findMigrationBlockers(mapped),
			...(estimate.ok ? [] : [createRecordSizeBlocker(getPatchRecordName(patch), estimate.bytes)]),
		],
		notes: buildMigrationNotes(mapped),
		check: `check that only revision ${newRevision} is deployed`,
	};
};

/** Considers only revisions that Helm's next operation has to load. */
const findRevisionsWithRemovedApis = (facts: Facts): readonly number[] =>
	[...new Set(listRevisionsHelmLoads(facts.history).flatMap(({revision}) => revision ?? []))].filter(
		revision => getRemovedApisForRevision(facts, revision).length > 0,
	);

/** Migrates stored manifests off API versions that the cluster no longer serves. */
export const removedApisFix: Fix = {
	offers(facts) {
		const records = findRevisionsWithRemovedApis(facts);
		const deployedNumber = getDeployedRevision(facts.history)?.revision ?? null;
		const createsRevision = canMigrateInNewRevision(facts, records);
		return records.length === 0
			? []
			: [
					createRepairSuggestion(facts, {
						fix: 'apis',
						title:
							`Migrate ${records.length === 1 ? 'revision' : 'revisions'} ` +
							`${formatNumberRanges(records)} to supported API versions`,
						risk: 'medium',
						evidence: [
							...new Set(records.flatMap(revision => getRemovedApisForRevision(facts, revision))),
						].map(
							({kind, apiVersion, successor, revisions}) =>
								`The cluster no longer serves ${apiVersion} ${kind}; ` +
								`${successor === null ? 'it has no replacement' : `${successor.apiVersion} replaces it`}; ` +
								`used in ${revisions.length === 1 ? 'revision' : 'revisions'} ` +
								joinWithAnd(revisions.map(String)),
						),
						effect: createsRevision
							? `Revision ${deployedNumber} is superseded by a migrated copy, revision ` +
								`${(deployedNumber ?? 0) + 1}; with --in-place it is edited instead. ` +
								'No resources are applied.'
							: 'The release records are edited in place, including hooks. No resources are applied.',
						needs: null,
						choice: {inPlace: !createsRevision},
					}),
				];
	},
	plan(repair) {
		if (repair.served === null) {
			return blockRepair(
				'discovery-failed',
				'API discovery failed, so the stored API versions cannot be checked.',
			);
		}

		return repair.choice.inPlace ? planInPlaceMigration(repair) : planNewRevisionMigration(repair);
	},
};
