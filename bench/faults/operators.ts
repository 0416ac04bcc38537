/** Mutation operators. They see only the shape of a value, never what Kubernetes or helm-triage makes of it. */
import type {Random} from './random.ts';
import {listFields, type Edit, type Field, type Resource} from './resources.ts';

/** Lists every mutation of its kind. A mutation is one edit, or two for a swap. */
type Operator = (manifest: readonly Resource[], random: Random) => ReadonlyArray<readonly Edit[]>;

function misspell(word: string, {pick}: Random): string {
	const index = pick([...Array.from({length: word.length}).keys()]);
	return pick([
		word.slice(0, index) + word.slice(index + 1),
		word.slice(0, index + 1) + word.slice(index),
		`${word}s`,
		`${word}2`,
	]);
}

function changeNumber(digits: string, {pick}: Random): string {
	const number = Number(digits);
	return String(pick([number + 1, number * 2, Math.floor(number / 10), Math.floor(number / 50)]));
}

const otherProtocols: Readonly<Record<string, string>> = {
	TCP: 'UDP',
	HTTP: 'HTTPS',
	http: 'https',
	https: 'http',
	redis: 'rediss',
};

type Rewrite = readonly [pattern: RegExp, replace: (match: string, random: Random) => string];

const rewrites = {
	name: [/[a-z]{3,}/giv, misspell],
	number: [/\d+/gv, changeNumber],
	port: [/(?<![\w.\-])(?:80|443|\d{4})(?![\w.])/gv, (port, {pick}) => String(Number(port) + pick([-1, 1, 10, 1000]))],
	path: [/(?<=(?:^|\s|["=])(?:\/[\w.]+)*\/)[\w.]+/gv, misspell],
	protocol: [/^(?:TCP|HTTP)$|\b(?:https?|redis)(?=:\/\/)/gv, protocol => otherProtocols[protocol]!],
} satisfies Record<string, Rewrite>;

/** Rewrites one match. Returns null if there is none, or if nothing changes. */
function rewrite(text: string, [pattern, replace]: Rewrite, random: Random): string | null {
	const matches = [...text.matchAll(pattern)];
	if (matches.length === 0) {
		return null;
	}

	const {0: match, index} = random.pick(matches);
	const result = text.slice(0, index) + replace(match, random) + text.slice(index + match.length);
	return result === text ? null : result;
}

type Scalar = Field & {readonly value: string | number; readonly line?: number};

/** Each line of a file is a scalar of its own. */
const listScalars = (manifest: readonly Resource[]): readonly Scalar[] =>
	listFields(manifest).flatMap(({value, ...field}): readonly Scalar[] => {
		if (typeof value === 'string' && value.includes('\n')) {
			return value
				.trimEnd()
				.split('\n')
				.map((text, line) => ({...field, line, value: text}));
		}

		return typeof value === 'string' || typeof value === 'number' ? [{...field, value}] : [];
	});

const changeScalars =
	(rule: Rewrite): Operator =>
	(manifest, random) =>
		listScalars(manifest).flatMap(scalar => {
			const text = rewrite(String(scalar.value), rule, random);
			return text === null ? [] : [[{...scalar, value: typeof scalar.value === 'number' ? Number(text) : text}]];
		});

const drop =
	(keyType: 'string' | 'number'): Operator =>
	manifest =>
		listFields(manifest)
			.filter(({path}) => typeof path.at(-1) === keyType)
			.map(({resource, path}) => [{resource, path}]);

/** Two values are confused if they are side by side, or the same field of two items of a list. */
const areConfusable = (a: Scalar, b: Scalar): boolean =>
	a.resource === b.resource &&
	typeof a.value === typeof b.value &&
	a.value !== b.value &&
	a.path.length === b.path.length &&
	a.path.filter((key, index) => key !== b.path[index]).length === 1;

const swapValues: Operator = manifest => {
	const scalars = listScalars(manifest).filter(({line}) => line === undefined);
	return scalars.flatMap((a, index) =>
		scalars
			.slice(index + 1)
			.filter(b => areConfusable(a, b))
			.map(b => [
				{...a, value: b.value},
				{...b, value: a.value},
			]),
	);
};

const damageLine: Operator = (manifest, random) =>
	listScalars(manifest)
		.filter(({line}) => line !== undefined)
		.map(({value, ...position}) => {
			const text = String(value);
			const damaged = random.pick([
				null,
				text.slice(0, -1),
				text.slice(0, Math.ceil(text.length / 2)),
				rewrite(text, rewrites.name, random),
			]);
			return [damaged === null || damaged === text ? position : {...position, value: damaged}];
		});

export const operators: Readonly<Record<string, Operator>> = {
	'delete-resource': manifest => manifest.map((_, resource) => [{resource, path: []}]),
	'rename-resource': (manifest, {pick}) =>
		manifest.map(({metadata: {name}}, resource) => [
			{resource, path: ['metadata', 'name'], value: pick([`${name}-v2`, `app-${name}`, `${name}s`])},
		]),
	'drop-field': drop('string'),
	'drop-item': drop('number'),
	...Object.fromEntries(Object.entries(rewrites).map(([name, rule]) => [`change-${name}`, changeScalars(rule)])),
	'swap-values': swapValues,
	'damage-line': damageLine,
};
