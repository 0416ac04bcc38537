import {describe, expect, it} from 'vitest';
import type {ActionRequest} from '../../../source/actions/action.ts';
import {executeAction} from '../../../source/actions/recheck.ts';
import {assessRecovery} from '../../../source/actions/recovery/evaluate.ts';
import {planAction} from '../../../source/actions/registry.ts';
import type {Session} from '../../../source/session/types.ts';
import {drainSteps} from '../../../source/shared/progress.ts';
import {collectReleaseFacts} from '../../../source/triage/pipeline.ts';
import {cli, previewPlan, runConfirmed} from '../../cli/command-line.ts';
import {buildManifestDocument, firstDeployedMs, ownershipAnnotations} from '../plan/release.ts';
import {createActionFixture, listRevisionStatuses, type ActionFixture} from '../rollback/setup.ts';
import {unwrapResult} from '../writes/setup.ts';

const {signal} = new AbortController();
const metadata = {annotations: ownershipAnnotations, labels: {'app.kubernetes.io/managed-by': 'Helm'}};
const toConfigMap = (name: string, mode: string) =>
	buildManifestDocument('v1', 'ConfigMap', name, `data: {mode: ${mode}}\n`);
const toLiveConfigMap = (name: string, mode: string) => ({
	apiVersion: 'v1',
	kind: 'ConfigMap',
	name,
	metadata: {...metadata, uid: name, resourceVersion: '7'},
	rest: {data: {mode}},
});

const toOwner = (kind: string, name: string, uid: string) => ({
	apiVersion: 'apps/v1',
	kind,
	name,
	uid,
	controller: true,
});

async function run(session: Session, request: ActionRequest) {
	const target = {namespace: 'shop', name: 'web', acknowledge: []};
	const plan = unwrapResult(await drainSteps(planAction(session, request, target, signal)));
	return unwrapResult(await drainSteps(executeAction(session, request, plan, signal)));
}

async function runCommand(fixture: ActionFixture, ...argv: string[]) {
	const {code, stdout, stderr} = await runConfirmed(argv, fixture, ['-o', 'json']);
	expect(code, stderr).toBe(0);
	return (JSON.parse(stdout) as {outcome: {recheck: unknown}}).outcome.recheck;
}

/** Revision 2 changed a value that the ready pod reads from its environment. */
function createConfigChange() {
	const labels = {app: 'web'};
	const podSpec = {containers: [{name: 'web', image: 'web:1', envFrom: [{configMapRef: {name: 'settings'}}]}]};
	const spec = {replicas: 1, selector: {matchLabels: labels}, template: {metadata: {labels}, spec: podSpec}};
	const workload = buildManifestDocument('apps/v1', 'Deployment', 'web', `spec: ${JSON.stringify(spec)}\n`);
	const startedAt = new Date(firstDeployedMs + 1_800_000).toISOString();
	const counts = {replicas: 1, readyReplicas: 1, availableReplicas: 1, updatedReplicas: 1};
	return createActionFixture(
		[
			{revision: 1, status: 'superseded', manifest: toConfigMap('settings', 'old') + workload},
			{revision: 2, status: 'deployed', manifest: toConfigMap('settings', 'new') + workload},
		],
		{
			live: [
				toLiveConfigMap('settings', 'new'),
				{
					apiVersion: 'apps/v1',
					kind: 'Deployment',
					name: 'web',
					metadata: {...metadata, uid: 'deployment', resourceVersion: '7', generation: 1},
					rest: {spec, status: {observedGeneration: 1, ...counts}},
				},
				{
					apiVersion: 'apps/v1',
					kind: 'ReplicaSet',
					name: 'web-1',
					metadata: {uid: 'set', labels, ownerReferences: [toOwner('Deployment', 'web', 'deployment')]},
					rest: {spec, status: counts},
				},
				{
					apiVersion: 'v1',
					kind: 'Pod',
					name: 'web-1-a',
					metadata: {
						uid: 'pod',
						labels: {...labels, 'pod-template-hash': '1'},
						ownerReferences: [toOwner('ReplicaSet', 'web-1', 'set')],
					},
					rest: {
						spec: podSpec,
						status: {
							phase: 'Running',
							conditions: [{type: 'Ready', status: 'True'}],
							containerStatuses: [
								{name: 'web', ready: true, restartCount: 0, state: {running: {startedAt}}},
							],
						},
					},
				},
			],
			session: {watchFor: 0},
		},
	);
}

const createEdits = () =>
	createActionFixture([{revision: 1, status: 'deployed', manifest: toConfigMap('a', 'x') + toConfigMap('b', 'x')}], {
		live: [toLiveConfigMap('a', 'edited'), toLiveConfigMap('b', 'edited')],
		session: {watchFor: 0},
	});

const revert = (...names: string[]) => [
	'repair',
	'web',
	'--fix=drift',
	...names.map(name => `--object=configmap/${name}`),
	'--acknowledge=loses-values',
];

describe('the verdict after an action', () => {
	it('asks for the restart that --keep-pods left out, even if triage finds nothing', async () => {
		const {session} = createConfigChange();
		const {plan, symptoms, recheck} = await run(session, {kind: 'rollback', to: 1, keepPods: true});
		expect(recheck?.verdict).toBe('not-recovered');

		const query = {namespace: 'shop', name: 'web', live: true};
		const {facts} = unwrapResult(await drainSteps(collectReleaseFacts(session, query, signal)));
		const sample = {facts, triage: {findings: []}, pods: null};
		const expectation = {symptoms, action: 'rollback', from: 2, revision: 3, settleSeconds: null};
		expect(assessRecovery(sample, expectation).verdict).toBe('recovered');
		expect(assessRecovery(sample, {...expectation, skippedRestarts: plan.skippedRestarts!})).toMatchObject({
			verdict: 'not-confirmed',
			status: 'pending',
			next: {action: 'restart', positionals: ['Deployment/web']},
		});
	});

	it('asks to repeat an uninstall that a repair has unblocked', async () => {
		const manifest = buildManifestDocument('policy/v1beta1', 'PodSecurityPolicy', 'web', '');
		const fixture = createActionFixture([{revision: 1, status: 'uninstalling', manifest}], {
			session: {watchFor: 0},
		});
		expect(
			await runCommand(fixture, 'repair', 'web', '--fix=apis', '--in-place', '--client-dead=exited'),
		).toMatchObject({
			verdict: 'not-recovered',
			next: 'helm-triage uninstall shop/web --client-dead=exited --context=kind',
		});
	});

	it('is as-planned while edits that were not selected remain', async () => {
		expect(await runCommand(createEdits(), ...revert('a'))).toMatchObject({
			verdict: 'as-planned',
			findings: [{row: 'drift'}],
		});
		expect(await runCommand(createEdits(), ...revert('a', 'b'))).toMatchObject({
			verdict: 'recovered',
			findings: [],
		});
	});

	it('is as-planned when an undo brings back a lock', async () => {
		const {session, clock} = createActionFixture(
			[
				{revision: 1, status: 'deployed'},
				{revision: 2, status: 'pending-upgrade'},
			],
			{session: {watchFor: 0}},
		);
		const {backupId} = await run(session, {kind: 'unlock', strategy: 'failed'});
		await clock.sleep(1000, signal);
		const {recheck} = await run(session, {kind: 'undo', backup: backupId});
		expect(recheck?.verdict).toBe('as-planned');
	});
});

describe('--require-recovery', () => {
	it.each([
		['a recovery', createEdits, revert('a', 'b'), 0],
		['a partial revert', createEdits, revert('a'), 3],
		['an outstanding restart', createConfigChange, ['rollback', 'web', '1', '--keep-pods'], 3],
		['an uninstall', createEdits, ['uninstall', 'web', '--acknowledge=loses-values'], 0],
	])('decides the exit code after %s', async (_, createFixture, argv, expected) => {
		const {code, stderr} = await runConfirmed(argv, createFixture(), ['--require-recovery']);
		expect(code, stderr).toBe(expected);
		expect(stderr.includes('--require-recovery')).toBe(expected === 3);
	});

	it('does not affect a dry run', async () => {
		const {code} = await cli([...revert('a'), '--dry-run', '--require-recovery'], createEdits());
		expect(code).toBe(0);
	});

	it('fails a group for a release that did not recover, and again when it is skipped', async () => {
		const fixture = createConfigChange();
		const runGroup = async (...flags: string[]) => {
			const argv = ['group', 'rollback', 'web@1', '--keep-pods'];
			const {digest, confirm} = await previewPlan(argv, fixture);
			const {code} = await cli(
				[...argv, `--confirm=${confirm as string}`, `--digest=${digest}`, ...flags],
				fixture,
			);
			return code;
		};

		expect(await runGroup('--require-recovery')).toBe(3);
		expect(listRevisionStatuses(fixture)).toContain('3 deployed');
		expect(await runGroup('--require-recovery')).toBe(3);
		expect(await runGroup()).toBe(0);
	});
});
