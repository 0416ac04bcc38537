import {getImmutableFields} from '../kubernetes/immutable-fields.ts';
import {formatResourceAddress, type ResourceAddress} from '../manifest/address.ts';
import {findErrorCause, normalizeQuotes} from './causes.ts';
import {extractFieldPath, extractNamespace, extractRelease, extractResourceNamespace} from './extract-names.ts';
import {errorDepths} from './patterns/pattern.ts';
import {scanKnownLiterals, signaturesByLiteralIndex} from './patterns/registry.ts';
import {findResourceMentions, getMentionAddress, mayBeSameResource, type ResourceMention} from './resource-names.ts';
import type {ErrorSignature, ExtractedNames, ReleaseHint, RuleId} from './types.ts';

/**
 * Finds an immutable field in a server-side apply conflict. The API server rejects a change to it even with
 * --force-conflicts.
 * Conflicts list their fields as `- .spec.selector` or `: .roleRef` (verified on Helm 4.3.1).
 */
const findImmutableConflictField = (object: ResourceAddress | null, text: string): string | null => {
	const {plain, deep} = getImmutableFields(object?.kind ?? '');
	const conflictingFields = Array.from(text.matchAll(/[\s:]\.(?<field>[\w.]+)/gu), ({groups}) => groups!['field']!);
	return (
		[...plain, ...deep].find(field =>
			conflictingFields.some(name => name === field || name.startsWith(`${field}.`)),
		) ?? null
	);
};

/** A conflicting field manager and the part of the error that lists its fields. */
type ManagerConflictText = {readonly manager: string; readonly text: string};

const maxConflictsPerResource = 50;

const conflictManagerPattern = /\bconflicts?\s+with\s+"(?<manager>[^"]{1,253})"/gu;

/** Splits a server-side apply conflict error by field manager. */
const splitConflictsByManager = (text: string): readonly ManagerConflictText[] => {
	const found = text.matchAll(conflictManagerPattern).take(maxConflictsPerResource).toArray();
	return found.map((match, index) => ({
		manager: match.groups!['manager']!,
		text: text.slice(match.index, found[index + 1]?.index),
	}));
};

const managedByErrorPattern =
	/app\.kubernetes\.io\/managed-by"?\s+must\s+equal\s+"Helm":\s+current\s+value\s+is\s+"(?<manager>[^"]{1,253})"/u;

/** Extracts the current `app.kubernetes.io/managed-by` value from an ownership error, if it has one. */
const extractManagedByLabel = (text: string): string | null =>
	managedByErrorPattern.exec(text)?.groups?.['manager'] ?? null;

/** An error found in a message. `from` is the offset of the match, and `scope` is the offset of its clause. */
type MatchedError = ExtractedNames & {readonly fragment: ErrorSignature; readonly from: number; readonly scope: number};

/** `cause` is the code of the cause that explains the error, if any. */
export type LogError = MatchedError & {readonly clause: string; readonly cause: string | null};

/** Rules whose error messages contain a field path or a values key. */
const rulesWithFieldPath: ReadonlySet<RuleId> = new Set([
	'immutable-field',
	'object-invalid',
	'apply-conflict',
	'values-lost',
	'record-too-large',
	'cluster-blocks',
]);

/** Separates the clauses of a message that each report their own error. */
const clauseSeparatorPattern =
	/\s&&\s|\n(?=resource\s+\S{1,400}\s+(?:not\s+ready|still\s+exists))|,\s{1,4}(?=resource\s+mapping\s+not)|\s(?=original\s+(?:upgrade|install|rollback|update)\s+error:)/gu;

type MessageClause = {readonly from: number; readonly text: string};

const splitClauses = (text: string): readonly MessageClause[] => {
	const starts = [0, ...text.matchAll(clauseSeparatorPattern).map(({index, 0: {length}}) => index + length)];
	return starts.map((from, index) => ({from, text: text.slice(from, starts[index + 1] ?? text.length)}));
};

type SignatureMatch = {readonly fragment: ErrorSignature; readonly from: number; readonly to: number};

/** The start of a message identifies the program, so it is included when matching later clauses. */
const messagePrefixLength = 200;

const meetsSignatureConditions = ({needs, unless}: ErrorSignature, text: string): boolean =>
	(needs === null || needs.test(text)) && !unless?.test(text);

/** Deeper signatures rank higher, and a `certain` one wins a tie. */
const rankSignature = ({depth, confidence}: ErrorSignature): number => depth * 2 + Number(confidence === 'certain');

/** Returns the signatures that match in a clause and whose conditions are met, deepest first. */
const findClauseMatches = (
	clause: MessageClause,
	message: string,
	found: readonly SignatureMatch[],
): readonly SignatureMatch[] => {
	const context =
		clause.from === 0
			? clause.text
			: `${message.slice(0, Math.min(messagePrefixLength, clause.from))}\n${clause.text}`;
	const conditionCache = new Map<ErrorSignature, boolean>();
	const isApplicable = (signature: ErrorSignature): boolean => {
		const known = conditionCache.get(signature) ?? meetsSignatureConditions(signature, context);
		conditionCache.set(signature, known);
		return known;
	};

	return found
		.filter(
			({from, fragment: signature}) =>
				from >= clause.from && from < clause.from + clause.text.length && isApplicable(signature),
		)
		.map(({fragment, from, to}) => ({fragment, from: from - clause.from, to: to - clause.from}))
		.toSorted((a, b) => rankSignature(b.fragment) - rankSignature(a.fragment));
};

/** Finds the resource that an error refers to: the overlapping mention, else the previous one, else the next. */
const findNearestMention = (
	mentions: readonly ResourceMention[],
	{from: begin, to: end}: SignatureMatch,
): ResourceMention | null =>
	mentions.findLast(({from, to}) => from <= end && to > begin) ??
	mentions.findLast(({from}) => from <= begin) ??
	mentions[0] ??
	null;

/** Fills in the API group and namespace from other mentions of the same resource. */
const completeMention = (
	mention: ResourceMention,
	mentions: readonly ResourceMention[],
	clause: string,
): ResourceMention => {
	const same = mentions.filter(other => mayBeSameResource(mention, other));
	return {
		...mention,
		group: mention.group ?? same.find(({group}) => group !== null)?.group ?? null,
		namespace:
			mention.namespace ??
			same.find(({namespace}) => namespace !== null)?.namespace ??
			extractResourceNamespace(clause),
	};
};

const buildLogErrors = (
	clause: MessageClause,
	{fragment: signature, from}: SignatureMatch,
	mention: ResourceMention | null,
	releaseHint: ReleaseHint,
): readonly MatchedError[] => {
	const hasPath = rulesWithFieldPath.has(signature.row);
	const path = (text: string): string | null => (hasPath ? extractFieldPath(text) : null);
	const error: MatchedError = {
		fragment: signature,
		from: clause.from + from,
		scope: clause.from,
		release: releaseHint.release,
		namespace: releaseHint.namespace ?? (mention?.namespace === '' ? null : (mention?.namespace ?? null)),
		object: mention === null ? null : getMentionAddress(mention),
		path: path(clause.text.slice(mention?.from ?? 0)) ?? path(clause.text),
		manager: signature.row === 'ownership-refused' ? extractManagedByLabel(clause.text) : null,
	};
	const conflicts = signature.row === 'apply-conflict' ? splitConflictsByManager(clause.text) : [];
	return conflicts.length === 0
		? [error]
		: conflicts.map(({manager, text}) => {
				const immutableField = findImmutableConflictField(error.object, text);
				return {
					...error,
					fragment:
						immutableField === null
							? signature
							: {...signature, row: 'immutable-field', alternatives: ['apply-conflict']},
					manager,
					path: immutableField ?? extractFieldPath(text),
				};
			});
};

/** Rules that identify the phase that failed. They are kept as alternatives when a deeper cause is found. */
const phaseRules: ReadonlySet<RuleId> = new Set(['hook-failed', 'uninstall-stuck', 'immutable-field']);

const addPhaseAlternatives = (error: MatchedError, others: readonly SignatureMatch[]): MatchedError => {
	const ruleIds = others
		.map(({fragment: signature}) => signature.row)
		.filter(
			ruleId =>
				phaseRules.has(ruleId) &&
				ruleId !== error.fragment.row &&
				!error.fragment.alternatives.includes(ruleId),
		);
	const alternatives = [...error.fragment.alternatives, ...new Set(ruleIds)];
	return {...error, fragment: {...error.fragment, alternatives}};
};

const maxResourcesPerClause = 50;

/** The deepest match is the cause. Other matches are treated as symptoms unless they name a different resource. */
const classifyClause = (
	clause: MessageClause,
	candidates: readonly SignatureMatch[],
	releaseHint: ReleaseHint,
): readonly MatchedError[] => {
	if (candidates.length === 0) {
		return [];
	}

	const mentions = findResourceMentions(clause.text);
	const errors: MatchedError[] = [];
	const objects = new Set<string | null>();
	for (const candidate of candidates) {
		const found = findNearestMention(mentions, candidate);
		const mention = found === null ? null : completeMention(found, mentions, clause.text);
		const object = mention === null ? null : formatResourceAddress(getMentionAddress(mention));
		const isDistinctError =
			objects.size === 0 ||
			(candidate.fragment.depth > errorDepths.hook &&
				object !== null &&
				!objects.has(object) &&
				!objects.has(null));
		if (isDistinctError && objects.size < maxResourcesPerClause) {
			objects.add(object);
			const built = buildLogErrors(clause, candidate, mention, releaseHint);
			errors.push(...built.map(error => addPhaseAlternatives(error, candidates)));
		}
	}

	return errors;
};

const failedInstallPattern = /\bINSTALLATION\s+FAILED|\b[Hh]elm\s+install\s+failed/u;

/** A first install has no earlier values to lose. */
const adjustForFirstInstall = (signature: ErrorSignature, text: string): ErrorSignature =>
	signature.row === 'values-lost' && failedInstallPattern.test(text)
		? {...signature, row: 'object-invalid', alternatives: []}
		: signature;

/** Looks for the cause. Without one, the match of a broad signature stays broad and cannot be certain. */
const resolveCause = (error: MatchedError, text: string): LogError => {
	const start = text.lastIndexOf(' && ', error.from);
	const clause = text.slice(start === -1 ? 0 : start + ' && '.length).split(' && ', 1)[0]!;
	const cause = findErrorCause({row: error.fragment.row, clause})?.code ?? null;
	const isBroad = error.fragment.isBroad && cause === null;
	const confidence = isBroad && error.fragment.confidence === 'certain' ? 'likely' : error.fragment.confidence;
	return {...error, clause, cause, fragment: {...error.fragment, isBroad, confidence}};
};

/**
 * Returns the errors in a message, in order. The text must be cleaned, unwrapped and at most a few thousand characters
 * long.
 */
export const classifyMessage = (text: string): readonly LogError[] => {
	const found = scanKnownLiterals([text])
		.filter(hit => hit !== null)
		.flatMap(({literal, from, to}) =>
			signaturesByLiteralIndex[literal]!.map(signature => ({
				fragment: adjustForFirstInstall(signature, text),
				from: from.column,
				to: to.column,
			})),
		)
		.toArray();
	if (found.length === 0) {
		return [];
	}

	const normalized = normalizeQuotes(text);
	const release = extractRelease(normalized);
	const releaseHint = {release: release.release, namespace: release.namespace ?? extractNamespace(normalized)};
	return splitClauses(normalized)
		.flatMap(clause => classifyClause(clause, findClauseMatches(clause, normalized, found), releaseHint))
		.map(error => resolveCause(error, text));
};
