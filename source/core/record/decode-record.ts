import {Buffer} from 'node:buffer';
import {parseRecordName} from '../object/record-name.ts';
import type {StoredObject, StoredRecord} from '../object/stored-object.ts';
import {decodePayload, type DecodedPayload, type DecodeLimits} from './decode-payload.ts';
import {createDecodeError} from './fault.ts';
import {readHelm2Metadata, isHelm2Record} from './helm2.ts';
import {findRecordMismatches} from './mismatches.ts';
import type {DecodedRecord, DecodeError} from './types.ts';

const releaseSecretType = 'helm.sh/release.v1';

const createMissingPayloadResult = (payload: string | null): DecodedPayload => ({
	ok: false,
	release: null,
	layers: [{layer: 'object', ok: false, bytes: null}],
	sizes: {payload: payload === null ? null : 0, json: null, parts: {}},
	fault: createDecodeError(payload === null ? 'no-payload' : 'empty-payload'),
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
const addTruncatedObjectHint = (body: DecodedPayload): DecodedPayload => body.ok || body.fault === null
	? body
	: {...body, fault: {...body.fault, hint: 'The enclosing object is also incomplete, so the file was truncated. Export it again: `kubectl get secret NAME -o yaml`.'}};

/**
 * Reports a type or name that no released Helm version writes. This takes precedence over a decode error, because the
 * body may be in a different format.
 */
const validateRecordTypeAndName = ({type, name, labels}: StoredObject, body: DecodeError | null): DecodeError | null => {
	const hasUnexpectedType = type !== null && type !== releaseSecretType;
	if (!hasUnexpectedType && (name === '' || parseRecordName(name) !== null)) {
		return null;
	}

	const bodyErrorSuffix = body === null ? '' : `. Decoding it as \`${releaseSecretType}\` also reports an error (${body.code}, layer ${body.layer}): ${body.message.replace(/\.$/v, '')}`;
	const details = {
		detail: `found \`${hasUnexpectedType ? type : name}\`${bodyErrorSuffix}`,
		...(labels['owner'] === 'helm'
			? {helm: body?.helm ?? 'reads'} as const
			: {helm: 'skips', hint: 'It also lacks the label `owner=helm`, so Helm ignores it. Find out what created it before you change the release.'} as const),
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
	fault: null,
	helm2: readHelm2Metadata(record.object),
});

/**
 * Decodes a stored record as Helm would and reports the layer that failed, if any.
 * `ok` means that Helm can decode it. The result can have both a release and an error: when `info` is missing (`helm
 * list` panics), when a field has the wrong type, or when Helm did not write the object.
 */
export function decodeRecord(record: StoredRecord, limits: DecodeLimits): DecodedRecord {
	const {object} = record;
	const identity = {object: {kind: object.kind, namespace: object.namespace, name: object.name === '' ? null : object.name}, driver: object.driver};
	if (isHelm2Record(object)) {
		return {...identity, ...createHelm2Result(record)};
	}

	const decoded = decodeRecordBody(record, limits);
	const body = object.name === '' ? addTruncatedObjectHint(decoded) : decoded;
	const typeOrNameError = validateRecordTypeAndName(object, body.fault);
	return {
		...identity,
		...body,
		layers: typeOrNameError === null ? body.layers : body.layers.map(report => report.layer === 'object' ? {...report, ok: false} : report),
		fault: typeOrNameError ?? body.fault,
		mismatches: findRecordMismatches(object, body.release),
		helm2: null,
	};
}
