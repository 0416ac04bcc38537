/** Reads a release's HelmRelease and the objects that it refers to. */
import {Buffer} from 'node:buffer';
import {getLabels, listAt, mapAt, objectAt, textAt} from '../kubernetes/fields.ts';
import {findConditionWithStatus} from '../kubernetes/object-fields.ts';
import type {History} from '../release/history/types.ts';
import {findHelmReleaseLabels} from '../release/record/flux-origin.ts';
import type {ApiObject, Mapping} from '../shared/json.ts';
import {readApplicationByName, readApplicationOf} from './argo.ts';
import {findHelmReleaseByName, helmReleaseKind, managesRecords, parseHelmRelease} from './helm-release.ts';
import {createReader, type GitOpsSession, type OptionalKindReader} from './reader.ts';
import type {FailingObject, FluxFacts, FluxReference, GitOpsFacts, LiveHelmRelease, ValuesSource} from './types.ts';

const sourceApiVersion = 'source.toolkit.fluxcd.io/v1';

/** A scan searches the same list once for each release. */
const parsed = new WeakMap<Mapping, LiveHelmRelease>();

export function toLiveHelmRelease(live: Mapping): LiveHelmRelease {
	const helmRelease = parsed.get(live) ?? {...parseHelmRelease(live), live};
	parsed.set(live, helmRelease);
	return helmRelease;
}

/** A HelmRelease can be in any namespace. `namespace` is listed if the whole cluster cannot be. */
export async function listHelmReleases(
	reader: OptionalKindReader,
	namespace: string | null,
): Promise<readonly LiveHelmRelease[]> {
	const objects = await reader.list(helmReleaseKind, [...new Set([null, namespace])]);
	return objects.map(live => toLiveHelmRelease(live));
}

export async function readHelmRelease(
	reader: OptionalKindReader,
	{release, revisions}: History,
): Promise<LiveHelmRelease | null> {
	const labeled = findHelmReleaseLabels(revisions[0]?.record.decoded?.release?.manifest ?? '');
	const all = await listHelmReleases(reader, labeled?.namespace ?? release.namespace);
	return revisions.length === 0
		? findHelmReleaseByName(all, release)
		: (all.find(helmRelease => managesRecords(helmRelease, release)) ?? null);
}

function toReference(reference: ApiObject, namespace: string): FluxReference {
	return {
		kind: textAt(reference, 'kind') ?? helmReleaseKind.kind,
		namespace: textAt(reference, 'namespace') ?? namespace,
		name: textAt(reference, 'name') ?? '',
	};
}

/** Null until the controller has created the HelmChart. */
function getSourceReference({live, namespace}: LiveHelmRelease): FluxReference | null {
	if (textAt(live, 'spec.chartRef.name') !== null) {
		return toReference(objectAt(live, 'spec.chartRef'), namespace);
	}

	const [chartNamespace = '', name] = textAt(live, 'status.helmChart')?.split('/') ?? [];
	return name === undefined ? null : {kind: 'HelmChart', namespace: chartNamespace, name};
}

async function traceSource(reader: OptionalKindReader, reference: FluxReference): Promise<readonly FailingObject[]> {
	const live = await reader.get(sourceApiVersion, reference);
	if (live === 'absent') {
		return [{...reference, message: 'not found', state: 'invalid-reference'}];
	}

	// Ready is Unknown while a failed fetch is retried.
	const failure =
		live &&
		(findConditionWithStatus(live, 'Ready', 'False') ?? findConditionWithStatus(live, 'FetchFailed', 'True'));
	if (failure === null) {
		return [];
	}

	const repository = toReference(objectAt(live, 'spec.sourceRef'), reference.namespace);
	const hasRepository = reference.kind === 'HelmChart' && repository.kind !== 'HelmChart';
	return [
		{...reference, message: failure.message, state: 'failed'},
		...(hasRepository ? await traceSource(reader, repository) : []),
	];
}

const isReadyDependency = (live: ApiObject): boolean =>
	findConditionWithStatus(live, 'Ready', 'True') !== null &&
	textAt(live, 'status.observedGeneration') === textAt(live, 'metadata.generation');

function describeDependency(dependency: LiveHelmRelease): FailingObject {
	const {namespace, name, state, failure, latest, isRemote, storageNamespace, releaseName} = dependency;
	const isTransient = state === 'progressing' || state === 'ready';
	const problem = state === 'suspended' ? state : (failure?.message ?? 'not reconciled yet');
	return {
		kind: helmReleaseKind.kind,
		namespace,
		name,
		message: isTransient ? 'still reconciling' : problem,
		state: isTransient ? 'reconciling' : 'failed',
		...(latest.revision !== null && !isRemote && {release: {namespace: storageNamespace, name: releaseName}}),
	};
}

/** Follows `dependsOn` and then the source, in the order in which the controller checks them. */
async function traceFailure(
	reader: OptionalKindReader,
	helmRelease: LiveHelmRelease,
	dependents: readonly LiveHelmRelease[] = [],
): Promise<readonly FailingObject[]> {
	if (helmRelease.failure?.reason !== 'DependencyNotReady') {
		const source = getSourceReference(helmRelease);
		return source === null ? [] : traceSource(reader, source);
	}

	const path = [...dependents, helmRelease];
	const listed = await listHelmReleases(reader, helmRelease.namespace);
	for (const entry of listAt(helmRelease.live, 'spec.dependsOn')) {
		const reference = toReference(entry, helmRelease.namespace);
		const isReferenced = ({namespace, name}: LiveHelmRelease): boolean =>
			namespace === reference.namespace && name === reference.name;
		if (path.some(item => isReferenced(item))) {
			return [{...reference, message: 'dependsOn forms a cycle', state: 'invalid-reference'}];
		}

		const live =
			listed.find(item => isReferenced(item))?.live ?? (await reader.get(helmReleaseKind.apiVersion, reference));
		if (live === 'absent') {
			return [{...reference, message: 'not found', state: 'invalid-reference'}];
		}

		const dependency = live && toLiveHelmRelease(live);
		if (dependency !== null && !isReadyDependency(dependency.live)) {
			const deeper = dependency.state === 'suspended' ? [] : await traceFailure(reader, dependency, path);
			return [describeDependency(dependency), ...deeper];
		}
	}

	return [];
}

async function readValuesSource(
	reader: OptionalKindReader,
	entry: ApiObject,
	namespace: string,
): Promise<ValuesSource> {
	const reference = toReference(entry, namespace);
	const key = textAt(entry, 'valuesKey') ?? 'values.yaml';
	const live = await reader.get('v1', reference);
	const data = live === 'absent' ? '' : (mapAt(live, 'data')[key] ?? '');
	const text = reference.kind === 'Secret' ? Buffer.from(data, 'base64').toString() : data;
	return {...reference, key, targetPath: textAt(entry, 'targetPath'), text: live === null ? null : text};
}

async function readKustomization(reader: OptionalKindReader, object: ApiObject): Promise<FluxFacts['kustomization']> {
	const {'kustomize.toolkit.fluxcd.io/name': name, 'kustomize.toolkit.fluxcd.io/namespace': namespace} =
		getLabels(object);
	if (name === undefined || namespace === undefined) {
		return null;
	}

	const reference = {kind: 'Kustomization', namespace, name};
	const live = await reader.get('kustomize.toolkit.fluxcd.io/v1', reference);
	return live === 'absent' ? null : {...reference, live};
}

async function readFluxFacts(reader: OptionalKindReader, helmRelease: LiveHelmRelease): Promise<FluxFacts> {
	const {live, namespace} = helmRelease;
	const sourceReference = getSourceReference(helmRelease);
	const [failing, source, kustomization, ...valuesFrom] = await Promise.all([
		traceFailure(reader, helmRelease),
		sourceReference && reader.get(sourceApiVersion, sourceReference),
		readKustomization(reader, live),
		...listAt(live, 'spec.valuesFrom').map(async entry => readValuesSource(reader, entry, namespace)),
	]);
	return {helmRelease, failing, source: source === 'absent' ? null : source, kustomization, valuesFrom};
}

async function readArgoFacts(reader: OptionalKindReader, {release, revisions}: History): Promise<GitOpsFacts['argo']> {
	const {namespace, name, standIn} = release;
	if (namespace === null || (standIn === undefined && revisions.length > 0)) {
		return null;
	}

	if (standIn?.type !== 'resources') {
		return readApplicationByName(reader, {namespace, name});
	}

	const resource = standIn.resources[0]!;
	const live = await reader.get(resource.apiVersion, {...resource, namespace: resource.namespace ?? namespace});
	return live === null || live === 'absent' ? null : readApplicationOf(reader, live);
}

/** `session` should cache its reads. For a release with records on a cluster without Flux, only discovery is needed. */
export async function readGitOps(session: GitOpsSession, history: History, signal: AbortSignal): Promise<GitOpsFacts> {
	const reader = await createReader(session, signal);
	const helmRelease = history.release.standIn ? null : await readHelmRelease(reader, history);
	const argo = helmRelease === null ? await readArgoFacts(reader, history) : null;
	session.redactor?.learnJson(helmRelease?.live ?? argo?.application?.live ?? null);
	return {
		flux: helmRelease && (await readFluxFacts(reader, helmRelease)),
		argo,
		notChecked: [...new Map(reader.notChecked.map(item => [item.what, item])).values()],
	};
}

/** Returns no fact for a name that nothing matches, because a fact would turn it into a release. */
export async function collectGitOpsFacts(
	session: GitOpsSession,
	history: History,
	signal: AbortSignal,
): Promise<{readonly gitops?: GitOpsFacts}> {
	const gitops = await readGitOps(session, history, signal);
	return history.revisions.length === 0 && gitops.flux === null && gitops.argo === null ? {} : {gitops};
}
