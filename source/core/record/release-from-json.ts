import {Buffer} from 'node:buffer';
import {isMapping, type Mapping} from './json-kinds.ts';
import {parseJsonSpan, type ByteSpan} from './json-value.ts';
import {truncateToDepth, maxDisplayDepth} from './nesting.ts';
import {scanReleaseJson, type ReleaseJsonScan} from './read-release.ts';
import type {Hook, JsonValue, Release} from './types.ts';

const toStringOrFallback = <T>(value: JsonValue | undefined, fallback: T): string | T => typeof value === 'string' && value !== '' ? value : fallback;

const toStringList = (value: JsonValue | undefined): readonly string[] => Array.isArray(value) ? value.filter(item => typeof item === 'string') : [];

/** Prefers an exact match and falls back to a case-insensitive one. */
const getFieldIgnoringCase = (object: Mapping, name: string): JsonValue | undefined => {
	if (Object.hasOwn(object, name)) {
		return object[name];
	}

	const key = Object.keys(object).findLast(candidate => candidate.toLowerCase() === name);
	return key === undefined ? undefined : object[key];
};

const toHook = (value: JsonValue): Hook | null => {
	if (!isMapping(value)) {
		return null;
	}

	const lastRun = getFieldIgnoringCase(value, 'last_run');
	const run = isMapping(lastRun) ? lastRun : {};
	const weight = getFieldIgnoringCase(value, 'weight');
	return {
		name: toStringOrFallback(getFieldIgnoringCase(value, 'name'), ''),
		kind: toStringOrFallback(getFieldIgnoringCase(value, 'kind'), ''),
		path: toStringOrFallback(getFieldIgnoringCase(value, 'path'), ''),
		manifest: toStringOrFallback(getFieldIgnoringCase(value, 'manifest'), ''),
		events: toStringList(getFieldIgnoringCase(value, 'events')),
		weight: typeof weight === 'number' ? weight : 0,
		deletePolicies: toStringList(getFieldIgnoringCase(value, 'delete_policies')),
		lastRun: {
			startedAt: toStringOrFallback(getFieldIgnoringCase(run, 'started_at'), null),
			completedAt: toStringOrFallback(getFieldIgnoringCase(run, 'completed_at'), null),
			phase: toStringOrFallback(getFieldIgnoringCase(run, 'phase'), ''),
		},
	};
};

/** Fields for which the last duplicate key replaces earlier ones instead of merging with them. */
const unmergedFieldPaths = [
	'name',
	'namespace',
	'version',
	'info.status',
	'info.description',
	'info.first_deployed',
	'info.last_deployed',
	'info.deleted',
	'info.rollback_revision',
	'apply_method',
	'chart.metadata.name',
	'chart.metadata.version',
	'chart.metadata.appVersion',
	'manifest',
	'info.notes',
	'hooks',
] as const;

type UnmergedFieldPath = (typeof unmergedFieldPaths)[number];

/**
 * Builds a release from JSON scanned by `scanReleaseJson`. Returns null unless it is an object or `null`, which Go
 * decodes as an empty release.
 * Fields of the wrong type are treated as missing so that the rest can still be displayed. Times are kept as written;
 * an empty time is Go's zero time and becomes null.
 */
export function toRelease(bytes: Uint8Array, json: string, scan: ReleaseJsonScan): Release | null {
	if (scan.syntax !== null || !['object', 'null'].includes(scan.top)) {
		return null;
	}

	function parse(span: ByteSpan): JsonValue {
		const value = parseJsonSpan(bytes, span);
		return scan.depth > maxDisplayDepth ? truncateToDepth(value, maxDisplayDepth) : value;
	}

	const values = new Map<string, JsonValue>();
	for (const path of unmergedFieldPaths) {
		const span = scan.spans.get(path);
		if (span !== undefined) {
			values.set(path, parse(span));
		}
	}

	const readStringField = (path: UnmergedFieldPath): string | null => toStringOrFallback(values.get(path), null);
	const readNumberField = (path: UnmergedFieldPath): number | null => {
		const value = values.get(path);
		return typeof value === 'number' && value !== 0 ? value : null;
	};

	function readMergedMapField(path: string): Mapping {
		const last = scan.spans.get(path);
		const mappings: Mapping[] = [];
		for (const span of [...scan.earlier.get(path) ?? [], ...last === undefined ? [] : [last]]) {
			const value = parse(span);
			if (isMapping(value)) {
				mappings.push(value);
			}
		}

		return mappings.length === 1 ? mappings[0]! : Object.fromEntries(mappings.flatMap(value => Object.entries(value)));
	}

	const info = scan.spans.get('info');
	const hooks = values.get('hooks');
	return {
		name: readStringField('name'),
		namespace: readStringField('namespace'),
		version: readNumberField('version'),
		status: readStringField('info.status'),
		description: readStringField('info.description'),
		firstDeployed: readStringField('info.first_deployed'),
		lastDeployed: readStringField('info.last_deployed'),
		deleted: readStringField('info.deleted'),
		rollbackRevision: readNumberField('info.rollback_revision'),
		applyMethod: readStringField('apply_method'),
		hasInfo: info !== undefined && bytes[info.start] === 0x7B,
		sequenced: scan.unknownKeys.some(key => ['sequenced', 'sequencing_info'].includes(key.toLowerCase())),
		chart: {name: readStringField('chart.metadata.name'), version: readStringField('chart.metadata.version'), appVersion: readStringField('chart.metadata.appVersion')},
		manifest: readStringField('manifest') ?? '',
		notes: readStringField('info.notes'),
		hooks: Array.isArray(hooks) ? hooks.map(toHook).filter(hook => hook !== null) : [],
		config: readMergedMapField('config'),
		chartValues: readMergedMapField('chart.values'),
		json,
	};
}

/** Returns null if the text is not a JSON object. */
export const parseReleaseJson = (json: string): Release | null => {
	const bytes = Buffer.from(json);
	return toRelease(bytes, json, scanReleaseJson(bytes));
};
