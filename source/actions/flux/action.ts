import {isConfig} from '../../consequences/config-data.ts';
import {readGitOps} from '../../gitops/collect.ts';
import {formatHelmRelease, parseHelmRelease} from '../../gitops/helm-release.ts';
import {checkSuspensionHolds} from '../../gitops/kustomization.ts';
import type {FluxFacts} from '../../gitops/types.ts';
import {textAt} from '../../kubernetes/fields.ts';
import {readHookDocuments, readManifestDocuments, resolveManifestObjects} from '../../manifest/objects.ts';
import {getTargetNamespace} from '../../release/history/identity.ts';
import {getLastRevision} from '../../release/history/revisions.ts';
import type {History} from '../../release/history/types.ts';
import {createCachedSession} from '../../session/cache.ts';
import {loadHistoryOrEmpty} from '../../session/load-history.ts';
import type {Session} from '../../session/types.ts';
import {capitalize} from '../../shared/format.ts';
import {isMapping, type Mapping} from '../../shared/json.ts';
import {createProgressStep, type AsyncTask} from '../../shared/progress.ts';
import {fail, ok} from '../../shared/result.ts';
import {isLockedByFlux, remediatesByUninstalling} from '../../triage/detect/gitops/attempt.ts';
import {checkRedeployment, type SpecFacts} from '../../triage/detect/gitops/spec-changes.ts';
import type {Action, PlanTarget} from '../action.ts';
import {createCheckStep, createHistoryBackupStep, createPlannedResource, hashJson} from '../plan/build.ts';
import type {Plan, PlannedObject} from '../plan/types.ts';
import {readResourcesByAddress} from '../preflight/collect.ts';
import {readWriteTargets} from '../writes/apply.ts';
import {planWrites} from '../writes/collect.ts';
import {createWriteExecutor} from '../writes/execute.ts';
import type {WriteOutcome} from '../writes/outcome.ts';
import {buildWritePlan} from '../writes/plan.ts';
import {createFluxStep, fluxOperations, type FluxOperation} from './steps.ts';

type FluxRequest = {readonly kind: 'flux'; readonly operation: FluxOperation};

const verbForms = {
	suspend: {running: 'Suspending', done: 'suspended', pointless: 'is already suspended'},
	resume: {running: 'Resuming', done: 'resumed', pointless: 'is not suspended'},
	reset: {running: 'Resetting', done: 'reset', pointless: 'is suspended. Resuming it also resets its retries'},
};

function listWarnings(facts: SpecFacts, flux: FluxFacts, operation: FluxOperation): readonly string[] {
	if (operation !== 'suspend') {
		return [...checkRedeployment(facts, flux), ...checkSuspensionHolds(flux, false)];
	}

	const runningAttempt =
		'Flux first finishes its running attempt. ' +
		(remediatesByUninstalling(flux)
			? 'If that fails, Flux uninstalls the release and does not install it again while suspended.'
			: 'If helm-controller has stopped, the lock stays while the HelmRelease is suspended.');
	return [...checkSuspensionHolds(flux, true), ...(isLockedByFlux(facts) ? [runningAttempt] : [])];
}

/** What Flux deploys cannot be previewed, so it may change any Secret or ConfigMap of the release. */
async function readConfigsToBackUp(
	session: Session,
	history: History,
	signal: AbortSignal,
): Promise<readonly PlannedObject[]> {
	const {cluster, redactor, location} = session;
	const release = getLastRevision(history)?.record.decoded?.release;
	const documents = [
		...(await readManifestDocuments(release?.manifest ?? '', signal)),
		...(await readHookDocuments(release?.hooks ?? [], signal)),
	];
	const namespace = getTargetNamespace(history.release) ?? location.namespace;
	const configs = resolveManifestObjects(documents, namespace, null).filter(object => isConfig(object));
	const live = cluster === null ? null : await readResourcesByAddress(configs, cluster, redactor, signal);
	return configs.flatMap(object => {
		const found = live?.get(object.address);
		return found?.known === true && found.value !== null
			? [createPlannedResource(object, {change: 'unknown', why: 'Flux may change it', live: found.value})]
			: [];
	});
}

async function* planFluxOperation(
	session: Session,
	{operation, name, acknowledge, ...target}: FluxRequest & PlanTarget,
	signal: AbortSignal,
): AsyncTask<Plan> {
	const {redactor, location, driver} = session;
	const namespace = target.namespace ?? location.namespace;
	const loaded = yield* loadHistoryOrEmpty(
		session,
		{namespace, name, revision: null, driver: driver ?? 'secret'},
		signal,
	);
	if (!loaded.ok) {
		return loaded;
	}

	const history = loaded.value;
	const {flux, notChecked} = await readGitOps(createCachedSession(session), history, signal);
	if (flux === null) {
		const [failure] = notChecked;
		return failure === undefined
			? fail(
					'not-found',
					`No Flux HelmRelease manages ${namespace}/${name}.`,
					'Check the name with helm-triage list.',
				)
			: fail(failure.verb === null ? 'server-error' : 'forbidden', `Cannot read ${failure.what}.`);
	}

	const {helmRelease, valuesFrom} = flux;
	if ((helmRelease.state === 'suspended') !== (operation === 'resume')) {
		const message = `${formatHelmRelease(helmRelease)} ${verbForms[operation].pointless}.`;
		return fail('plan-stopped', message, `Run \`helm-triage triage ${namespace}/${name}\` for next steps.`);
	}

	const steps = [
		createHistoryBackupStep(history),
		createFluxStep(helmRelease, operation),
		createCheckStep(
			operation === 'suspend' ? 'triage again' : 'wait for Flux, then triage again',
			'the write has completed',
		),
	];
	const checksums = {'HelmRelease spec and values': hashJson([helmRelease.live['spec'] ?? null, valuesFrom])};
	const warnings = listWarnings({history, redactor}, flux, operation);
	const objects = operation === 'suspend' ? [] : await readConfigsToBackUp(session, history, signal);
	const notes = notChecked.map(({what}) => `Not checked: ${what}`);
	return planWrites(
		session,
		{history, acknowledge},
		context => ({
			...buildWritePlan('flux', context, {
				from: history.helmView.last,
				steps,
				blockers: [],
				notes,
				checksums,
				warnings,
				objects,
			}),
			// With `rollouts`, the records that Flux then writes do not count as a conflict.
			rollouts: [],
		}),
		signal,
	);
}

const defaultWaitSeconds = 330;

function hasSettled(live: Mapping, before: Mapping, operation: FluxOperation): boolean {
	const isWaitingForReset =
		operation === 'reset' &&
		textAt(live, 'status.lastHandledReconcileAt') === textAt(before, 'status.lastHandledReconcileAt');
	return !isWaitingForReset && !['unobserved', 'progressing'].includes(parseHelmRelease(live).state);
}

async function* executeFluxOperation(
	session: Session,
	{plan, ...request}: FluxRequest & {readonly plan: Plan},
	signal: AbortSignal,
): AsyncTask<WriteOutcome> {
	const {clock, backend, watchFor} = session;
	const result = yield* createWriteExecutor<FluxRequest>(planFluxOperation)(session, {...request, plan}, signal);
	if (!result.ok || backend !== 'cluster') {
		return result;
	}

	const [before] = result.value.targets.values();
	const deadline = clock.now() + (watchFor ?? defaultWaitSeconds) * 1000;
	while (clock.now() < deadline && !signal.aborted) {
		const read = await readWriteTargets(session, plan, signal);
		const [live] = read.ok ? read.value.values() : [];
		if (!isMapping(live) || !isMapping(before) || hasSettled(live, before, request.operation)) {
			break;
		}

		yield createProgressStep('waiting for Flux');
		await clock.sleep(1000, signal);
	}

	return result;
}

export const flux: Action<FluxRequest> = {
	name: 'flux',
	summary: "Suspend, resume or reset a release's Flux HelmRelease",
	usage: ['flux NAME suspend|resume|reset'],
	examples: ['flux shop/web resume --dry-run'],
	notes: [
		'reset clears the failure counts, so that Flux tries again. resume and reset warn if the spec still has ' +
			'the change that failed. To suspend and roll back in one plan, use `rollback --suspend`.',
		'Waits for the result of the reconciliation, then runs triage again. --watch-for DURATION limits the wait.',
	],
	flags: [],
	maxPositionals: 1,
	key: {
		key: 'Y',
		label: 'plan a Flux suspend, resume or reset',
		hint: 'Flux',
		opens: {
			kind: 'prompt',
			title: release => `What should Flux do with ${release}?`,
			help: 'Enter suspend, resume or reset.',
			prompt: 'operation:',
		},
	},
	parse({positionals}) {
		const operation = fluxOperations.find(name => name === positionals.join(' '));
		return operation === undefined
			? fail(
					'usage',
					'flux needs suspend, resume or reset after the release name.',
					'Example: helm-triage flux shop/web resume',
				)
			: ok({kind: 'flux', operation});
	},
	plan: planFluxOperation,
	execute: executeFluxOperation,
	describe({operation}, {name}) {
		const {running, done} = verbForms[operation];
		return {
			label: `${operation} the HelmRelease`,
			running: `${running} the HelmRelease of ${name}`,
			done: `${capitalize(done)} the HelmRelease of ${name}`,
		};
	},
	describePlan({steps}) {
		const {title} = steps.find(({id}) => id === 'write')!;
		return {title: capitalize(title), confirm: title};
	},
};
