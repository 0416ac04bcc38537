/** Separates the message of a log line from the time, level, thread and logger that a log library puts before it. */
export type LogLevel = 'fatal' | 'error' | 'warning' | 'info' | 'debug';

export type SplitLine = {
	/** Empty if the line starts with its message. */
	readonly header: string;
	readonly level: LogLevel | null;
	readonly hasTime: boolean;
	readonly text: string;
};

const namesByLevel = {
	fatal: 'f c ftl fata fatal panic crit critical emerg emergency alert 60',
	error: 'e err erro eror error severe fail 50',
	warning: 'w wrn warn warning 40',
	info: 'i n inf info information notice note log system 30',
	debug: 'd t dbg dbug debu debug trace fine 10 20',
};

const levelsByName = new Map(
	Object.entries(namesByLevel).flatMap(([level, names]) => names.split(' ').map(name => [name, level as LogLevel])),
);

export const parseLevel = (name = ''): LogLevel | null => levelsByName.get(name.toLowerCase()) ?? null;

const clock = String.raw`\d\d?:\d\d(?::\d\d(?:[.,:]\d+)?(?: [AP]M)?|[AP]M)(?:Z| ?[+-]\d\d:?\d\d| (?:UTC|GMT|[A-Z]{1,2}[DES]T)\b)?`;
const date = String.raw`(?:\d{2,4}[-/.]\d\d[-/.]\d{2,4}[ T,]+|\d\d[ /-]\w{3}[ /-]\d{4}[ :]|(?:\w{3} )?[A-Z][a-z]{2} +\d+(?:, \d{4})? )`;
const timePattern = new RegExp(String.raw`${date}?${clock}(?: 20\d\d\b)?`, 'uy');
const clockPattern = /\d\d:\d\d:\d\d/u;
const klogPattern = /([EFIW])\d{4} [^\]]+\] ?/uy;
const erlangReportPattern = /^=([A-Z]+) REPORT=+ .* ===$/u;
const separatorPattern = /(?:\s|[|:](?=\s|$)|(?:-+|=*>|[#*])(?=\s))*/uy;
const bracketsPattern = /\[(?!Errno)([^[\]]{0,120})\]|<([\w.]+)>|\(([\w .#-]{1,40})\)/uy;
const wordPattern = /[^\s|]{1,80}/uy;

/** A level is in capitals, is followed by a colon or a column gap, or is a letter with a mark. */
const levelPattern =
	/(?:[a-z]+\.)?([A-Z]{3,9})(?::[\w.]+:(?! )|:|(?![\w/=-]))|([A-Za-z]{3,9})(?=:\s|:$|\t| {2})|([A-Z])(?: \||!)/uy;
const bracketedLevelPattern = /^(?:\w+[:/])?([A-Za-z]+)$|\b([A-Z]{3,9}|^[A-Z])\b/u;

/** In prose, `error` is only a word. */
const laterLevelPattern = /\b(?<!\w[/-])([A-Z]{3,9})\b|[[<](?:\w+:)?([A-Za-z]{2,}) *[\]>]/gu;
const maxLevelOffset = 80;

/** Process IDs, source locations, and columns that were separated by tabs. */
const columnPattern =
	/\d+(?= (?:---|\[))|\d+#\d+:(?: \*\d+)?|[\w./@-]+\.(?:go|py|rs|java|cc|cpp|c):\d+:?(?=\s)|[a-z][^\s:]*(?=(?:\t| {2,})[^\s{])/uy;

/** What follows a logger's name is the message, even if it starts with a bracket. */
const loggerPattern =
	/(?![\w.]*(?:Exception|Error)\b[^\w.])(?:\S+ +:|(?=\S*[.:])\S+ +-|(?:[a-z]\w*\.)+[A-Z][\w$]*:|\w+(?:::\w+)+:|(?:\w+\.)+\w+\[\d+\]|(?<=-- )\w*:)(?=\s|$)/uy;
const rubyLocationPattern = /\S+:\d+:in [`'].*?': /uy;

const maxHeaderTokens = 8;

function matchAt(pattern: RegExp, line: string, offset: number): RegExpExecArray | null {
	pattern.lastIndex = offset;
	return pattern.exec(line);
}

const skipSeparators = (line: string, offset: number): number =>
	offset + matchAt(separatorPattern, line, offset)![0].length;

type Token = {
	readonly length: number;
	readonly level: LogLevel | null;
	readonly isTime: boolean;
	readonly isWord?: true;
};

function readToken(line: string, offset: number): Token | null {
	const time = matchAt(timePattern, line, offset);
	if (time !== null) {
		return {length: time[0].length, level: null, isTime: true};
	}

	const brackets = matchAt(bracketsPattern, line, offset);
	if (brackets !== null) {
		const content = (brackets[1] ?? brackets[2] ?? brackets[3]!).trim();
		const isTime = clockPattern.test(content);
		const [, whole, part] = bracketedLevelPattern.exec(content) ?? [];
		const level = parseLevel(whole ?? (isTime ? part : ''));
		return isTime || !content.includes(' ') ? {length: brackets[0].length, level, isTime} : null;
	}

	const named = matchAt(levelPattern, line, offset);
	const level = parseLevel(named?.[1] ?? named?.[2] ?? named?.[3]);
	if (level !== null) {
		return {length: named![0].length, level, isTime: false};
	}

	const column = matchAt(columnPattern, line, offset);
	const word = column ?? matchAt(wordPattern, line, offset);
	return word && {length: word[0].length, level: null, isTime: false, ...(column === null && {isWord: true})};
}

type Position = Pick<SplitLine, 'level' | 'hasTime'> & {readonly end: number};

/** Reads up to the level, or else the time. Names of hosts, processes and loggers can stand in between. */
function readThroughLevel(line: string): Position {
	let found: Position = {end: 0, level: null, hasTime: false};
	let wordCount = 0;
	let followsWord = false;
	for (let [index, offset] = [0, skipSeparators(line, 0)]; index < maxHeaderTokens && offset < line.length; index++) {
		const token = readToken(line, offset);
		if (token === null || (token.isWord && followsWord)) {
			break;
		}

		const end = offset + token.length;
		const hasTime = found.hasTime || token.isTime;
		if (token.level !== null) {
			return hasTime || wordCount === 0 ? {end, level: token.level, hasTime} : found;
		}

		found = token.isTime && !found.hasTime && wordCount < 2 ? {end, level: null, hasTime} : found;
		offset = skipSeparators(line, end);
		wordCount += Number(token.isWord === true);
		followsWord = token.isWord === true && offset === end + 1 && line[end] === ' ';
	}

	return found;
}

/** Reads the thread, source location and logger. Some programs repeat the level after them. */
function readAfterLevel(line: string, start: number): number {
	let end = start;
	for (let index = 0; index < maxHeaderTokens; index++) {
		const offset = skipSeparators(line, end);
		const logger = matchAt(loggerPattern, line, offset);
		if (logger !== null) {
			return offset + logger[0].length;
		}

		const token = readToken(line, offset);
		if (token === null || token.isWord || skipSeparators(line, offset + token.length) === line.length) {
			break;
		}

		end = offset + token.length;
	}

	return end;
}

const findLaterLevel = (text: string): LogLevel | null =>
	Array.from(text.slice(0, maxLevelOffset).matchAll(laterLevelPattern), match =>
		parseLevel(match[1] ?? match[2]),
	).find(level => level !== null) ?? null;

export function splitHeader(line: string): SplitLine {
	const klog = matchAt(klogPattern, line, 0);
	if (klog !== null) {
		return {header: klog[0], level: parseLevel(klog[1]), hasTime: true, text: line.slice(klog[0].length).trim()};
	}

	const report = erlangReportPattern.exec(line)?.[1];
	if (report !== undefined) {
		return {
			header: line,
			level: parseLevel(report) ?? (report === 'PROGRESS' ? 'info' : 'error'),
			hasTime: true,
			text: '',
		};
	}

	const {end, level, hasTime} = /^\s*\{|^[\w.@]+=/u.test(line)
		? {end: 0, level: null, hasTime: false}
		: readThroughLevel(line);
	// Go's `panic:` is part of what people search for.
	const headerEnd =
		end === 0 || line.startsWith('panic:')
			? (matchAt(rubyLocationPattern, line, 0)?.[0].length ?? 0)
			: readAfterLevel(line, end);
	const text = line.slice(headerEnd === 0 ? 0 : skipSeparators(line, headerEnd)).trim();
	return {header: line.slice(0, headerEnd), level: level ?? findLaterLevel(text), hasTime, text};
}
