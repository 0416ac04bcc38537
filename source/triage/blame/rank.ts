/** Scores changes against an error: by the tokens that they share, then by the kind of failure. */
import type {Confidence} from '../../explain/types.ts';
import {parseQuantity} from '../../kubernetes/quantity.ts';
import {formatFieldPath, lookupField} from '../../shared/field-path.ts';
import {isApiObject} from '../../shared/json.ts';
import {getAllContainers, getPodTemplate, listAt, textAt} from '../../kubernetes/fields.ts';
import {failureKinds, listPaths, mentionsPath, type FailureKind} from '../facts/failure-kinds.ts';
import {commonWords} from './common-words.ts';
import {formatValue, isArgument, readArguments, type SuspectChange} from '../evidence/field-changes.ts';
import {findSlip, isTuning} from './slips.ts';
import {thresholds, weights} from './weights.ts';

export type RankedChange = SuspectChange & {
	readonly score: number;
	/** How many changed lines of the same file fit the error about as well, including this one. */
	readonly tiedLines: number;
	readonly confidence: Confidence;
	readonly reason: string;
	/** The new name of a removed resource, key or variable. */
	readonly replacement?: string;
	/** Only the kind of failure speaks for it, which orders candidates but proves nothing. */
	readonly isOnlyOfKind?: boolean;
};

type Clue = {readonly score: number; readonly reason: string};

const maxLikelyChanges = 2;
const maxTextLength = 4000;

const asOnlyChange = {confidence: 'likely', reason: 'it is the only change to the failing container'} as const;

const isDistinctive = (token: string): boolean =>
	(token.length > 2 || /^\d\w$/u.test(token)) && !commonWords.has(token);

/** Splits text into values, flags, hosts, ports and path segments. */
const tokenize = (text: string | null): ReadonlySet<string> =>
	new Set(
		text
			?.slice(0, maxTextLength)
			.toLowerCase()
			.match(/\w(?:[\w.-]*\w)?/gu),
	);

/** Makes `MAX_CONNECTIONS`, `max-connections` and `maxConnections` comparable. */
const splitWords = (text: string): readonly string[] =>
	text
		.replaceAll(/(?<=[a-z])(?=[A-Z])/gu, ' ')
		.toLowerCase()
		.match(/[a-z]+/gu) ?? [];

type ParsedError = {
	readonly text: string;
	readonly tokens: ReadonlySet<string>;
	/** The tokens of the first line, which is the error in the headline. */
	readonly leadingTokens: ReadonlySet<string>;
	readonly words: readonly string[];
	/** The words of all lines, which include the source code in a stack trace. */
	readonly contextWords: readonly string[];
	readonly lineNumbers: readonly number[];
	readonly kinds: readonly FailureKind[];
};

/** Times, process IDs, error numbers and source locations would match numeric settings by chance. */
const incidentalNumbersPattern =
	/\d{4}[-/]\d\d[-/]\d\dT?|\d\d:\d\d:\d\d[\d,.]*|\[\d+\]|\(\d+[):]|\d+#\d+|(?:errno|code|line|column|char):? \d+|\.(?:go|js|py|java|conf|cfg):[\d:]+/giu;

/** The other lines around an error, such as a startup banner, echo settings that work. */
const complaintPattern =
	/err|exception|fail|fatal|panic|alert|emerg|warn|invalid|unknown|un(?:able|recognized|expected)|denied|missing|\b(?:no|not|cannot|must|bad)\b|n't|input:|>>>|OOM/iu;

function parseError(error: string): ParsedError {
	const [first = '', ...others] = error.slice(0, maxTextLength).split('\n');
	const text = [first, ...others.filter(line => complaintPattern.test(line))].join('\n');
	const message = text.replaceAll(incidentalNumbersPattern, ' ');
	const locations = text.matchAll(/(?<!\.py", )\bline:? (\d+)|\.(?:conf|cfg|cnf|ya?ml|json|toml|ini|sh): ?(\d+)/gu);
	return {
		text,
		tokens: tokenize(message),
		leadingTokens: tokenize(message.split('\n')[0]!),
		words: splitWords(message),
		contextWords: splitWords(others.join(' ')),
		lineNumbers: Array.from(locations, ([, line, suffix]) => Number(line ?? suffix)),
		kinds: failureKinds.filter(kind => kind.error.test(text)),
	};
}

const isConfigData = ({path}: SuspectChange): boolean =>
	/^(?:data|stringData|binaryData)\b/u.test(formatFieldPath(path));
const getDataKey = (field: SuspectChange): string =>
	isConfigData(field) && typeof field.path[1] === 'string' ? field.path[1] : '';

/** Returns the name by which the application knows a setting: a variable, flag, directive or key. */
function getSettingName(field: SuspectChange): string {
	const {path, edit, documents, suspect} = field;
	const text = edit.after ?? edit.before ?? '';
	const index = path.at(-1);
	if (edit.line !== null || (typeof index === 'number' && /^-|^[\w.]+=/u.test(text))) {
		return /[a-z][\w.-]*/iu.exec(text)?.[0] ?? '';
	}

	if (typeof index === 'number') {
		const previous = lookupField(documents.after?.value ?? null, [...path.slice(0, -1), index - 1])?.value ?? null;
		return /^--([\w.-]+)$/u.exec(formatValue(previous) ?? '')?.[1] ?? '';
	}

	if (suspect.resource.kind === 'ServiceAccount' && typeof index === 'string') {
		return index;
	}

	return path.length === 0
		? suspect.resource.name
		: (/\.env\[name=([^\]]+)/u.exec(formatFieldPath(path))?.[1] ?? getDataKey(field));
}

/** A token that is still in use elsewhere in the resource, such as the name of the program, says little. */
function findValueClues({edit, documents, path}: SuspectChange, error: ParsedError): readonly Clue[] {
	const [before, after] = [tokenize(edit.before), tokenize(edit.after)];
	const changed = [...after.symmetricDifference(before).intersection(error.tokens)];
	// The application never sees these numbers, so it cannot be quoting them.
	const isInternal = /Seconds$|Threshold$|replicas$|\.resources\./u.test(formatFieldPath(path));
	const clues = changed
		.filter(token => isDistinctive(token) && !isInternal)
		.map(token => {
			const other = (after.has(token) ? documents.before : documents.after)?.text ?? '';
			const isWord =
				/^[a-z]+$/u.test(token) &&
				!new RegExp(String.raw`["'\/\-]${token}|${token}["':]`, 'iu').test(error.text);
			const isShared = new RegExp(String.raw`(?<![\w\-])${token}(?![\w\-])`, 'iu').test(other);
			const score =
				(isWord || token.length === 2 ? weights.value.plainWord : weights.value.token) +
				(isShared ? weights.value.ifUsedElsewhere : 0) +
				(error.leadingTokens.has(token) ? 0 : weights.value.ifNotInFirstLine);
			return {score, reason: `the error mentions ${token}`};
		});
	// Even a common word, a digit or an empty string is a match if the error quotes the whole value.
	const isQuoted = [edit.after, edit.before]
		.flatMap(text => text?.replace(/^"?[\w.-]+"?\s*[ :=]\s*/u, '').replaceAll(/^["'[]|["'\]]?[,;]?$/gu, '') ?? [])
		.some(value => error.text.includes(`"${value}"`) || error.text.includes(`'${value}'`));
	return isQuoted && !isInternal
		? [...clues, {score: weights.value.quoted, reason: 'the error quotes this value'}]
		: clues;
}

function findNameClues(field: SuspectChange, error: ParsedError): readonly Clue[] {
	const name = getSettingName(field);
	const words = splitWords(name);
	const isSplitInError = error.words.some((word, index) => word + (error.words[index + 1] ?? ' ') === words[0]);
	if (words.length > 1 ? ` ${error.words.join(' ')} `.includes(` ${words.join(' ')} `) : isSplitInError) {
		return [{score: weights.name.whole, reason: `the error mentions ${name}`}];
	}

	const weigh = (word: string): number => {
		if (error.words.includes(word)) {
			return weights.name.word;
		}

		return error.contextWords.includes(word) ? weights.name.wordInContext : 0;
	};

	// Two letters mean something if both sides write them as a word, as in DB_HOST.
	const isAbbreviation = (word: string): boolean => word.length === 2 && !commonWords.has(word);
	// So do common words, if the error has several of them.
	const inError = new Set(words.filter(word => word.length > 3 && error.words.includes(word)));
	const isTelling = (word: string): boolean =>
		isDistinctive(word) || isAbbreviation(word) || (inError.size > 1 && inError.has(word));
	const shared = words.filter(word => isTelling(word) && weigh(word) > 0);
	return shared.map(word => ({
		score: (weigh(word) * shared.length) / words.length,
		reason: `the error mentions ${word}`,
	}));
}

/** Lists where a changed mount or volume appears in the containers, before and after the change. */
function listMountPaths({path, documents, edit}: SuspectChange): readonly string[] {
	const field = /\.volume(?:Mount)?s.*/u.exec(formatFieldPath(path))?.[0];
	const names = new Set(`${field} ${edit.before} ${edit.after}`.split(/[\s",=\]]/u));
	return (field === undefined ? [] : [documents.before?.value, documents.after?.value])
		.flatMap(workload => (isApiObject(workload) ? getAllContainers(getPodTemplate(workload)) : []))
		.flatMap(container => listAt(container, 'volumeMounts'))
		.filter(mount => names.has(textAt(mount, field?.startsWith('.volumes') ? 'name' : 'mountPath') ?? ''))
		.flatMap(mount => textAt(mount, 'mountPath') ?? []);
}

/** A read-only root file system affects every path that is not on a volume, however the application words its error. */
function findUnwritablePath({path, after, documents}: SuspectChange, {text}: ParsedError): string | undefined {
	if (
		path.at(-1) !== 'readOnlyRootFilesystem' ||
		after !== true ||
		!/writ|creat|mkdir|te?mp|lock|\.pid|denied/iu.test(text)
	) {
		return undefined;
	}

	const container = lookupField(documents.after?.value ?? null, path.slice(0, -2))?.value;
	const mounts = listAt(container, 'volumeMounts');
	return listPaths(text.split('\n')[0]!).find(
		file => !mounts.some(mount => mentionsPath(file, textAt(mount, 'mountPath') ?? '')),
	);
}

/** A program that misses an argument complains about the next one, which has taken its place. */
function findShiftClues(field: SuspectChange, {text}: ParsedError): readonly Clue[] {
	const {path, change, documents} = field;
	const next =
		change === 'removed' && isArgument(field)
			? readArguments(documents.before?.value ?? null, path.slice(0, -1))[Number(path.at(-1)) + 1]
			: undefined;
	return next !== undefined && next.length > 2 && text.split('\n')[0]!.includes(next)
		? [{score: weights.value.shiftedArgument, reason: 'the error mentions the argument that took its place'}]
		: [];
}

function findLocationClues(field: SuspectChange, error: ParsedError): readonly Clue[] {
	const {line} = field.edit;
	const file = getDataKey(field);
	const isNamed = file.includes('.') && error.text.includes(file);
	const offset = isNamed ? /\bposition (\d+)/u.exec(error.text)?.[1] : undefined;
	const lineNumbers =
		offset === undefined
			? error.lineNumbers
			: [(formatValue(field.after) ?? '').slice(0, Number(offset)).split('\n').length];
	// A parser notices a missing delimiter only on the next line.
	const distance = Math.min(...lineNumbers.map(number => Math.abs(number - (line ?? Infinity))));
	const lineScore = isNamed ? weights.location.fileAndLine : weights.location.line;
	const unwritable = findUnwritablePath(field, error);
	return [
		...(unwritable === undefined
			? []
			: [{score: weights.location.path, reason: `it makes ${unwritable} read-only`}]),
		...(isNamed ? [{score: weights.location.file, reason: `the error mentions ${file}`}] : []),
		...(distance === 0 ? [{score: lineScore, reason: 'the error points at this line'}] : []),
		...(distance === 1
			? [{score: lineScore + weights.location.ifNextLine, reason: 'the error points next to this line'}]
			: []),
		...listMountPaths(field)
			.filter(directory => mentionsPath(error.text, directory))
			.map(directory => ({score: weights.location.path, reason: `the error is about a path in ${directory}`})),
	];
}

/** The text that patterns for settings are matched against. Container names would match by chance. */
const toSettingText = (field: SuspectChange): string =>
	[
		field.suspect.resource.kind,
		formatFieldPath(field.path).replace(/(?<=ontainers)\[[^\]]+\]/u, ''),
		field.edit.before?.slice(0, maxTextLength),
		field.edit.after?.slice(0, maxTextLength),
		getSettingName(field),
	].join(' ');

function findKindClues(field: SuspectChange, {kinds, text: error}: ParsedError): readonly Clue[] {
	const mounts = listMountPaths(field);
	const isAboutOtherPath =
		listPaths(error.split('\n')[0]!).length > 0 &&
		mounts.length > 0 &&
		!mounts.some(path => mentionsPath(error, path));
	if (isAboutOtherPath) {
		return [];
	}

	const text = toSettingText(field);
	const bestScore = field.path.at(-1) === 'image' ? weights.kind.image : weights.kind.setting;
	return kinds.flatMap(({settings, neighborSettings}) => {
		const patterns = field.suspect.relation === 'neighbor' ? [neighborSettings] : settings;
		const index = patterns.findIndex(pattern => pattern?.test(text));
		const score = bestScore + index * weights.kind.perLessSpecificPattern;
		return index === -1 ? [] : [{score, reason: ''}];
	});
}

/** A raised limit or timeout, a more patient probe or an additional port or permission does not make a running container fail. */
function isRelaxed(field: SuspectChange): boolean {
	const {path, before, after, edit} = field;
	if (isTuning(field) && /timeout/iu.test(getSettingName(field))) {
		const [oldNumber, newNumber] = [edit.before, edit.after].map(text => Number(/\d+/u.exec(text!)?.[0]));
		return newNumber! > oldNumber!;
	}

	const isGrant =
		field.suspect.resource.kind.endsWith('Role') && path[0] === 'rules' && !path.includes('resourceNames');
	if (isGrant || /\.ports\[[^\]]+\]$/u.test(formatFieldPath(path))) {
		return before === null;
	}

	const [from, to] = [parseQuantity(before), parseQuantity(after)];
	return (
		/\.resources\.|Seconds$|failureThreshold$/u.test(formatFieldPath(path)) &&
		from !== null &&
		to !== null &&
		to > from
	);
}

const isComment = (line: string | null): boolean => /^(?:#|\/\/|$)/u.test(line ?? '');

/** How often such a change breaks an application, whatever the error. Zero is for routine changes. */
function getBaseScore(field: SuspectChange): number {
	const path = formatFieldPath(field.path);
	if (/log.?level|verbos/iu.test(getSettingName(field)) || /annotations|\.requests|Probe|\.ports/u.test(path)) {
		return 0;
	}

	if (path.endsWith('.image')) {
		return weights.input.image;
	}

	return field.edit.before === null || path.includes('.resources')
		? weights.input.addedOrResources
		: weights.input.changed;
}

function getPrior(field: SuspectChange): number {
	if (field.suspect.relation !== 'neighbor') {
		return getBaseScore(field);
	}

	return field.suspect.isSidecar ? getBaseScore(field) * weights.sidecarFactor : 0;
}

const isUnmentionedNewVariable = ({change, path, reason, isOnlyOfKind}: Omit<RankedChange, 'confidence'>): boolean =>
	change === 'added' && reason === '' && !isOnlyOfKind && /\.env(?:\[[^\]]+\])?$/u.test(formatFieldPath(path));

const findBest = (clues: readonly Clue[]): readonly Clue[] => clues.toSorted((a, b) => b.score - a.score).slice(0, 1);

function scoreChange(
	field: SuspectChange,
	error: ParsedError,
	isApplicationError: boolean,
): Clue & Pick<RankedChange, 'isOnlyOfKind'> {
	const {suspect, edit, path, regression} = field;
	const isHarmless = isRelaxed(field) || (edit.line !== null && isComment(edit.before) && isComment(edit.after));
	if (isApplicationError && isHarmless && regression === undefined) {
		return {score: 0, reason: ''};
	}

	const isNewContainer = field.change === 'added' && /ontainers\[[^\]]+\]$/u.test(formatFieldPath(path));
	const mentions = [findValueClues, findNameClues, findShiftClues, findLocationClues]
		.flatMap(find => findBest(find(field, error)))
		.map(clue => (suspect.resource.kind === 'Secret' ? {...clue, reason: 'the error refers to this key'} : clue));
	const kind = findBest(findKindClues(field, error));
	const isNeighbor = suspect.relation === 'neighbor';
	const clues = [
		...mentions.map(clue => (isNeighbor ? {...clue, score: clue.score * weights.neighborFactor} : clue)),
		...kind,
		...(regression ? [{score: weights.regression[regression.type], reason: regression.message}] : []),
		...(isNewContainer && !isNeighbor
			? [{score: weights.detected.newContainer, reason: 'it adds the failing container'}]
			: []),
		...(suspect.relation === undefined
			? [{score: weights.detected.field, reason: 'it changes the failing setting'}]
			: []),
	];
	// Of a rename that broke a reference, the removal of the old name is the half that the reference misses.
	const slip = regression !== undefined && path.length === 0 ? null : findSlip(field);
	const prior = slip === null ? getPrior(field) : weights.slip;
	const stated = clues.filter(({reason}) => reason !== '');
	return {
		score: clues.reduce((sum, {score}) => sum + score, prior),
		reason: findBest(stated)[0]?.reason ?? slip ?? '',
		isOnlyOfKind: kind.length > 0 && stated.length === 0,
	};
}

/**
 * Returns the changes that the evidence points at, best first and once per field. If it points at none, returns the
 * inputs of the failing container as candidates.
 */
export function rankChanges<Field extends SuspectChange>(
	fields: readonly Field[],
	{text, isApplication}: {readonly text: string; readonly isApplication: boolean},
): ReadonlyArray<Field & RankedChange> {
	const error = parseError(text);
	const scored = fields
		.map(field => ({...field, ...scoreChange(field, error, isApplication)}))
		.toSorted((a, b) => b.score - a.score);
	const ranked = Array.from(
		Map.groupBy(
			scored,
			({suspect: {resource}, path}) => `${resource.kind}/${resource.name} ${formatFieldPath(path)}`,
		).values(),
		lines => ({
			...lines[0]!,
			tiedLines: lines.filter(({score}) => score > lines[0]!.score - thresholds.tieMargin).length,
		}),
	);
	const named = isApplication ? [] : ranked.filter(({suspect}) => suspect.relation === undefined);
	if (named.length > 0) {
		return named.map(field => ({...field, confidence: named.length === 1 ? 'certain' : 'likely'}));
	}

	const ownScore = ranked.find(({suspect}) => suspect.relation !== 'neighbor')?.score ?? 0;
	const isLeadingSidecar = ({suspect, score}: Omit<RankedChange, 'confidence'>): boolean =>
		suspect.isSidecar === true && score > ownScore;
	// A program that rejects a new variable names it, so one that nothing mentions yields to any other change.
	const inputs = ranked.filter(
		field => field.suspect.relation !== 'neighbor' || findSlip(field) !== null || isLeadingSidecar(field),
	);
	const others = inputs.filter(field => !isUnmentionedNewVariable(field));
	const risky = others.filter(({score}) => score > 0);
	const isOnlyChange = ({score, suspect}: Omit<RankedChange, 'confidence'>): boolean =>
		(risky.length > 0 ? others : inputs).length === 1 && score > 0 && suspect.relation !== 'neighbor';
	const threshold = Math.max(thresholds.likely, (ranked[0]?.score ?? 0) * thresholds.closeRatio);
	const likely = ranked.filter(({score}) => score >= threshold);
	if (likely.length > 0) {
		// The kind of failure alone cannot choose between unrelated settings.
		const isAmbiguous = likely[0]!.score < thresholds.specific && likely.length > maxLikelyChanges;
		return likely.map(field =>
			field.isOnlyOfKind && isOnlyChange(field)
				? {...field, ...asOnlyChange}
				: {...field, confidence: isAmbiguous || field.isOnlyOfKind ? 'cannot-tell' : 'likely'},
		);
	}

	const candidates = risky.length > 0 ? risky : inputs;
	return candidates.map(field =>
		isOnlyChange(field)
			? {...field, ...asOnlyChange}
			: {...field, confidence: 'cannot-tell', reason: findSlip(field) ?? 'nothing in the error points at it'},
	);
}
