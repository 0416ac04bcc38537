import type {History, ReleaseReference, Revision} from '../core/ledger/types.ts';
import {fail, ok, type Result} from '../core/problem/problem.ts';
import {computeReleaseValues} from '../core/record/computed-values.ts';
import {isList, isMapping} from '../core/record/json-kinds.ts';
import {parseJson} from '../core/record/parse-json.ts';
import type {DecodeError, JsonValue, Release} from '../core/record/types.ts';
import type {Session} from '../ports/session.ts';
import type {AsyncTask} from '../ports/step.ts';
import {selectRevisionOrLatest, failUnreadableRevision} from './choose-revision.ts';
import {loadHistory} from './load-history.ts';
import {listManifestContents, type ManifestContents} from './manifest-contents.ts';
import {forwardProgress} from './progress.ts';

/** The `helm get` subcommands, plus `record` for the entire release record. */
export const releaseParts = ['values', 'manifest', 'hooks', 'notes', 'metadata', 'record'] as const;

export type ReleasePart = (typeof releaseParts)[number];

/** Sensitive fields are redacted unless `reveal` was set. The content must still pass through the output redactor. */
export type ReleasePartContent = {
	readonly release: ReleaseReference;
	readonly part: ReleasePart;
	readonly value: JsonValue;
	/** The manifest's resource list, if requested. */
	readonly contents: ManifestContents | null;
	/** A decode error that did not prevent reading this part. */
	readonly fault: DecodeError | null;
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
export async function * readReleasePart(session: Session, input: ShowInput, signal: AbortSignal): AsyncTask<ReleasePartContent> {
	const loaded = yield * forwardProgress(loadHistory(session, {namespace: input.namespace, name: input.name}, signal));

	if (!loaded.ok) {
		return loaded;
	}

	const {history} = loaded.value;
	const revision = selectRevisionOrLatest(history, input.revision);

	const content = revision.ok ? await readRevisionPart(session, {...input, history, revision: revision.value}, signal) : revision;
	const release = revision.ok ? revision.value.record.decoded?.release ?? null : null;
	return content.ok && release !== null && input.part === 'manifest' && input.contents
		? ok({...content.value, contents: yield * listManifestContents(session, release, signal)})
		: content;
}

/**
 * Takes a loaded revision rather than a number, because two records can have the same revision number. Errors:
 * `record-fault`, `forbidden`, `interrupted`.
 */
export const readRevisionPart = async (session: Pick<Session, 'redactor'>, input: Pick<ShowInput, 'part' | 'all' | 'reveal'> & {readonly history: History; readonly revision: Revision}, signal: AbortSignal): Promise<Result<ReleasePartContent>> => {
	const {history, revision} = input;
	const release = revision.record.decoded?.release ?? null;
	if (release === null) {
		return failUnreadableRevision(history, revision);
	}

	const read = extractReleasePart(release, revision, input, session);
	return signal.aborted
		? fail('interrupted', 'Reading the record was interrupted.')
		: ok({
			release: {...history.release, revision: revision.revision},
			part: input.part,
			value: read.value,
			contents: null,
			fault: revision.fault,
		});
};

/** Redacts sensitive fields unless `reveal` is set. */
function extractReleasePart(release: Release, revision: Revision, {part, all, reveal}: Pick<ShowInput, 'part' | 'all' | 'reveal'>, {redactor}: Pick<Session, 'redactor'>): {readonly value: JsonValue} {
	function redactYaml(text: string): string {
		return reveal ? text : redactor.yaml(text);
	}

	function redactJson(value: JsonValue, ...path: string[]): JsonValue {
		return reveal ? value : redactor.json(value, path);
	}

	switch (part) {
		case 'values': {
			return {value: all ? redactJson(computeReleaseValues(release), 'values') : redactJson(release.config, 'config')};
		}

		case 'manifest': {
			return {value: redactYaml(release.manifest)};
		}

		case 'hooks': {
			const hooks: JsonValue[] = [];
			for (const hook of release.hooks) {
				hooks.push({...hook, manifest: redactYaml(hook.manifest)});
			}

			return {value: hooks};
		}

		case 'notes': {
			return {value: release.notes};
		}

		case 'metadata': {
			return {value: buildReleaseMetadata(release, revision)};
		}

		case 'record': {
			return {value: buildRedactedRecord(release, {yaml: redactYaml, json: redactJson, whole: text => reveal ? text : redactor.fingerprint(text)})};
		}
	}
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

function transformField(value: JsonValue, key: string, transform: JsonTransform): JsonValue {
	return isMapping(value) && value[key] !== undefined ? {...value, [key]: transform(value[key])} : value;
}

const transformStringField = (value: JsonValue, key: string, transform: (text: string) => string): JsonValue => transformField(value, key, (text) => typeof text === 'string' ? transform(text) : text);

const transformItems = (transform: JsonTransform): JsonTransform => (value) => {
	if (!isList(value)) {
		return value;
	}

	const items: JsonValue[] = [];
	for (const item of value) {
		items.push(transform(item));
	}

	return items;
};

/**
 * Returns the complete release JSON with values, manifests and hooks redacted. Chart templates and files are replaced
 * by fingerprints, because secret patterns cannot match base64 content.
 */
function buildRedactedRecord(release: Release, {yaml: redactYaml, json: redactJson, whole: redactAll}: RecordRedactors): JsonValue {
	const record = parseJson(release.json);
	if (!isMapping(record)) {
		return record;
	}

	const redactFiles = transformItems(file => transformStringField(file, 'data', (text) => redactAll(text)));

	function redactChart(value: JsonValue): JsonValue {
		const withRedactedValues = transformField(value, 'values', values => redactJson(values, 'values'));
		return transformField(transformField(withRedactedValues, 'templates', redactFiles), 'files', redactFiles);
	}

	const redacted = transformField(transformField(record, 'config', config => redactJson(config, 'config')), 'chart', redactChart);
	return transformStringField(transformField(redacted, 'hooks', transformItems(hook => transformStringField(hook, 'manifest', redactYaml))), 'manifest', redactYaml);
}
