import {isMapping, type Mapping} from '../record/json-kinds.ts';
import {findMetadataTypeErrors, type TypeMismatch} from './object-meta.ts';
import {getManifestString, getManifestStringMap} from './plain.ts';
import type {ManifestDocument, ManifestErrorCode} from './types.ts';

/** The type and identifying metadata of a document. */
type ResourceHeader = Pick<ManifestDocument, 'apiVersion' | 'kind' | 'namespace' | 'name' | 'generateName' | 'labels' | 'annotations'>;

/** An error located by field path, before its line and column are resolved. */
export type HeaderError = {readonly code: ManifestErrorCode; readonly message: string; readonly path: TypeMismatch['path']};

export const emptyResourceHeader: ResourceHeader = {
	apiVersion: null,
	kind: null,
	namespace: null,
	name: null,
	generateName: null,
	labels: {},
	annotations: {},
};

const quotingHint = 'quote it, because YAML 1.1 parses y, n, on, off and digits as booleans or numbers';

const describeTypeMismatch = ({path, expected}: TypeMismatch): string => {
	const fieldPath = path.map(part => typeof part === 'number' ? `[${part}]` : part).join('.').replaceAll('.[', '[');
	return expected === 'text' ? `${fieldPath} must be a string: ${quotingHint}.` : `${fieldPath} must be ${expected}.`;
};

const toMetadataError = (part: TypeMismatch): HeaderError => {
	const isName = part.path.length === 2 && ['name', 'namespace', 'generateName'].includes(String(part.path[1]));
	return isName
		? {code: 'bad-name', message: `The name or namespace must be a string: ${quotingHint}.`, path: part.path}
		: {code: 'bad-metadata', message: describeTypeMismatch(part), path: part.path};
};

const validateApiVersion = ({apiVersion}: Mapping): HeaderError[] => {
	if ((apiVersion ?? '') === '') {
		return [{code: 'no-api-version', message: 'The resource has no apiVersion.', path: []}];
	}

	return typeof apiVersion === 'string' && apiVersion.split('/').length <= 2
		? []
		: [{code: 'bad-api-version', message: 'The apiVersion is not of the form GROUP/VERSION.', path: ['apiVersion']}];
};

/**
 * Finds errors that prevent Helm from building a resource: a missing kind or name, an invalid apiVersion, or a
 * `metadata` field of the wrong type (`cannot unmarshal bool into Go struct field ObjectMeta.metadata.name`, verified
 * on Helm 3.22.0 and 4.3.1).
 */
export const validateResourceHeader = (value: Mapping): readonly HeaderError[] => {
	const {name, generateName} = readResourceHeader(value);
	const metadata = findMetadataTypeErrors(value['metadata']).map(part => toMetadataError(part));
	return [
		...getManifestString(value, 'kind') === null ? [{code: 'no-kind', message: 'The resource has no kind.', path: []} as const] : [],
		...validateApiVersion(value),
		...metadata,
		...name === null && generateName === null && !metadata.some(({code, path}) => code === 'bad-name' || path.length === 1)
			? [{code: 'no-name', message: 'The resource has no name.', path: []} as const]
			: [],
	];
};

export const readResourceHeader = (value: Mapping): ResourceHeader => {
	const metadata = isMapping(value['metadata']) ? value['metadata'] : {};
	return {
		apiVersion: getManifestString(value, 'apiVersion'),
		kind: getManifestString(value, 'kind'),
		namespace: getManifestString(metadata, 'namespace'),
		name: getManifestString(metadata, 'name'),
		generateName: getManifestString(metadata, 'generateName'),
		labels: getManifestStringMap(metadata, 'labels'),
		annotations: getManifestStringMap(metadata, 'annotations'),
	};
};
