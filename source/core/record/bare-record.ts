import {Buffer} from 'node:buffer';
import {parseHelmYaml} from '../manifest/read-yaml.ts';
import type {StoredRecord} from '../object/stored-object.ts';
import {findBarePayloads, type BarePayload} from './bare-payload.ts';
import {decodePayload, type DecodeLimits} from './decode-payload.ts';
import {isMapping} from './json-kinds.ts';
import {parseJson} from './parse-json.ts';
import type {DecodedRecord, DecodeError, Release} from './types.ts';

/** `stripped` names what had to be removed before the payload decoded. */
export type BareRecord = {readonly stored: StoredRecord; readonly decoded: DecodedRecord; readonly stripped?: string};

/** Adds any missing base64 layers, so that the payload is encoded as in a Secret. */
const toSecretPayload = ({entry, bytes}: BarePayload): string => {
	const text = Buffer.from(bytes);
	const inner = entry === 'gzip' ? Buffer.from(text.toString('base64')) : text;
	return entry === 'outer-base64' ? text.toString() : inner.toString('base64');
};

/** Returns the name Helm would give the Secret, or an empty string if the release has no name. */
const inferRecordName = (release: Release | null): string => release?.name === undefined || release.name === null ? '' : `sh.helm.release.v1.${release.name}.v${release.version ?? 0}`;

const wrapInSyntheticSecret = (payload: BarePayload, release: Release | null, origin: string): StoredRecord => ({
	object: {
		driver: 'secret',
		kind: 'Secret',
		namespace: release?.namespace ?? null,
		name: inferRecordName(release),
		uid: null,
		resourceVersion: null,
		type: null,
		labels: release === null ? {} : {owner: 'helm', name: release.name ?? '', status: release.status ?? '', version: String(release.version ?? 0)},
		hasInferredLabels: true,
		annotations: {},
		createdAt: null,
		writers: [],
		origin,
	},
	payload: toSecretPayload(payload),
	raw: payload.entry === 'gzip' ? toSecretPayload(payload) : Buffer.from(payload.bytes).toString(),
});

/** A pasted payload is more likely to be damaged than the record it was copied from. */
const addIncompleteCopyHint = (error: DecodeError | null): DecodeError | null => error === null || error.layer === 'release' || error.helm === 'reads'
	? error
	: {...error, hint: `This copy may be incomplete, so first compare it with the record in the cluster. ${error.hint}`};

export const decodeBarePayload = (payload: BarePayload, origin: string, limits: DecodeLimits): BareRecord => {
	const body = decodePayload(payload.bytes, payload.entry, limits);
	return {
		stored: wrapInSyntheticSecret(payload, body.release, origin),
		decoded: {
			object: {kind: null, namespace: null, name: null}, driver: null, ...body, fault: addIncompleteCopyHint(body.fault), mismatches: [], helm2: null,
		},
	};
};

/** Removes the key that `kubectl get secret -o jsonpath={.data}` prints around the payload. */
const stripReleaseKey = (text: string): string => {
	const trimmed = text.trim();
	const inner = trimmed.startsWith('{') && trimmed.endsWith('}') ? trimmed.slice(1, -1).trimStart() : trimmed;
	const key = /^(?<quote>["']?)release\k<quote>[\t ]*:/v.exec(inner)?.[0];
	return key === undefined ? text : inner.slice(key.length);
};

/** Converts `helm status -o yaml` to JSON, and returns any other text unchanged. */
const statusYamlToJson = (text: string): string => {
	const yaml = text.includes('  last_deployed:') && /^info:/mv.test(text) ? parseHelmYaml(text) : null;
	return yaml?.ok === true ? JSON.stringify(yaml.value) : text;
};

type PayloadRepair = {readonly text: string; readonly stripped?: string};

/** Lists candidate repairs for a payload that does not decode. The gzip checksum rules out a wrong guess. */
const listPayloadRepairs = (text: string, {release}: DecodedRecord): readonly PayloadRepair[] => {
	if (release !== null) {
		// `helm status` drops the chart and adds live resources, which Helm cannot decode in a stored record.
		const value = parseJson(text);
		const info = isMapping(value) && value['chart'] === undefined ? value['info'] ?? null : null;
		return isMapping(value) && isMapping(info) && Object.hasOwn(info, 'resources')
			? [{text: JSON.stringify({...value, info: {...info, resources: undefined}}), stripped: 'the live resources in `helm status` output'}]
			: [];
	}

	// `-o jsonpath` prints no final newline, so the next payload or the user name of the next prompt follows directly.
	const end = text.search(/[^\d+\/=A-Za-z]/v);
	const hasPrompt = end > 0 && /[#$%>](?: |$)/v.test(text.slice(end, end + 200));
	return [
		{text: text.replaceAll(/SDRzSUFBQUFB|H4sIAAAAAAA/gv, ' $&')},
		...Array.from({length: hasPrompt ? 9 : 0}, (_, groups) => ({text: text.slice(0, end - (end % 4) - (groups * 4)), stripped: 'shell prompts'})),
	];
};

/** Decodes text that consists of payloads or of one release as JSON or YAML. Returns nothing for other text. */
export const readBareRecords = (text: string, origin: string, limits: DecodeLimits): readonly BareRecord[] => {
	if (/^\{\s*"(?:apiVersion|kind)"/v.test(text)) {
		return [];
	}

	const decodeAll = (source: string): readonly BareRecord[] => findBarePayloads(source).map((payload, index) => decodeBarePayload(payload, `${origin}#${index + 1}`, limits));
	const source = stripReleaseKey(statusYamlToJson(text));
	const records = decodeAll(source);
	const failed = records.find(({decoded}) => !decoded.ok && decoded.fault?.code !== 'too-big');
	for (const {text: candidate, ...note} of failed === undefined ? [] : listPayloadRepairs(source, failed.decoded)) {
		const repaired = decodeAll(candidate);
		if (repaired.length >= records.length && repaired.every(({decoded}) => decoded.ok)) {
			return repaired.map(record => ({...record, ...note}));
		}
	}

	return records;
};
