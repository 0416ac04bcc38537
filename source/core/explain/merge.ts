import type {RuleId} from './rule-id.ts';
import type {ExplainFinding, Names} from './types.ts';

/** A finding with the extra fields needed for merging and sorting. */
export type Draft = ExplainFinding & {readonly isWeak: boolean; readonly piece: number};

const names = ['release', 'namespace', 'object', 'path', 'manager'] as const satisfies ReadonlyArray<keyof Names>;

/** Removes the random suffix that changes when a controller recreates a pod. */
const lasting = (object: string | null): string | null => object?.startsWith('Pod/') === true ? object.replace(/-[0-9a-z]{4,5}$/v, '') : object;

/** Two findings are duplicates if they have the same rule and none of their known names conflict. */
const isSame = (a: Draft, b: Draft): boolean => a.row === b.row && names.every(name => a[name] === null || b[name] === null || a[name] === b[name] || (name === 'object' && lasting(a.object) === lasting(b.object)));

const joined = (first: Draft, second: Draft): Draft => {
	const [better, other] = first.isWeak && !second.isWeak ? [second, first] : [first, second];
	return {
		...better,
		...Object.fromEntries(names.map(name => [name, better[name] ?? other[name]])),
		alternatives: better.alternatives,
		confidence: [first, second].some(({confidence, isWeak}) => confidence === 'certain' && !isWeak) ? 'certain' : better.confidence,
	};
};

const merge = (drafts: readonly Draft[]): readonly Draft[] => {
	const merged: Draft[] = [];
	for (const draft of drafts) {
		const at = merged.findIndex(other => isSame(other, draft));
		if (at === -1) {
			merged.push(draft);
		} else {
			merged[at] = joined(merged[at]!, draft);
		}
	}

	return merged;
};

/** Rules for timeouts, whose cause lies elsewhere. */
const symptoms: ReadonlySet<RuleId> = new Set(['wait-timed-out']);

/**
 * Weak findings also appear in successful runs, so they are kept only if nothing else was found. A single weak finding
 * can still supply the resource for a timeout that names none.
 */
const withoutWeak = (drafts: readonly Draft[]): readonly Draft[] => {
	const strong = drafts.filter(({isWeak}) => !isWeak);
	const weak = merge(drafts.filter(({isWeak}) => isWeak));
	const [only] = weak;
	if (strong.length === 0) {
		return weak;
	}

	return weak.length === 1 && only !== undefined
		? strong.map(draft => draft.row === only.row && draft.object === null ? joined(draft, only) : draft)
		: strong;
};

/**
 * Merges duplicate findings, keeping the first line number. Causes come first in log order, then symptoms.
 * `lastSuccessIndex` is the last log segment that reports success, if any. Weak findings before it are dropped.
 */
export const mergeFindings = (drafts: readonly Draft[], succeeded: number | null): readonly ExplainFinding[] => {
	const counted = drafts.filter(({isWeak, piece}) => !isWeak || succeeded === null || piece > succeeded);
	return [...merge(withoutWeak(counted))]
		.toSorted((a, b) => symptoms.has(a.row) === symptoms.has(b.row) ? a.line - b.line : Number(symptoms.has(a.row)) - Number(symptoms.has(b.row)))
		.map(({isWeak: _, piece: __, ...finding}) => finding);
};
