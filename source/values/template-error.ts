/** Traces a template's type error to the supplied values that can have caused it. */
import {isList, isMapping, type JsonValue, type Mapping} from '../shared/json.ts';
import {listLeaves, type ValuePath} from './paths.ts';

/** Helm 3 prints the error after the failing expression, and Helm 4 on the next line. */
const typeErrorPattern =
	/at <(?<expression>[^<>]+)>:\s+(?<error>(?:error calling \w+: )?(?:can't (?:evaluate field|index item)|range can't iterate|wrong type for value|incompatible types).*)/u;

const goTypes: ReadonlyArray<readonly [RegExp, (value: JsonValue) => boolean]> = [
	[/(?:type|got) bool/u, value => typeof value === 'boolean'],
	[/(?:type|got) string/u, value => typeof value === 'string'],
	[/(?:type|got) (?:int|float)\d*\b/u, value => typeof value === 'number'],
	[/(?:type|got) \[\]/u, isList],
];

const endsWith = (path: ValuePath, tail: readonly string[]): boolean =>
	tail.every((key, index) => path.at(index - tail.length) === key);

/**
 * A template may reach a value through a variable, as in `$port.expose.default`, so only the last keys are known. The
 * value of the wrong type is one of them, and not a map.
 */
export function findMistypedValues(message: string, supplied: Mapping): readonly ValuePath[] {
	const {expression = '', error = ''} = typeErrorPattern.exec(message)?.groups ?? {};
	const hasReportedType = goTypes.find(([pattern]) => pattern.test(error))?.[1] ?? (value => !isMapping(value));
	const references = Array.from(expression.matchAll(/(?:\.\w+)+/gu), ([chain]) => chain.slice(1).split('.'));
	return listLeaves(supplied, false)
		.filter(
			({path, value}) =>
				value !== null &&
				hasReportedType(value) &&
				references.some(keys =>
					keys.some((_, index) => endsWith(['Values', ...path], keys.slice(0, index + 1))),
				),
		)
		.map(({path}) => path);
}
