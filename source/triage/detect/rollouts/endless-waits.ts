/** Resources that wait for something that will not happen, so a longer timeout does not help. */
import {getCommandLine} from '../../../graph/addresses.ts';
import {listClaimNames} from '../../../graph/claims.ts';
import type {Hook} from '../../../helm/types.ts';
import {getContainerStatuses, getName, isPodReady, listAt, objectAt, textAt} from '../../../kubernetes/fields.ts';
import {getLastRevision} from '../../../release/history/revisions.ts';
import {migrationPattern} from '../../facts/failure-kinds.ts';
import {findRunningInitContainer, listAwaitedServices} from '../../resources/init-containers.ts';
import {
	findLive,
	findStored,
	isInManifest,
	isPastGracePeriod,
	listLive,
	listReleaseResources,
	type ReleaseResource,
} from '../../resources/lookup.ts';
import type {Facts, Workload} from '../../types.ts';
import {buildChartFix, createCause, formatNames, formatResource, observe, suspect} from '../../causes/cause.ts';
import {getPostEvent, hasWaitTimedOut, listBlockedHooks, offerUpgradeWithoutWait} from '../hooks/blocked-hooks.ts';
import {unreadySymptoms} from '../pods/pods.ts';
import {getWorkloads} from '../../facts/workloads.ts';
import type {Cause, Detector} from '../../causes/types.ts';
import {isMissingSetup} from './setup-tasks.ts';

function detectMissingService(facts: Facts, workload: Workload): Cause | null {
	const service = listAwaitedServices(workload).find(
		target => findLive(facts, target) === null && !isInManifest(facts, target),
	);
	// Something may still create the Service, unless the upgrade has just removed it.
	if (service === undefined || !(findStored(facts, service) || isPastGracePeriod(facts, workload.live))) {
		return null;
	}

	const container = textAt(findRunningInitContainer(workload), 'name');
	const existing = formatNames(listReleaseResources(facts, 'Service').map(({name}) => name));
	return createCause({
		code: 'awaited-service-missing',
		rule: workload.isHook ? 'hook-failed' : 'not-ready',
		resource: workload,
		confidence: 'likely',
		summary: `${formatResource(workload)} waits in init container ${container} for ${formatResource(service)}, which does not exist`,
		impact: {level: 'blocked', summary: 'Its new pods never start.'},
		evidence: [
			observe(service, `not found in namespace ${service.namespace}; Services of the release: ${existing}`),
		],
		suspects: [suspect(service), suspect(workload, /initContainers(?:$|\[[^\]]+\](?:$|\.(?:command|args|env)))/u)],
		fixes: [buildChartFix(`Correct the host ${service.name}, or create a Service with that name`)],
		explains: [workload],
		symptoms: findStored(facts, service) === null ? [] : ['objects-deleted-by-upgrade'],
	});
}

const stemLength = 6;

/** A hook's name ends with its task, as in `shop-seed-users-job`. */
function namesTask(text: string, {name}: Hook): boolean {
	const task = name.split(/[^a-z]+/u).findLast(word => !/^(?:job|hook|post|install|upgrade|.?)$/u.test(word)) ?? '';
	const words = text.toLowerCase().split(/[^a-z]+/u);
	return task.length > 3 && words.some(word => word.slice(0, stemLength) === task.slice(0, stemLength));
}

/** An init container or an error names the hook's task. A new database cluster is instead unready until it is initialized. */
function awaitsHook(facts: Facts, workload: Workload, hook: Hook, isInstall: boolean): boolean {
	const container = findRunningInitContainer(workload);
	const {status, log} = workload.health;
	const task = {kind: hook.kind, namespace: workload.namespace, name: hook.name};
	if (status !== 'ready' && isMissingSetup(facts, log.join('\n'), workload, task)) {
		return true;
	}

	if (container !== undefined) {
		const text = `${textAt(container, 'name')} ${getCommandLine(container)}`;
		// An init container that waits for a server names it, and so does a hook that only uses that server.
		const isServer = listAwaitedServices(workload).some(({name}) => namesTask(name, hook));
		return (
			text.includes(hook.name) ||
			(namesTask(text, hook) && !isServer) ||
			[text, hook.name].every(item => migrationPattern.test(item))
		);
	}

	const statuses = (workload.pods ?? []).flatMap(pod => getContainerStatuses(pod));
	return (
		isInstall &&
		workload.kind === 'StatefulSet' &&
		['init', 'bootstrap'].some(step => hook.name.startsWith(`${workload.name}-${step}`)) &&
		!workload.pods?.some(pod => isPodReady(pod)) &&
		statuses.length > 0 &&
		statuses.every(item => !('waiting' in objectAt(item, 'state')))
	);
}

function detectHookDeadlock(facts: Facts, workload: Workload): Cause | null {
	const last = getLastRevision(facts.history);
	const event = getPostEvent(facts);
	const hook = listBlockedHooks(facts).find(item => awaitsHook(facts, workload, item, last?.revision === 1));
	if (hook === undefined || workload.isHook) {
		return null;
	}

	const name = formatResource(hook);
	return createCause({
		code: 'hook-deadlock',
		rule: 'not-ready',
		resource: workload,
		confidence: 'likely',
		summary: `${formatResource(workload)} waits for ${event} hook ${name}, which --wait runs only after the pods are ready`,
		impact: {level: 'blocked', summary: 'Every deploy with --wait times out.'},
		evidence: [observe(hook, `did not run for revision ${last?.revision}`)],
		fixes: [
			hook.events.includes('post-upgrade')
				? offerUpgradeWithoutWait(
						facts,
						`Helm runs ${name} at once. Also remove --wait and --atomic from your pipeline.`,
					)
				: buildChartFix(
						`Make ${name} an ordinary resource, or reinstall without --wait`,
						'An upgrade does not run post-install hooks.',
					),
		],
		explains: [workload],
		symptoms: unreadySymptoms,
		avoid: ['Do not raise the timeout: the hook and the pods wait for each other.'],
	});
}

function detectUnmountedClaim(facts: Facts, claim: ReleaseResource): Cause | null {
	const className = textAt(claim.live, 'spec.storageClassName');
	const storageClass = listLive(facts, 'StorageClass')?.find(item => getName(item) === className);
	const users = [
		...(listLive(facts, 'Pod', claim.namespace) ?? []),
		...getWorkloads(facts)
			.filter(({kind}) => kind !== 'CronJob')
			.map(({live}) => live),
	];
	if (
		textAt(claim.live, 'status.phase') !== 'Pending' ||
		textAt(storageClass, 'volumeBindingMode') !== 'WaitForFirstConsumer' ||
		users.some(user => listClaimNames(user).includes(claim.name)) ||
		!hasWaitTimedOut(facts)
	) {
		return null;
	}

	const hooks = getLastRevision(facts.history)?.record.decoded?.release?.hooks ?? [];
	const isMountedLater = [
		...hooks.map(({manifest}) => manifest),
		...listReleaseResources(facts, 'CronJob').map(({document}) => document?.text ?? ''),
	].some(text => text.matchAll(/claimName\W+([\w.-]+)/gu).some(([, name]) => name === claim.name));
	return createCause({
		code: 'claim-not-mounted',
		rule: 'storage-unavailable',
		resource: claim,
		reason: 'WaitForFirstConsumer',
		summary: `${formatResource(claim)} stays Pending because no pod mounts it (WaitForFirstConsumer)`,
		impact: {level: 'blocked', summary: 'Every deploy with --wait times out, and no data is stored on the claim.'},
		evidence: [observe(claim, `StorageClass ${className} creates a volume only for a scheduled pod`)],
		fixes: [
			isMountedLater
				? offerUpgradeWithoutWait(facts, 'The claim is bound when its CronJob or hook first runs.')
				: buildChartFix(`Mount ${formatResource(claim)} in a workload, or remove it`),
		],
		explains: [claim],
		symptoms: unreadySymptoms,
	});
}

function detectLingeringSidecar(facts: Facts, job: Workload): Cause | null {
	const pod = job.kind === 'Job' ? job.pods?.find(item => textAt(item, 'status.phase') === 'Running') : undefined;
	const statuses = listAt(pod, 'status.containerStatuses');
	const running = statuses
		.filter(status => textAt(status, 'state.terminated.exitCode') !== '0')
		.map(({name}) => String(name));
	if (
		running.length === 0 ||
		running.length === statuses.length ||
		!running.every(name => /proxy|sidecar|agent|envoy|daprd/u.test(name)) ||
		!isPastGracePeriod(facts, job.live)
	) {
		return null;
	}

	const sidecars = formatNames(running);
	return createCause({
		code: 'sidecar-blocks-job',
		rule: job.isHook ? 'hook-failed' : 'not-ready',
		resource: job,
		confidence: 'likely',
		summary: `${formatResource(job)} cannot complete because sidecar ${sidecars} keeps running`,
		impact: {level: 'blocked', summary: 'Anything that waits for the Job times out.'},
		evidence: [observe(job, 'its other containers exited with code 0')],
		fixes: [
			buildChartFix(`Disable ${sidecars} for the Job, or make it an init container with restartPolicy: Always`),
		],
		explains: [job],
		symptoms: job.isHook ? [] : unreadySymptoms,
	});
}

export const detectEndlessWaits: Detector = facts =>
	[
		...getWorkloads(facts).map(
			workload =>
				detectMissingService(facts, workload) ??
				detectHookDeadlock(facts, workload) ??
				detectLingeringSidecar(facts, workload),
		),
		...listReleaseResources(facts, 'PersistentVolumeClaim').map(claim => detectUnmountedClaim(facts, claim)),
	].filter(cause => cause !== null);
