import {printYaml} from '../../../core/print/yaml.ts';
import type {JsonValue} from '../../../core/record/types.ts';
import {safeLiteral, type SafeText} from '../../../core/text/shown.ts';
import type {ManifestContents} from '../../../use-cases/manifest-contents.ts';
import type {ReleasePartContent} from '../../../use-cases/show-part.ts';
import type {Output} from '../../output/output.ts';
import {serializeReleaseReference} from '../../output/release.ts';
import {revealText} from '../../output/reveal.ts';
import {toSafeJson, type SafeJson} from '../../output/shown-json.ts';
import {toUtcTimestamp} from '../../output/time.ts';

type PrintPartOptions = {readonly format: string; readonly reveal: boolean; readonly output: Output};

/**
 * Prints one part of a release record. JSON output is `{release,part,value}`, plus `objects` and `emptyDocuments` for a
 * manifest. YAML output is the bare value. Text output matches `helm get` for the manifest, hooks and notes, and uses
 * YAML for values and metadata and JSON for the record.
 * Strings are redacted before serializing, because the YAML redactor would mistake metadata about a Secret for the
 * Secret itself.
 */
export const printRecordPart = ({release, part, value, contents}: ReleasePartContent, {format, reveal, output}: PrintPartOptions): void => {
	const toOutputText = (text: string): SafeText => reveal ? revealText(text, output) : output.text(text);
	const structure = toSafeJson(part === 'metadata' ? convertTimestampsToUtc(value) : value, reveal ? text => text as SafeText : output.text);
	const plain = typeof value === 'string' ? value : (format === 'text' ? formatPartAsText(part, value) : null);

	if (format === 'json') {
		output.json({release: serializeReleaseReference(release, output), part: safeLiteral(part), value: structure, ...contents !== null && serializeManifestContents(contents, output)});
	} else if (plain !== null) {
		output.print(toOutputText(plain));
	} else if (format === 'text' && part === 'record') {
		output.json(structure);
	} else {
		const yaml = printYaml(structure);
		output.print(reveal ? revealText(yaml, output) : yaml as SafeText);
	}
};

/** Lists the resources in a manifest, including those with parse errors. */
const serializeManifestContents = ({objects, emptyDocuments}: ManifestContents, output: Output): Readonly<Record<string, SafeJson>> => ({
	objects: objects.map(({address, source, line, faults: errors}) => ({
		address: address === null ? null : output.text(address),
		source: source === null ? null : output.text(source),
		line,
		faults: errors.map(error => ({code: safeLiteral(error.code), message: output.text(error.message), line: error.line, column: error.column})),
	})),
	emptyDocuments,
});

const timestampKeys = new Set(['firstDeployed', 'lastDeployed', 'deleted']);

/** Helm stores timestamps in the client's time zone, while all of our output uses UTC. */
const convertTimestampsToUtc = (metadata: JsonValue): JsonValue => {
	const entries = Object.entries(metadata as Readonly<Record<string, JsonValue>>);
	return Object.fromEntries(entries.map(([key, value]) => [key, timestampKeys.has(key) ? toUtcTimestamp(typeof value === 'string' ? value : null) : value]));
};

/** Returns null for parts that are structured data. */
const formatPartAsText = (part: ReleasePartContent['part'], value: JsonValue): string | null => {
	if (part === 'hooks' && Array.isArray(value)) {
		return value.map((hook: JsonValue) => formatHookManifest(hook)).join('');
	}

	return part === 'notes' && value === null ? '' : null;
};

/** Formats a hook like `helm get hooks`, so that kubectl can read it. */
const formatHookManifest = (hook: JsonValue): string => {
	const {path, manifest} = hook as {readonly path: string; readonly manifest: string};
	return `---\n# Source: ${path}\n${manifest}${manifest.endsWith('\n') ? '' : '\n'}`;
};
