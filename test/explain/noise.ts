/** Simulates how terminals and CI tools wrap, prefix and escape a message. */

/** A log transformation. The seed varies details such as width and timestamps. */
export type Noise = {
	readonly name: string;
	readonly make: (text: string, seed: number) => string;
	/** Whether it can break a line inside a name. */
	readonly cuts: boolean;
	/** Whether it can be applied on top of another transformation. */
	readonly isOuter: boolean;
};

type NoiseOptions = Partial<Pick<Noise, 'cuts' | 'isOuter'>>;

const noise = (name: string, make: Noise['make'], {cuts = false, isOuter = false}: NoiseOptions = {}): Noise => ({
	name,
	make,
	cuts,
	isOuter,
});

const eachLine = (text: string, change: (line: string, index: number) => string): string =>
	text
		.split('\n')
		.map((line, index) => change(line, index))
		.join('\n');

/** Breaks lines between words, as Terraform and mail programs do. */
const wrapWords = (text: string, columns: number): string =>
	eachLine(text, line => {
		const lines: string[] = [''];
		for (const word of line.split(' ')) {
			const last = lines.at(-1)!;
			if (last !== '' && last.length + 1 + word.length > columns) {
				lines.push(word);
			} else {
				lines[lines.length - 1] = last === '' ? word : `${last} ${word}`;
			}
		}

		return lines.join('\n');
	});

/** Breaks lines at a column, as a terminal does when its text is copied. */
const wrapHard = (text: string, columns: number): string =>
	eachLine(text, line => line.match(new RegExp(`.{1,${columns}}`, 'gsv'))?.join('\n') ?? '');

/** Breaks a line at the first space after a column, like a folded YAML scalar. */
const wrapAfterColumn = (text: string, columns: number): string => {
	let width = 0;
	return text.replaceAll(/\S+| /gv, part => {
		if (part === ' ' && width > columns) {
			width = 6;
			return '\n';
		}

		width += part.length;
		return part;
	});
};

const escape = (text: string): string => JSON.stringify(text).slice(1, -1);
const width = (seed: number): number => 80 + (seed % 41);
const clock = (seed: number): string =>
	`${String(seed % 24).padStart(2, '0')}:${String(seed % 60).padStart(2, '0')}:${String((seed * 7) % 60).padStart(2, '0')}`;
const iso = (seed: number): string => `2026-11-30T${clock(seed)}.${String(seed % 1000).padStart(3, '0')}Z`;

const colorCodes = [
	'\u{1B}[31m',
	'\u{1B}[1;31m',
	'\u{1B}[0m',
	'\u{1B}[38;5;196m',
	'\u{1B}[K',
	'\u{1B}]8;;https://example.com\u{7}',
];

const prefixes: ReadonlyArray<(seed: number) => string> = [
	seed => `${iso(seed)} `,
	seed => `[${clock(seed)}] `,
	seed => `2026/11/30 ${clock(seed)} `,
	seed => `${iso(seed)} ##[error]`,
	seed => `##[error]${' '.repeat(seed % 2)}`,
	seed => `${iso(seed)} 01O `,
	seed => `${iso(seed)} stderr F `,
	() => '│ ',
	() => ' '.repeat(4),
	() => '\t',
	() => '> ',
	() => 'deploy-7d8f-x2v7k | ',
	() => '[pod/deploy-7d8f/helm] ',
	() => 'stderr: ',
	seed => `Nov 30 ${clock(seed)} ci-runner helm[${1 + (seed % 9000)}]: `,
	seed => `${iso(seed)}\tERROR\t`,
	() => 'ERROR: ',
	() => '::error::',
];

const loggerHeaders: ReadonlyArray<(seed: number) => string> = [
	seed => `E1130 ${clock(seed)}.000000       1 controller.go:324] `,
	seed => `helm.go:${seed % 400}: [debug] `,
	seed => `upgrade.go:${seed % 400}: 2026-11-30 ${clock(seed)}.123456789 +0000 UTC [debug] `,
];

export const noises: readonly Noise[] = [
	noise('without changes', text => text),
	noise('wrapped between words', (text, seed) => wrapWords(text, width(seed))),
	noise('wrapped by a terminal', (text, seed) => wrapHard(text, width(seed)), {cuts: true}),
	noise(
		'wrapped by a terminal that lost trailing spaces',
		(text, seed) => eachLine(wrapHard(text, width(seed)), line => line.trimEnd()),
		{cuts: true},
	),
	noise('wrapped in a box', (text, seed) => eachLine(wrapWords(text, width(seed)), line => `│ ${line}`)),
	noise('wrapped and indented', (text, seed) =>
		eachLine(wrapWords(text, width(seed)), line => `${' '.repeat(1 + (seed % 9))}${line}`),
	),
	noise(
		'wrapped, each line with a time',
		(text, seed) => eachLine(wrapHard(text, width(seed)), (line, index) => `${iso(seed + index)} ${line}`),
		{cuts: true},
	),
	noise(
		'wrapped with its prefix',
		(text, seed) =>
			wrapHard(`${prefixes[seed % prefixes.length]!(seed).replaceAll('\t', '  ')}${text}`, width(seed)),
		{cuts: true},
	),
	noise(
		'with a prefix on each line',
		(text, seed) => eachLine(text, line => `${prefixes[seed % prefixes.length]!(seed)}${line}`),
		{isOuter: true},
	),
	noise('with a logger header', (text, seed) =>
		eachLine(text, (line, index) =>
			index === 0 ? `${loggerHeaders[seed % loggerHeaders.length]!(seed)}${line}` : line,
		),
	),
	noise('with a logger header on each line', (text, seed) =>
		eachLine(text, line => `${loggerHeaders[seed % loggerHeaders.length]!(seed)}${line}`),
	),
	noise(
		'with two prefixes',
		(text, seed) =>
			eachLine(
				text,
				line => `${prefixes[seed % 7]!(seed)}${prefixes[7 + (seed % (prefixes.length - 7))]!(seed)}${line}`,
			),
		{isOuter: true},
	),
	noise(
		'with color codes',
		(text, seed) =>
			text.replaceAll(/\S+/gv, (word, index: number) =>
				(index + seed) % 3 === 0 ? `${colorCodes[(index + seed) % colorCodes.length]!}${word}\u{1B}[0m` : word,
			),
		{isOuter: true},
	),
	noise('with color codes that lack the escape character', text => `[31m${text}[0m`),
	noise('with CRLF line endings', text => `${text.replaceAll('\n', '\r\n')}\r\n`, {isOuter: true}),
	noise('after a progress bar', text => `pulling 10 %\rpulling 99 %\r${text}`, {isOuter: true}),
	noise(
		'in a logfmt line',
		(text, seed) => `time="${iso(seed)}" level=error msg="${escape(text)}" application=argocd/one`,
		{isOuter: true},
	),
	noise(
		'in the error of a logfmt line',
		(text, seed) => `ts=${iso(seed)} level=error msg="it failed" error="${escape(text)}"`,
	),
	noise(
		'in a JSON line',
		(text, seed) => JSON.stringify({level: 'error', ts: iso(seed), msg: text, caller: 'x.go:1'}),
		{isOuter: true},
	),
	noise(
		'in the error of a JSON line',
		(text, seed) => JSON.stringify({level: 'error', ts: iso(seed), msg: 'Reconciler error', error: text}),
		{isOuter: true},
	),
	noise('in a JSON line in a JSON line', text =>
		JSON.stringify({log: JSON.stringify({level: 'error', msg: text}), stream: 'stderr'}),
	),
	noise('in indented JSON', text =>
		JSON.stringify({status: {conditions: [{message: text, type: 'Ready'}]}}, null, 2),
	),
	noise('in single-quoted YAML', text =>
		text.includes('\n')
			? text
			: `  - lastTransitionTime: "2026-11-30T10:00:00Z"\n    message: '${text.replaceAll("'", "''")}'\n    reason: UpgradeFailed`,
	),
	noise('in folded single-quoted YAML', text =>
		text.includes('\n')
			? text
			: eachLine(wrapAfterColumn(`    message: '${text.replaceAll("'", "''")}'`, 80), (line, index) =>
					index === 0 ? line : `      ${line}`,
				),
	),
	noise('in double-quoted YAML', text => `    message: "${escape(text)}"\n    reason: UpgradeFailed`),
	noise(
		'in a YAML block scalar',
		text => `    message: |-\n${eachLine(text, line => `      ${line}`)}\n    reason: UpgradeFailed`,
	),
	noise('with HTML entities', text =>
		text.replaceAll('&', '&amp;').replaceAll('"', '&quot;').replaceAll('<', '&lt;').replaceAll('>', '&gt;'),
	),
	noise('with single quotes', text => text.replaceAll(/"([^\s"':`\{\}]+)"/gv, "'$1'")),
	noise('with typographic quotes', text => text.replaceAll(/"([^\s"':`\{\}]+)"/gv, '\u{201C}$1\u{201D}')),
	noise('with escaped quotes', text => text.replaceAll('"', String.raw`\"`)),
	noise('in make output', text => `+ make deploy\n${text}\nmake: *** [Makefile:12: deploy] Error 1`, {isOuter: true}),
];
