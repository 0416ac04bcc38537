/** Checks the simulated apply against recordings of real Helm and a real API server. */
import {existsSync, readdirSync, readFileSync} from 'node:fs';
import path from 'node:path';
import {describe, expect, it} from 'vitest';
import {compareObjects} from '../../../source/drift/compare.ts';
import {buildDesiredObject} from '../../../source/drift/desired.ts';
import {readManagedFields} from '../../../source/drift/managed-fields/parse.ts';
import {builtInNormalizers} from '../../../source/drift/normalize/registry.ts';
import {emptyDriftClusterContext} from '../../../source/drift/normalizer.ts';
import {isInHelmScheme} from '../../../source/drift/predict/apply-method.ts';
import {createApplyPredictor} from '../../../source/drift/predict/next-operation.ts';
import type {Release} from '../../../source/helm/types.ts';
import {formatResourceAddress} from '../../../source/manifest/address.ts';
import {resolveManifestObjects} from '../../../source/manifest/objects.ts';
import {splitManifest} from '../../../source/manifest/split.ts';
import {
	applyServerSideInMemory,
	patchClientSideInMemory,
	validateSimulatedUpdate,
} from '../../../source/offline/memory/apply.ts';
import {parseObjectDump} from '../../../source/release/input/read-objects.ts';
import {decodeRecord} from '../../../source/release/record/decode-record.ts';
import {formatFieldPath, lookupField, type FieldPath} from '../../../source/shared/field-path.ts';
import {isJsonEqual, type JsonValue} from '../../../source/shared/json.ts';
import {defaultedResources, healthyReleases} from '../../drift/recorded.ts';

const time = '2026-11-30T00:00:00Z';

/** Cases the simulation does not cover: ports with an empty protocol, empty lists with defaults and free-form data. */
const unsupportedCases = / (?:ControllerRevision|NetworkPolicy odd|Service odd\d-ip|Deployment odd\d-web)/v;

/** Resources with a field that a controller legitimately owns with a different value. */
const conflicting = / (?:ClusterRole least\d-agg|Deployment least\d-scaled)$/v;

const written = [...healthyReleases, ...defaultedResources].filter(
	({live, name}) => live !== null && !unsupportedCases.test(name),
);
const appliedBy = (operation: string) =>
	written.filter(({live}) =>
		readManagedFields(live).some(
			entry => entry.manager === 'helm' && entry.subresource === null && entry.operation === operation,
		),
	);

describe('reapplying an unchanged manifest', () => {
	it.each(appliedBy('Apply').filter(({name}) => !conflicting.test(name)))(
		'leaves $name unchanged with server-side apply',
		({desired, live}) => {
			const result = applyServerSideInMemory({
				live,
				previous: desired,
				desired,
				force: false,
				migrates: false,
				time,
			});
			expect(result.ok && result.value).toBe(live);
		},
	);

	it.each(appliedBy('Apply').filter(({name}) => conflicting.test(name)))(
		'conflicts with the controller that took over a field of $name',
		({desired, live}) => {
			expect(
				applyServerSideInMemory({live, previous: desired, desired, force: false, migrates: false, time}),
			).toMatchObject({ok: false});
		},
	);

	it.each(appliedBy('Update').filter(({name}) => !conflicting.test(name)))(
		'leaves $name unchanged with client-side apply',
		({desired, live}) => {
			expect(patchClientSideInMemory({live, previous: desired, desired, time})).toBe(live);
		},
	);
});

const scenarios = path.join(import.meta.dirname, '../../../fixtures/scenarios');

type Case = {
	readonly name: string;
	readonly live: JsonValue;
	readonly desired: JsonValue;
	readonly previous: JsonValue;
	readonly revision: number;
	readonly apiVersion: string;
	readonly kind: string;
};

const readReleases = (scenario: string): readonly Release[] =>
	parseObjectDump(readFileSync(path.join(scenarios, scenario, 'records.yaml'), 'utf8'), 'records.yaml')
		.records.map(record => decodeRecord(record, {maxBytes: 64 * 1024 * 1024}).release)
		.filter(release => release !== null)
		.toSorted((one, other) => (other.version ?? 0) - (one.version ?? 0));

/** Pairs every resource of every recorded revision with its live counterpart. */
const readCases = (scenario: string): readonly Case[] => {
	if (!['records.yaml', 'objects.yaml'].every(file => existsSync(path.join(scenarios, scenario, file)))) {
		return [];
	}

	const releases = readReleases(scenario);
	const live = new Map(
		parseObjectDump(
			readFileSync(path.join(scenarios, scenario, 'objects.yaml'), 'utf8'),
			'objects.yaml',
		).others.map(({apiVersion, kind, namespace, name, value}) => [
			formatResourceAddress({apiVersion: apiVersion!, kind: kind!, namespace, name: name!}),
			value as JsonValue,
		]),
	);
	const listResources = ({manifest, name, namespace}: Release) =>
		resolveManifestObjects(splitManifest(manifest), namespace!, null).map(object => ({
			...object,
			desired: buildDesiredObject(object.document.value, {
				release: name!,
				namespace: namespace!,
				namespaced: object.namespace !== null,
			}),
		}));
	const previous = new Map(
		releases[0] === undefined ? [] : listResources(releases[0]).map(({address, desired}) => [address, desired]),
	);
	return releases.flatMap(release =>
		listResources(release)
			.filter(({address}) => live.has(address))
			.map(({address, apiVersion, kind, desired}) => ({
				name: `${scenario} ${address} to ${release.version}`,
				live: live.get(address)!,
				desired,
				previous: previous.get(address) ?? null,
				revision: release.version!,
				apiVersion,
				kind,
			})),
	);
};

const cases = readdirSync(scenarios).flatMap(scenario => readCases(scenario));

const compare = (desired: JsonValue, live: JsonValue): ReturnType<typeof compareObjects> =>
	compareObjects({
		desired,
		live,
		managers: readManagedFields(live),
		normalizers: builtInNormalizers,
		clusterContext: emptyDriftClusterContext,
	});

/** Returns the resource after a simulated apply, or null if the apply is rejected. */
const simulateApply = (
	{live, desired, previous, apiVersion, kind}: Case,
	method: 'ssa' | 'csa',
	force: boolean,
): JsonValue => {
	const sides = {live, previous, desired, time};
	const result =
		method === 'csa'
			? {ok: true as const, value: patchClientSideInMemory(sides)}
			: applyServerSideInMemory({...sides, force, migrates: true});
	const target = {apiVersion, kind, namespace: null, name: 'it'};
	return result.ok && validateSimulatedUpdate(target, live, desired, result.value) === null ? result.value : null;
};

const isSameAt = (before: JsonValue, after: JsonValue, at: FieldPath): boolean => {
	const [one, other] = [lookupField(before, at), lookupField(after, at)];
	return one === null || other === null ? one === other : isJsonEqual(one.value, other.value);
};

describe('rolling back every recorded release to every revision', () => {
	it.each([
		['ssa', false],
		['ssa', true],
		['csa', false],
	] as const)('matches the predicted outcome with method %s (forced: %s)', (method, forced) => {
		const outcomeCounts = new Map<string, number>();
		const disagreements = cases.flatMap(one => {
			const {live, desired, previous, revision, apiVersion, kind, name} = one;
			const {changes, releaseManager} = compare(desired, live);
			const write = {method, forced, migrates: true, previous, desired};
			const predict = createApplyPredictor({
				typed: isInHelmScheme(apiVersion, kind),
				entries: readManagedFields(live),
				releaseManager,
				live,
				upgrade: write,
				rollback: {...write, revision},
			});
			const after = simulateApply(one, method, forced);
			return changes.flatMap(change => {
				const {outcome} = predict(change).rollback;
				const actual = after === null ? 'fails' : isSameAt(live, after, change.path) ? 'survives' : 'restored';
				outcomeCounts.set(outcome, (outcomeCounts.get(outcome) ?? 0) + 1);
				return outcome === actual
					? []
					: [`${name} ${formatFieldPath(change.path)}: said ${outcome}, did ${actual}`];
			});
		});
		expect(disagreements).toEqual([]);
		expect(outcomeCounts.get('restored')).toBeGreaterThan(50);
		expect(outcomeCounts.get('fails')).toBeGreaterThan(10);
	});

	it('leaves no drift after a successful rollback', () => {
		const remainingDrift = cases.flatMap(one => {
			const after = simulateApply(one, 'ssa', true);
			return after === null
				? []
				: compare(one.desired, after).changes.map(change => `${one.name} ${formatFieldPath(change.path)}`);
		});
		expect(remainingDrift).toEqual([]);
	});
});
