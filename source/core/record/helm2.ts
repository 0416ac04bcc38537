import {parseTillerName} from '../object/record-name.ts';
import type {StoredObject} from '../object/stored-object.ts';
import type {Helm2Metadata} from './types.ts';

/** Tiller set these labels on every record, in both ConfigMaps (its default) and Secrets. */
const tillerLabels = ['NAME', 'VERSION', 'STATUS', 'MODIFIED_AT', 'CREATED_AT'];

/** Detects a Helm 2 record by `OWNER=TILLER`, or by a Tiller-style name and at least two other Tiller labels. */
export const isHelm2Record = ({labels, name}: Pick<StoredObject, 'labels' | 'name'>): boolean => {
	const hasTillerName = parseTillerName(name) !== null && labels['owner'] === undefined;
	return labels['OWNER'] === 'TILLER' || (hasTillerName && tillerLabels.filter(label => labels[label] !== undefined).length >= 2);
};

/** Reads a Helm 2 record's labels, falling back to its object name. The protobuf body is not decoded. */
export const readHelm2Metadata = ({labels, name}: StoredObject): Helm2Metadata => {
	const parsed = parseTillerName(name);
	const version = labels['VERSION'] ?? '';
	return {
		name: labels['NAME'] ?? parsed?.release ?? null,
		version: /^\d{1,15}$/v.test(version) ? Number(version) : parsed?.revision ?? null,
		status: labels['STATUS'] ?? null,
	};
};
