/** Behavior of newer Kubernetes versions and of common controllers. */
import {expect, it} from 'vitest';
import {evaluatePod} from '../../source/health/pods.ts';
import {describeSchedulingFailure} from '../../source/triage/detect/pods/placement-failures.ts';
import {describePodFailure} from '../../source/triage/detect/pods/pod-failures.ts';
import {wording} from '../support/wording.ts';

const evaluate = (container: object, status: object, metadata: object = {}) =>
	evaluatePod(
		{
			metadata: {name: 'web', ...metadata},
			spec: {nodeName: 'a', restartPolicy: 'Never', containers: [{name: 'main', ...container}]},
			status: {phase: 'Running', containerStatuses: [{name: 'main', ...status}]},
		},
		[],
		null,
	);

const restartOn = (operator: string) => ({
	restartPolicy: 'Never',
	restartPolicyRules: [{action: 'Restart', exitCodes: {operator, values: [42]}}],
});

it.each([
	[{}, 'container-failed'],
	[{restartPolicy: 'OnFailure'}, 'crash-loop'],
	[restartOn('In'), 'crash-loop'],
	[restartOn('NotIn'), 'container-failed'],
])('reads exit code 42 of a container with %j as %s', (container, code) => {
	expect(evaluate(container, {state: {terminated: {exitCode: 42}}}).problem?.code).toBe(code);
});

it.each([
	['a VerticalPodAutoscaler', {annotations: {vpaUpdates: 'memory limit'}}],
	['an in-place resize', {managedFields: [{subresource: 'resize'}]}],
])('does not advise changing the chart for a memory limit from %s', (_, metadata) => {
	const pod = evaluate(
		{resources: {limits: {memory: '1Gi'}}},
		{resources: {limits: {memory: '64Mi'}}, state: {terminated: {exitCode: 137, reason: 'OOMKilled'}}},
		metadata,
	);
	const failure = describePodFailure(pod, pod.problem!);
	expect(failure.message).toEqual(wording('OOMKilled', '64Mi'));
	expect(failure).not.toHaveProperty('fix');
});

it.each([
	'untolerated taint {dedicated: gpu}',
	'untolerated taint {node.kubernetes.io/unreachable: }',
	'untolerated taint(s)',
])('names the %s of nodes', taint => {
	const detail = `0/1 nodes are available: 1 node(s) had ${taint}.`;
	const failure = describeSchedulingFailure({code: 'unschedulable', reason: 'Unschedulable', detail}, {});
	expect(failure.message).toContain(taint);
});
