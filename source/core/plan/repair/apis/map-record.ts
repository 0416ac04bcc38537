import type {Revision} from '../../../ledger/types.ts';
import {migrateApiVersions, type ApiMigration, type ServedApiSnapshot} from '../../../manifest/convert/map-versions.ts';
import {isList, isMapping} from '../../../record/json-kinds.ts';
import type {JsonValue} from '../../../record/types.ts';
import type {PlannedChange} from '../../types.ts';

/** The result of migrating the API versions in one record's manifest and hooks. */
export type MigratedRecord = {
	readonly revision: Revision;
	/** Empty if the cluster serves every stored API version. */
	readonly changes: readonly PlannedChange[];
	readonly moves: readonly ApiMigration[];
	/** The location of YAML that cannot be edited safely, such as `line 12 of the manifest`. Null if there is none. */
	readonly unsure: string | null;
};

/** Keeps malformed entries so that indexes match the stored JSON. */
const parseStoredHooks = (json: string): readonly JsonValue[] => {
	const release = JSON.parse(json) as JsonValue;
	const hooks = isMapping(release) ? release['hooks'] ?? null : null;
	return isList(hooks) ? hooks : [];
};

const listHookManifests = (json: string): ReadonlyArray<{readonly path: string; readonly text: string; readonly name: string}> => parseStoredHooks(json).flatMap((hook, index) => isMapping(hook) && typeof hook['manifest'] === 'string'
	? [{path: `hooks.${index}.manifest`, text: hook['manifest'], name: `hook ${typeof hook['name'] === 'string' ? hook['name'] : index}`}]
	: []);

/** Migrates the manifest and hooks to served API versions. Returns null if the record cannot be decoded. */
export const migrateRecordApis = (revision: Revision, served: ServedApiSnapshot): MigratedRecord | null => {
	const release = revision.record.decoded?.release ?? null;
	if (release === null) {
		return null;
	}

	const parts = [{path: 'manifest', text: release.manifest, name: 'manifest'}, ...listHookManifests(release.json)].map(part => ({...part, mapped: migrateApiVersions(part.text, served)}));
	const uneditablePart = parts.find(({mapped}) => !mapped.ok);
	return {
		revision,
		changes: parts.flatMap(({path, text, mapped}): readonly PlannedChange[] => mapped.ok && mapped.manifest !== text ? [{path, from: text, to: mapped.manifest}] : []),
		moves: parts.flatMap(({mapped}) => mapped.moves),
		unsure: uneditablePart === undefined ? null : `line ${uneditablePart.mapped.ok ? 1 : uneditablePart.mapped.line} of the ${uneditablePart.name}`,
	};
};
