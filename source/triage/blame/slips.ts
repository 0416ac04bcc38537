/** Judges a change by its own text, which is all there is when no error points at it. */
import type {Release} from '../../helm/types.ts';
import type {ManifestObject} from '../../manifest/objects.ts';
import {readChartFiles} from '../../release/record/chart-files.ts';
import {formatFieldPath} from '../../shared/field-path.ts';
import {isList, isMapping, type JsonValue} from '../../shared/json.ts';
import {getEditDistance} from '../../shared/suggest.ts';
import {mentionsValue} from '../../values/fields.ts';
import {formatResource} from '../causes/cause.ts';
import {getReleaseResources} from '../revisions.ts';
import {commonWords} from './common-words.ts';
import {findRename} from './renames.ts';
import {isArgument, readArguments, type SuspectChange} from '../evidence/field-changes.ts';

const maxEditLength = 300;
const maxReplacedTerms = 2;

/** Names, absolute paths and numbers that could be ports. */
const listTerms = (text: string | null): readonly string[] =>
	text?.match(/(?<![\w./-])\/[\w./-]+|[a-z][\w-]{2,}|(?<![\w.-])\d{2,5}(?![\w.])/giu) ?? [];

/** A path also uses the directories that it is in. */
const listUsedTerms = (text: string | null): ReadonlySet<string> =>
	new Set(
		listTerms(text).flatMap(term => [
			term,
			...Array.from(term.matchAll(/(?<=\w)\//gu), match => term.slice(0, match.index)),
		]),
	);

/** A term in a resource. `field` is the nearest key, or the name of a variable. */
type Use = {readonly resource: ManifestObject; readonly field: string};

function* listTexts(value: JsonValue, field: string): Generator<readonly [text: string, field: string]> {
	if (isList(value)) {
		for (const item of value) {
			yield* listTexts(item, field);
		}
	} else if (isMapping(value)) {
		for (const [key, child] of Object.entries(value)) {
			const {name} = value;
			yield* listTexts(child, field === 'env' && typeof name === 'string' ? name : key);
		}
	} else {
		yield [String(value), field];
	}
}

const indexes = new WeakMap<Release, ReadonlyMap<string, readonly Use[]>>();

function getUses(release: Release): ReadonlyMap<string, readonly Use[]> {
	const cached = indexes.get(release);
	if (cached !== undefined) {
		return cached;
	}

	const index = new Map<string, Use[]>();
	for (const resource of getReleaseResources(release)) {
		const isRead = !['Secret', 'CustomResourceDefinition'].includes(resource.kind);
		for (const [text, field] of listTexts(isRead ? resource.document.value : '', '')) {
			for (const term of listUsedTerms(text)) {
				const uses = index.get(term) ?? [];
				uses.push({resource, field});
				index.set(term, uses);
			}
		}
	}

	indexes.set(release, index);
	return index;
}

/** A mount or variable is known to its container by one of its fields. */
function getText({path, edit, ...sides}: SuspectChange, side: 'before' | 'after'): string | null {
	const item = sides.redacted[side];
	const key = isMapping(item) && typeof path.at(-1) === 'object' ? (item['mountPath'] ?? item['name']) : null;
	return typeof key === 'string' ? key : (edit[side]?.slice(0, maxEditLength) ?? null);
}

/** The same setting of another workload agrees only by habit, and a label says nothing to a program. */
function findOtherUse({path, edit, releases}: SuspectChange, term: string): Use | undefined {
	const own = edit.line === null ? (/\.env\[name=([^\]]+)/u.exec(formatFieldPath(path))?.[1] ?? path.at(-1)) : null;
	const uses = commonWords.has(term.toLowerCase()) ? [] : (getUses(releases.after).get(term) ?? []);
	return uses.find(({field}) => field !== own && !/Seconds$|Threshold$/u.test(field));
}

const isTypoOf = (term: string, original: string): boolean =>
	term.replaceAll(/\d+/gu, '0') !== original.replaceAll(/\d+/gu, '0') &&
	original.length > 2 &&
	getEditDistance(term, original) === 1;

const countUnpaired = (text: string): number =>
	((text.match(/"/gu)?.length ?? 0) % 2) +
	Math.abs((text.match(/[({[]/gu)?.length ?? 0) - (text.match(/[)}\]]/gu)?.length ?? 0));

const getTerminator = (line: string): string => /[;{}]$/u.exec(line)?.[0] ?? '';

const isCutShort = (before: string, after: string): boolean =>
	countUnpaired(after) > countUnpaired(before) ||
	(before.startsWith(after) && getTerminator(before) !== getTerminator(after));

/** Teams also count up the version of their own chart for an edit of a few lines, which can be mistyped. */
const maxEditedTemplateLines = 40;

const readTemplateLines = (release: Release): ReadonlySet<string> =>
	new Set(readChartFiles(release, name => name.startsWith('templates/')).flatMap(({text}) => text.split('\n')));

const rewrites = new WeakMap<Release, {readonly before: Release; readonly isRewritten: boolean}>();

function isChartRewritten({before, after}: SuspectChange['releases']): boolean {
	if (before.chart.version === after.chart.version) {
		return false;
	}

	if (rewrites.get(after)?.before !== before) {
		const [oldMajor, newMajor] = [before, after].map(({chart}) => chart.version?.split('.', 1)[0]);
		const isRewritten =
			oldMajor !== newMajor ||
			readTemplateLines(after).difference(readTemplateLines(before)).size > maxEditedTemplateLines;
		rewrites.set(after, {before, isRewritten});
	}

	return rewrites.get(after)!.isRewritten;
}

/** The authors of a chart rewrite its output on purpose. Only what the user supplies can then be mistyped. */
const isFromNewChart = ({releases}: SuspectChange, terms: readonly string[]): boolean =>
	isChartRewritten(releases) &&
	terms.every(term => mentionsValue(releases.before.config, term) === mentionsValue(releases.after.config, term));

function isReordered({path, documents: {before, after}}: SuspectChange): boolean {
	const [oldItems, newItems] = [before, after].map(document =>
		JSON.stringify(readArguments(document?.value ?? null, path.slice(0, -1)).toSorted()),
	);
	return oldItems === newItems;
}

/** Returns why a change looks like a mistake, as a clause, or null. */
export function findSlip(field: SuspectChange): string | null {
	const {suspect, path, edit} = field;
	const rename = findRename(field);
	if (path.length === 0) {
		// Pods, claims and DNS records are named after their resource, so a new name reaches further than the manifest shows.
		return field.change === 'added' && rename !== undefined ? `it renames ${rename.before}` : null;
	}

	const {before, after} =
		rename !== undefined && field.change === 'removed'
			? rename
			: {before: getText(field, 'before'), after: getText(field, 'after')};
	const isOpaque =
		suspect.resource.kind === 'Secret' || /metadata\.|\.resources\.|Seconds$/u.test(formatFieldPath(path));
	if (before === null || isOpaque || isFromNewChart(field, [...listTerms(before), ...listTerms(after)])) {
		return null;
	}

	if (edit.line !== null && after !== null && isCutShort(before, after)) {
		return 'the line looks incomplete';
	}

	if (isArgument(field) && (before === after || isReordered(field))) {
		return 'it reorders the arguments';
	}

	const [oldTerms, newTerms] = [new Set(listTerms(before)), new Set(listTerms(after))];
	const [lost, gained] = [[...oldTerms.difference(listUsedTerms(after))], [...newTerms.difference(oldTerms)]];
	if (lost.length > maxReplacedTerms) {
		return null;
	}

	// A removed line takes its keyword with it, and a small number is rarely a port.
	const shared = lost.filter(term =>
		/^\d/u.test(term)
			? term.length > 3 || /port/iu.test(formatFieldPath(path))
			: after !== null || edit.line === null,
	);
	for (const term of shared) {
		const use = findOtherUse(field, term);
		if (use !== undefined) {
			return `${formatResource(use.resource)} still uses ${term}`;
		}
	}

	const typo = gained.find(term => lost.some(original => isTypoOf(term, original)));
	return typo === undefined ? null : `${typo} looks like a typo`;
}

/** Whether only a number changed, as when a limit is tuned or a build is counted up. Zero often turns something off. */
export const isTuning = ({edit: {before, after}}: SuspectChange): boolean =>
	before !== null && after !== null && before.replaceAll(/[1-9]\d*/gu, '1') === after.replaceAll(/[1-9]\d*/gu, '1');
