import type {Session} from '../../session/types.ts';
import {drainSteps, forwardProgress, type AsyncTask} from '../../shared/progress.ts';
import {ok} from '../../shared/result.ts';
import {triageRelease} from '../../triage/pipeline.ts';
import {previewedRevisions, summarizeRelease, type Diagnosis} from '../state/diagnosis.ts';
import type {EffectSignatures} from '../state/effect.ts';
import {readRevisionChanges} from './inspect.ts';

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
	{namespace, name}: EffectSignatures['summarize-release']['input'],
	signal: AbortSignal,
): AsyncTask<Diagnosis> {
	let requests = 0;
	const add = (count: number): void => {
		requests += count;
	};

	const counted: Session = {
		...session,
		store: countRequests(session.store, add),
		cluster: session.cluster && countRequests(session.cluster, add),
		clientDead: null,
		// The shared cache would keep every revision of every release that scrolls by.
		cache: new Map(),
	};
	const result = await drainSteps(triageRelease(counted, {namespace, name, live: true}, signal));
	if (!result.ok) {
		return result;
	}

	const {history} = result.value;
	const changes = yield* forwardProgress(
		readRevisionChanges(session, {...history, revisions: history.revisions.slice(0, previewedRevisions + 1)}),
	);
	return ok(summarizeRelease(result.value, changes.ok ? changes.value : new Map(), requests));
}
