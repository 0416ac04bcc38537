/** Finds the innermost cause in the stack traces of the JVM, .NET, Python, Ruby, Node.js, Go, PHP and Erlang. */
export const maxMessageLength = 180;

export const stackFramePattern =
	/^\s+(?:at |from \S+:\d|File "|\.{3} \d+ |\d+: |\S+\.\w+:\d+|--- End of)|^(?:at \S+\(|\.{3} \d+ (?:more|common)|goroutine \d+ |created by |#\d+ |panic\(|[\w-]+[./]\S*\(.*\)$|(?:main|runtime|[\w\-.]+\/\S+)\.[\w.]+$|(?:\S+ \([\w.]+\) )?\S+:\d+:in [`'][^']*'$)/u;

/** A logger may put its level before it. */
export const tracebackPattern = /Traceback \((?:most recent call|innermost) last\):?$/u;

export const exceptionPattern = /^(?:\w+\.)+[\w$]*(?:Exception|Error)(?::|$)/u;

/** Ruby prints each exception of a chain with its location, outermost first. */
export const rubyExceptionPattern = /^\S+:\d+:in [`'].*?': (?=.*\([\w:]+\)$)/u;

const causePattern = new RegExp(
	String.raw`^\s*(?:[Cc]aused by|\[cause\]|exception (?:exit|error)): |^\s*(?:-{3})?> (?=\w+\.)|${rubyExceptionPattern.source}|^\s*(?=${exceptionPattern.source.slice(1)})`,
	'u',
);

/** An address, path or quoted name. */
const subjectPattern = /:\d{2,5}\b|\w\/\w|["'`]\S+["'`]/u;

/** A traceback ends with its first unindented line, and Python prints the cause of an exception first. */
function summarizeTracebacks(lines: readonly string[]): string | null {
	const unindented = lines.filter((line, index) => index === 0 || !/^\s/u.test(line));
	const exceptions = unindented.filter((_, index) => tracebackPattern.test(unindented[index - 1] ?? ''));
	const last = exceptions.at(-1);
	if (last === undefined) {
		return null;
	}

	const text = lines.slice(lines.lastIndexOf(last)).join(' ');
	const first = exceptions.find(line => !line.startsWith('ExceptionGroup')) ?? last;
	const chain = `${text} (from ${first})`;
	// A short wrapper says less than its cause.
	return first !== last && (chain.length <= maxMessageLength || text.length < first.length) ? chain : text;
}

/** An Erlang term, an unfinished exception or a message that ends with a colon goes on in the next lines. */
function readCause(lines: readonly string[], index: number): string {
	let text = lines[index]!.replace(causePattern, '');
	for (const line of lines.slice(index + 1)) {
		const isUnfinished = exceptionPattern.test(text) && !text.endsWith('.') && !causePattern.test(line);
		const isOpen = isUnfinished || /(?:[:,{]| value)$/u.test(text);
		if (!isOpen || stackFramePattern.test(line) || text.length > 2 * maxMessageLength) {
			break;
		}

		text += ` ${line.trim()}`;
	}

	return text;
}

/** On a single line, an Erlang crash report has its reason between the fields of the process. */
const erlangReasonPattern = /^crasher: .*?, (?:exit|error|throw): (?:\{(?=\{))?(.*)/u;
const erlangReasonEndPattern = /[,:]\s*\[\{\w+,\w+,[^{]{1,200}\[\{(?:file|error_info),|, ancestors: /u;

/** Returns null if no line after the first has an exception. */
export function findInnermostCause(lines: readonly string[]): string | null {
	const reason = erlangReasonPattern.exec(lines[0] ?? '')?.[1];
	if (reason !== undefined) {
		return reason.split(erlangReasonEndPattern, 1)[0]!;
	}

	const traceback = summarizeTracebacks(lines);
	const causes = lines.flatMap((line, index) =>
		index > 0 && causePattern.test(line) ? readCause(lines, index) : [],
	);
	const cause = causes.at(-1);
	if (traceback !== null || cause === undefined) {
		return traceback;
	}

	// `Connection refused` does not say to where, but the exception that wraps it often does.
	const [wrapper = ''] = (causes.at(-2) ?? lines[0]!).replace(/^.*?(?:Exception|Error): /u, '').split('. ', 1);
	const combined = `${cause} (${wrapper})`;
	return !subjectPattern.test(cause) && subjectPattern.test(wrapper) && combined.length <= maxMessageLength
		? combined
		: cause;
}
