import type {Session} from '../../session/types.ts';
import {createProgressStep, drainSteps, type AsyncTask} from '../../shared/progress.ts';
import {ok} from '../../shared/result.ts';
import {triageRelease} from '../../triage/pipeline.ts';
import {summarizeRelease, type ListedDiagnosis} from '../state/diagnosis.ts';
import type {EffectSignatures} from '../state/effect.ts';

/** Counts the calls of a service. A call that takes a list makes one request for each item. */
const countRequests = <Service extends object>(service: Service, add: (count: number) => void): Service =>
	new Proxy(service, {
		get(target, key) {
			const member: unknown = Reflect.get(target, key);
			return typeof member === 'function'
				? (...parameters: unknown[]): unknown => {
						add(Array.isArray(parameters[0]) ? parameters[0].length : 1);
						return Reflect.apply(member, target, parameters);
					}
				: member;
		},
	});

/** Triages a release for the list. It only reads: dry runs and renders wait until the user opens the release. */
export async function* summarizeListedRelease(
	session: Session,
	{isSelected, ...release}: EffectSignatures['summarize-release']['input'],
	signal: AbortSignal,
): AsyncTask<ListedDiagnosis> {
	let requests = 0;
	const add = (count: number): void => {
		requests += count;
	};

	const counted: Session = {
		...session,
		store: countRequests(session.store, add),
		cluster: session.cluster && countRequests(session.cluster, add),
		clientDead: null,
		// The shared cache would keep every revision of every release in the list.
		cache: new Map(),
	};
	yield createProgressStep('triaging');
	const result = await drainSteps(triageRelease(counted, {...release, live: true}, signal));
	if (!result.ok) {
		return result;
	}

	return ok({diagnosis: summarizeRelease(result.value, requests), release: isSelected ? result.value : null});
}
