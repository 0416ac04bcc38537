import {splitRawDocuments} from './chunks.ts';
import type {KindVersion} from './successors.ts';

const isListKind = ({kind}: KindVersion): boolean => kind.endsWith('List');

/**
 * Finds the distinct kinds in a manifest from its top-level `apiVersion` and `kind` lines, because fully parsing a long
 * history takes seconds.
 * List kinds are skipped, since Helm flattens them.
 */
export const scanManifestKinds = (manifest: string): readonly KindVersion[] => {
	const kinds = new Map<string, KindVersion>();
	for (const {text} of splitRawDocuments(manifest)) {
		const apiVersion = /^apiVersion: *["']?(?<value>[\w\-.\/]+)/mv.exec(text)?.groups?.['value'];
		const kind = /^kind: *["']?(?<value>\w+)/mv.exec(text)?.groups?.['value'];
		if (apiVersion !== undefined && kind !== undefined) {
			kinds.set(`${apiVersion} ${kind}`, {apiVersion, kind});
		}
	}

	return kinds.values().filter(found => !isListKind(found)).toArray();
};
