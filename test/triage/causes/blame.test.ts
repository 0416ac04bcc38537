import {mkdtemp, rm, writeFile} from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import {describe, expect, it, onTestFinished} from 'vitest';
import {drainSteps} from '../../../source/shared/progress.ts';
import {triageRelease} from '../../../source/triage/pipeline.ts';
import type {Triage} from '../../../source/triage/types.ts';
import {at, buildStored} from '../../support/builders/record.ts';
import {createRealSession} from '../../support/builders/session-options.ts';
import {wording} from '../../support/wording.ts';

type Values = {
	readonly tag?: string;
	readonly limit?: string;
	readonly mode?: string;
	readonly pw?: string;
	readonly pvc?: boolean;
};
type Pod = {readonly values: Values; readonly since: number; readonly failure?: object};

const pullError = {state: {waiting: {reason: 'ImagePullBackOff'}}};
const crash = (reason = 'Error'): object => ({
	state: {waiting: {reason: 'CrashLoopBackOff'}},
	lastState: {terminated: {exitCode: 137, reason}},
});
const labels = {app: 'web'};
const metadata = {
	name: 'web',
	namespace: 'shop',
	labels: {'app.kubernetes.io/managed-by': 'Helm'},
	annotations: {'meta.helm.sh/release-name': 'web', 'meta.helm.sh/release-namespace': 'shop'},
};

const renderPodSpec = ({tag = 'v1', limit = '1Gi', pw = 'none'}: Values): object => ({
	containers: [
		{
			name: 'web',
			image: `web:${tag}`,
			resources: {limits: {memory: limit}},
			env: [{name: 'PASSWORD', value: pw}],
			envFrom: [{configMapRef: {name: 'web'}}],
		},
	],
});

const render = (values: Values): readonly object[] => [
	{
		apiVersion: 'apps/v1',
		kind: 'Deployment',
		metadata,
		spec: {
			replicas: 1,
			selector: {matchLabels: labels},
			template: {metadata: {labels}, spec: renderPodSpec(values)},
		},
	},
	{apiVersion: 'v1', kind: 'ConfigMap', metadata, data: {MODE: values.mode ?? 'blue'}},
	...(values.pvc === true ? [{apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata}] : []),
];

const toYaml = (objects: readonly unknown[]): string =>
	objects.map(object => `---\n${JSON.stringify(object)}\n`).join('');

/** Revision N is created at N × 1000 seconds. */
async function diagnose(revisions: readonly Values[], ...pods: readonly Pod[]): Promise<Triage> {
	const from = await mkdtemp(path.join(os.tmpdir(), 'helm-triage-'));
	onTestFinished(async () => rm(from, {recursive: true}));
	const records = revisions.map((config, index) => {
		const {object, payload} = buildStored({
			revision: index + 1,
			created: (index + 1) * 1000,
			status: index === revisions.length - 1 ? 'deployed' : 'superseded',
			config,
			manifest: toYaml(render(config)),
		});
		return {
			apiVersion: 'v1',
			kind: 'Secret',
			type: 'helm.sh/release.v1',
			metadata: {
				name: object.name,
				namespace: 'shop',
				labels: object.labels,
				creationTimestamp: object.createdAt,
			},
			data: {release: payload},
		};
	});
	const status = {
		phase: 'Bound',
		conditions: [{type: 'Progressing', status: 'True', reason: 'NewReplicaSetAvailable'}],
	};
	const livePods = pods.map(({values, since, failure}, index) => ({
		apiVersion: 'v1',
		kind: 'Pod',
		metadata: {name: `web-${index}`, namespace: 'shop', labels, creationTimestamp: at(since)},
		spec: {...renderPodSpec(values), nodeName: 'node'},
		status: {
			phase: failure === pullError ? 'Pending' : 'Running',
			conditions: [
				{type: 'Ready', status: failure === undefined ? 'True' : 'False', lastTransitionTime: at(since)},
			],
			containerStatuses: [{name: 'web', ...(failure ?? {ready: true, state: {running: {}}})}],
		},
	}));
	await writeFile(
		path.join(from, 'all.yaml'),
		toYaml([...records, ...render(revisions.at(-1)!).map(object => ({...object, status})), ...livePods]),
	);
	const result = await drainSteps(
		triageRelease(
			await createRealSession({from}),
			{namespace: 'shop', name: 'web', live: true},
			new AbortController().signal,
		),
	);
	if (!result.ok) {
		throw new Error(result.problem.message);
	}

	return result.value.triage;
}

describe('the change behind a failure', () => {
	it('links the failing field to its value, and leaves out other changes', async () => {
		const values = {limit: '64Mi', tag: 'v2'};
		const {findings, recommended} = await diagnose([{limit: '1Gi'}, values], {
			values,
			since: 2001,
			failure: crash('OOMKilled'),
		});
		expect(findings[0]).toMatchObject({
			row: 'not-ready',
			severity: 'critical',
			title: wording('Deployment/web', 'OOMKilled', '64Mi'),
			impact: {level: 'outage'},
			changes: [{revision: 2, valuePath: 'limit', before: '1Gi', after: '64Mi'}],
		});
		expect(recommended).toMatchObject({id: 'rollback', revision: 1});
	});

	it('follows a crash to the ConfigMap that the pod reads', async () => {
		const {findings} = await diagnose([{}, {mode: 'red'}], {values: {}, since: 2001, failure: crash()});
		expect(findings[0]?.changes).toMatchObject([
			{resource: {kind: 'ConfigMap'}, path: 'data.MODE', valuePath: 'mode'},
		]);
	});

	it.each([
		['does not touch the failing field', 2001, pullError],
		['came after the problem', 1001, crash()],
		['worked for days', 500_000, crash()],
	])('does not blame a change that %s', async (_title, since, failure) => {
		const {findings, recommended} = await diagnose([{}, {mode: 'red'}], {values: {}, since, failure});
		expect(findings[0]?.changes).toEqual([]);
		expect(findings.find(({row}) => row === 'values-changed-alone')?.confidence).toBe('cannot-tell');
		expect(recommended).toBeNull();
	});

	it('looks past later revisions that kept the bad value', async () => {
		const {findings, recommended} = await diagnose([{}, {tag: 'bad'}, {tag: 'bad', mode: 'red'}], {
			values: {tag: 'bad'},
			since: 3001,
			failure: pullError,
		});
		expect(findings[0]?.changes).toMatchObject([{revision: 2}]);
		expect(recommended).toMatchObject({id: 'rollback', revision: 1});
	});

	it('rolls back to what the ready pods run, not to an earlier broken attempt', async () => {
		const {recommended, match} = await diagnose(
			[{}, {tag: 'bad'}, {tag: 'worse'}],
			{values: {}, since: 1001},
			{values: {tag: 'worse'}, since: 3001, failure: pullError},
		);
		expect(recommended).toMatchObject({id: 'rollback', revision: 1});
		expect(match[0]?.images).toMatchObject([{live: 'web:worse', running: ['web:v1']}]);
	});

	it('does not recommend a target whose pods also fail', async () => {
		const {findings} = await diagnose(
			[{}, {tag: 'bad'}],
			{values: {tag: 'bad'}, since: 2001, failure: pullError},
			{values: {}, since: 1001, failure: crash()},
		);
		expect(findings[0]?.recommended).toBeNull();
		expect(findings[0]?.options.at(-1)?.effect).toEqual(wording('revision 1'));
	});

	it('does not recommend a rollback that deletes a PVC', async () => {
		const values = {tag: 'bad', pvc: true};
		const {findings} = await diagnose([{}, values], {values, since: 2001, failure: pullError});
		expect(findings[0]).toMatchObject({recommended: 'upgrade', options: [{}, {id: 'rollback', risk: 'high'}]});
	});

	it('redacts a short password, even if its value has a harmless name', async () => {
		const {findings} = await diagnose([{pw: 'kiwi7'}, {pw: 'plum8'}], {
			values: {pw: 'plum8'},
			since: 2001,
			failure: crash(),
		});
		expect(findings[0]?.changes).toMatchObject([{valuePath: 'pw'}]);
		expect(JSON.stringify(findings)).not.toMatch(/kiwi7|plum8/v);
	});

	it('blames nothing for a pod that has only just started', async () => {
		const {findings} = await diagnose([{}, {tag: 'v2'}], {
			values: {tag: 'v2'},
			since: 2001,
			failure: {state: {running: {}}},
		});
		expect(findings.filter(({cause}) => cause !== undefined)).toMatchObject([
			{severity: 'info', changes: [], recommended: 'wait'},
		]);
	});
});
