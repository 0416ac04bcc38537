import {isMapping, type Mapping} from '../record/json-kinds.ts';
import {wrongMetadata, type WrongPart} from './object-meta.ts';
import {filledStringAt, stringsAt} from './plain.ts';
import type {ManifestDocument, ManifestFaultCode} from './types.ts';

/** The type and identifying metadata of a document. */
type Head = Pick<ManifestDocument, 'apiVersion' | 'kind' | 'namespace' | 'name' | 'generateName' | 'labels' | 'annotations'>;

/** An error located by field path, before its line and column are resolved. */
export type HeadFault = {readonly code: ManifestFaultCode; readonly message: string; readonly path: WrongPart['path']};

export const emptyHead: Head = {
	apiVersion: null,
	kind: null,
	namespace: null,
	name: null,
	generateName: null,
	labels: {},
	annotations: {},
};

const nameWords = 'quote it, because YAML 1.1 parses y, n, on, off and digits as booleans or numbers';

const wordsOf = ({path, expected}: WrongPart): string => {
	const where = path.map(part => typeof part === 'number' ? `[${part}]` : part).join('.').replaceAll('.[', '[');
	return expected === 'text' ? `${where} must be a string: ${nameWords}.` : `${where} must be ${expected}.`;
};

const metadataFault = (part: WrongPart): HeadFault => {
	const isName = part.path.length === 2 && ['name', 'namespace', 'generateName'].includes(String(part.path[1]));
	return isName
		? {code: 'bad-name', message: `The name or namespace must be a string: ${nameWords}.`, path: part.path}
		: {code: 'bad-metadata', message: wordsOf(part), path: part.path};
};

const versionFaults = ({apiVersion}: Mapping): HeadFault[] => {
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
export const headFaults = (value: Mapping): readonly HeadFault[] => {
	const {name, generateName} = headOf(value);
	const metadata = wrongMetadata(value['metadata']).map(part => metadataFault(part));
	return [
		...filledStringAt(value, 'kind') === null ? [{code: 'no-kind', message: 'The resource has no kind.', path: []} as const] : [],
		...versionFaults(value),
		...metadata,
		...name === null && generateName === null && !metadata.some(({code, path}) => code === 'bad-name' || path.length === 1)
			? [{code: 'no-name', message: 'The resource has no name.', path: []} as const]
			: [],
	];
};

export const headOf = (value: Mapping): Head => {
	const metadata = isMapping(value['metadata']) ? value['metadata'] : {};
	return {
		apiVersion: filledStringAt(value, 'apiVersion'),
		kind: filledStringAt(value, 'kind'),
		namespace: filledStringAt(metadata, 'namespace'),
		name: filledStringAt(metadata, 'name'),
		generateName: filledStringAt(metadata, 'generateName'),
		labels: stringsAt(metadata, 'labels'),
		annotations: stringsAt(metadata, 'annotations'),
	};
};
