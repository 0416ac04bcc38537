/** Reads what the release list shows beside the records: workload health and Flux HelmReleases. */
import {listFlux, watchFlux, type FluxListing} from '../../session/helm-releases.ts';
import type {Session} from '../../session/types.ts';
import {mergeGenerators} from '../../shared/concurrency.ts';
import type {AsyncTask, TaskUpdate} from '../../shared/progress.ts';
import {fail, ok, type Result} from '../../shared/result.ts';
import {collectHealthFacts, watchHealth, type HealthUpdate, type WatchHealthInput} from './collect.ts';
import type {HealthFacts} from './evaluate.ts';
import type {ListStatus} from './rows.ts';

/** A user who cannot list all HelmReleases can hardly list all workloads. Such releases keep an unknown health. */
const needsAllNamespaces = ({helmReleases, isClusterWide}: FluxListing, namespace: string | null): boolean =>
	namespace !== null &&
	isClusterWide &&
	helmReleases.some(({targetNamespace, isRemote}) => targetNamespace !== namespace && !isRemote);

/** Workloads that were read from all namespaces for Flux's sake must not add the applications of those namespaces. */
function limitApplications<T extends Pick<HealthFacts, 'applications'>>(read: T, namespace: string | null): T {
	const items = read.applications.items.filter(item => [null, item.namespace].includes(namespace));
	return {...read, applications: {...read.applications, items}};
}

export async function collectListFacts(
	session: Session,
	namespace: string | null,
	signal: AbortSignal,
): Promise<Omit<ListStatus, 'index'> & {readonly facts: HealthFacts}> {
	const [facts, flux] = await Promise.all([
		collectHealthFacts(session, namespace, signal),
		listFlux(session, namespace, signal),
	]);
	return needsAllNamespaces(flux, namespace)
		? {
				flux,
				workloadNamespace: null,
				facts: limitApplications(await collectHealthFacts(session, null, signal), namespace),
			}
		: {flux, workloadNamespace: namespace, facts};
}

export type ListStatusUpdate = HealthUpdate & ListStatus;

/** Follows workloads and HelmReleases until the signal aborts. Files are read once. */
export async function* watchListStatus(
	session: Session,
	input: WatchHealthInput,
	parentSignal: AbortSignal,
	workloadNamespace = input.namespace,
): AsyncTask<ListStatusUpdate> {
	const startedAt = session.clock.now();
	const controller = new AbortController();
	const signal = AbortSignal.any([parentSignal, controller.signal]);
	let flux: FluxListing | undefined;
	let health: HealthUpdate | undefined;
	for await (const {step} of mergeGenerators<FluxListing | TaskUpdate<HealthUpdate>, Result<HealthUpdate> | void>([
		watchFlux(session, input.namespace, signal),
		watchHealth(session, {...input, namespace: workloadNamespace}, signal),
	])) {
		const {value} = step;
		if (value === undefined) {
			continue;
		}

		if ('helmReleases' in value) {
			flux = value;
		} else if ('value' in value) {
			health = {...value.value, index: limitApplications(value.value.index, input.namespace)};
		}

		if (flux !== undefined && needsAllNamespaces(flux, workloadNamespace)) {
			controller.abort();
			const serverTime = input.serverTime === null ? null : input.serverTime + session.clock.now() - startedAt;
			return yield* watchListStatus(session, {...input, serverTime}, parentSignal, null);
		}

		if (health !== undefined && flux !== undefined && !signal.aborted) {
			yield {kind: 'partial', value: {...health, flux, workloadNamespace}};
		}
	}

	return health === undefined || flux === undefined || signal.aborted
		? fail('interrupted', 'Stopped watching workloads.')
		: ok({...health, flux, workloadNamespace});
}
