/**
 * Matches the `pattern` of a CRD. Go runs it in linear time, so a pattern that is harmless to the API server can make
 * JavaScript's engine backtrack for hours. This matcher tracks sets of positions instead, and leaves only single
 * characters to `RegExp`.
 */

/** `steps` counts the work done so far. */
type Input = {readonly text: string; steps: number};

/** Maps the positions at which a part of the pattern may start to those at which it can end. */
type Matcher = (starts: readonly number[], input: Input) => readonly number[];

const maxSteps = 200_000;
const maxPatternLength = 4000;

/** Matches one token, such as `[^a-z]`, `\.`, `(?:`, `{1,63}`, `+?` or `a`. */
const tokenPattern = /\[\^?\]?(?:\\.|[^\\\]])*\]|\\.|\((?:\?:)?|(?:[*+?]|\{\d+(?:,\d*)?\})\??|./gsu;

/** Syntax that JavaScript lacks or reads differently, such as `(?i)`, `[[:alpha:]]`, `[]a]` and `\pL`. */
const unsupportedPattern = /\(\?(?!:)|\[:\^?[a-z]+:\]|\[\^?\]|\\(?![DSWdfnrstvw])[\dA-Za-z]/u;

/** The two engines disagree on the classes of other characters. */
const nonAsciiPattern = /[^\t\n -~]/u;

function parseQuantifier(token = ''): readonly [min: number, max: number] | null {
	const symbols: Readonly<Record<string, readonly [number, number]>> = {
		'*': [0, Infinity],
		'+': [1, Infinity],
		'?': [0, 1],
	};
	// Example: `{1,63}`
	const [, min, max = min] = /^\{(\d+)(?:,(\d*))?\}/u.exec(token) ?? [];
	if (min === undefined) {
		return symbols[token.charAt(0)] ?? null;
	}

	return [Number(min), max === '' ? Infinity : Number(max)];
}

const repeat =
	(matcher: Matcher, min: number, max: number): Matcher =>
	(starts, input) => {
		const ends = new Set(min === 0 ? starts : []);
		let positions = starts;
		for (let count = 1; count <= max && positions.length > 0 && input.steps <= maxSteps; count++) {
			input.steps += positions.length;
			positions = matcher(positions, input).filter(position => !ends.has(position));
			for (const position of count < min ? [] : positions) {
				ends.add(position);
			}
		}

		return [...ends];
	};

function parseAtom(token: string): Matcher {
	if (token === '^' || token === '$') {
		return (starts, {text}) => starts.filter(position => position === (token === '^' ? 0 : text.length));
	}

	// eslint-disable-next-line require-unicode-regexp -- Without the flag, as in Go, any punctuation may be escaped.
	const character = new RegExp(token);
	return (starts, input) => {
		input.steps += starts.length;
		return starts.filter(position => character.test(input.text.charAt(position))).map(position => position + 1);
	};
}

/** Consumes tokens up to and including the end of the current group. */
function parseGroup(tokens: string[]): Matcher {
	const alternatives: Matcher[][] = [[]];
	for (let token = tokens.shift(); token !== undefined && token !== ')'; token = tokens.shift()) {
		if (token === '|') {
			alternatives.push([]);
			continue;
		}

		const matcher = token.startsWith('(') ? parseGroup(tokens) : parseAtom(token);
		const quantifier = parseQuantifier(tokens[0]);
		if (quantifier !== null) {
			tokens.shift();
		}

		alternatives.at(-1)!.push(quantifier === null ? matcher : repeat(matcher, ...quantifier));
	}

	return (starts, input) => {
		const ends = alternatives.flatMap(sequence => {
			let positions = starts;
			for (const matcher of sequence) {
				positions = input.steps > maxSteps ? [] : matcher(positions, input);
			}

			return positions;
		});
		return [...new Set(ends)];
	};
}

/** Searches the text, as the API server does. Returns null if the pattern is not supported or takes too long. */
export function matchesPattern(pattern: string, text: string): boolean | null {
	if (pattern.length > maxPatternLength || unsupportedPattern.test(pattern) || nonAsciiPattern.test(text)) {
		return null;
	}

	let matcher: Matcher;
	try {
		matcher = parseGroup([...(pattern.match(tokenPattern) ?? [])]);
	} catch {
		return null;
	}

	const input = {text, steps: 0};
	const ends = matcher(
		Array.from({length: text.length + 1}, (_, position) => position),
		input,
	);
	return input.steps > maxSteps ? null : ends.length > 0;
}
