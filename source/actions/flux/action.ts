import {readGitOps} from '../../gitops/collect.ts';
import {formatHelmRelease} from '../../gitops/helm-release.ts';
import {checkSuspensionHolds} from '../../gitops/kustomization.ts';
import type {FluxFacts} from '../../gitops/types.ts';
import {loadHistoryOrEmpty} from '../../session/load-history.ts';
import type {Session} from '../../session/types.ts';
import {capitalize} from '../../shared/format.ts';
import type {AsyncTask} from '../../shared/progress.ts';
import {fail, ok} from '../../shared/result.ts';
import {checkRedeployment, isLockedByFlux, remediatesByUninstalling, type SpecFacts} from '../../triage/queries.ts';
import type {Action} from '../action.ts';
import {createWriteExecutor} from '../execute/writes.ts';
import {createCheckStep, createHistoryBackupStep, hashJson} from '../plan/build.ts';
import {isDiagnosed, openPlanningSession} from '../plan/facts.ts';
import {createFluxStep, fluxOperations, whileSuspended, type FluxOperation} from '../plan/flux-steps.ts';
import type {Plan, PlanTarget} from '../plan/types.ts';
import {buildWritePlan} from '../plan/writes.ts';
import {planWrites} from '../writes/collect.ts';
import {recreateFlag} from '../writes/recreate.ts';
import {readConfigsToBackUp} from './backup.ts';
import {planFluxRecreation} from './recreate.ts';
import {thenWaitForFlux} from './wait.ts';

type FluxRequest = {readonly kind: 'flux'; readonly operation: FluxOperation; readonly recreate?: readonly string[]};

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

async function* planFluxOperation(
	session: Session,
	{operation, name, acknowledge, recreate = [], ...target}: FluxRequest & PlanTarget,
	signal: AbortSignal,
): AsyncTask<Plan> {
	const {redactor, location, driver} = session;
	const namespace = target.namespace ?? location.namespace;
	const cachedSession = openPlanningSession(session);
	const loaded = isDiagnosed(session)
		? ok(session.diagnosed.history)
		: yield* loadHistoryOrEmpty(session, {namespace, name, revision: null, driver: driver ?? 'secret'}, signal);
	if (!loaded.ok) {
		return loaded;
	}

	const history = loaded.value;
	const {flux, notChecked} = await readGitOps(cachedSession, history, signal);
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
	if (recreate.length === 0 && (helmRelease.state === 'suspended') !== (operation === 'resume')) {
		const message = `${formatHelmRelease(helmRelease)} ${verbForms[operation].pointless}.`;
		return fail('plan-stopped', message, `Run \`helm-triage triage ${namespace}/${name}\` for next steps.`);
	}

	const recreation =
		recreate.length === 0
			? null
			: await planFluxRecreation(cachedSession, {history, flux, names: recreate}, signal);
	const steps = [
		createHistoryBackupStep(history),
		...(recreation === null
			? [createFluxStep(helmRelease, operation)]
			: whileSuspended(helmRelease, recreation.steps, 'reset')),
		createCheckStep(
			operation === 'suspend' ? 'triage again' : 'wait for Flux, then triage again',
			'the write has completed',
		),
	];
	const checksums = {'HelmRelease spec and values': hashJson([helmRelease.live['spec'] ?? null, valuesFrom])};
	// The change that failed is the one that a recreation is meant to get through.
	const warnings =
		recreation === null
			? listWarnings({history, redactor}, flux, operation)
			: [...recreation.warnings, ...checkSuspensionHolds(flux, false)];
	const configs = operation === 'suspend' ? [] : await readConfigsToBackUp(session, history, signal);
	const recreated = recreation?.objects ?? [];
	const objects = [...recreated, ...configs.filter(({address}) => recreated.every(item => item.address !== address))];
	const notes = notChecked.map(({what}) => `Not checked: ${what}`);
	return planWrites(
		session,
		{history, acknowledge},
		context => ({
			...buildWritePlan(
				'flux',
				{...context, ...(recreation && {consequences: recreation.consequences})},
				{
					from: history.helmView.last,
					steps,
					blockers: recreation?.blockers ?? [],
					notes,
					checksums,
					warnings,
					objects,
				},
			),
			// With `rollouts`, the records that Flux then writes do not count as a conflict.
			rollouts: recreation?.rollouts ?? [],
		}),
		signal,
	);
}

export const flux: Action<FluxRequest> = {
	name: 'flux',
	summary: "Suspend, resume or reset a release's Flux HelmRelease",
	usage: ['flux NAME suspend|resume|reset', 'flux NAME reset --recreate KIND/NAME'],
	examples: ['flux shop/web resume --dry-run'],
	notes: [
		'reset clears the failure counts, so that Flux tries again. resume and reset warn if the spec still has ' +
			'the change that failed. To suspend and roll back in one plan, use `rollback --suspend`.',
		'To get past an immutable field, `reset --recreate` suspends the HelmRelease, deletes the resource, and resumes.',
		'Waits for the result of the reconciliation, then runs triage again. --watch-for DURATION limits the wait.',
	],
	flags: [recreateFlag],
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
	parse({positionals, flags}) {
		const operation = fluxOperations.find(name => name === positionals.join(' '));
		if (flags.given('recreate') && operation !== 'reset') {
			return fail(
				'usage',
				'--recreate applies only to reset.',
				'Example: helm-triage flux shop/db reset --recreate statefulset/db',
			);
		}

		return operation === undefined
			? fail(
					'usage',
					'flux needs suspend, resume or reset after the release name.',
					'Example: helm-triage flux shop/web resume',
				)
			: ok({kind: 'flux', operation, ...(flags.given('recreate') && {recreate: flags.list('recreate')})});
	},
	plan: planFluxOperation,
	execute: (session, input, signal) =>
		thenWaitForFlux(session, createWriteExecutor<FluxRequest>(planFluxOperation)(session, input, signal), signal),
	describe({operation}, {name}) {
		const {running, done} = verbForms[operation];
		return {
			label: `${operation} the HelmRelease`,
			running: `${running} the HelmRelease of ${name}`,
			done: `${capitalize(done)} the HelmRelease of ${name}`,
		};
	},
	describePlan({steps}) {
		const title = `${steps.some(({patch}) => patch?.operation === 'delete') ? 'recreate resources, ' : ''}${steps.findLast(({id}) => id === 'write')!.title}`;
		return {title: capitalize(title), confirm: title};
	},
};
