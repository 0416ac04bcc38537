import {watchListStatus} from '../../health/releases/list-status.ts';
import {listReleases, type ListedReleases} from '../../session/list-releases.ts';
import type {Session} from '../../session/types.ts';
import {watchReleases} from '../../session/watch-releases.ts';
import {createProgressStep, type AsyncTask} from '../../shared/progress.ts';
import {fail} from '../../shared/result.ts';
import {keepHeapSmall} from './heap.ts';
import type {EffectHandlers} from './runner.ts';

/** Decoding a few screens of releases is enough to grow the heap. */
const largeClusterReleases = 50;

async function* loadReleaseList(
	session: Session,
	namespace: string | null,
	signal: AbortSignal,
): AsyncTask<ListedReleases> {
	const steps = listReleases(session, {namespace, check: false}, signal);
	for (;;) {
		const step = await steps.next();
		if (step.done === true) {
			return step.value;
		}

		yield step.value;
		// Changing a flag invalidates the compile cache, so this waits until the UI has loaded and taken the first rows.
		if (step.value.kind === 'partial' && step.value.value.rows.length >= largeClusterReleases) {
			keepHeapSmall();
		}
	}
}

/**
 * The effects that stay on the main thread. They handle only metadata, and copying that of a whole cluster to the
 * worker and back would cost more than the work itself.
 */
export const createListEffects = (
	session: Session,
): Pick<EffectHandlers, 'find-helm' | 'list-releases' | 'watch-releases' | 'watch-health'> => ({
	async *'find-helm'(_, signal) {
		yield createProgressStep('looking for Helm');
		return session.helm?.find(signal) ?? fail('helm-missing', 'Helm is not available in this session.');
	},
	'list-releases': ({namespace}, signal) => loadReleaseList(session, namespace, signal),
	'watch-releases': (input, signal) => watchReleases(session, input, signal),
	'watch-health': (input, signal) => watchListStatus(session, input, signal),
});

/** Starts listing the session's releases now, and hands that list to the first request for it. */
export const prefetchReleases = (session: Session): EffectHandlers['list-releases'] => {
	const {allNamespaces, namespace: defaultNamespace} = session.location;
	const scope = allNamespaces ? null : defaultNamespace;
	const controller = new AbortController();
	const steps = loadReleaseList(session, scope, controller.signal);
	const firstSteps = [steps.next()];
	// An exception is reported when the list is requested.
	void Promise.allSettled(firstSteps);
	return async function* ({namespace}, signal): AsyncTask<ListedReleases> {
		const first = firstSteps.pop();
		if (first === undefined || namespace !== scope) {
			controller.abort();
			return yield* loadReleaseList(session, namespace, signal);
		}

		signal.addEventListener('abort', () => {
			controller.abort();
		});
		const step = await first;
		if (step.done === true) {
			return step.value;
		}

		yield step.value;
		return yield* steps;
	};
};
