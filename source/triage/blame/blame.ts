import {getDocumentGroupKind} from '../../diff/documents.ts';
import {createObjectDiffRedactor, createValuesDiffRedactor} from '../../diff/format.ts';
import type {DiffChange} from '../../diff/types.ts';
import {compareValues} from '../../diff/values.ts';
import {createDriftRedactors} from '../../drift/redact.ts';
import type {FieldOwner, ObjectDrift} from '../../drift/types.ts';
import type {Release} from '../../helm/types.ts';
import {splitManifest} from '../../manifest/split.ts';
import type {ManifestDocument} from '../../manifest/types.ts';
import {getLastRevision, getRevisionsVisibleToHelm} from '../../release/history/revisions.ts';
import {readChartFiles} from '../../release/record/chart-files.ts';
import {computeReleaseValues} from '../../release/record/computed-values.ts';
import {formatFieldPath, lookupField, type FieldPath} from '../../shared/field-path.ts';
import {isJsonEqual, isMapping, type JsonValue} from '../../shared/json.ts';
import {formatAge, parseTimestamp} from '../../shared/time.ts';
import {getReleaseResources, toDecodedRevision, type DecodedRevision} from '../revisions.ts';
import {formatKindAndName} from '../detect/live-state.ts';
import type {Change, Facts, ResourceReference} from '../types.ts';
import type {Cause, Suspect} from '../detect/types.ts';
import {isSameResource, listLiveResources} from '../detect/pods/workloads.ts';

/** A change that worked for a full daily traffic cycle is unlikely to be the cause. */
const maxFailureDelayMs = 24 * 60 * 60 * 1000;
const maxSearchedRevisions = 10;
const maxInlineValueLength = 100;

type FieldChange = DiffChange & {
	readonly suspect: Suspect;
	readonly documents: {readonly before: ManifestDocument | null; readonly after: ManifestDocument | null};
};

/** A live field that differs from the manifest. An empty path means that the resource was deleted. */
export type ManualEdit = {
	readonly resource: ObjectDrift;
	readonly path: FieldPath;
	readonly stored: JsonValue;
	readonly live: JsonValue;
	readonly blame: FieldOwner | null;
};

export type Blame = {
	readonly changes: readonly Change[];
	readonly edits: readonly ManualEdit[];
	/** Successful revisions from before the blamed change, newest first. */
	readonly baselines: readonly DecodedRevision[];
	/** The Helm values behind the changes. Empty unless they account for all of them. */
	readonly values: ReadonlyArray<readonly string[]>;
};

export function findStoredDocument(release: Release, resource: ResourceReference): ManifestDocument | null {
	const hook = release.hooks.find(({kind, name}) => kind === resource.kind && name === resource.name);
	return (
		getReleaseResources(release).find(object => isSameResource(object, resource))?.document ??
		splitManifest(hook?.manifest ?? '').find(({kind}) => kind === resource.kind) ??
		null
	);
}

function touches({path: pattern, mentions}: Suspect, path: FieldPath, document: JsonValue): boolean {
	// A changed key sits beside the name of the Secret that it refers to.
	const scope =
		path.at(-1) === 'key' || path.at(-1) === 'optional' || path.at(-1) === 'items' ? path.slice(0, -1) : path;
	return (
		path.length === 0 ||
		((pattern?.test(formatFieldPath(path)) ?? true) &&
			(mentions === undefined || JSON.stringify(lookupField(document, scope)).includes(JSON.stringify(mentions))))
	);
}

/** Splits an added or removed mapping into its fields, so that each can be matched and displayed by itself. */
function flattenChange(change: DiffChange): readonly DiffChange[] {
	const side = change.after === null ? 'before' : 'after';
	const value = change[side];
	return isMapping(value) &&
		(change.before === null || change.after === null) &&
		typeof change.path.at(-1) === 'string'
		? Object.entries(value).flatMap(([key, child]) =>
				flattenChange({
					...change,
					path: [...change.path, key],
					[side]: child,
					locations: {...change.locations, [side]: [...(change.locations[side] ?? []), key]},
				}),
			)
		: [change];
}

function compareSuspects(suspects: readonly Suspect[], from: Release, to: Release): readonly FieldChange[] {
	const changes = suspects.flatMap((suspect): FieldChange[] => {
		const [before, after] = [findStoredDocument(from, suspect.resource), findStoredDocument(to, suspect.resource)];
		if (before?.text === after?.text) {
			return [];
		}

		const fields: readonly DiffChange[] =
			before === null || after === null
				? [
						{
							path: [],
							change: after === null ? 'removed' : 'added',
							before: null,
							after: null,
							locations: {before: null, after: null},
						},
					]
				: [...compareValues(before.value, after.value, getDocumentGroupKind(after))].flatMap(change => {
						const parts = flattenChange(change).filter(({path}) => touches(suspect, path, after.value));
						return parts.length === 0 &&
							suspect.isFallback !== true &&
							touches(suspect, change.path, after.value)
							? [change]
							: parts;
					});
		return fields.map(field => ({...field, suspect, documents: {before, after}}));
	});
	const direct = changes.filter(({suspect}) => suspect.isFallback !== true);
	const byField = Map.groupBy(
		direct.length > 0 ? direct : changes,
		({suspect, path}) => `${formatKindAndName(suspect.resource)} ${formatFieldPath(path)}`,
	);
	return Array.from(byField.values(), ([first]) => first!);
}

const formatValue = (value: JsonValue): string | null =>
	value === null || typeof value === 'string' ? value : JSON.stringify(value);

/** Reduces multi-line values, such as configuration files, to the first line that differs. */
function formatTransition(before: string | null, after: string | null): string {
	const excerpt = (text: string | null, other: string | null): string => {
		const otherLines = new Set(other?.split('\n'));
		return text?.includes('\n') === true
			? (text
					.split('\n')
					.find(line => !otherLines.has(line))
					?.trim() ?? '(none)')
			: text === ''
				? '""'
				: (text ?? '(unset)');
	};

	const sides = [excerpt(before, after), excerpt(after, before)];
	if (sides[0] === sides[1] || sides.some(side => side.length > maxInlineValueLength)) {
		return before === null && after !== null ? 'added' : after === null && before !== null ? 'removed' : 'changed';
	}

	return sides.join(' → ');
}

const formatField = (resource: ResourceReference, path: FieldPath): string =>
	(
		`${formatKindAndName(resource)} ` +
		formatFieldPath(path).replace(
			/^spec\.(?:jobTemplate\.spec\.)?template\.(?:spec\.)?(?:containers\[[^\]]+\]\.)?/v,
			'',
		)
	).trim();

const formatWhen = ({now, nowIsFloor}: Facts, time: string | null): string =>
	now === null || nowIsFloor || time === null ? '' : `, ${formatAge(parseTimestamp(time), now, 'sentence')}`;

/** Finds the Helm value whose old and new contents appear in the old and new field. An ambiguous match is dropped. */
function findSourceValue(field: FieldChange, values: readonly DiffChange[]): DiffChange | null {
	const appearsIn = (value: JsonValue, rendered: JsonValue): boolean => {
		const tokenize = (text: JsonValue): string =>
			` ${(formatValue(text) ?? '').replaceAll(/[^\w.\-]+/gv, ' ').trim()} `;
		return value === null || value === '' || tokenize(rendered).includes(tokenize(value));
	};

	const names = new Set([field.suspect.resource.name, ...field.path]);
	const [best, second] = values
		.filter(
			({before, after}) =>
				appearsIn(before, field.before) &&
				appearsIn(after, field.after) &&
				!(appearsIn(before, field.after) && appearsIn(after, field.before)),
		)
		.map(value => ({value, score: value.path.filter(segment => names.has(segment)).length}))
		.toSorted((a, b) => b.score - a.score);
	return best === undefined || best.score === second?.score ? null : best.value;
}

/** Helm replaces lists as a whole, so a path ends at the first one. */
function toValueKeys({path}: DiffChange): readonly string[] {
	const end = path.findIndex(key => typeof key !== 'string');
	return path.slice(0, end === -1 ? undefined : end).filter(key => typeof key === 'string');
}

/** A new mapping whose values are all blamed is named itself, so that removing them leaves no empty mapping. */
function listBlamedValues(
	blamed: readonly DiffChange[],
	all: readonly DiffChange[],
	before: JsonValue,
): Blame['values'] {
	const paths = blamed.map(change => {
		const keys = toValueKeys(change);
		return (
			keys
				.map((_, index) => keys.slice(0, index + 1))
				.find(
					parent =>
						lookupField(before, parent) === null &&
						all.every(
							other => blamed.includes(other) || parent.some((key, index) => other.path[index] !== key),
						),
				) ?? keys
		);
	});
	return [...new Map(paths.map(path => [JSON.stringify(path), path])).values()];
}

const hasSameTemplates = (a: Release, b: Release): boolean =>
	isJsonEqual(
		readChartFiles(a, () => true),
		readChartFiles(b, () => true),
	);

/** `revisions` are those after the baseline, newest first. */
function describeRevisionChanges(
	facts: Facts,
	fields: readonly FieldChange[],
	baseline: DecodedRevision,
	revisions: readonly DecodedRevision[],
): Pick<Blame, 'changes' | 'values'> {
	const values = {
		before: computeReleaseValues(baseline.release),
		after: computeReleaseValues(revisions[0]!.release),
		computed: true,
	};
	const valueChanges = [...compareValues(values.before, values.after, null)].flatMap(change => flattenChange(change));
	const redactValue = createValuesDiffRedactor(facts.redactor, values);
	const sources = fields.map(field => findSourceValue(field, valueChanges));
	// A switch such as `tls.enabled` does not appear in what it renders, but is to blame if nothing else changed.
	const blamed = sources.every(source => source !== null)
		? sources
		: valueChanges.length === 1 && hasSameTemplates(baseline.release, revisions[0]!.release)
			? valueChanges
			: [];
	const changes = fields.map((field, index) => {
		const {kind, namespace, name} = field.suspect.resource;
		const resource = {kind, namespace, name};
		const hasChange = ({release}: DecodedRevision): boolean => {
			const document = findStoredDocument(release, resource);
			return field.path.length === 0
				? (document === null) === (field.change === 'removed')
				: isJsonEqual(lookupField(document?.value ?? null, field.path)?.value ?? null, field.after);
		};

		const {revision, release} = revisions.findLast(candidate => hasChange(candidate)) ?? revisions[0]!;
		const redacted = createObjectDiffRedactor(facts.redactor, field.documents)(field);
		const source = sources[index] ?? null;
		const isSecret = !isJsonEqual(redacted.before, field.before) || !isJsonEqual(redacted.after, field.after);
		const displayed = source === null || isSecret || source.change !== 'changed' ? redacted : redactValue(source);
		const valuePath = source === null ? null : formatFieldPath(source.path);
		const subject =
			valuePath === null || source?.change !== 'changed' ? formatField(resource, field.path) : valuePath;
		const origin =
			valuePath !== null && subject !== valuePath
				? ` (value ${valuePath})`
				: release.chart.version === baseline.release.chart.version
					? ''
					: ` (chart ${baseline.release.chart.version} → ${release.chart.version})`;
		const time = revision.record.object.createdAt;
		const transition =
			field.path.length === 0
				? field.change
				: formatTransition(formatValue(displayed.before), formatValue(displayed.after));
		return {
			revision: revision.revision,
			manager: null,
			time,
			resource,
			path: formatFieldPath(field.path),
			valuePath,
			before: formatValue(redacted.before),
			after: formatValue(redacted.after),
			summary: `Revision ${revision.revision}${formatWhen(facts, time)}: ${subject} ${transition}${origin}`,
		};
	});
	return {changes, values: listBlamedValues(blamed, valueChanges, values.before)};
}

function findManualEdits(facts: Facts, {suspects, since}: Cause): readonly ManualEdit[] {
	// After a failed operation, a difference may only mean that Helm did not get to the resource.
	const isApplied = getLastRevision(facts.history)?.status === 'deployed';
	const isKubectl = (blame: FieldOwner | null): boolean => blame?.manager?.startsWith('kubectl') === true;
	return listLiveResources(facts).flatMap(resource => {
		const edits =
			resource.state === 'missing'
				? [{path: [], stored: null, live: null, blame: null}]
				: [
						...resource.changes,
						...resource.extras
							.filter(
								({blame, live}) => isKubectl(blame) && !JSON.stringify(live).includes('/restartedAt'),
							)
							.map(extra => ({...extra, stored: null})),
					];
		return edits
			.filter(
				({path, blame}) =>
					(isApplied || isKubectl(blame)) &&
					blame?.manager !== 'helm' &&
					(parseTimestamp(blame?.time ?? null) ?? 0) <= (since ?? Infinity) &&
					suspects.some(
						suspect => isSameResource(suspect.resource, resource) && touches(suspect, path, resource.live),
					),
			)
			.map(edit => ({...edit, resource}));
	});
}

function describeManualEdit(facts: Facts, {resource, path, stored, live, blame}: ManualEdit): Change {
	const redact = createDriftRedactors(facts.redactor, resource);
	const [before, after] = [formatValue(redact.stored(path, stored)), formatValue(redact.live(path, live))];
	const {kind, namespace, name} = resource;
	const time = blame?.time ?? null;
	return {
		revision: null,
		manager: blame?.manager ?? null,
		time,
		resource: {kind, namespace, name},
		path: formatFieldPath(path),
		valuePath: null,
		before,
		after,
		summary:
			`${blame?.label ?? blame?.manager ?? 'Outside Helm'}${formatWhen(facts, time)}: ` +
			`${formatField(resource, path)} ${path.length === 0 ? 'deleted' : formatTransition(before, after)}`,
	};
}

/** A change that Helm never applied, or that was overwritten, cannot be the cause. */
const isLive = (facts: Facts, {suspect, path}: FieldChange): boolean =>
	!listLiveResources(facts).some(
		resource =>
			isSameResource(resource, suspect.resource) &&
			resource.changes.some(change => formatFieldPath(change.path) === formatFieldPath(path)),
	);

/** A chart upgrade changes many fields at once. Those whose name or changed words appear in the error come first. */
function rankByError(fields: readonly FieldChange[], error: string): readonly FieldChange[] {
	const toWords = (value: unknown): ReadonlySet<string> =>
		new Set(
			JSON.stringify(value)
				.replaceAll(String.raw`\n`, ' ')
				.toLowerCase()
				.match(/\w[\w.\-]{2,}\w/gv),
		);
	const words = toWords([error, /permission denied|not permitted|read-only/iv.test(error) ? 'securityContext' : '']);
	const score = ({path, before, after}: FieldChange): number =>
		toWords(before)
			.symmetricDifference(toWords(after))
			.union(toWords(path.slice(-2)))
			.intersection(words).size;
	return fields
		.map(field => ({field, score: score(field)}))
		.toSorted((a, b) => b.score - a.score)
		.map(({field}) => field);
}

const noBlame: Blame = {changes: [], edits: [], baselines: [], values: []};

function blameRevision(facts: Facts, {suspects, summary, since = null, wasHealthy = false}: Cause): Blame {
	const revisions = getRevisionsVisibleToHelm(facts.history)
		.filter(({record}) => (parseTimestamp(record.object.createdAt) ?? 0) <= (since ?? Infinity))
		.slice(0, maxSearchedRevisions)
		.flatMap(revision => toDecodedRevision(revision) ?? []);
	for (const [index, baseline] of revisions.entries()) {
		const fields =
			index > 0 && baseline.revision.completed === true
				? compareSuspects(suspects, baseline.release, revisions[0]!.release).filter(field =>
						isLive(facts, field),
					)
				: [];
		if (fields.length > 0) {
			const ranked = rankByError(fields, summary.split(': ').slice(1).join(' '));
			const described = describeRevisionChanges(facts, ranked, baseline, revisions.slice(0, index));
			const changes = described.changes.filter(
				({time}) =>
					!wasHealthy || (since ?? facts.now ?? 0) - (parseTimestamp(time) ?? Infinity) <= maxFailureDelayMs,
			);
			return changes.length === 0
				? noBlame
				: {
						changes,
						edits: [],
						values: changes.length === described.changes.length ? described.values : [],
						baselines: revisions.slice(index).filter(({revision}) => revision.completed === true),
					};
		}
	}

	return noBlame;
}

/** Finds what a failed revision tried to change in the fields that the API server rejected. */
export function blameRejection(facts: Facts, suspect: Suspect): Blame {
	const revisions = getRevisionsVisibleToHelm(facts.history)
		.slice(0, maxSearchedRevisions)
		.flatMap(revision => toDecodedRevision(revision) ?? []);
	const index = revisions.findIndex(({revision}) => revision.completed === true);
	const baseline = revisions[index];
	if (baseline === undefined || index === 0) {
		return noBlame;
	}

	const fields = compareSuspects([suspect], baseline.release, revisions[0]!.release);
	return {
		...noBlame,
		...describeRevisionChanges(facts, fields, baseline, revisions.slice(0, index)),
		baselines: [baseline],
	};
}

/** Finds the most recent revision or manual edit that touched a cause's suspect fields before the problem began. */
export function blameChanges(facts: Facts, cause: Cause): Blame {
	const revision = blameRevision(facts, cause);
	const revisionTime = parseTimestamp(revision.changes[0]?.time ?? null) ?? 0;
	const edits = findManualEdits(facts, cause).filter(
		({blame}) => (parseTimestamp(blame?.time ?? null) ?? Infinity) >= revisionTime,
	);
	return edits.length === 0
		? revision
		: {...noBlame, changes: edits.map(edit => describeManualEdit(facts, edit)), edits};
}
