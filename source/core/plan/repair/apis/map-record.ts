import type {Revision} from '../../../ledger/types.ts';
import {mapVersions, type Move, type ServedNow} from '../../../manifest/convert/map-versions.ts';
import {isList, isMapping} from '../../../record/json-kinds.ts';
import type {JsonValue} from '../../../record/types.ts';
import type {PlannedChange} from '../../types.ts';

/** The result of migrating the API versions in one record's manifest and hooks. */
export type MappedRecord = {
	readonly revision: Revision;
	/** Empty if the cluster serves every stored API version. */
	readonly changes: readonly PlannedChange[];
	readonly moves: readonly Move[];
	/** The location of YAML that cannot be edited safely, such as `line 12 of the manifest`. Null if there is none. */
	readonly unsure: string | null;
};

/** Keeps malformed entries so that indexes match the stored JSON. */
const hooksIn = (json: string): readonly JsonValue[] => {
	const release = JSON.parse(json) as JsonValue;
	const hooks = isMapping(release) ? release['hooks'] ?? null : null;
	return isList(hooks) ? hooks : [];
};

const hookTexts = (json: string): ReadonlyArray<{readonly path: string; readonly text: string; readonly name: string}> => hooksIn(json).flatMap((hook, index) => isMapping(hook) && typeof hook['manifest'] === 'string'
	? [{path: `hooks.${index}.manifest`, text: hook['manifest'], name: `hook ${typeof hook['name'] === 'string' ? hook['name'] : index}`}]
	: []);

/** Migrates the manifest and hooks to served API versions. Returns null if the record cannot be decoded. */
export const mapRecord = (revision: Revision, served: ServedNow): MappedRecord | null => {
	const release = revision.record.decoded?.release ?? null;
	if (release === null) {
		return null;
	}

	const parts = [{path: 'manifest', text: release.manifest, name: 'manifest'}, ...hookTexts(release.json)].map(part => ({...part, mapped: mapVersions(part.text, served)}));
	const unsure = parts.find(({mapped}) => !mapped.ok);
	return {
		revision,
		changes: parts.flatMap(({path, text, mapped}): readonly PlannedChange[] => mapped.ok && mapped.manifest !== text ? [{path, from: text, to: mapped.manifest}] : []),
		moves: parts.flatMap(({mapped}) => mapped.moves),
		unsure: unsure === undefined ? null : `line ${unsure.mapped.ok ? 1 : unsure.mapped.line} of the ${unsure.name}`,
	};
};
