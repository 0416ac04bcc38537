/** Parses the actions of a Go template, only to find out what they read. Invalid syntax is left for Helm to report. */

export type Operand = {
	/** A parenthesized pipeline, or a token: `.`, a variable, a function name or a literal with its quotes. */
	readonly base: Pipeline | string;
	readonly fields: readonly string[];
};

export type Pipeline = {
	readonly variables: readonly string[];
	/** True for `=`, false for `:=`. */
	readonly reassigns: boolean;
	readonly commands: ReadonlyArray<readonly Operand[]>;
};

export type Statement = {
	/** Null for an action that prints or assigns. */
	readonly keyword: string | null;
	readonly pipeline: Pipeline;
	readonly body: Statement[];
	readonly otherwise: Statement[];
};

const tokenPattern =
	/\s*(?<token>-?\}\}|\/\*.*?(?:\*\/|$)|"(?:\\.|[^"\\])*"?|`[^`]*`?|'(?:\\.|[^'\\])*'?|:=|\)?[\p{Letter}\w$.]+|\S)/gsuy;

function* readActions(text: string): Generator<string[]> {
	for (let position = text.indexOf('{{'); position !== -1; position = text.indexOf('{{', position)) {
		const tokens: string[] = [];
		position += 2;
		for (const match of text.slice(position).matchAll(tokenPattern)) {
			const token = match.groups!['token']!;
			position += match[0].length;
			if (token === '}}' || token === '-}}') {
				break;
			}

			if (token !== '-' && token !== ',' && !token.startsWith('/*')) {
				tokens.push(token);
			}
		}

		yield tokens;
	}
}

const splitFields = (token = ''): readonly string[] => token.split('.').slice(1).filter(Boolean);

/** Consumes tokens up to the parenthesis that closes the pipeline. */
function parsePipeline(tokens: string[]): Pipeline {
	const operator = tokens.findIndex(token => !token.startsWith('$'));
	const declaration = ['=', ':='].includes(tokens[operator] ?? '') ? tokens.splice(0, operator + 1) : [];
	const commands: Operand[][] = [[]];
	while (tokens.length > 0 && !tokens[0]!.startsWith(')')) {
		const token = tokens.shift()!;
		if (token === '|') {
			commands.push([]);
		} else if (token === '(') {
			commands.at(-1)!.push({base: parsePipeline(tokens), fields: splitFields(tokens.shift())});
		} else if (/^[$.]/u.test(token)) {
			commands
				.at(-1)!
				.push({base: token.startsWith('.') ? '.' : token.split('.', 1)[0]!, fields: splitFields(token)});
		} else {
			commands.at(-1)!.push({base: token, fields: []});
		}
	}

	return {variables: declaration.slice(0, -1), reassigns: declaration.at(-1) === '=', commands};
}

const blockKeywords = new Set(['if', 'with', 'range', 'define', 'block']);

export function parseTemplate(text: string): readonly Statement[] {
	const root: Statement[] = [];
	const open: Array<{readonly statement: Statement; readonly branch: Statement[]}> = [];
	for (const tokens of readActions(text)) {
		if (tokens[0] === 'end') {
			open.pop();
			continue;
		}

		// An `else if` takes the place of its `if`, because one `end` closes both.
		const continued = tokens[0] === 'else' ? open.pop()?.statement : undefined;
		const rest = continued === undefined ? tokens : tokens.slice(1);
		const keyword = blockKeywords.has(rest[0] ?? '') ? rest.shift()! : null;
		const statement: Statement = {keyword, pipeline: parsePipeline(rest), body: [], otherwise: []};
		(continued?.otherwise ?? open.at(-1)?.branch ?? root).push(statement);
		if (keyword !== null) {
			open.push({statement, branch: statement.body});
		} else if (continued !== undefined) {
			open.push({statement: continued, branch: continued.otherwise});
		}
	}

	return root;
}
