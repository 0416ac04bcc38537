import {isMapping} from '../record/json-kinds.ts';
import {isJsonEqual} from '../record/same-value.ts';
import type {JsonValue} from '../record/types.ts';
import type {RevisionPair} from './base.ts';
import {compareReleaseManifests} from './dropped-objects.ts';
import {hasSameUserValues} from './same-config.ts';

/** The only thing that an upgrade changed, or null if it changed several things or nothing. */
type SingleChange = 'image' | 'values' | 'chart' | null;

const stripImages = (value: JsonValue): JsonValue => {
	if (Array.isArray(value)) {
		return value.map((item: JsonValue) => stripImages(item));
	}

	return isMapping(value) ? Object.fromEntries(Object.entries(value).filter(([key, inner]) => key !== 'image' || typeof inner !== 'string').map(([key, inner]) => [key, stripImages(inner)])) : value;
};

const differsOnlyInImages = ({before, after}: RevisionPair): boolean => {
	const {created, changed, dropped} = compareReleaseManifests(before.release, after.release);
	if (created.length + dropped.length > 0 || changed.length === 0) {
		return false;
	}

	const old = compareReleaseManifests(after.release, before.release).changed;
	const values = new Map(old.map(({address, document}) => [address, document.value]));
	return changed.every(({address, document}) => {
		const value = values.get(address) ?? null;
		return document.text.includes('image') && value !== null && document.value !== null && !isJsonEqual(value, document.value) && isJsonEqual(stripImages(value), stripImages(document.value));
	});
};

/** Classifies an upgrade that changed only images (however they were set), only values, or only the chart. */
export const findSingleChange = (upgrade: RevisionPair): SingleChange => {
	if (differsOnlyInImages(upgrade)) {
		return 'image';
	}

	const {before: {release: before}, after: {release: after}} = upgrade;
	const sameChart = before.chart.name === after.chart.name && before.chart.version === after.chart.version;
	const sameValues = hasSameUserValues(before, after);
	return sameChart === sameValues ? null : (sameChart ? 'values' : 'chart');
};
