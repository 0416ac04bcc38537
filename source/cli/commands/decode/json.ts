import type {DecodedRecord, Helm2Metadata, RecordMismatch, Release} from '../../../core/record/types.ts';
import {safeLiteral} from '../../../core/text/shown.ts';
import {serializeDecodeError} from '../../output/fault.ts';
import type {Output} from '../../output/output.ts';
import type {SafeJson} from '../../output/shown-json.ts';
import {sanitizeReleaseStatus} from '../../output/status.ts';
import {toUtcTimestamp} from '../../output/time.ts';

/** The documented format of `decode -o json`. Every key is always present; unknown values are null. */
export const serializeDecodedRecords = (records: readonly DecodedRecord[], otherObjectCount: number, output: Output): SafeJson => ({
	records: records.map(record => serializeDecodedRecord(record, output)),
	others: otherObjectCount,
});

const serializeDecodedRecord = ({object, driver, ok, release, layers, sizes, mismatches, fault, helm2}: DecodedRecord, output: Output): SafeJson => ({
	object: {
		kind: object.kind === null ? null : safeLiteral(object.kind),
		namespace: sanitizeOptionalName(object.namespace, output),
		name: sanitizeOptionalName(object.name, output),
	},
	driver: driver === null ? null : safeLiteral(driver),
	ok,
	release: release === null ? serializeHelm2Release(helm2, output) : serializeDecodedRelease(release, output),
	layers: layers.map(layer => ({layer: safeLiteral(layer.layer), ok: layer.ok, bytes: layer.bytes})),
	sizes: {payload: sizes.payload, json: sizes.json, parts: {...sizes.parts}},
	mismatches: mismatches.map(mismatch => serializeMismatch(mismatch, output)),
	fault: serializeDecodeError(fault, output),
});

const serializeDecodedRelease = (release: Release, output: Output): SafeJson => ({
	name: sanitizeOptionalName(release.name, output),
	namespace: sanitizeOptionalName(release.namespace, output),
	version: release.version,
	status: sanitizeReleaseStatus(release.status, output),
	description: sanitizeOptionalText(release.description, output),
	firstDeployed: toUtcTimestamp(release.firstDeployed),
	lastDeployed: toUtcTimestamp(release.lastDeployed),
	applyMethod: sanitizeOptionalName(release.applyMethod, output),
	chart: {
		name: sanitizeOptionalName(release.chart.name, output),
		version: sanitizeOptionalName(release.chart.version, output),
		appVersion: sanitizeOptionalName(release.chart.appVersion, output),
	},
});

/** Only the labels of a Helm 2 record are read, not its body. */
const serializeHelm2Release = (facts: Helm2Metadata | null, output: Output): SafeJson => facts === null
	? null
	: {
		name: sanitizeOptionalName(facts.name, output),
		namespace: null,
		version: facts.version,
		status: sanitizeReleaseStatus(facts.status, output),
		description: null,
		firstDeployed: null,
		lastDeployed: null,
		applyMethod: null,
		chart: {name: null, version: null, appVersion: null},
	};

const serializeMismatch = ({field, body, label, object}: RecordMismatch, output: Output): SafeJson => ({
	field: safeLiteral(field),
	body: sanitizeOptionalName(body, output),
	label: sanitizeOptionalName(label, output),
	object: sanitizeOptionalName(object, output),
});

const sanitizeOptionalName = (data: string | null, {name}: Output): SafeJson => data === null ? null : name(data);

const sanitizeOptionalText = (data: string | null, {text}: Output): SafeJson => data === null ? null : text(data);
