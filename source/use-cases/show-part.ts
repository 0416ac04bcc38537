import type {History, ReleaseReference, Revision} from '../core/ledger/types.ts';
import {fail, ok, type Result} from '../core/problem/problem.ts';
import {computedValues} from '../core/record/computed-values.ts';
import {isList, isMapping} from '../core/record/json-kinds.ts';
import {parseJson} from '../core/record/parse-json.ts';
import type {Fault, JsonValue, Release} from '../core/record/types.ts';
import type {Session} from '../ports/session.ts';
import type {Steps} from '../ports/step.ts';
import {choose, unreadable} from './choose-revision.ts';
import {loadHistory} from './load-history.ts';
import {manifestContents, type ManifestContents} from './manifest-contents.ts';
import {inside} from './progress.ts';

/** The `helm get` subcommands, plus `record` for the entire release record. */
export const parts = ['values', 'manifest', 'hooks', 'notes', 'metadata', 'record'] as const;

export type Part = (typeof parts)[number];

/** Sensitive fields are redacted unless `reveal` was set. The content must still pass through the output redactor. */
export type ShownPart = {
	readonly release: ReleaseReference;
	readonly part: Part;
	readonly value: JsonValue;
	/** The manifest's resource list, if requested. */
	readonly contents: ManifestContents | null;
	/** A decode error that did not prevent reading this part. */
	readonly fault: Fault | null;
};

export type ShowInput = {
	readonly namespace: string | null;
	readonly name: string;
	/** Null selects the latest revision. */
	readonly revision: number | null;
	readonly part: Part;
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
export async function * showPart(session: Session, input: ShowInput, signal: AbortSignal): Steps<ShownPart> {
	const loaded = yield * inside(loadHistory(session, {namespace: input.namespace, name: input.name}, signal));

	if (!loaded.ok) {
		return loaded;
	}

	const {history} = loaded.value;
	const revision = choose(history, input.revision);

	const shown = revision.ok ? await partOfRevision(session, {...input, history, revision: revision.value}, signal) : revision;
	const release = revision.ok ? revision.value.record.decoded?.release ?? null : null;
	return shown.ok && release !== null && input.part === 'manifest' && input.contents
		? ok({...shown.value, contents: yield * manifestContents(session, release, signal)})
		: shown;
}

/**
 * Takes a loaded revision rather than a number, because two records can have the same revision number. Errors:
 * `record-fault`, `forbidden`, `interrupted`.
 */
export const partOfRevision = async (session: Pick<Session, 'redactor'>, input: Pick<ShowInput, 'part' | 'all' | 'reveal'> & {readonly history: History; readonly revision: Revision}, signal: AbortSignal): Promise<Result<ShownPart>> => {
	const {history, revision} = input;
	const release = revision.record.decoded?.release ?? null;
	if (release === null) {
		return unreadable(history, revision);
	}

	const read = partOf(release, revision, input, session);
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
function partOf(release: Release, revision: Revision, {part, all, reveal}: Pick<ShowInput, 'part' | 'all' | 'reveal'>, {redactor}: Pick<Session, 'redactor'>): {readonly value: JsonValue} {
	function yaml(text: string): string {
		return reveal ? text : redactor.yaml(text);
	}

	function json(value: JsonValue, ...path: string[]): JsonValue {
		return reveal ? value : redactor.json(value, path);
	}

	switch (part) {
		case 'values': {
			return {value: all ? json(computedValues(release), 'values') : json(release.config, 'config')};
		}

		case 'manifest': {
			return {value: yaml(release.manifest)};
		}

		case 'hooks': {
			const hooks: JsonValue[] = [];
			for (const hook of release.hooks) {
				hooks.push({...hook, manifest: yaml(hook.manifest)});
			}

			return {value: hooks};
		}

		case 'notes': {
			return {value: release.notes};
		}

		case 'metadata': {
			return {value: metadataOf(release, revision)};
		}

		case 'record': {
			return {value: recordOf(release, {yaml, json, whole: text => reveal ? text : redactor.fingerprint(text)})};
		}
	}
}

const metadataOf = (release: Release, {record: {object}, created, writer}: Revision): JsonValue => ({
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

type Redactions = {
	readonly yaml: (text: string) => string;
	readonly json: (value: JsonValue, ...path: string[]) => JsonValue;
	/** Redacts an entire string that is secret or cannot be scanned for secrets. */
	readonly whole: (text: string) => string;
};

type Change = (value: JsonValue) => JsonValue;

function change(value: JsonValue, key: string, by: Change): JsonValue {
	return isMapping(value) && value[key] !== undefined ? {...value, [key]: by(value[key])} : value;
}

const changeText = (value: JsonValue, key: string, by: (text: string) => string): JsonValue => change(value, key, (text) => typeof text === 'string' ? by(text) : text);

const each = (by: Change): Change => (value) => {
	if (!isList(value)) {
		return value;
	}

	const items: JsonValue[] = [];
	for (const item of value) {
		items.push(by(item));
	}

	return items;
};

/**
 * Returns the complete release JSON with values, manifests and hooks redacted. Chart templates and files are replaced
 * by fingerprints, because secret patterns cannot match base64 content.
 */
function recordOf(release: Release, {yaml, json, whole}: Redactions): JsonValue {
	const record = parseJson(release.json);
	if (!isMapping(record)) {
		return record;
	}

	const files = each(file => changeText(file, 'data', (text) => whole(text)));

	function chart(value: JsonValue): JsonValue {
		const known = change(value, 'values', values => json(values, 'values'));
		return change(change(known, 'templates', files), 'files', files);
	}

	const redacted = change(change(record, 'config', config => json(config, 'config')), 'chart', chart);
	return changeText(change(redacted, 'hooks', each(hook => changeText(hook, 'manifest', yaml))), 'manifest', yaml);
}
