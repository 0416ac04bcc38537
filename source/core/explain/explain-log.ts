import {cleanLog, countLines} from './clean.ts';
import {createCourse, type Course} from './course.ts';
import {judgeText, type Fault} from './judge-text.ts';
import {mergeFindings, type Draft} from './merge.ts';
import {messagesOf} from './message.ts';
import {createPieces, type Pieces} from './pieces.ts';
import {bestReading, type Reading} from './reading.ts';
import type {Hit, Position} from './scan.ts';
import type {ExplainFinding} from './types.ts';
import {contextOf, scan} from './vocabulary.ts';

/** Analysis stops at this limit. A log with more distinct errors is unlikely to come from a deployment. */
const mostFaults = 2000;

/**
 * Bounds the run time: once this many characters have been unwrapped, the remaining lines are analyzed individually.
 */
const mostWrapped = 10_000_000;

/** Logs are repetitive, so results are cached by message text. */
const remembered = 5000;

const breath = 20;

const mostText = 4000;

const isBefore = (a: Position, b: Position): boolean => a.piece < b.piece || (a.piece === b.piece && a.column < b.column);

/** Removes an unmatched trailing quote left by a truncated entry, and limits the length. */
const trimmed = (text: string): string => {
	const end = text.trim().replace(/"[\s,\]\}]{0,20}$/v, match => (text.match(/"/gv)?.length ?? 0) % 2 === 1 ? '' : match);
	return end.length > mostText ? `${end.slice(0, mostText)}…` : end;
};

const draftsOf = ({message, faults}: Reading, pieces: Pieces, course: Course): readonly Draft[] => {
	const about = course.aboutAt(pieces, message);
	const text = trimmed(message.text);
	return faults.map(fault => {
		const {release, namespace, object, path, manager, fragment, scope} = course.complete(fault, about);
		const piece = message.pieceAt(scope);
		return {
			row: fragment.row,
			confidence: fragment.confidence,
			alternatives: fragment.alternatives,
			release, namespace, object, path, manager, text,
			line: pieces.at(piece)!.line,
			isWeak: fragment.isWeak,
			piece,
		};
	});
};

const createJudge = (): ((text: string) => readonly Fault[]) => {
	const cache = new Map<string, readonly Fault[]>();
	return text => {
		const faults = cache.get(text) ?? judgeText(text);
		if (cache.size >= remembered) {
			cache.clear();
		}

		cache.set(text, faults);
		return faults;
	};
};

/** `isWhole` is false if analysis stopped early because the log has too many distinct errors. */
export type ExplainedLog = {readonly findings: readonly ExplainFinding[]; readonly isWhole: boolean; readonly lines: number};

/**
 * Incremental version of `explainLog`. A long log takes seconds, so this lets the caller do other work in between.
 * @yields The number of the last line read.
 */
export function * explainSteps(log: string): Generator<number, ExplainedLog> {
	const pieces = createPieces(cleanLog(log));
	const course = createCourse();
	const judge = createJudge();
	const drafts = new Map<string, Draft>();
	let floor = 0;
	let wrapped = 0;
	let seen = 0;
	let covered: Position = {piece: -1, column: 0};

	/**
	 * Keeps the first occurrence of each error. Messages that healthy runs also print are recorded again after each
	 * success.
	 */
	const keep = (found: Reading): void => {
		for (const draft of draftsOf(found, pieces, course)) {
			const {row, release, namespace, object, path, manager, isWeak} = draft;
			const key = JSON.stringify([row, release, namespace, object, path, manager, isWeak, isWeak ? course.succeeded() : null]);
			if (!drafts.has(key) && drafts.size < mostFaults) {
				drafts.set(key, draft);
			}
		}
	};

	const look = (hit: Hit): void => {
		if (isBefore(hit.from, covered)) {
			return;
		}

		const messages = messagesOf(pieces, hit, {floor: Math.min(floor, hit.from.piece), overWraps: wrapped < mostWrapped});
		wrapped += messages.slice(1).reduce((sum, {text}) => sum + text.length, 0);
		const readings = messages.map(message => ({message, faults: judge(message.text)}));
		const found = bestReading(readings);
		covered = (found ?? readings[0]!).message.end;
		if (found === null) {
			return;
		}

		floor = found.message.last + 1;
		keep(found);
	};

	for (const hit of scan(pieces.texts())) {
		seen++;
		if (hit === null || seen % breath === 0) {
			yield pieces.line();
		}

		if (hit !== null && contextOf[hit.literal] !== null) {
			course.learn(pieces, hit);
		} else if (hit !== null && drafts.size < mostFaults) {
			look(hit);
		}
	}

	return {findings: mergeFindings(drafts.values().toArray(), course.succeeded()), isWhole: drafts.size < mostFaults, lines: countLines(log)};
}

/**
 * Finds Helm release errors in output from Helm, CI runners, Terraform, Argo CD, Flux or the API server.
 * Needs no cluster. Repeated errors become one finding, and causes are listed before their consequences. Time and
 * memory depend only on the size of the log.
 */
export const explainLog = (log: string): readonly ExplainFinding[] => {
	const steps = explainSteps(log);
	for (;;) {
		const step = steps.next();
		if (step.done === true) {
			return step.value.findings;
		}
	}
};
