import {readdirSync, readFileSync} from 'node:fs';
import path from 'node:path';
import {describe, expect, it} from 'vitest';
import {compareObjects} from '../../../source/drift/compare.ts';
import {readManagedFields} from '../../../source/drift/managed-fields/parse.ts';
import * as controllerFields from '../../../source/drift/normalize/controller-fields.ts';
import * as equivalentValues from '../../../source/drift/normalize/equivalent-values.ts';
import {builtInNormalizers} from '../../../source/drift/normalize/registry.ts';
import * as serverFields from '../../../source/drift/normalize/server-fields.ts';
import {emptyDriftClusterContext, type Normalizer} from '../../../source/drift/normalizer.ts';
import {formatFieldPath} from '../../../source/shared/field-path.ts';
import type {JsonValue} from '../../../source/shared/json.ts';
import {findIgnoreReason, listDifferences, type ResourcePair} from './differences.ts';

const root = path.join(import.meta.dirname, '../../..');
const recordings = path.join(root, 'fixtures', 'defaults');

const readPairs = (file: string): readonly ResourcePair[] =>
	readFileSync(path.join(recordings, file), 'utf8')
		.trimEnd()
		.split('\n')
		.map(line => JSON.parse(line) as ResourcePair);

const files = readdirSync(recordings).filter(name => name.endsWith('.jsonl'));

const formatName = ({desired}: ResourcePair): string => {
	const {kind, metadata} = desired as {readonly kind: string; readonly metadata: {readonly name: string}};
	return `${kind} ${metadata.name}`;
};

describe('builtInNormalizers', () => {
	const tests = readdirSync(import.meta.dirname)
		.filter(file => file.endsWith('.ts'))
		.map(file => readFileSync(path.join(import.meta.dirname, file), 'utf8'))
		.join('\n');
	const exported = Object.entries({...controllerFields, ...equivalentValues, ...serverFields});

	it.each(builtInNormalizers)('exports and tests the $code normalizer', normalizer => {
		const [name] = exported.find(([, value]) => value === normalizer) ?? [];
		expect(name).toBeDefined();
		expect(tests).toContain(`(${name},`);
	});

	it('uses unique codes', () => {
		expect(new Set(builtInNormalizers.map(({code}) => code)).size).toBe(builtInNormalizers.length);
	});

	it('ignores no differences on an empty resource', () => {
		const pair = {desired: {}, live: {}};
		for (const {reason} of builtInNormalizers) {
			for (const change of ['changed', 'removed', 'added'] as const) {
				expect(
					reason(
						{path: ['a'], change, before: 'a', after: 'b'},
						{
							group: '',
							apiVersion: '',
							kind: '',
							...pair,
							storedParent: null,
							liveParent: null,
							shape: ['a'],
							managers: [],
							releaseManager: null,
							clusterContext: emptyDriftClusterContext,
						},
					),
				).toBeNull();
			}
		}
	});
});

describe.each(files)('resources defaulted by the API server in %s', file => {
	const pairs = readPairs(file);

	it('has a normalizer for every difference', () => {
		const unexplained = pairs.flatMap(pair =>
			listDifferences(pair.desired, pair.live)
				.filter(change => findIgnoreReason(builtInNormalizers, pair, change) === null)
				.map(({path: at}) => `${formatName(pair)}: ${formatFieldPath(at)}`),
		);
		expect(unexplained).toEqual([]);
	});

	it('reports no drift', () => {
		const drift = pairs.flatMap(pair => {
			const {changes, extras} = compareObjects({
				...pair,
				managers: readManagedFields(pair.live),
				normalizers: builtInNormalizers,
				clusterContext: emptyDriftClusterContext,
			});
			return [...changes, ...extras].map(({path: at}) => `${formatName(pair)}: ${formatFieldPath(at)}`);
		});
		expect(drift).toEqual([]);
	});
});

type Step = string | number;

const listLeaves = (
	value: JsonValue,
	at: readonly Step[] = [],
): ReadonlyArray<readonly [readonly Step[], JsonValue]> => {
	const inside: ReadonlyArray<readonly [Step, JsonValue]> = Array.isArray(value)
		? (value as readonly JsonValue[]).map((item, index) => [index, item] as const)
		: typeof value === 'object' && value !== null
			? Object.entries(value)
			: [];
	return inside.length === 0 ? [[at, value]] : inside.flatMap(([step, inner]) => listLeaves(inner, [...at, step]));
};

const get = (value: JsonValue | undefined, at: readonly Step[]): JsonValue | undefined => {
	let current = value;
	for (const step of at) {
		current =
			typeof current === 'object' && current !== null
				? (current as Readonly<Record<Step, JsonValue>>)[step]
				: undefined;
	}

	return current;
};

const set = (value: JsonValue, at: readonly Step[], to: JsonValue): JsonValue => {
	const copy = structuredClone(value);
	const parent = get(copy, at.slice(0, -1)) as Record<Step, JsonValue>;
	parent[at.at(-1)!] = to;
	return copy;
};

const mutateValue = (value: JsonValue): JsonValue => {
	switch (typeof value) {
		case 'string': {
			return `${value}x`;
		}

		case 'number': {
			return value + 1;
		}

		case 'boolean': {
			return !value;
		}

		default: {
			return null;
		}
	}
};

const isIdentityOrStatus = ([first, second]: readonly Step[]): boolean =>
	first === 'apiVersion' ||
	first === 'kind' ||
	first === 'status' ||
	(first === 'metadata' && ['name', 'namespace', 'creationTimestamp'].includes(String(second)));

/** Fields that the cluster writes regardless of the manifest. */
const clusterManagedFields: readonly RegExp[] = [
	/^ClusterRole least\d-agg: rules/v,
	/^Deployment least\d-scaled: spec\.replicas$/v,
	// The status of a claim template has no effect.
	/^StatefulSet \S+: spec\.volumeClaimTemplates\[0\]\.status/v,
	// The manifest leaves these empty, so the cluster assigns them.
	/^Service \S+: spec\.(?:clusterIP|ports\[0\]\.nodePort)$/v,
	/^PersistentVolumeClaim \S+: spec\.volumeName$/v,
	/^ValidatingWebhookConfiguration \S+: webhooks\[0\]\.clientConfig\.caBundle$/v,
	/^StatefulSet \S+: spec\.volumeClaimTemplates\[0\]\.metadata\.creationTimestamp$/v,
];

/** Changes each manifest field in the live resource in turn and returns the changes that a normalizer ignores. */
const findIgnoredMutations = (normalizers: readonly Normalizer[], pairs: readonly ResourcePair[]): readonly string[] =>
	pairs.flatMap(pair =>
		listLeaves(pair.desired)
			.filter(([at]) => !isIdentityOrStatus(at) && typeof get(pair.live, at.slice(0, -1)) === 'object')
			.flatMap(([at, stored]) => {
				const value = mutateValue(get(pair.live, at) ?? stored);
				const live =
					value === null || get(pair.live, at.slice(0, -1)) === null ? null : set(pair.live, at, value);
				const change =
					live === null
						? undefined
						: listDifferences(pair.desired, live).find(
								({path: where}) => formatFieldPath(where) === formatFieldPath(at),
							);
				return change === undefined || findIgnoreReason(normalizers, {...pair, live: live!}, change) === null
					? []
					: [`${formatName(pair)}: ${formatFieldPath(at)}`];
			}),
	);

describe.each(files)('modified live resources in %s', file => {
	const pairs = readPairs(file);

	it('never ignores a real change', () => {
		expect(
			findIgnoredMutations(builtInNormalizers, pairs).filter(
				line => !clusterManagedFields.some(pattern => pattern.test(line)),
			),
		).toEqual([]);
	});

	it('catches a normalizer that ignores everything (control case)', () => {
		const everything: Normalizer = {code: 'everything', kind: 'meaning', reason: () => 'whatever it is'};
		expect(findIgnoredMutations([everything], pairs).length).toBeGreaterThan(file.startsWith('least') ? 350 : 150);
	});
});
