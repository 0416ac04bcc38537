import {query} from 'jsonpath-rfc9535';
import type {ManifestDocument} from '../manifest/types.ts';
import {getOwnField, type JsonValue} from '../shared/json.ts';
import {fail, ok, type Result} from '../shared/result.ts';
import {describeMalformedList, parseListAnnotation, readAnnotation, sequencingKeys} from './annotations.ts';
import type {Condition, LintProblem, ResourceStatus} from './types.ts';

const comparisons = {
	'==': (a: number, b: number) => a === b,
	'!=': (a: number, b: number) => a !== b,
	'<=': (a: number, b: number) => a <= b,
	'>=': (a: number, b: number) => a >= b,
	'<': (a: number, b: number) => a < b,
	'>': (a: number, b: number) => a > b,
};

type Comparison = {readonly path: string; readonly operator: keyof typeof comparisons; readonly expected: string};

type Check = Comparison & Pick<Condition, 'type' | 'expression'>;

const maxExpressionLength = 1000;
const expressionPattern = /^\{(?<path>(?:"[^"]*"|'[^']*'|[^"'}])*)\}\s*(?<operator>[!<=>]*)\s*(?<value>.*)$/su;

/** Matches quoted text and decimal numbers, which stay as they are, or a field in dot notation. */
const pathTokenPattern = /"[^"]*"|'[^']*'|\d+\.\d+|(\.{1,2})((?:\\.|[\w\-/:\P{ASCII}])+)/gu;

/** Kubernetes allows dashes, slashes and escaped dots in field names. RFC 9535 needs brackets for them. */
const toStandardPath = (path: string): string =>
	`$${path
		.replace(/^\.status(?=\.)/u, '')
		.replaceAll(pathTokenPattern, (token, dots: string | undefined, field: string) =>
			dots === undefined ? token : `${dots === '..' ? dots : ''}[${JSON.stringify(field.replaceAll('\\', ''))}]`,
		)}`;

const isValidPath = (path: string): boolean => {
	// Kubernetes has no functions or logical operators. Each recursive descent multiplies the number of matches.
	if (/\w\(|[&|]|(?:\.\..*){3}/u.test(path.replaceAll(/"[^"]*"|'[^']*'/gu, ''))) {
		return false;
	}

	try {
		query({}, path);
		return true;
	} catch {
		return false;
	}
};

const parseExpression = (expression: string): Result<Comparison> => {
	if (expression.length > maxExpressionLength) {
		return fail('usage', `it is longer than ${maxExpressionLength} characters`);
	}

	const {path, operator = '', value = ''} = expressionPattern.exec(expression.trim())?.groups ?? {};
	if (path === undefined || value === '' || !Object.hasOwn(comparisons, operator)) {
		return fail('usage', `expected {.path} OPERATOR value, with one of ${Object.keys(comparisons).join(' ')}`);
	}

	if (!/^\s*[.[]/u.test(path)) {
		return fail('usage', 'the path must start with . or [');
	}

	const standardPath = toStandardPath(path.trim());
	return isValidPath(standardPath)
		? ok({
				path: standardPath,
				operator: operator as Comparison['operator'],
				expected: value.replace(/^(["'])(.*)\1$/su, '$2'),
			})
		: fail('usage', 'the path is not supported Kubernetes JSONPath');
};

type Readiness = {
	/** Failure checks come first. Empty if the default health checks apply. */
	readonly checks: readonly Check[];
	readonly problems: ReadonlyArray<Omit<LintProblem, 'source'>>;
};

/** Reads the readiness annotations. They apply only if both are present and valid. */
export const parseReadiness = (document: Pick<ManifestDocument, 'value'>): Readiness => {
	const checks: Check[] = [];
	const problems: Array<Readiness['problems'][number]> = [];
	const types = (['failure', 'success'] as const).filter(
		type => readAnnotation(document, sequencingKeys[type]) !== null,
	);
	for (const type of types) {
		const key = sequencingKeys[type];
		if (types.length === 1) {
			const other = sequencingKeys[type === 'failure' ? 'success' : 'failure'];
			problems.push({code: 'incomplete-readiness', message: `${key} is ignored without ${other}. Set both`});
		}

		const expressions = parseListAnnotation(readAnnotation(document, key));
		if (expressions === null) {
			problems.push({code: 'malformed-list', message: describeMalformedList(key)});
		}

		for (const expression of expressions ?? []) {
			const parsed = parseExpression(expression);
			if (parsed.ok) {
				checks.push({...parsed.value, type, expression});
			} else {
				problems.push({
					code: 'malformed-expression',
					message: `"${expression}" in ${key} is invalid: ${parsed.problem.message}`,
				});
			}
		}
	}

	return {checks: problems.length === 0 ? checks : [], problems};
};

/** Joins several matches with spaces, as kubectl does. */
const readStatusValue = (live: JsonValue, path: string): string | null => {
	const status = getOwnField(live, 'status');
	const matches = query(status as Parameters<typeof query>[0], path).filter(match => match !== null);
	return matches.length === 0
		? null
		: matches.map(match => (typeof match === 'string' ? match : JSON.stringify(match))).join(' ');
};

const isNumeric = (text: string): boolean => /^[+-]?(?:\d+(?:\.\d*)?|\.\d+)(?:e[+-]?\d+)?$/iu.test(text);

const compare = (actual: string | null, {operator, expected}: Comparison): Pick<Condition, 'met' | 'warning'> => {
	if (actual === null) {
		return {met: false, warning: null};
	}

	if (isNumeric(actual) && isNumeric(expected)) {
		return {met: comparisons[operator](Number(actual), Number(expected)), warning: null};
	}

	return operator === '==' || operator === '!='
		? {met: (actual === expected) === (operator === '=='), warning: null}
		: {met: false, warning: `${operator} compares only numbers`};
};

export const formatCondition = ({type, expression, value, met, warning}: Condition): string =>
	met === null
		? `${type} if ${expression}`
		: `${type} if ${expression} (${met ? 'met' : 'not met'}; live value ${value ?? 'not set'}` +
			`${warning === null ? '' : `; ${warning}`})`;

/** Any one condition of a list is enough, and failure wins. Returns null if the default health checks apply. */
export const evaluateReadiness = (
	document: Pick<ManifestDocument, 'value'>,
	live: JsonValue,
	redact: (live: JsonValue) => JsonValue,
): Pick<ResourceStatus, 'state' | 'reason' | 'conditions'> | null => {
	const {checks} = parseReadiness(document);
	if (checks.length === 0) {
		return null;
	}

	const redacted = redact(live);
	const conditions = checks.map((check): Condition => ({
		type: check.type,
		expression: check.expression,
		value: readStatusValue(redacted, check.path),
		...(live === null ? {met: null, warning: null} : compare(readStatusValue(live, check.path), check)),
	}));
	const decisive = conditions.find(({met}) => met);
	if (decisive === undefined) {
		return {state: 'progressing', reason: 'no success condition is met', conditions};
	}

	return decisive.type === 'failure'
		? {state: 'failed', reason: `failure condition ${decisive.expression} is met`, conditions}
		: {state: 'ready', reason: null, conditions};
};
