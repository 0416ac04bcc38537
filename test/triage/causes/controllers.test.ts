/** Workloads that Argo Rollouts, KEDA or an operator controls. */
import {describe, expect, it} from 'vitest';
import {assessRecovery, captureSymptoms} from '../../../source/actions/recovery/evaluate.ts';
import {triage} from '../../../source/triage/evaluate.ts';
import {autoscaler, resource, service, workload, type Manifest} from '../../support/builders/manifests.ts';
import {wording} from '../../support/wording.ts';
import {collectFacts, condition, diagnose, listCodes, run, waiting, type Situation} from './situation.ts';

const ownedBy = ({apiVersion, kind, metadata: {name}}: Manifest) => ({
	ownerReferences: [{apiVersion, kind, name, controller: true}],
});
const withOwner = (item: Manifest, owner: Manifest): Manifest => ({
	...item,
	metadata: {...item.metadata, ...ownedBy(owner)},
});
const crashing = waiting('CrashLoopBackOff');

/** The owners from the top down. Only the first is in the manifest. */
function chain(...owners: readonly Manifest[]): Situation {
	const [, pod] = run(workload(), {...crashing, metadata: ownedBy(owners.at(-1)!)});
	const live = owners.map((item, index) => (index === 0 ? item : withOwner(item, owners[index - 1]!)));
	return {stored: owners.slice(0, 1), live: [...live, pod!]};
}

const store = resource('db.example.test/v1', 'Store', 'db');
const rollout = (fields: object = {}) => resource('argoproj.io/v1alpha1', 'Rollout', 'web', {...fields});
const child = (kind: string, apiVersion = 'apps/v1') => resource(apiVersion, kind, 'part');

it.each([
	['a Rollout', [rollout(), child('ReplicaSet')]],
	['an operator with a StatefulSet', [store, child('StatefulSet')]],
	['an operator with a Deployment', [store, child('Deployment'), child('ReplicaSet')]],
	['an operator with its own kinds', [store, child('PodSet', 'core.example.test/v1')]],
])('finds the crashing pod of %s', async (_, owners) => {
	const {findings, observed} = await diagnose(chain(...owners));
	expect(findings[0]?.cause).toMatchObject({code: 'crash-loop', resource: {kind: owners[0]!.kind}});
	expect(observed).toEqual({status: 'failing', reason: 'CrashLoopBackOff'});
});

it("ignores the failed pod of an operator's past Job", async () => {
	const job = withOwner(child('Job', 'batch/v1'), store);
	const [, pod] = run(workload(), {status: {phase: 'Failed'}, metadata: ownedBy(job)});
	const {findings} = await diagnose({stored: [store], live: [store, job, pod!]});
	expect(findings).toEqual([]);
});

it('says why a Rollout was aborted', async () => {
	const conditions = [
		{type: 'Healthy', status: 'False', reason: 'RolloutHealthy', message: 'Rollout is not healthy'},
		{type: 'Progressing', status: 'False', reason: 'RolloutAborted', message: 'metric errors assessed Failed'},
	];
	const {findings} = await diagnose({live: [rollout({status: {conditions}})]});
	expect(findings[0]).toMatchObject({severity: 'warning'});
	expect(findings[0]?.title).toContain('RolloutAborted: metric errors assessed Failed');
});

describe('a Deployment without replicas', () => {
	const target = {scaleTargetRef: {name: 'web'}};
	const workloadRef = (scaleDown: string) => ({
		spec: {workloadRef: {apiVersion: 'apps/v1', kind: 'Deployment', name: 'web', scaleDown}},
	});
	const scaleToZero = (controller: Manifest): Situation => ({
		stored: [workload({spec: {replicas: 1}}), controller],
		live: [workload({spec: {replicas: 0}}), controller],
	});

	it.each([
		['KEDA', resource('keda.sh/v1alpha1', 'ScaledObject', 'web', {spec: target})],
		['an autoscaler that scaled to zero', {...autoscaler('web'), status: condition('ScaledToZero', 'True')}],
		['a Rollout that replaces it', rollout(workloadRef('onsuccess'))],
	])('is idle under %s', async (_, controller) => {
		const {findings, observed} = await diagnose(scaleToZero(controller));
		expect(findings).toEqual([]);
		expect(observed).toEqual({status: 'unknown', reason: wording('Deployment/web')});
	});

	it.each([
		['an autoscaler that it disables', autoscaler('web')],
		['a Rollout that never scales it down', rollout(workloadRef('never'))],
	])('is an outage under %s', async (_, controller) => {
		expect(await listCodes(scaleToZero(controller))).toContain('scaled-to-zero');
	});
});

it.each([
	['rollouts-pod-template-hash', []],
	['tier', ['drift']],
])('decides whether %s in the selector of a blue-green Service is drift', async (label, rules) => {
	const shared = [rollout({spec: {strategy: {blueGreen: {activeService: 'web'}}}})];
	const {findings} = await diagnose({
		stored: [...shared, service({selector: {app: 'web', [label]: 'a'}})],
		live: [...shared, service({selector: {app: 'web', [label]: 'b'}})],
	});
	expect(findings.map(({row}) => row).filter(row => row === 'drift')).toEqual(rules);
});

describe('the check after an action', () => {
	async function assess(before: Situation, after: Situation) {
		const [earlier, facts] = [await collectFacts(before), await collectFacts(after)];
		const symptoms = captureSymptoms({facts: earlier, triage: triage(earlier)});
		const expectation = {symptoms, action: 'rollback', from: 2, revision: 2, settleSeconds: null};
		return assessRecovery({facts, triage: triage(facts), pods: null}, expectation);
	}

	it('does not call a workload recovered that has no pods left', async () => {
		const [stopped] = run(workload({spec: {replicas: 0}}), {}, {replicas: 0, updatedReplicas: 0});
		expect(
			await assess(
				{live: run(workload(), waiting('ImagePullBackOff'))},
				{live: [stopped!, run(workload({name: 'other'}))[1]!]},
			),
		).toMatchObject({verdict: 'not-recovered', reason: wording('Deployment/web')});
	});

	it.each([
		['still crash', chain(store, child('StatefulSet')), 'not-recovered'],
		['are gone', {live: [store]}, 'not-confirmed'],
	])("does not call an operator's resource recovered whose pods %s", async (_, after, verdict) => {
		expect(await assess(chain(store, child('StatefulSet')), after)).toMatchObject({verdict});
	});

	it('accepts a revision that timed out and has become ready', async () => {
		const revisions = [
			{status: 'deployed'},
			{status: 'failed', description: 'Upgrade "web" failed: context deadline exceeded'},
		];
		const {verdict, reason} = await assess(
			{revisions, live: run(workload(), crashing)},
			{revisions, live: run(workload())},
		);
		expect(verdict).toBe('recovered');
		expect(reason).toEqual(wording('revision 2'));
	});
});
