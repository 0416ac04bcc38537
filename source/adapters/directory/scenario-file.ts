import {isApiObject} from '../../core/object/api-value.ts';
import {fail, ok, type Result} from '../../core/problem/problem.ts';
import type {ServedKind} from '../../ports/cluster.ts';
import type {FullyRecordedKind, ScenarioMetadata, ScenarioLog} from '../../ports/scenario.ts';

const asNonEmptyString = (value: unknown): string | null => typeof value === 'string' && value !== '' ? value : null;

const parseServedKind = (value: unknown): ServedKind | null => {
	if (!isApiObject(value)) {
		return null;
	}

	const {apiVersion, kind, plural, namespaced} = value;
	return typeof apiVersion === 'string' && typeof kind === 'string' && typeof plural === 'string' && typeof namespaced === 'boolean'
		? {
			apiVersion,
			kind,
			plural,
			namespaced,
		}
		: null;
};

const parseListedKind = (value: unknown): FullyRecordedKind | null => {
	if (!isApiObject(value)) {
		return null;
	}

	const {apiVersion, kind, namespaces} = value;
	return typeof apiVersion === 'string' && typeof kind === 'string' && Array.isArray(namespaces)
		? {apiVersion, kind, namespaces: namespaces.map(String)}
		: null;
};

const parseRecordedLog = (value: unknown): ScenarioLog | null => {
	if (!isApiObject(value)) {
		return null;
	}

	const {namespace, pod, container, previous, lines} = value;
	return typeof namespace === 'string' && typeof pod === 'string' && typeof container === 'string' && Array.isArray(lines)
		? {
			namespace,
			pod,
			container,
			previous: previous === true,
			lines: lines.map(String),
		}
		: null;
};

const tryParseJson = (json: string): unknown => {
	try {
		return JSON.parse(json) as unknown;
	} catch {
		return null;
	}
};

/**
 * Parses a `scenario.json`.
 * `serverTime` (RFC 3339) is required to compute ages, and `kinds` to plan actions. `logs` and `listed` (the kinds that
 * were recorded in full) are optional. An `input-unreadable` error lists the missing fields.
 */
export const parseScenarioFacts = (json: string, file: string): Result<ScenarioMetadata> => {
	const value = tryParseJson(json);
	if (!isApiObject(value)) {
		return fail('input-unreadable', `${file} is not a JSON object.`, 'Remove the file to open the folder as a plain resource dump.');
	}

	const serverTime = Date.parse(asNonEmptyString(value['serverTime']) ?? '');
	const kinds = Array.isArray(value['kinds']) ? value['kinds'].map(parseServedKind) : [null];
	const logs = Array.isArray(value['logs']) ? value['logs'].map(parseRecordedLog) : [];
	const listed = Array.isArray(value['listed']) ? value['listed'].map(parseListedKind) : [];
	const missing = [
		...(Number.isNaN(serverTime) ? ['serverTime (such as 2026-11-02T03:14:09Z)'] : []),
		...(kinds.includes(null) ? ['kinds (each with apiVersion, kind, plural and namespaced)'] : []),
		...(listed.includes(null) ? ['listed (each with apiVersion, kind and namespaces)'] : []),
		...(logs.includes(null) ? ['logs (each with namespace, pod, container, previous and lines)'] : []),
	];
	return missing.length > 0
		? fail('input-unreadable', `${file} has missing or invalid fields: ${missing.join(', ')}.`, 'Remove the file to open the folder as a plain resource dump.')
		: ok({
			name: asNonEmptyString(value['name']) ?? 'recorded cluster',
			serverTime,
			context: asNonEmptyString(value['context']),
			server: asNonEmptyString(value['server']),
			namespace: asNonEmptyString(value['namespace']) ?? 'default',
			clusterUid: asNonEmptyString(value['clusterUid']),
			helmVersion: asNonEmptyString(value['helmVersion']),
			kubernetesVersion: asNonEmptyString(value['kubernetesVersion']),
			kinds: kinds.filter(kind => kind !== null),
			listed: listed.filter(kind => kind !== null),
			logs: logs.filter(log => log !== null),
		});
};
