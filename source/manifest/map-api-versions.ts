import {getApiGroup, isSameKindVersion, type KindVersion} from '../kubernetes/resource-name.ts';
import {asList, isMapping, type Mapping} from '../shared/json.ts';
import {convertFields, type ConversionNote} from './convert-fields.ts';
import {isResourceList, readResourceHeader} from './document.ts';
import {editManifest, type DocumentEdit} from './edit.ts';
import {findReplacementApi, isRemovedBuiltInApi} from './removed-apis.ts';

export type ServedApiSnapshot = {
	readonly kinds: readonly KindVersion[];
	/** API groups whose discovery failed, so it is unknown whether their kinds were removed. */
	readonly silent: ReadonlySet<string>;
};

/**
 * The migration of one stored resource. `to` is null if its document is dropped, because Kubernetes removed the kind
 * without a replacement (`taken-away`) or its CRD was deleted.
 */
export type ApiMigration = KindVersion & {
	/** `KIND/NAME`. */
	readonly object: string;
	readonly to: string | null;
	readonly why: 'served-elsewhere' | 'taken-away' | 'definition-gone';
	readonly flags: readonly ConversionNote[];
};

type ManifestMigrationResult =
	| {readonly ok: true; readonly manifest: string; readonly moves: readonly ApiMigration[]}
	| {readonly ok: false; readonly line: number; readonly moves: readonly ApiMigration[]};

/** Returns null if the kind needs no migration. */
const findMigrationTarget = (kind: KindVersion, served: ServedApiSnapshot): Pick<ApiMigration, 'to' | 'why'> | null => {
	if (served.silent.has(getApiGroup(kind.apiVersion)) || served.kinds.some(other => isSameKindVersion(other, kind))) {
		return null;
	}

	const successor = findReplacementApi(kind, served.kinds);
	return successor === null
		? {to: null, why: isRemovedBuiltInApi(kind) ? 'taken-away' : 'definition-gone'}
		: {to: successor.apiVersion, why: 'served-elsewhere'};
};

type MigratedValue = {readonly value: Mapping | null; readonly moves: readonly ApiMigration[]};

const migrateResource = (value: Mapping, kindVersion: KindVersion, served: ServedApiSnapshot): MigratedValue => {
	const target = findMigrationTarget(kindVersion, served);
	if (target === null) {
		return {value, moves: []};
	}

	const object = `${kindVersion.kind}/${readResourceHeader(value).name ?? readResourceHeader(value).generateName ?? '(unnamed)'}`;
	if (target.to === null) {
		return {value: null, moves: [{...kindVersion, ...target, object, flags: []}]};
	}

	const converted = convertFields(value, kindVersion, target.to);
	return {
		value: Object.hasOwn(converted.value, 'apiVersion')
			? {...converted.value, apiVersion: target.to}
			: converted.value,
		moves: [{...kindVersion, ...target, object, flags: converted.flags}],
	};
};

/** As in Helm, a list item with neither kind nor apiVersion inherits them from the list. */
const resolveKindVersion = (value: Mapping, inherited: KindVersion): KindVersion => {
	const {apiVersion, kind} = readResourceHeader(value);
	return apiVersion === null && kind === null ? inherited : {apiVersion: apiVersion ?? '', kind: kind ?? ''};
};

const getListItemKind = ({apiVersion, kind}: KindVersion): KindVersion => ({
	apiVersion,
	kind: kind.endsWith('List') ? kind.slice(0, -'List'.length) : kind,
});

const migrateList = (list: Mapping, kindVersion: KindVersion, served: ServedApiSnapshot): MigratedValue => {
	const inherited = getListItemKind(kindVersion);
	const items = asList(list['items']);
	const mapped = items.map(item =>
		isMapping(item) ? migrateValue(item, resolveKindVersion(item, inherited), served) : {value: item, moves: []},
	);
	const listApiVersion = findMigrationTarget(inherited, served)?.to ?? null;
	const next = mapped.map(({value}) => value).filter(value => value !== null);
	const changed = mapped.some(({value}, index) => value !== items[index]);
	const value = changed ? {...list, items: next} : list;
	return {
		value:
			listApiVersion === null || kindVersion.kind === inherited.kind
				? value
				: {...value, apiVersion: listApiVersion},
		moves: mapped.flatMap(({moves: migrations}) => migrations),
	};
};

const migrateValue = (value: Mapping, kindVersion: KindVersion, served: ServedApiSnapshot): MigratedValue =>
	isResourceList(value) ? migrateList(value, kindVersion, served) : migrateResource(value, kindVersion, served);

/**
 * Migrates resources in a release or hook manifest from removed API versions to served ones, converting fields where
 * possible.
 * Documents are parsed as Helm parses them, so key order, quoting, comments and line endings do not matter, and list
 * items are handled individually. Resources without a replacement API are dropped.
 */
export const migrateApiVersions = (manifest: string, served: ServedApiSnapshot): ManifestMigrationResult => {
	const migrations: ApiMigration[] = [];
	const edited = editManifest(manifest, (value): DocumentEdit => {
		if (!isMapping(value)) {
			return {keep: true, value};
		}

		const mapped = migrateValue(value, resolveKindVersion(value, {apiVersion: '', kind: ''}), served);
		migrations.push(...mapped.moves);
		return mapped.value === null ? {keep: false} : {keep: true, value: mapped.value};
	});
	return {...edited, moves: migrations};
};
