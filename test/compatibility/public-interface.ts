/** Describes what scripts can rely on as named lists of strings, so that two versions can be compared. */
import {readFileSync} from 'node:fs';
import {acknowledgeableBlockerCodes, blockerCodes} from '../../source/actions/plan/blocker.ts';
import {decodeErrorCodes} from '../../source/release/record/decode-errors.ts';
import {exitCodesByError} from '../../source/shared/result.ts';
import {runCase, type Case} from './run-case.ts';

/** Keys whose values come from a fixed set. Other strings are prose or user data, and only their type is pinned. */
const enumKey =
	/\.(?:\$exit|acknowledge|action|alternatives|applyMethod|change|code|confidence|driver|field|fix|id|idle|layer|method|operation|outcome|part|propagation|result|risk|row|seen|severity|source|state|status|step|subject|verdict|wait\.value)(?:\[\])?$/v;

/** Kubernetes objects and chart values that are passed through unchanged. */
const userData = /\.(?:annotations|fieldsV1|matchLabels)$/v;

/** Lists the key paths of a JSON value with their types and enum values, such as `.plan.verdict = go`. */
const describeJson = (value: unknown, path = ''): readonly string[] => {
	if (value === null || userData.test(path)) {
		return [path];
	}

	if (Array.isArray(value)) {
		return [path, `${path}: array`, ...value.flatMap(item => describeJson(item, `${path}[]`))];
	}

	if (typeof value === 'object') {
		return [path, ...Object.entries(value).flatMap(([key, item]) => describeJson(item, `${path}.${key}`))];
	}

	const isEnum =
		typeof value === 'string' && enumKey.test(path) && /^(?:\d+|[a-z][\w\-]*|not run|exit \d+)$/iv.test(value);
	return [path, `${path}: ${typeof value}`, ...(isEnum ? [`${path} = ${value}`] : [])];
};

export const describeInterface = async (): Promise<ReadonlyMap<string, ReadonlySet<string>>> => {
	// No set of scenarios produces every code, so these are read from the source.
	const sections = new Map<string, Set<string>>([
		['blocker codes', new Set(blockerCodes)],
		['blocker codes that can be acknowledged', new Set(acknowledgeableBlockerCodes)],
		['decode error codes', new Set(decodeErrorCodes)],
		['exit codes', new Set(Object.entries(exitCodesByError).map(([error, code]) => `${error} = ${code}`))],
	]);

	for (const testCase of JSON.parse(readFileSync('fixtures/compatibility/cases.json', 'utf8')) as Case[]) {
		for (const [origin, value] of await runCase(testCase)) {
			sections.set(origin, new Set([...(sections.get(origin) ?? []), ...describeJson(value)]));
		}
	}

	return sections;
};
