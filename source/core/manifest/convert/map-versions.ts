import {isMapping, type Mapping} from '../../record/json-kinds.ts';
import type {JsonValue} from '../../record/types.ts';
import {groupOf} from '../address.ts';
import {editManifest, type Edited} from '../edit/edit-manifest.ts';
import {headOf} from '../head.ts';
import {isList} from '../list-items.ts';
import {successorOf, wasTakenAway, type KindVersion} from '../successors.ts';
import {convertFields} from './convert-fields.ts';
import type {FieldFlag} from './types.ts';

export type ServedNow = {
	readonly kinds: readonly KindVersion[];
	/** API groups whose discovery failed, so it is unknown whether their kinds were removed. */
	readonly silent: ReadonlySet<string>;
};

/**
 * The migration of one stored resource. `to` is null if its document is dropped, because Kubernetes removed the kind
 * without a replacement (`taken-away`) or its CRD was deleted.
 */
export type Move = KindVersion & {
	/** `KIND/NAME`. */
	readonly object: string;
	readonly to: string | null;
	readonly why: 'served-elsewhere' | 'taken-away' | 'definition-gone';
	readonly flags: readonly FieldFlag[];
};

type MappedManifest =
	| {readonly ok: true; readonly manifest: string; readonly moves: readonly Move[]}
	| {readonly ok: false; readonly line: number; readonly moves: readonly Move[]};

const isGone = ({apiVersion, kind}: KindVersion, {kinds, silent}: ServedNow): boolean =>
	!silent.has(groupOf(apiVersion)) && !kinds.some(served => served.apiVersion === apiVersion && served.kind === kind);

/** Returns null if the kind needs no migration. */
const wayOf = (kind: KindVersion, served: ServedNow): Pick<Move, 'to' | 'why'> | null => {
	if (!isGone(kind, served)) {
		return null;
	}

	const successor = successorOf(kind, served.kinds);
	return successor === null
		? {to: null, why: wasTakenAway(kind) ? 'taken-away' : 'definition-gone'}
		: {to: successor.apiVersion, why: 'served-elsewhere'};
};

type Mapped = {readonly value: Mapping | null; readonly moves: readonly Move[]};

const mapObject = (value: Mapping, own: KindVersion, served: ServedNow): Mapped => {
	const way = wayOf(own, served);
	if (way === null) {
		return {value, moves: []};
	}

	const object = `${own.kind}/${headOf(value).name ?? headOf(value).generateName ?? '(unnamed)'}`;
	if (way.to === null) {
		return {value: null, moves: [{...own, ...way, object, flags: []}]};
	}

	const converted = convertFields(value, own, way.to);
	return {
		value: Object.hasOwn(converted.value, 'apiVersion') ? {...converted.value, apiVersion: way.to} : converted.value,
		moves: [{
			...own, ...way, object, flags: converted.flags,
		}],
	};
};

/** As in Helm, a list item with neither kind nor apiVersion inherits them from the list. */
const kindIn = (value: Mapping, inherited: KindVersion): KindVersion => {
	const {apiVersion, kind} = headOf(value);
	return apiVersion === null && kind === null ? inherited : {apiVersion: apiVersion ?? '', kind: kind ?? ''};
};

const itemKind = ({apiVersion, kind}: KindVersion): KindVersion => ({apiVersion, kind: kind.endsWith('List') ? kind.slice(0, -'List'.length) : kind});

const mapList = (list: Mapping, own: KindVersion, served: ServedNow): Mapped => {
	const inherited = itemKind(own);
	const items = Array.isArray(list['items']) ? list['items'] as readonly JsonValue[] : [];
	const mapped = items.map(item => isMapping(item) ? mapValue(item, kindIn(item, inherited), served) : {value: item, moves: []});
	const header = wayOf(inherited, served)?.to ?? null;
	const next = mapped.map(({value}) => value).filter(value => value !== null);
	const changed = mapped.some(({value}, index) => value !== items[index]);
	const value = changed ? {...list, items: next} : list;
	return {
		value: header === null || own.kind === inherited.kind ? value : {...value, apiVersion: header},
		moves: mapped.flatMap(({moves}) => moves),
	};
};

const mapValue = (value: Mapping, own: KindVersion, served: ServedNow): Mapped => isList(value) ? mapList(value, own, served) : mapObject(value, own, served);

/**
 * Migrates resources in a release or hook manifest from removed API versions to served ones, converting fields where
 * possible.
 * Documents are parsed as Helm parses them, so key order, quoting, comments and line endings do not matter, and list
 * items are handled individually. Resources without a replacement API are dropped.
 */
export const mapVersions = (manifest: string, served: ServedNow): MappedManifest => {
	const moves: Move[] = [];
	const edited = editManifest(manifest, (value): Edited => {
		if (!isMapping(value)) {
			return {keep: true, value};
		}

		const mapped = mapValue(value, kindIn(value, {apiVersion: '', kind: ''}), served);
		moves.push(...mapped.moves);
		return mapped.value === null ? {keep: false} : {keep: true, value: mapped.value};
	});
	return edited.ok ? {...edited, moves} : {...edited, moves};
};
