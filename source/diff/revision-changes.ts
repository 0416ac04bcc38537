import type {Release} from '../helm/types.ts';
import {splitManifest} from '../manifest/split.ts';
import type {Redactor} from '../redact/types.ts';
import {splitByKey, type LocatedChange, type FieldChange, type Sides} from '../shared/diff/change.ts';
import {formatFieldPath} from '../shared/field-path.ts';
import {formatCount} from '../shared/format.ts';
import {isMapping, type JsonValue} from '../shared/json.ts';
import {createValuesDiffRedactor} from './format.ts';
import {compareValues} from './values.ts';

type RevisionContent = Pick<Release, 'chart' | 'config' | 'manifest' | 'hooks'>;
type ValueRedactor = Pick<Redactor, 'json' | 'fingerprint'>;
type ImageChange = Sides<string>;

/** The optional parts let a narrow column shorten the text. */
export type ChangePhrase = {
	readonly text: string;
	/** The text with only the last key of its path. */
	readonly brief?: string;
	/** `before` is null for a value that was added. */
	readonly values?: {readonly name: string; readonly before: string | null; readonly after: string};
};

export const formatPhrases = (phrases: readonly ChangePhrase[]): string => phrases.map(({text}) => text).join(', ');

function describeTransition(name: string, before: string | null, after: string, key = name): ChangePhrase {
	const transition = before === null ? `set to ${after}` : `${before} → ${after}`;
	return {text: `${name} ${transition}`, brief: `${key} ${transition}`, values: {name: key, before, after}};
}

/** Fits an address or an image, but not a file or a certificate. */
const maxValueLength = 100;

const splitDocuments = ({manifest, hooks}: RevisionContent): ReadonlySet<string> =>
	new Set([...manifest.split(/^---/mu), ...hooks.map(hook => hook.manifest)].map(text => text.trim()));

function* walkImages(value: JsonValue, path: string): Generator<readonly [path: string, image: string]> {
	for (const [key, child] of typeof value === 'object' && value !== null ? Object.entries(value) : []) {
		if (key === 'image' && typeof child === 'string') {
			yield [path, child];
		} else {
			// Containers are matched by name, because adding one shifts the others.
			const name = isMapping(child) ? child['name'] : null;
			yield* walkImages(child, `${path}/${typeof name === 'string' ? name : key}`);
		}
	}
}

const indexImages = (documents: ReadonlySet<string>): ReadonlyMap<string, string> =>
	new Map(
		[...documents]
			.filter(text => text.includes('image'))
			.flatMap(text => splitManifest(text))
			.filter(({kind}) => !['ConfigMap', 'Secret', 'CustomResourceDefinition'].includes(kind ?? ''))
			.flatMap(({kind, namespace, name, value}) => [...walkImages(value, `${kind}/${namespace}/${name}`)]),
	);

/** Drops the repository if it did not change, and abbreviates digests. */
function shortenImages(before: string, after: string): ImageChange {
	const [oldParts, newParts] = [before, after].map(image => /^(.+?)[:@]([^/]+)$/u.exec(image));
	const abbreviate = (text: string): string => text.replace(/(sha256:[\da-f]{12})[\da-f]+/u, '$1');
	return oldParts && newParts && oldParts[1] === newParts[1]
		? {before: abbreviate(oldParts[2]!), after: abbreviate(newParts[2]!)}
		: {before: abbreviate(before), after: abbreviate(after)};
}

function compareImages(removed: ReadonlySet<string>, added: ReadonlySet<string>): readonly ImageChange[] {
	const oldImages = indexImages(removed);
	return [...indexImages(added)].flatMap(([path, after]) => {
		const before = oldImages.get(path) ?? after;
		return before === after ? [] : [{before, after}];
	});
}

/** Splits an added or removed map into its values, so that they can be named and counted. */
function splitIntoValues(change: LocatedChange): readonly LocatedChange[] {
	const side = change.change === 'added' ? 'after' : 'before';
	const value = change[side];
	return change.change === 'changed' || !isMapping(value) || Object.keys(value).length === 0
		? [change]
		: splitByKey(change, side).flatMap(child => splitIntoValues(child));
}

const formatValue = (value: JsonValue): string =>
	typeof value === 'string' && /^\S+$/u.test(value) ? value : JSON.stringify(value);

function describeValue({path, change, before, after}: FieldChange): ChangePhrase {
	const name = formatFieldPath(path);
	const key = formatFieldPath(path.slice(path.findLastIndex(segment => typeof segment === 'string')));
	// Quotes are all that distinguishes 1 from "1".
	const format = formatValue(before) === formatValue(after) ? JSON.stringify : formatValue;
	const [from, to] = [format(before), format(after)];
	if (change === 'removed' || Math.max(from.length, to.length) > maxValueLength) {
		return {text: `${name} ${change}`, brief: `${key} ${change}`};
	}

	return describeTransition(name, change === 'added' ? null : from, to, key);
}

const repeatsImageChange = ({path, after}: LocatedChange, images: readonly ImageChange[]): boolean =>
	/image|tag$/iu.test(formatFieldPath(path)) &&
	images.some(image => image.after.includes(formatValue(after)) && !image.before.endsWith(formatValue(after)));

function describeValues(
	values: Sides<JsonValue>,
	images: readonly ImageChange[],
	redactor: ValueRedactor,
	maxListed: number,
): readonly ChangePhrase[] {
	const redact = createValuesDiffRedactor(redactor, {...values, computed: false});
	const changes = [...compareValues(values.before, values.after, null)]
		.flatMap(change => splitIntoValues(change))
		.filter(change => !repeatsImageChange(change, images));
	return ['removed', 'changed', 'added'].flatMap(type => {
		const group = changes.filter(({change}) => change === type);
		return group.length > maxListed
			? [{text: `${formatCount(group.length, 'value')} ${type}`}]
			: group.map(change => describeValue(redact(change)));
	});
}

function describeChart(before: Release['chart'], after: Release['chart']): readonly ChangePhrase[] {
	const [from, to] = [before, after].map(
		({name, version}) => `${before.name === after.name ? '' : `${name ?? 'unnamed'} `}${version ?? 'unknown'}`,
	);
	return from === to ? [] : [describeTransition('chart', from!, to!)];
}

/**
 * Says what a revision changed in a few phrases, such as `image 1.8.3 → 1.9.0`, `chart 2.3.1 → 2.4.0` and
 * `3 values removed`. Returns none if nothing changed. Values are redacted. More than `maxListed` changes of one type
 * are only counted.
 *
 * It parses only changed documents that mention an image, so it is cheap enough for a whole history.
 */
export function describeRevisionChanges(
	before: RevisionContent,
	after: RevisionContent,
	redactor: ValueRedactor,
	maxListed = 2,
): readonly ChangePhrase[] {
	const [oldDocuments, newDocuments] = [splitDocuments(before), splitDocuments(after)];
	const [removed, added] = [oldDocuments.difference(newDocuments), newDocuments.difference(oldDocuments)];
	const images = compareImages(removed, added);
	const imagePhrases = new Map(
		images
			.map(image => shortenImages(image.before, image.after))
			.map(image => describeTransition('image', image.before, image.after))
			.map(phrase => [phrase.text, phrase]),
	);
	const phrases = [
		...(imagePhrases.size > maxListed ? [{text: `${imagePhrases.size} images changed`}] : imagePhrases.values()),
		...describeChart(before.chart, after.chart),
		...describeValues({before: before.config, after: after.config}, images, redactor, maxListed),
	];
	const resources = Math.max(removed.size, added.size);
	return phrases.length === 0 && resources > 0 ? [{text: `${formatCount(resources, 'resource')} changed`}] : phrases;
}
