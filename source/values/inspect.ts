/** Reports on the values of one revision, for the `values` command and the Values tab. */
import {isMap, isNode, isSeq, LineCounter, parseDocument} from 'yaml';
import type {Release} from '../helm/types.ts';
import type {History} from '../release/history/types.ts';
import type {Session} from '../session/types.ts';
import {formatCount} from '../shared/format.ts';
import type {AsyncTask} from '../shared/progress.ts';
import {fail, ok, type Result} from '../shared/result.ts';
import {selectReadableRevision} from '../session/load-history.ts';
import {checkValues, traceValue} from './collect.ts';
import {createExperiment, limitRenderTime, type RenderSession} from './experiment.ts';
import {formatField, isChecksumField, type RenderedChange} from './fields.ts';
import {describeIgnoredValue} from './ignored.ts';
import {findValueMistakes} from './mistakes.ts';
import {formatValuePath, overlaps, type ValuePath} from './paths.ts';
import {createValuesSubject} from './revisions.ts';

/** Checksums come last. */
export async function listFieldsSetBy(
	session: RenderSession,
	release: Release,
	path: ValuePath,
	signal: AbortSignal,
): Promise<Result<readonly RenderedChange[]>> {
	const traced = await traceValue(createExperiment(session, release, limitRenderTime(signal)), release, path);
	if (!traced.ok) {
		return traced;
	}

	// A changed name or merge key shows up as a removal and an addition. Only the former is in the release.
	const existing = traced.value.filter(({change}) => change !== 'added');
	return ok(
		(existing.length > 0 ? existing : traced.value).toSorted(
			(a, b) => Number(isChecksumField(a)) - Number(isChecksumField(b)),
		),
	);
}

export function describeFieldsSetBy(path: ValuePath, fields: Result<readonly RenderedChange[]>): readonly string[] {
	const key = formatValuePath(path);
	if (!fields.ok) {
		return [`Cannot tell what ${key} sets: ${fields.problem.message}`];
	}

	return fields.value.length === 0
		? [
				`Changing ${key} changes no field. It may need another value or a resource in the cluster, or set a generated field.`,
			]
		: [
				`${key} ${fields.value[0]!.change === 'added' ? 'can add' : 'sets'} ${formatCount(fields.value.length, 'field')}:`,
				...fields.value.map(field => `  ${formatField(field)}`),
			];
}

type KeyLine = {readonly path: ValuePath; readonly line: number};

/** Locates every key and list item of printed values, in order. Lines start at 0. */
function locateKeys(text: string): readonly KeyLine[] {
	const lineCounter = new LineCounter();
	const visit = (node: unknown, path: ValuePath, start: unknown): readonly KeyLine[] => [
		...(isNode(start) ? [{path, line: lineCounter.linePos(start.range![0]).line - 1}] : []),
		...(isMap(node) ? node.items.flatMap(({key, value}) => visit(value, [...path, String(key)], key)) : []),
		...(isSeq(node) ? node.items.flatMap((item, index) => visit(item, [...path, index], item)) : []),
	];
	return visit(parseDocument(text, {lineCounter, uniqueKeys: false}).contents, [], null);
}

export type AnnotationRequest = {
	readonly history: History;
	readonly revision: number;
	readonly text: string;
	readonly line: number;
};

export type ValuesAnnotations = {
	/** A label for each line that has a mistake. */
	readonly marks: ReadonlyMap<number, string>;
	/** What the selected value does. Null while it is being rendered. */
	readonly details: readonly string[] | null;
};

/** Scrolling past a value renders nothing. */
const selectionDelayMs = 200;

/** Annotates the printed values of a revision, first with the marks and then with the selected line's fields. */
export async function* annotateValues(
	session: Session,
	{history, revision, text, line}: AnnotationRequest,
	signal: AbortSignal,
): AsyncTask<ValuesAnnotations> {
	const selected = selectReadableRevision(history, revision);
	if (!selected.ok) {
		return selected;
	}

	if (session.helm?.template !== undefined) {
		await session.clock.sleep(selectionDelayMs, signal);
	}

	if (signal.aborted) {
		return fail('interrupted', 'Interrupted.');
	}

	const subject = createValuesSubject(history, selected.value.release);
	const {ignored} = await checkValues(session, subject, limitRenderTime(signal));
	const notes = new Map<string, {readonly label: string; readonly message: string}>([
		...findValueMistakes(subject).map(
			({path, code, message, advice}) =>
				[
					formatValuePath(path),
					{
						label: code === 'list-replaced' ? 'incomplete list' : 'wrong type',
						message: `${message}. ${advice}.`,
					},
				] as const,
		),
		...ignored.map(
			item =>
				[
					formatValuePath(item.path),
					{
						label: item.confidence === 'certain' ? 'ignored' : 'probably ignored',
						message: describeIgnoredValue(session.redactor, item),
					},
				] as const,
		),
	]);
	const keys = locateKeys(text).map(key => ({...key, note: notes.get(formatValuePath(key.path))}));
	const marks = new Map(keys.flatMap(key => (key.note === undefined ? [] : [[key.line, key.note.label]])));
	const {path, note} = keys.findLast(key => key.line <= line) ?? {};
	if (path === undefined || note !== undefined) {
		return ok({marks, details: note === undefined ? [] : [note.message]});
	}

	if (keys.some(key => key.path.length > path.length && overlaps(key.path, path))) {
		return ok({marks, details: ['Select a value to see the fields that it sets.']});
	}

	yield {kind: 'partial', value: {marks, details: null}};
	return ok({
		marks,
		details: describeFieldsSetBy(path, await listFieldsSetBy(session, subject.release, path, signal)),
	});
}
