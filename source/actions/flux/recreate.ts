/** Plans `flux NAME reset --recreate`. Flux renders the chart itself, so its last attempt shows what it will create. */
import {collectRelated} from '../../consequences/collect.ts';
import {predictConsequences} from '../../consequences/predict.ts';
import type {RelatedLookup} from '../../consequences/types.ts';
import {buildDesiredObject} from '../../drift/desired.ts';
import type {FluxFacts} from '../../gitops/types.ts';
import {resolveManifestObjects} from '../../manifest/objects.ts';
import {getTargetNamespace} from '../../release/history/identity.ts';
import type {History} from '../../release/history/types.ts';
import type {CachedSession} from '../../session/types.ts';
import {asMapping, isMapping} from '../../shared/json.ts';
import {checkRedeployment, findLastAttempt, isLockedByFlux} from '../../triage/queries.ts';
import {createPlannedResource, summarizeLiveResource} from '../plan/build.ts';
import type {Blocker} from '../plan/blocker.ts';
import type {Plan} from '../plan/types.ts';
import {readResourcesByAddress} from '../preflight/collect.ts';
import {inferRejectionFromDryRun} from '../preflight/dry-run-result.ts';
import {readUserIdentity} from '../preflight/permissions.ts';
import {checkRecreation} from '../writes/recreate-checks.ts';
import {
	checkNamedResources,
	createRecreationSteps,
	dryRunRecreation,
	isNamed,
	listRecreationChanges,
	planRecreation,
	predictRecreation,
} from '../writes/recreate.ts';
import {predictRecreatedRollout} from '../writes/recreated-pods.ts';

type FluxRecreation = Required<Pick<Plan, 'steps' | 'consequences' | 'warnings' | 'objects' | 'rollouts'>> & {
	readonly blockers: readonly Blocker[];
};

type RecreationInput = {readonly history: History; readonly flux: FluxFacts; readonly names: readonly string[]};

/** A deletion is safe only if Flux is idle, and able to deploy afterward. */
function checkFluxCanRecreate({history, flux: {helmRelease, failing}}: RecreationInput): readonly Blocker[] {
	if (isLockedByFlux({history})) {
		const message = 'The latest revision is pending. Suspend the HelmRelease, and wait for that attempt to end.';
		return [{code: 'lock-not-stale', message}];
	}

	const message =
		'Flux cannot deploy this release now, so the resource would stay deleted. Run triage for the reason.';
	return failing.length > 0 || helmRelease.isRemote || ['blocked', 'unobserved'].includes(helmRelease.state)
		? [{code: 'not-upgradable', message}]
		: [];
}

export async function planFluxRecreation(
	session: CachedSession,
	input: RecreationInput,
	signal: AbortSignal,
): Promise<FluxRecreation> {
	const {history, flux, names} = input;
	const {redactor, location} = session;
	const cluster = session.cluster!;
	const {release} = history;
	const {attempt, baseline, isRolledBack} = findLastAttempt(history);
	const isReverted =
		(isRolledBack || attempt?.completed === false) && checkRedeployment({history, redactor}, flux).length === 0;
	const expected = (isReverted ? baseline : null) ?? attempt;
	const revision = expected?.revision ?? null;
	const namespace = getTargetNamespace(release) ?? location.namespace;
	const discovery = await cluster.discover(signal);
	const documents = await session.documents(expected?.record.decoded?.release?.manifest ?? '', signal);
	const resources = resolveManifestObjects(documents, namespace, discovery.ok ? discovery.value.kinds : null);
	const named = resources.filter(resource => isNamed(resource, names));
	const found = await readResourcesByAddress(named, cluster, redactor, signal);
	// A resource that is already gone, as after an interrupted run, is simply created.
	const existing = named.flatMap(resource => {
		const {address, document, namespace: own} = resource;
		const live = found.get(address)!;
		const wanted = buildDesiredObject(document.value, {release: release.name, namespace, namespaced: own !== null});
		return live.known && isMapping(live.value)
			? [{resource, live: live.value, ...predictRecreation(live.value, asMapping(wanted), false)}]
			: [];
	});
	const user = session.backend === 'cluster' ? await readUserIdentity(cluster, signal) : null;
	const target = expected?.record.decoded?.release ?? null;
	const predict = (related: RelatedLookup): Omit<FluxRecreation, 'warnings' | 'objects'> => {
		const recreations = existing.map(item => planRecreation(related, item, null));
		const context = {release, related, cluster: {namespace}, user, target, runsHooks: true};
		return {
			steps: recreations.flatMap(recreation => createRecreationSteps(recreation)),
			blockers: recreations.flatMap(item => checkRecreation({...context, operation: 'upgrade'}, item)),
			consequences: predictConsequences(listRecreationChanges(recreations), related, history),
			rollouts: recreations.flatMap(item => predictRecreatedRollout(related, item) ?? []),
		};
	};

	const [related, dryRuns] = await Promise.all([
		collectRelated(cluster, predict, signal),
		Promise.all(
			existing.map(async item => [item.resource.address, await dryRunRecreation(cluster, item, signal)] as const),
		),
	]);
	const planned = predict(related);
	return {
		...planned,
		objects: existing.map(({resource, live, ...prediction}) =>
			createPlannedResource(resource, {...prediction, ...summarizeLiveResource(live, {namespace})}),
		),
		blockers: [
			...checkFluxCanRecreate(input),
			...checkNamedResources(resources, names, {flag: '--recreate', revision}),
			...[...found].flatMap(([object, {known}]): Blocker[] =>
				known
					? []
					: [{code: 'object-unread', message: 'The resource could not be read.', object, isFatal: true}],
			),
			...dryRuns.flatMap(([object, result]): Blocker[] => {
				const rejection = inferRejectionFromDryRun(result, 'csa', false);
				return rejection === null ? [] : [{...rejection, object}];
			}),
			...planned.blockers,
		],
		warnings: [
			`Flux renders the chart itself. This plan assumes that it creates the resources as in revision ${revision}.`,
		],
	};
}
