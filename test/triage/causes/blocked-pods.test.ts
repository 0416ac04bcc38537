import {Buffer} from 'node:buffer';
import {mkdtemp, rm, writeFile} from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import {gzipSync} from 'node:zlib';
import {describe, expect, it, onTestFinished} from 'vitest';
import {triageRelease} from '../../../source/triage/pipeline.ts';
import {formatNeeds} from '../../../source/triage/prerequisites.ts';
import type {Finding} from '../../../source/triage/types.ts';
import {valueOf} from '../../scenarios/value-of.ts';
import {resource, toManifestText, workload, type Manifest} from '../../support/builders/manifests.ts';
import {at, releaseJson} from '../../support/builders/record.ts';
import {createRealSession} from '../../support/builders/session-options.ts';
import {wording} from '../../support/wording.ts';

async function diagnose(owner: Manifest, ...related: readonly Manifest[]): Promise<Finding | undefined> {
	const release = releaseJson({revision: 1, manifest: toManifestText([{...owner, status: undefined}])});
	const record = resource('v1', 'Secret', 'sh.helm.release.v1.web.v1', {
		type: 'helm.sh/release.v1',
		data: {release: Buffer.from(gzipSync(release).toString('base64')).toString('base64')},
		metadata: {labels: {owner: 'helm', name: 'web', status: 'deployed', version: '1'}},
	});
	const items = [record, owner, ...related].map(item => ({
		...item,
		metadata: {namespace: 'shop', creationTimestamp: at(0), ...item.metadata},
	}));
	const from = await mkdtemp(path.join(os.tmpdir(), 'helm-triage-'));
	onTestFinished(async () => rm(from, {recursive: true}));
	await writeFile(path.join(from, 'all.yaml'), toManifestText(items));
	const {triage} = await valueOf(
		triageRelease(
			await createRealSession({from}),
			{namespace: 'shop', name: 'web', live: true},
			new AbortController().signal,
		),
	);
	return triage.findings.find(({cause}) => cause !== undefined);
}

const warning = (kind: string, name: string, reason: string, message: string): Manifest =>
	resource('v1', 'Event', 'warning', {
		type: 'Warning',
		reason,
		message,
		involvedObject: {kind, name, namespace: 'shop'},
	});

const pod = (name: string, status: object, hostPort = 80): Manifest =>
	resource('v1', 'Pod', name, {
		metadata: {labels: {app: 'web', 'pod-template-hash': name}},
		spec: {containers: [{name: 'main', ports: [{hostPort}]}]},
		status,
	});

const unschedulable = (message: string, hostPort?: number): Manifest =>
	pod(
		'new',
		{phase: 'Pending', conditions: [{type: 'PodScheduled', status: 'False', reason: 'Unschedulable', message}]},
		hostPort,
	);

const oldPod = pod('old', {phase: 'Running', conditions: [{type: 'Ready', status: 'True'}]});
const noPorts = "1 node(s) didn't have free ports, 1 node(s) didn't match Pod's node affinity/selector";

describe('a rolling update that waits for its own old pod', () => {
	it.each([
		['host port', [unschedulable(noPorts)]],
		['anti-affinity', [unschedulable("1 node(s) didn't match pod anti-affinity rules")]],
		[
			'Multi-Attach',
			[pod('new', {phase: 'Pending'}), warning('Pod', 'new', 'FailedAttachVolume', 'Multi-Attach error')],
		],
		[
			'Multi-Attach',
			[pod('new', {phase: 'Pending'}), warning('Pod', 'new', 'FailedAttachVolume', 'Waiting for detach')],
		],
	])('recommends maxUnavailable for a %s conflict', async (conflict, related) => {
		const finding = await diagnose(workload(), oldPod, ...related);
		expect(finding).toMatchObject({cause: {code: 'rollout-deadlock'}, recommended: 'fix'});
		expect(finding?.title).toContain(conflict);
		expect(formatNeeds(finding?.options[0]?.needs)).toContain('maxUnavailable","value":1');
	});

	it.each([
		['the new pod needs another port', {}, 81],
		['more replicas are wanted than fit', {replicas: 2}, 80],
		['an old pod may already be stopped', {strategy: {rollingUpdate: {maxUnavailable: 1}}}, 80],
	])('is not reported if %s', async (_title, spec, hostPort) => {
		const finding = await diagnose(workload({spec}), oldPod, unschedulable(noPorts, hostPort));
		expect(finding?.title).toEqual(wording('Deployment/web', 'hostPort'));
	});
});

describe('a started Job whose pods were rejected', () => {
	it.each([
		['is reported while it has no pods', {}, 'missing-serviceaccount'],
		['is not reported once a pod runs', {active: 1}, undefined],
		['is not reported once it completes', {conditions: [{type: 'Complete', status: 'True'}]}, undefined],
	])('%s', async (_title, status, code) => {
		const finding = await diagnose(
			resource('batch/v1', 'Job', 'migrate', {status: {startTime: at(0), ...status}}),
			warning('Job', 'migrate', 'FailedCreate', 'serviceaccount "migrator" not found'),
		);
		expect(finding?.cause?.code).toBe(code);
	});
});
