import type {RuleId} from './rule-id.ts';
import type {ExplainFinding, ExtractedNames} from './types.ts';

/** A finding with the extra fields needed for merging and sorting. */
export type DraftFinding = ExplainFinding & {readonly isWeak: boolean; readonly piece: number};

const extractedNameKeys = ['release', 'namespace', 'object', 'path', 'manager'] as const satisfies ReadonlyArray<keyof ExtractedNames>;

/** Removes the random suffix that changes when a controller recreates a pod. */
const stripPodSuffix = (object: string | null): string | null => object?.startsWith('Pod/') === true ? object.replace(/-[0-9a-z]{4,5}$/v, '') : object;

/** Two findings are duplicates if they have the same rule and none of their known names conflict. */
const isDuplicateFinding = (a: DraftFinding, b: DraftFinding): boolean => a.row === b.row && extractedNameKeys.every(name => a[name] === null || b[name] === null || a[name] === b[name] || (name === 'object' && stripPodSuffix(a.object) === stripPodSuffix(b.object)));

const combineFindings = (first: DraftFinding, second: DraftFinding): DraftFinding => {
	const [better, other] = first.isWeak && !second.isWeak ? [second, first] : [first, second];
	return {
		...better,
		...Object.fromEntries(extractedNameKeys.map(name => [name, better[name] ?? other[name]])),
		alternatives: better.alternatives,
		confidence: [first, second].some(({confidence, isWeak}) => confidence === 'certain' && !isWeak) ? 'certain' : better.confidence,
	};
};

const deduplicateFindings = (drafts: readonly DraftFinding[]): readonly DraftFinding[] => {
	const merged: DraftFinding[] = [];
	for (const draft of drafts) {
		const index = merged.findIndex(other => isDuplicateFinding(other, draft));
		if (index === -1) {
			merged.push(draft);
		} else {
			merged[index] = combineFindings(merged[index]!, draft);
		}
	}

	return merged;
};

/** Rules for timeouts, whose cause lies elsewhere. */
const symptomRules: ReadonlySet<RuleId> = new Set(['wait-timed-out']);

/**
 * Weak findings also appear in successful runs, so they are kept only if nothing else was found. A single weak finding
 * can still supply the resource for a timeout that names none.
 */
const dropWeakFindings = (drafts: readonly DraftFinding[]): readonly DraftFinding[] => {
	const strong = drafts.filter(({isWeak}) => !isWeak);
	const weak = deduplicateFindings(drafts.filter(({isWeak}) => isWeak));
	const [only] = weak;
	if (strong.length === 0) {
		return weak;
	}

	return weak.length === 1 && only !== undefined
		? strong.map(draft => draft.row === only.row && draft.object === null ? combineFindings(draft, only) : draft)
		: strong;
};

/**
 * Merges duplicate findings, keeping the first line number. Causes come first in log order, then symptoms.
 * `lastSuccessIndex` is the last log segment that reports success, if any. Weak findings before it are dropped.
 */
export const mergeFindings = (drafts: readonly DraftFinding[], lastSuccessIndex: number | null): readonly ExplainFinding[] => {
	const relevant = drafts.filter(({isWeak, piece: segmentIndex}) => !isWeak || lastSuccessIndex === null || segmentIndex > lastSuccessIndex);
	return [...deduplicateFindings(dropWeakFindings(relevant))]
		.toSorted((a, b) => symptomRules.has(a.row) === symptomRules.has(b.row) ? a.line - b.line : Number(symptomRules.has(a.row)) - Number(symptomRules.has(b.row)))
		.map(({isWeak: _, piece: __, ...finding}) => finding);
};
