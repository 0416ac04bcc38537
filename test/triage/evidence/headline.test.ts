/** The settings and edits that explain a symptom well enough for the headline. */
import {expect, it} from 'vitest';
import {resource, workload} from '../../support/builders/manifests.ts';
import {at} from '../../support/builders/record.ts';
import {wording} from '../../support/wording.ts';
import {crash, envFields, observe, repeat, serve, withEnv, writtenBy} from './scene.ts';

it.each([
	['after', 9800, 'permissions'],
	['before', 1000, undefined],
])('explains HTTP 401 by a ServiceAccount only if it is newer: created %s the pod', async (_title, time, topic) => {
	const account = resource('v1', 'ServiceAccount', 'web', {metadata: {creationTimestamp: at(time)}});
	const {findings} = await observe({
		live: [...serve(workload({pod: {serviceAccountName: 'web'}})), account],
		logs: {'web-0': repeat('ERROR cannot list jobs: Unauthorized', 9900)},
	});
	expect(findings.map(({setting}) => setting)).toEqual([topic]);
});

it.each([
	[3, 'probe'],
	[1, undefined],
])('weighs %i failed liveness checks before a container began to exit by itself', async (count, topic) => {
	const event = resource('v1', 'Event', 'probe', {
		type: 'Warning',
		reason: 'Unhealthy',
		message: 'Liveness probe failed: connection refused',
		count,
		lastTimestamp: at(9830),
		involvedObject: {kind: 'Pod', namespace: 'shop', name: 'web-0', fieldPath: 'spec.containers{main}'},
	});
	const livenessProbe = {tcpSocket: {port: 8080}, initialDelaySeconds: 10};
	const {findings} = await observe({
		live: [...crash(workload({container: {livenessProbe}}), {started: 9800}), event],
		logs: {'web-0': repeat('FATAL the migration is locked', 9981, 9981)},
	});
	expect([findings[0]?.cause?.code, findings[0]?.setting]).toEqual(['crash-loop', topic]);
});

it('names the dropped capabilities if root is denied access', async () => {
	const securityContext = {runAsUser: 0, capabilities: {drop: ['DAC_OVERRIDE']}};
	const {findings} = await observe({
		live: crash(workload({container: {securityContext}})),
		logs: {'web-0': repeat('chown: /data/png: Permission denied', 9981, 9981)},
	});
	expect(findings[0]?.title).toEqual(wording('DAC_OVERRIDE'));
});

it('names the manual edit that made a merged variable invalid', async () => {
	const [owner, pod] = serve(withEnv({MODE: 'turbo'}));
	const description =
		'Upgrade "web" failed: cannot patch "web" with kind Deployment: Deployment.apps "web" is invalid: ' +
		'spec.template.spec.containers[0].env[0].valueFrom: Invalid value: "": may not be specified when `value` is not empty';
	const {findings} = await observe({
		before: [workload()],
		stored: [workload({container: {env: [{name: 'MODE', valueFrom: {fieldRef: {fieldPath: 'metadata.name'}}}]}})],
		live: [writtenBy(owner!, {manager: 'kubectl-set', time: 1500, fields: envFields('MODE')}), pod!],
		revisions: [{status: 'deployed'}, {status: 'failed', description}],
	});
	expect(findings[0]).toMatchObject({title: wording('kubectl set'), changes: [{revision: null, after: 'turbo'}]});
});
