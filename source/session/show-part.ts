import type {JournalEntry} from '../audit/journal-format.ts';
import type {Release} from '../helm/types.ts';
import {listKnownKinds} from '../manifest/address.ts';
import {getDocumentAddress, readManifestDocuments} from '../manifest/objects.ts';
import type {ManifestError} from '../manifest/types.ts';
import type {History, ReleaseReference, Revision} from '../release/history/types.ts';
import {readChartCrds} from '../release/record/chart-files.ts';
import {computeReleaseValues} from '../release/record/computed-values.ts';
import type {DecodeError} from '../release/record/types.ts';
import {asMapping, isList, isMapping, parseJson, type JsonValue} from '../shared/json.ts';
import {printYaml} from '../shared/print-yaml.ts';
import {createProgressStep, forwardProgress, type AsyncTask, type TaskUpdate} from '../shared/progress.ts';
import {fail, ok, type Result} from '../shared/result.ts';
import {formatUtcTime} from '../shared/time.ts';
import {getCachedUsername, loadUsername} from './identity.ts';
import {failUnreadableRevision, loadHistory, selectRevisionOrLatest} from './load-history.ts';
import type {Session} from './types.ts';

/** A resource in a stored manifest, or a document that Helm cannot build. */
type ManifestContentsEntry = {
	/** For example `Deployment.apps/NAMESPACE/NAME`. Null if the document has no name or uses `generateName`. */
	readonly address: string | null;
	/** The template path from the `# Source:` comment, if present. */
	readonly source: string | null;
	/** One-based line in the manifest. */
	readonly line: number;
	readonly errors: readonly ManifestError[];
};

export type ManifestContents = {
	readonly objects: readonly ManifestContentsEntry[];
	/** The number of blank documents, comment-only documents and empty lists. */
	readonly emptyDocuments: number;
};

/**
 * Lists a manifest's resources in order, expanding lists as Helm does. Whether a kind is namespaced comes from API
 * discovery if available, otherwise from the manifest's CRDs and the built-in kinds.
 */
async function* listManifestContents(
	{cluster, location}: Session,
	release: Release,
	signal: AbortSignal,
): AsyncGenerator<TaskUpdate<never>, ManifestContents> {
	yield createProgressStep('reading the manifest');
	const documents = await readManifestDocuments(release.manifest, signal);
	const discovery = cluster === null ? null : await cluster.discover(signal);
	const served = listKnownKinds(documents, discovery?.ok ? discovery.value.kinds : null);
	const nonEmpty = documents.filter(({content}) => content !== 'empty');
	return {
		objects: nonEmpty.map(document => ({
			address: getDocumentAddress(document, release.namespace ?? location.namespace, served),
			source: document.source,
			line: document.line,
			errors: document.errors,
		})),
		emptyDocuments: documents.length - nonEmpty.length,
	};
}

/**
 * An audited action that does not change the cluster. `person` is the fallback username if the cluster has not
 * identified the user.
 */
type ReadOnlyAuditEvent = Pick<JournalEntry, 'person' | 'action' | 'step' | 'result' | 'reason'>;

/**
 * Journals an action that has no plan, such as revealing secrets. The entry must not contain release values. Errors:
 * `state-unwritable`.
 */
export const writeAuditEvent = async (
	session: Session,
	{namespace, name}: Pick<ReleaseReference, 'namespace' | 'name'>,
	{person: user, action, step, result, reason}: ReadOnlyAuditEvent,
): Promise<Result<null>> =>
	session.files.journal({
		time: formatUtcTime(session.clock.now()),
		context: session.location.context,
		server: session.location.server,
		person: getCachedUsername(session) ?? user,
		release: `${namespace === null ? '' : `${namespace}/`}${name}`,
		action,
		digest: null,
		step,
		result,
		reason,
	});

/** The `helm get` subcommands, plus `record` for the entire release record and `crds` for the chart's `crds/`. */
export const releaseParts = ['values', 'manifest', 'hooks', 'notes', 'metadata', 'record', 'crds'] as const;

export type ReleasePart = (typeof releaseParts)[number];

/** Sensitive fields are redacted unless `reveal` was set. The content must still pass through the output redactor. */
export type ReleasePartContent = {
	readonly release: ReleaseReference;
	readonly part: ReleasePart;
	readonly value: JsonValue;
	/** The manifest's resource list, if requested. */
	readonly contents: ManifestContents | null;
	/** A decode error that did not prevent reading this part. */
	readonly decodeError: DecodeError | null;
};

export type ShowInput = {
	readonly namespace: string | null;
	readonly name: string;
	/** Null selects the latest revision. */
	readonly revision: number | null;
	readonly part: ReleasePart;
	/** For `values`, includes the chart's defaults, like `helm get values --all`. */
	readonly all: boolean;
	/** Disables redaction. */
	readonly reveal: boolean;
	/** For `manifest`, also lists its resources and parse errors. */
	readonly contents: boolean;
};

/**
 * Reads one part of a revision. Like `helm get`, defaults to the highest version among the records that decode.
 * Errors: read errors, `not-found` for a missing revision, `record-fault` if the record cannot be decoded.
 */
export async function* readReleasePart(
	session: Session,
	input: ShowInput,
	signal: AbortSignal,
): AsyncTask<ReleasePartContent> {
	const loaded = yield* forwardProgress(loadHistory(session, {namespace: input.namespace, name: input.name}, signal));

	if (!loaded.ok) {
		return loaded;
	}

	const {history} = loaded.value;
	const revision = selectRevisionOrLatest(history, input.revision);

	const content = revision.ok
		? await readRevisionPart(session, {...input, history, revision: revision.value}, signal)
		: revision;
	const release = revision.ok ? (revision.value.record.decoded?.release ?? null) : null;
	return content.ok && release !== null && input.part === 'manifest' && input.contents
		? ok({...content.value, contents: yield* listManifestContents(session, release, signal)})
		: content;
}

/**
 * Takes a loaded revision rather than a number, because two records can have the same revision number. Errors:
 * `record-fault`, `forbidden`, `interrupted`.
 */
export const readRevisionPart = async (
	session: Pick<Session, 'redactor'>,
	input: Pick<ShowInput, 'part' | 'all' | 'reveal'> & {readonly history: History; readonly revision: Revision},
	signal: AbortSignal,
): Promise<Result<ReleasePartContent>> => {
	const {history, revision} = input;
	const release = revision.record.decoded?.release ?? null;
	if (release === null) {
		return failUnreadableRevision(history, revision);
	}

	const value = extractReleasePart(release, revision, input, session);
	return signal.aborted
		? fail('interrupted', 'Reading the record was interrupted.')
		: ok({
				release: {...history.release, revision: revision.revision},
				part: input.part,
				value,
				contents: null,
				decodeError: revision.decodeError,
			});
};

/** Redacts sensitive fields unless `reveal` is set. */
function extractReleasePart(
	release: Release,
	revision: Revision,
	{part, all, reveal}: Pick<ShowInput, 'part' | 'all' | 'reveal'>,
	{redactor}: Pick<Session, 'redactor'>,
): JsonValue {
	const redactors: RecordRedactors = {
		yaml: text => (reveal ? text : redactor.yaml(text)),
		json: (value, ...path) => (reveal ? value : redactor.json(value, path)),
		whole: text => (reveal ? text : redactor.fingerprint(text)),
	};
	const {yaml, json} = redactors;
	const readers: Record<ReleasePart, () => JsonValue> = {
		values: () => (all ? json(computeReleaseValues(release), 'values') : json(release.config, 'config')),
		manifest: () => yaml(release.manifest),
		crds: () => yaml(readChartCrds(release)),
		hooks: () => release.hooks.map(hook => ({...hook, manifest: yaml(hook.manifest)})),
		notes: () => release.notes,
		metadata: () => buildReleaseMetadata(release, revision),
		record: () => buildRedactedRecord(release, redactors),
	};
	return readers[part]();
}

const buildReleaseMetadata = (release: Release, {record: {object}, created, writer}: Revision): JsonValue => ({
	name: release.name,
	namespace: release.namespace,
	revision: release.version,
	status: release.status,
	description: release.description,
	chart: release.chart,
	firstDeployed: release.firstDeployed,
	lastDeployed: release.lastDeployed,
	deleted: release.deleted,
	applyMethod: release.applyMethod,
	rollbackRevision: release.rollbackRevision,
	object: {
		kind: object.kind,
		namespace: object.namespace,
		name: object.name,
		uid: object.uid,
		resourceVersion: object.resourceVersion,
		created,
		writer,
		labels: object.labels,
		annotations: object.annotations,
	},
});

type RecordRedactors = {
	readonly yaml: (text: string) => string;
	readonly json: (value: JsonValue, ...path: string[]) => JsonValue;
	/** Redacts an entire string that is secret or cannot be scanned for secrets. */
	readonly whole: (text: string) => string;
};

type JsonTransform = (value: JsonValue) => JsonValue;

/** Transforms the fields that exist, in the order of `transforms`. */
const transformFields =
	(transforms: Readonly<Record<string, JsonTransform>>): JsonTransform =>
	value => {
		const fields = asMapping(value);
		const changed = Object.entries(transforms).flatMap(([key, transform]) =>
			fields[key] === undefined ? [] : [[key, transform(fields[key])] as const],
		);
		return isMapping(value) ? {...value, ...Object.fromEntries(changed)} : value;
	};

const transformText =
	(transform: (text: string) => string): JsonTransform =>
	value =>
		typeof value === 'string' ? transform(value) : value;

const transformItems =
	(transform: JsonTransform): JsonTransform =>
	value =>
		isList(value) ? value.map(item => transform(item)) : value;

/**
 * Returns the complete release JSON with values, manifests and hooks redacted. Chart templates and files are replaced
 * by fingerprints, because secret patterns cannot match base64 content.
 */
function buildRedactedRecord(release: Release, {yaml, json, whole}: RecordRedactors): JsonValue {
	const files = transformItems(transformFields({data: transformText(whole)}));
	const manifest = transformText(yaml);
	return transformFields({
		config: config => json(config, 'config'),
		chart: transformFields({values: values => json(values, 'values'), templates: files, files}),
		hooks: transformItems(transformFields({manifest})),
		manifest,
	})(parseJson(release.json));
}

export type RecoverValuesInput = Pick<ShowInput, 'namespace' | 'name' | 'revision'> & {
	readonly file: string;
	readonly overwrite: boolean;
	/** The username for the journal. Null falls back to the operating system user. */
	readonly person: string | null;
};

type RecoveredValues = {
	readonly release: ReleaseReference;
	readonly file: string;
	/** The number of top-level keys. */
	readonly keys: number;
	/** A decode error that did not prevent reading the values. */
	readonly decodeError: DecodeError | null;
};

type RecoveryAuditFields = Pick<ReadOnlyAuditEvent, 'result' | 'reason'>;

/**
 * Writes a revision's user-supplied values to a file with mode 0600. The YAML is unredacted so that it can be passed to
 * `helm upgrade -f`. The export is journaled first, without the values.
 * Errors: read errors, `state-unwritable` for the journal, and `usage` if the file exists or cannot be written.
 */
export async function* recoverValues(
	session: Session,
	{namespace, name, revision, file, overwrite, person: user}: RecoverValuesInput,
	signal: AbortSignal,
): AsyncTask<RecoveredValues> {
	const input = {namespace, name, revision, part: 'values', all: false, reveal: true, contents: false} as const;
	const valuesPart = yield* forwardProgress(readReleasePart(session, input, signal));
	if (!valuesPart.ok) {
		return valuesPart;
	}

	const {release, value, decodeError} = valuesPart.value;
	await loadUsername(session);
	const audit = async (fields: RecoveryAuditFields): Promise<Result<null>> =>
		writeAuditEvent(session, release, {
			person: user,
			action: 'recover',
			step: `values of revision ${release.revision}`,
			...fields,
		});
	const startEntry = await audit({result: 'started', reason: `to ${file}`});
	if (!startEntry.ok) {
		return startEntry;
	}

	const saved = await session.files.saveFile(file, printYaml(value), overwrite);
	const endEntry = await audit(
		saved.ok
			? {result: 'written', reason: `to ${saved.value}`}
			: {result: 'not written', reason: saved.problem.message},
	);
	if (!saved.ok) {
		return saved;
	}

	return endEntry.ok
		? ok({release, file: saved.value, keys: isMapping(value) ? Object.keys(value).length : 0, decodeError})
		: endEntry;
}
