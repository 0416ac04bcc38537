import type {ErrorSignature} from '../types.ts';
import {defineBroadSignature, defineExactSignature, errorDepths} from './pattern.ts';

/** Routine Flux progress, and a GitLab runner pulling its own image. */
const unrelatedEventPattern = /latest\s+generation|image\s+(?:\S+\s+)?with\s+policy/u;

/** Healthy rollouts emit warning events too, so an event counts only if no success follows it. */
const defineEvent = (literals: readonly string[], needs: RegExp | null = null): ErrorSignature =>
	defineBroadSignature('not-ready', errorDepths.end, literals, {
		confidence: 'likely',
		isWeak: true,
		needs,
		unless: unrelatedEventPattern,
	});

/** Flux conditions, and events from the kubelet, the scheduler and workload controllers. */
export const controllerErrorSignatures: readonly ErrorSignature[] = [
	defineExactSignature('no-deployed-release', errorDepths.end, [
		'missing target release for rollback',
		'missingrollbacktarget',
	]),
	defineBroadSignature(
		'failed-but-serving',
		errorDepths.end,
		['install retries exhausted', 'upgrade retries exhausted', 'exceeded maximum retries: cannot remediate'],
		{confidence: 'likely', isWeak: true},
	),
	defineBroadSignature('failed-but-serving', errorDepths.end, ['attempt(s)'], {
		confidence: 'likely',
		isWeak: true,
		needs: /Failed\s+to\s+(?:install|upgrade)\s+after\s+\d/u,
	}),
	defineBroadSignature('object-invalid', errorDepths.template, ['chart values reference']),
	defineExactSignature('wait-timed-out', errorDepths.wait, ['failed early due to stalled resources']),
	defineExactSignature('wait-timed-out', errorDepths.wait, ['timeout waiting for: [']),
	defineEvent(['is not ready'], /\b(?:dependency|HelmChart|OCIRepository)\s+"[^"]{1,320}"\s+is\s+not\s+ready/u),
	defineEvent([
		'failed to pull image',
		'back-off pulling image',
		'imagepullbackoff',
		'errimagepull',
		'invalidimagename',
	]),
	defineEvent(['restarting failed container', 'crashloopbackoff', 'oomkilled']),
	defineEvent(['liveness probe failed', 'readiness probe failed', 'startup probe failed']),
	defineEvent(['nodes are available:'], /\b0\/\d{1,6}\s+nodes/u),
	defineEvent(['unbound immediate persistentvolumeclaims', 'provisioningfailed', 'no persistent volumes available']),
	defineEvent(['mountvolume.setup failed', 'unable to attach or mount volumes', 'multi-attach error']),
	defineEvent(['createcontainerconfigerror', 'container has runasnonroot']),
	defineEvent(["couldn't find key"], /\sin\s+(?:Secret|ConfigMap)\s/u),
	defineEvent(['error: secret', 'error: configmap'], /Error:\s+(?:secret|configmap)\s+"[^"]{1,253}"\s+not\s+found/u),
	defineEvent(['the node was low on resource', 'failed to create pod sandbox']),
	defineEvent(['exceeded its progress deadline', 'has timed out progressing']),
];
