import {Buffer} from 'node:buffer';
import type {Release} from '../../helm/types.ts';
import type {StoredObject, StoredRecord} from '../../kubernetes/object-metadata.ts';
import {createDecodeError} from './decode-errors.ts';
import {decodePayload, type DecodedPayload, type DecodeLimits} from './decode-payload.ts';
import {isStoredByFlux} from './flux-origin.ts';
import {
	isHelm2Record,
	parseRecordName,
	parseTillerName,
	readHelm2Metadata,
	releaseSecretType,
} from './storage-object.ts';
import type {DecodedRecord, DecodeError, RecordMismatch} from './types.ts';

type RecordFieldValues = Omit<RecordMismatch, 'field'>;

const hasConflictingValues = ({body, label, object}: RecordFieldValues): boolean =>
	new Set([body, label, object].filter(value => value !== null)).size > 1;

const stringifyOptionalNumber = (value: number | null | undefined): string | null =>
	value === undefined || value === null ? null : String(value);

/**
 * Compares a record's name, namespace, status and version across its body, labels and object metadata. Missing values
 * are ignored.
 * Values are compared as strings because label selectors are: `007` does not match revision 7. Helm takes the version
 * from the body. It uses the status label to find the deployed record, and the body's status everywhere else.
 */
const findRecordMismatches = (object: StoredObject, release: Release | null): readonly RecordMismatch[] => {
	const {labels} = object;
	const isTiller = labels['OWNER'] === 'TILLER';
	const parsed = isTiller ? parseTillerName(object.name) : parseRecordName(object.name);
	const label = (key: string): string | null => labels[isTiller ? key.toUpperCase() : key] ?? null;
	// Tiller and Flux choose where to store records; only the body has the release's namespace.
	const isStoredApart =
		isTiller ||
		(release !== null && release.namespace !== object.namespace && isStoredByFlux(object, release.manifest));
	const fields: readonly RecordMismatch[] = [
		{field: 'name', body: release?.name ?? null, label: label('name'), object: parsed?.release ?? null},
		{
			field: 'namespace',
			body: release?.namespace ?? null,
			label: null,
			object: isStoredApart ? null : object.namespace,
		},
		{field: 'status', body: release?.status ?? null, label: label('status'), object: null},
		{
			field: 'version',
			body: stringifyOptionalNumber(release?.version),
			label: label('version'),
			object: stringifyOptionalNumber(parsed?.revision),
		},
	];
	return fields.filter(hasConflictingValues);
};

const createMissingPayloadResult = (payload: string | null): DecodedPayload => ({
	ok: false,
	release: null,
	layers: [{layer: 'object', ok: false, bytes: null}],
	sizes: {payload: payload === null ? null : 0, json: null, parts: {}},
	decodeError: createDecodeError(payload === null ? 'no-payload' : 'empty-payload'),
});

function decodeRecordBody({object, payload}: StoredRecord, limits: DecodeLimits): DecodedPayload {
	if (payload === null || payload === '') {
		return createMissingPayloadResult(payload);
	}

	const input = Buffer.from(payload);
	const body = decodePayload(input, object.kind === 'Secret' ? 'outer-base64' : 'base64', limits);
	return {...body, layers: [{layer: 'object', ok: true, bytes: input.length}, ...body.layers]};
}

/** An object without a name was truncated when it was copied, so a decode error says nothing about the cluster. */
const addTruncatedObjectHint = (body: DecodedPayload): DecodedPayload =>
	body.ok || body.decodeError === null
		? body
		: {
				...body,
				decodeError: {
					...body.decodeError,
					hint:
						'The enclosing object is also incomplete, so the file was truncated. Export it again: ' +
						'`kubectl get secret NAME -o yaml`.',
				},
			};

/**
 * Reports a type or name that no released Helm version writes. This takes precedence over a decode error, because the
 * body may be in a different format.
 */
const validateRecordTypeAndName = (
	{type, name, labels}: StoredObject,
	body: DecodeError | null,
): DecodeError | null => {
	const hasUnexpectedType = type !== null && type !== releaseSecretType;
	if (!hasUnexpectedType && (name === '' || parseRecordName(name) !== null)) {
		return null;
	}

	const bodyErrorSuffix =
		body === null
			? ''
			: `. Decoding it as \`${releaseSecretType}\` also reports an error (${body.code}, layer ` +
				`${body.layer}): ${body.message.replace(/\.$/u, '')}`;
	const details = {
		detail: `found \`${hasUnexpectedType ? type : name}\`${bodyErrorSuffix}`,
		...(labels['owner'] === 'helm'
			? ({helm: body?.helm ?? 'reads'} as const)
			: ({
					helm: 'skips',
					hint: 'It also lacks the label `owner=helm`, so Helm ignores it. Find out what created it before you change the release.',
				} as const)),
	};
	return createDecodeError(hasUnexpectedType ? 'foreign-type' : 'foreign-name', details);
};

/** Tiller records are recognized but not decoded. This is not an error, although Helm 3 and 4 cannot read them. */
const createHelm2Result = (record: StoredRecord): Omit<DecodedRecord, 'object' | 'driver'> => ({
	ok: false,
	release: null,
	layers: record.payload === null ? [] : [{layer: 'object', ok: true, bytes: Buffer.byteLength(record.payload)}],
	sizes: {payload: null, json: null, parts: {}},
	mismatches: findRecordMismatches(record.object, null),
	decodeError: null,
	helm2: readHelm2Metadata(record.object),
});

/** A record from a snapshot. It has no payload, so there is nothing that could be written to a cluster. */
export type RedactedRecord = StoredRecord & {readonly payload: null; readonly redacted: DecodedRecord};

/**
 * Decodes a stored record as Helm would and reports the layer that failed, if any.
 * `ok` means that Helm can decode it. The result can have both a release and an error: when `info` is missing (`helm
 * list` panics), when a field has the wrong type, or when Helm did not write the object.
 */
export function decodeRecord(record: StoredRecord | RedactedRecord, limits: DecodeLimits): DecodedRecord {
	if ('redacted' in record) {
		return record.redacted;
	}

	const {object} = record;
	const identity = {
		object: {kind: object.kind, namespace: object.namespace, name: object.name === '' ? null : object.name},
		driver: object.driver,
	};
	if (isHelm2Record(object)) {
		return {...identity, ...createHelm2Result(record)};
	}

	const decoded = decodeRecordBody(record, limits);
	const body = object.name === '' ? addTruncatedObjectHint(decoded) : decoded;
	const typeOrNameError = validateRecordTypeAndName(object, body.decodeError);
	return {
		...identity,
		...body,
		layers:
			typeOrNameError === null
				? body.layers
				: body.layers.map(report => (report.layer === 'object' ? {...report, ok: false} : report)),
		decodeError: typeOrNameError ?? body.decodeError,
		mismatches: findRecordMismatches(object, body.release),
		helm2: null,
	};
}
