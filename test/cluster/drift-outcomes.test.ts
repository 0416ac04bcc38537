/** Compares the predicted effect of the next upgrade or rollback on each drifted field with what Helm really does. */
import {beforeAll, describe, expect, inject, it} from 'vitest';
import {findFieldOwner, findReleaseManager} from '../../source/drift/managed-fields/managers.ts';
import {readManagedFields} from '../../source/drift/managed-fields/parse.ts';
import {isInHelmScheme, predictApplyMethods, type ApplyContext} from '../../source/drift/predict/apply-method.ts';
import {encodeStringData} from '../../source/drift/predict/documents.ts';
import {createApplyPredictor} from '../../source/drift/predict/next-operation.ts';
import type {ApplyOutcomeStatus} from '../../source/drift/types.ts';
import {formatFieldPath, lookupField} from '../../source/shared/field-path.ts';
import {isJsonEqual, isJsonSuperset, type JsonValue} from '../../source/shared/json.ts';
import type {Document, DriftCase, ExpectedDifference} from './drift-outcomes/case.ts';
import {gadgetDefinition, otherCases} from './drift-outcomes/cases-others.ts';
import {plainCases} from './drift-outcomes/cases-plain.ts';
import {workloadCases} from './drift-outcomes/cases-workloads.ts';
import {
	getCaseKey,
	isRejectedResource,
	runDriftCases,
	stripServerFields,
	type DriftRun,
	type Mode,
} from './drift-outcomes/run.ts';
import {waitForCrds} from './harness/crds.ts';
import {openTrial} from './harness/trial.ts';

const cases: readonly DriftCase[] = [...plainCases, ...workloadCases, ...otherCases];

const clientSide = ['--server-side=false'];

const operations = ['upgrade', 'rollback'] as const;

const modes: readonly Mode[] = [
	{name: 'Helm 3', writes: operations, made: {major: 3, flags: []}, next: {major: 3, flags: []}},
	{name: 'Helm 4, client-side', writes: operations, made: {major: 4, flags: clientSide}, next: {major: 4, flags: []}},
	{name: 'Helm 4, server-side', writes: operations, made: {major: 4, flags: []}, next: {major: 4, flags: []}},
	{
		name: 'Helm 4, server-side, forced',
		writes: operations,
		made: {major: 4, flags: []},
		next: {major: 4, flags: ['--force-conflicts']},
	},
	{
		name: 'Helm 3 after a Helm 4 server-side apply',
		writes: ['upgrade'],
		made: {major: 4, flags: []},
		next: {major: 3, flags: []},
	},
	{
		name: 'Helm 4, server-side, after Helm 3',
		writes: operations,
		made: {major: 3, flags: []},
		next: {major: 4, flags: ['--server-side=true']},
	},
];

const addOwnershipMetadata = (document: Document, namespace: string): Document => ({
	...document,
	metadata: {
		...document.metadata,
		namespace,
		labels: {
			...(document.metadata['labels'] as Record<string, string> | undefined),
			'app.kubernetes.io/managed-by': 'Helm',
		},
		annotations: {
			...(document.metadata['annotations'] as Record<string, string> | undefined),
			'meta.helm.sh/release-name': 'api',
			'meta.helm.sh/release-namespace': namespace,
		},
	},
});

const getStoredApplyMethod = ({major, flags}: Mode['made']): string | null =>
	major === 3 ? null : flags.includes('--server-side=false') ? 'csa' : 'ssa';

const buildApplyContext = (
	mode: Mode,
	{first, second}: DriftCase,
	live: JsonValue,
	namespace: string,
): ApplyContext => {
	const method = getStoredApplyMethod(mode.made);
	const planned = predictApplyMethods({major: mode.next.major, last: method, deployed: method, target: method});
	const asked = mode.next.flags.includes('--server-side=true') ? {method: 'ssa' as const} : {};
	const forced = mode.next.flags.includes('--force-conflicts');
	const {apiVersion, kind} = (second ?? first ?? {apiVersion: 'v1', kind: 'ConfigMap'}) as {
		apiVersion: string;
		kind: string;
	};
	const entries = readManagedFields(live);
	return {
		typed: isInHelmScheme(apiVersion, kind),
		entries,
		releaseManager: findReleaseManager(entries, []),
		live,
		upgrade: {
			...planned.upgrade,
			...asked,
			forced,
			previous: second,
			desired: second === null ? null : addOwnershipMetadata(second, namespace),
		},
		rollback: {
			...planned.rollback,
			...asked,
			forced,
			revision: 1,
			previous: second,
			desired: first === null ? null : addOwnershipMetadata(first, namespace),
		},
	};
};

const getActualOutcome = (result: DriftRun, key: string, {path}: ExpectedDifference): ApplyOutcomeStatus => {
	const [before, after] = [result.before.get(key) ?? null, result.after.get(key) ?? null];
	if (isRejectedResource(result.stderr, key, result.namespace)) {
		return 'fails';
	}

	const [one, other] =
		path.length === 0
			? [{value: stripServerFields(before)}, {value: stripServerFields(after)}]
			: [lookupField(before, path), lookupField(after, path)];
	return (one === null || other === null ? one === other : isJsonEqual(one.value, other.value))
		? 'survives'
		: 'restored';
};

/** Whether a reverted field now matches the applied manifest. */
const matchesManifest = (result: DriftRun, key: string, {path}: ExpectedDifference, desired: JsonValue): boolean => {
	const [want, have] = [
		lookupField(encodeStringData(desired), path),
		lookupField(result.after.get(key) ?? null, path),
	];
	return (want?.value ?? null) === null
		? (have?.value ?? null) === null
		: have !== null && isJsonSuperset(have.value, want!.value);
};

/** Returns the predicted and actual outcome of every difference. */
const compareOutcomes = (
	mode: Mode,
	result: DriftRun,
	selectedCases: readonly DriftCase[],
	write: 'upgrade' | 'rollback',
) =>
	selectedCases.flatMap(one => {
		const key = getCaseKey(one);
		const live = result.before.get(key) ?? null;
		const context = buildApplyContext(mode, one, live, result.namespace);
		const predict = createApplyPredictor(context);
		return one.differences.map(difference => {
			const [stored, now] = [lookupField(one.second, difference.path), lookupField(live, difference.path)];
			const verdict = predict({
				path: difference.path,
				change: difference.change,
				before: stored?.value ?? null,
				after: now?.value ?? null,
			})[write];
			const actual = getActualOutcome(result, key, difference);
			const blame = findFieldOwner(context.entries, difference.path, context.releaseManager);
			return {
				what: `${key} ${formatFieldPath(difference.path)}`,
				predicted: verdict.outcome,
				actual,
				reason: verdict.reason,
				blame: blame?.manager ?? null,
				expected: difference.manager,
				isWanted: actual !== 'restored' || matchesManifest(result, key, difference, context[write]!.desired),
				isThere:
					difference.path.length === 0 ||
					(difference.change === 'removed'
						? now === null
						: now !== null && !isJsonEqual(now.value, stored?.value ?? null)),
			};
		});
	});

const {
	programs,
	kubeconfigs: {admin},
} = inject('cluster');

describe.each(modes)('$name', mode => {
	beforeAll(async () => {
		const trial = await openTrial(programs, admin);
		await trial.kubectl(['apply', '-f', '-'], {input: JSON.stringify(gadgetDefinition)});
		await waitForCrds(trial.kubectl, ['crd/gadgets.outcomes.example.test']);
		await trial.end();
	});

	it.each(mode.writes)('predicts what the next %s does to each drifted field', async write => {
		// Helm deletes nothing once any resource is rejected, so resources missing from revision 1 need a separate run.
		const groups =
			write === 'upgrade'
				? [cases]
				: [
						cases.filter(({first, second}) => first !== null || second === null),
						cases.filter(({first, second}) => first === null && second !== null),
					];
		const runs = await Promise.all(
			groups.map(async selectedCases =>
				compareOutcomes(
					mode,
					await runDriftCases({programs, kubeconfig: admin}, mode, selectedCases, write),
					selectedCases,
					write,
				),
			),
		);
		const compared = runs.flat();
		expect(compared.filter(({isThere}) => !isThere)).toEqual([]);
		expect(compared.filter(({predicted, actual}) => predicted !== actual)).toEqual([]);
		expect(compared.filter(({isWanted}) => !isWanted)).toEqual([]);
		expect(compared.filter(({blame, expected}) => expected !== '*' && blame !== expected)).toEqual([]);
		expect(compared.every(({reason}) => reason.endsWith('.'))).toBe(true);
	});
});
