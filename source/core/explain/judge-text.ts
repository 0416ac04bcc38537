import {fixedFieldIn} from './fixed-fields.ts';
import {depths} from './fragments/fragment.ts';
import {conflictsIn, labelledManager} from './names/managers.ts';
import {addressOfMention, mayBeSame, objectsIn, type Mention} from './names/objects.ts';
import {pathIn} from './names/paths.ts';
import {namespaceIn, releaseIn, statedNamespace} from './names/releases.ts';
import type {RuleId} from './rule-id.ts';
import type {Fragment, Names} from './types.ts';
import {fragmentsOf, scan} from './vocabulary.ts';

/** An error found in a message. `from` is the offset of the match, and `scope` is the offset of its clause. */
export type Fault = Names & {readonly fragment: Fragment; readonly from: number; readonly scope: number};

/** Rules whose error messages contain a field path or a values key. */
const withPath: ReadonlySet<RuleId> = new Set(['immutable-field', 'object-invalid', 'apply-conflict', 'values-lost', 'record-too-large', 'cluster-blocks']);

/** Converts all quote styles to double quotes, preserving offsets and apostrophes inside words. */
const withDoubleQuotes = (text: string): string => text
	.replaceAll(/[\u{2018}-\u{201D}]/gv, '"')
	.replaceAll(/(?<![\p{Letter}\p{Number}])'{1,2}[^\s"']{1,300}'{1,2}(?![\p{Letter}\p{Number}])/gv, match => match.replaceAll('\'\'', ' "').replaceAll('\'', '"').replace(/ "$/v, '" '))
	.replaceAll('`', '"');

/** Separates the clauses of a message that each report their own error. */
const joints = /\s&&\s|\n(?=resource\s+\S{1,400}\s+(?:not\s+ready|still\s+exists))|,\s{1,4}(?=resource\s+mapping\s+not)|\s(?=original\s+(?:upgrade|install|rollback|update)\s+error:)/gv;

type Scope = {readonly from: number; readonly text: string};

const scopesOf = (text: string): readonly Scope[] => {
	const starts = [0, ...text.matchAll(joints).map(({index, 0: {length}}) => index + length)];
	return starts.map((from, index) => ({from, text: text.slice(from, starts[index + 1] ?? text.length)}));
};

type Candidate = {readonly fragment: Fragment; readonly from: number; readonly to: number};

/** The start of a message identifies the program, so it is included when matching later clauses. */
const head = 200;

const holds = ({needs, unless}: Fragment, text: string): boolean => (needs === null || needs.test(text)) && (!unless?.test(text));

/** Deeper signatures rank higher, and a `certain` one wins a tie. */
const rank = ({depth, confidence}: Fragment): number => (depth * 2) + Number(confidence === 'certain');

/** Returns the signatures that match in a clause and whose conditions are met, deepest first. */
const candidatesIn = (scope: Scope, whole: string, found: readonly Candidate[]): readonly Candidate[] => {
	const context = scope.from === 0 ? scope.text : `${whole.slice(0, Math.min(head, scope.from))}\n${scope.text}`;
	const held = new Map<Fragment, boolean>();
	const isHeld = (fragment: Fragment): boolean => {
		const known = held.get(fragment) ?? holds(fragment, context);
		held.set(fragment, known);
		return known;
	};

	return found
		.filter(({from, fragment}) => from >= scope.from && from < scope.from + scope.text.length && isHeld(fragment))
		.map(({fragment, from, to}) => ({fragment, from: from - scope.from, to: to - scope.from}))
		.toSorted((a, b) => rank(b.fragment) - rank(a.fragment));
};

/** Finds the resource that an error refers to: the overlapping mention, else the previous one, else the next. */
const mentionFor = (mentions: readonly Mention[], {from: begin, to: end}: Candidate): Mention | null => mentions.findLast(({from, to}) => from <= end && to > begin)
	?? mentions.findLast(({from}) => from <= begin)
	?? mentions[0]
	?? null;

/** Fills in the API group and namespace from other mentions of the same resource. */
const completed = (mention: Mention, mentions: readonly Mention[], scope: string): Mention => {
	const same = mentions.filter(other => mayBeSame(mention, other));
	return {
		...mention,
		group: mention.group ?? same.find(({group}) => group !== null)?.group ?? null,
		namespace: mention.namespace ?? same.find(({namespace}) => namespace !== null)?.namespace ?? statedNamespace(scope),
	};
};

type About = {readonly release: string | null; readonly namespace: string | null};

const faultsOf = (scope: Scope, {fragment, from}: Candidate, mention: Mention | null, about: About): readonly Fault[] => {
	const hasPath = withPath.has(fragment.row);
	const path = (text: string): string | null => hasPath ? pathIn(text) : null;
	const fault: Fault = {
		fragment,
		from: scope.from + from,
		scope: scope.from,
		release: about.release,
		namespace: about.namespace ?? (mention?.namespace === '' ? null : mention?.namespace ?? null),
		object: mention === null ? null : addressOfMention(mention),
		path: path(scope.text.slice(mention?.from ?? 0)) ?? path(scope.text),
		manager: fragment.row === 'ownership-refused' ? labelledManager(scope.text) : null,
	};
	const conflicts = fragment.row === 'apply-conflict' ? conflictsIn(scope.text) : [];
	return conflicts.length === 0
		? [fault]
		: conflicts.map(({manager, text}) => {
			const fixed = fixedFieldIn(fault.object, text);
			return {
				...fault,
				fragment: fixed === null ? fragment : {...fragment, row: 'immutable-field', alternatives: ['apply-conflict']},
				manager,
				path: fixed ?? pathIn(text),
			};
		});
};

/** Rules that identify the phase that failed. They are kept as alternatives when a deeper cause is found. */
const stages: ReadonlySet<RuleId> = new Set(['hook-failed', 'uninstall-stuck', 'immutable-field']);

const withStage = (fault: Fault, others: readonly Candidate[]): Fault => {
	const rows = others.map(({fragment}) => fragment.row).filter(row => stages.has(row) && row !== fault.fragment.row && !fault.fragment.alternatives.includes(row));
	return rows.length === 0 ? fault : {...fault, fragment: {...fault.fragment, alternatives: [...fault.fragment.alternatives, ...new Set(rows)]}};
};

const mostObjects = 50;

/** The deepest match is the cause. Other matches are treated as symptoms unless they name a different resource. */
const judgeScope = (scope: Scope, candidates: readonly Candidate[], about: About): readonly Fault[] => {
	if (candidates.length === 0) {
		return [];
	}

	const mentions = objectsIn(scope.text);
	const faults: Fault[] = [];
	const objects = new Set<string | null>();
	for (const candidate of candidates) {
		const found = mentionFor(mentions, candidate);
		const mention = found === null ? null : completed(found, mentions, scope.text);
		const object = mention === null ? null : addressOfMention(mention);
		const isMore = objects.size === 0 || (candidate.fragment.depth > depths.hook && object !== null && !objects.has(object) && !objects.has(null));
		if (!(isMore && objects.size < mostObjects)) {
			continue;
		}

		objects.add(object);
		faults.push(...faultsOf(scope, candidate, mention, about).map(fault => withStage(fault, candidates)));
	}

	return faults;
};

const firstInstall = /\bINSTALLATION\s+FAILED|\b[Hh]elm\s+install\s+failed/v;

/** A first install has no earlier values to lose. */
const forOperation = (fragment: Fragment, text: string): Fragment => fragment.row === 'values-lost' && firstInstall.test(text) ? {...fragment, row: 'object-invalid', alternatives: []} : fragment;

/**
 * Returns the errors in a message, in order. The text must be cleaned, unwrapped and at most a few thousand characters
 * long.
 */
export const judgeText = (text: string): readonly Fault[] => {
	const found = scan([text]).filter(hit => hit !== null).flatMap(({literal, from, to}) => fragmentsOf[literal]!.map(fragment => ({fragment: forOperation(fragment, text), from: from.column, to: to.column}))).toArray();
	if (found.length === 0) {
		return [];
	}

	const plain = withDoubleQuotes(text);
	const release = releaseIn(plain);
	const about = {release: release.release, namespace: release.namespace ?? namespaceIn(plain)};
	return scopesOf(plain).flatMap(scope => judgeScope(scope, candidatesIn(scope, plain, found), about));
};
