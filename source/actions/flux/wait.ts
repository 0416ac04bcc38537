import {parseHelmRelease} from '../../gitops/helm-release.ts';
import {textAt} from '../../kubernetes/fields.ts';
import type {ObjectPatch} from '../../kubernetes/object-patch.ts';
import type {Session} from '../../session/types.ts';
import {isMapping, type Mapping} from '../../shared/json.ts';
import {createProgressStep, type AsyncTask} from '../../shared/progress.ts';
import {ok} from '../../shared/result.ts';
import {compareWithPlan, summarizeDifferences} from '../execute/compare.ts';
import {readWriteTargets} from '../execute/write.ts';
import type {WriteOutcome} from '../execute/write-outcome.ts';

const defaultWaitSeconds = 330;

function hasSettled(live: Mapping, {changes}: ObjectPatch): boolean {
	const token = changes.find(({pointer}) => pointer.endsWith('requestedAt'))?.to;
	const isWaitingForReset = token !== undefined && textAt(live, 'status.lastHandledReconcileAt') !== token;
	return !isWaitingForReset && !['unobserved', 'progressing'].includes(parseHelmRelease(live).state);
}

/** Runs a plan whose last write is to a HelmRelease, and waits until Flux has acted on it. */
export async function* thenWaitForFlux(
	session: Session,
	run: AsyncTask<WriteOutcome>,
	signal: AbortSignal,
): AsyncTask<WriteOutcome> {
	const {clock, backend, watchFor} = session;
	const result = yield* run;
	const step = result.ok ? result.value.plan.steps.findLast(({patch}) => patch !== null) : undefined;
	if (backend !== 'cluster' || step?.patch?.subject !== 'object' || step.patch.target.kind !== 'HelmRelease') {
		return result;
	}

	const deadline = clock.now() + (watchFor ?? defaultWaitSeconds) * 1000;
	while (clock.now() < deadline && !signal.aborted) {
		const read = await readWriteTargets(session, {steps: [step]}, signal);
		const [live] = read.ok ? read.value.values() : [];
		if (!isMapping(live) || hasSettled(live, step.patch)) {
			break;
		}

		yield createProgressStep('waiting for Flux');
		await clock.sleep(1000, signal);
	}

	if (!result.ok || result.value.plan.action !== 'flux') {
		return result;
	}

	const {plan, comparison} = result.value;
	const differences = [...(await compareWithPlan(session, plan)), ...(comparison?.differences ?? [])];
	return ok({...result.value, comparison: summarizeDifferences(differences)});
}
