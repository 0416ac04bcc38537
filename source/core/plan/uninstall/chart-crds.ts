import {Buffer} from 'node:buffer';
import {splitManifest} from '../../manifest/split.ts';
import {isList, isMapping} from '../../record/json-kinds.ts';
import type {JsonValue, Release} from '../../record/types.ts';

const getJsonProperty = (value: JsonValue, key: string): JsonValue => isMapping(value) ? value[key] ?? null : null;

/**
 * Returns the names of the CRDs in the stored chart's `crds/` directory. Helm installs them once and never upgrades or
 * deletes them.
 */
export const listChartCrds = ({json}: Pick<Release, 'json'>): readonly string[] => {
	// Avoid parsing a large record, since few charts have this directory.
	if (!json.includes('"crds/')) {
		return [];
	}

	const files = getJsonProperty(getJsonProperty(JSON.parse(json) as JsonValue, 'chart'), 'files');
	return [...new Set((isList(files) ? files : []).flatMap(file => {
		const name = getJsonProperty(file, 'name');
		const data = getJsonProperty(file, 'data');
		return typeof name === 'string' && typeof data === 'string' && name.startsWith('crds/')
			? splitManifest(Buffer.from(data, 'base64').toString()).flatMap(document => document.kind === 'CustomResourceDefinition' && document.name !== null ? [document.name] : [])
			: [];
	}))];
};
