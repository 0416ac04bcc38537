/** Plans `--apply-crds`. Helm applies the CRDs in `crds/` only on an install, and never updates them. */
import {collectRelated} from '../../consequences/collect.ts';
import {compareValues} from '../../diff/values.ts';
import type {ChartFiles, HelmInputs} from '../../helm/types.ts';
import {listServedKinds} from '../../kubernetes/crds.ts';
import {getName} from '../../kubernetes/fields.ts';
import type {ObjectChange} from '../../kubernetes/object-patch.ts';
import {getApiGroup, getLiveObjectName} from '../../kubernetes/resource-name.ts';
import type {Cluster, ServedKind} from '../../kubernetes/types.ts';
import {resolveManifestObjects, type ManifestObject} from '../../manifest/objects.ts';
import {lookupField} from '../../shared/field-path.ts';
import {joinWithAnd} from '../../shared/format.ts';
import {asMapping, isJsonEqual, type JsonValue} from '../../shared/json.ts';
import {fail, ok, type Result} from '../../shared/result.ts';
import {prepareForTemplate} from '../../values/chart.ts';
import {replaceValue} from '../../values/paths.ts';
import type {Subchart} from '../../values/subcharts.ts';
import {createPlannedResource, summarizeLiveResource} from '../plan/build.ts';
import type {PlannedField, PlannedObject, PlanStep} from '../plan/types.ts';
import type {Blocker} from '../plan/blocker.ts';
import {readResourcesByAddress} from '../preflight/collect.ts';
import {getOwnerName} from '../plan/context.ts';
import {findPruningBlockers} from '../apply/crd-pruning.ts';
import {buildFieldChange, buildResourcePatch, createWriteStep, pinResource} from '../plan/writes.ts';
import {noPreparation, type Preparation, type RenderContext} from './types.ts';

const isTemplate = (name: string): boolean => /^(?:charts\/[^/]+\/)*templates\//u.test(name);

/** Helm decides which subcharts are enabled. Without templates, it prints only their CRDs. */
async function readChartCrds(
	{session, facts, signal}: RenderContext,
	{chart, values}: HelmInputs,
): Promise<Result<readonly ManifestObject[]>> {
	const files = Object.fromEntries(Object.entries(chart).filter(([name]) => !isTemplate(name)));
	const {namespace} = facts.cluster;
	const request = {values, namespace, release: facts.release.name, flags: ['--include-crds']};
	const text =
		(await session.helm?.template?.({...request, chart: prepareForTemplate(files, false)}, signal)) ??
		fail('usage', 'The demo cannot apply CRDs.', 'Leave out --apply-crds.');
	if (!text.ok) {
		return text;
	}

	const crds = resolveManifestObjects(await session.documents(text.value, signal), namespace, null).filter(
		({kind}) => kind === 'CustomResourceDefinition',
	);
	// As in Helm, the first of several copies counts.
	return ok([...Map.groupBy(crds, ({name}) => name).values()].map(([first]) => first!));
}

const caBundlePath = ['spec', 'conversion', 'webhook', 'clientConfig', 'caBundle'];

/** A chart ships a placeholder for the certificate that a controller injects later. */
function keepCaBundle(crd: JsonValue, live: JsonValue): JsonValue {
	const injected = lookupField(live, caBundlePath);
	return injected === null || lookupField(crd, caBundlePath) === null
		? crd
		: replaceValue(crd, caBundlePath, injected.value);
}

const listChangedFields = (live: JsonValue, wanted: JsonValue): readonly PlannedField[] =>
	Array.from(
		compareValues({spec: asMapping(live)['spec'] ?? null}, {spec: asMapping(wanted)['spec'] ?? null}, null),
		({path, before, after}) => ({
			path,
			live: before,
			wanted: after,
			outcome: 'restored',
			reason: '',
			owner: null,
			taken: false,
		}),
	);

/** The dry run validates the CRD, and adds the defaults without which every CRD would appear changed. */
async function planCrd(
	{session, facts, signal}: RenderContext,
	crd: ManifestObject,
	live: JsonValue,
): Promise<PlannedObject> {
	const object = keepCaBundle(crd.document.value, live);
	const result = await session.cluster!.dryRunApply({object, force: true, manager: 'helm'}, signal);
	const summary = summarizeLiveResource(live, facts.cluster);
	if (!result.ok || result.value.kind !== 'applied') {
		const answer = result.ok ? result.value : result.problem;
		const isDenied = 'verb' in answer && answer.verb !== null;
		const message = `The dry run of this CRD failed: ${'message' in answer ? answer.message : ''}`;
		return createPlannedResource(crd, {
			...summary,
			change: 'unknown',
			why: 'in crds/',
			refusal: {code: isDenied ? 'may-not-write' : 'refused', message},
		});
	}

	if (live === null) {
		return createPlannedResource(crd, {change: 'create', why: 'in crds/, but not installed', wanted: object});
	}

	const wanted = result.value.value;
	const isCurrent = isJsonEqual(asMapping(live)['spec'] ?? null, asMapping(wanted)['spec'] ?? null);
	return createPlannedResource(crd, {
		...summary,
		wanted,
		change: isCurrent ? 'same' : 'patch',
		why: isCurrent ? 'in crds/, and already up to date' : 'differs from crds/',
		fields: listChangedFields(live, wanted),
	});
}

const listPatchedParts = (live: JsonValue, wanted: JsonValue): readonly ObjectChange[] =>
	[['spec'], ['metadata', 'labels'], ['metadata', 'annotations']].flatMap(
		keys => buildFieldChange(live, keys, lookupField(wanted, keys)?.value ?? null) ?? [],
	);

function createCrdStep({live, wanted}: PlannedObject): PlanStep {
	const name = getLiveObjectName(wanted);
	const patch = buildResourcePatch(pinResource(name, live) ?? {...name, uid: '', resourceVersion: ''}, []);
	return live === null
		? createWriteStep(
				{...patch, operation: 'create', content: asMapping(wanted)},
				{
					title: `create CRD ${name.name}`,
					effect: 'the cluster serves its kind; Helm starts only after that',
					precondition: 'the CRD does not exist',
					reverse: 'none: deleting a CRD deletes all of its resources',
				},
			)
		: createWriteStep(
				{...patch, hiddenChanges: listPatchedParts(live, wanted)},
				{
					title: `update CRD ${name.name}`,
					effect: 'changes the definition for the whole cluster; a rollback does not revert it',
					precondition: 'the CRD has the same UID and spec as when it was planned',
					reverse: 'apply the copy in the backup, which prunes the new fields',
				},
			);
}

function checkCrd(
	{facts}: RenderContext,
	{address: object, refusal, owner, change, live, wanted}: PlannedObject,
): readonly Blocker[] {
	if (change !== 'patch') {
		return refusal === null ? [] : [{...refusal, object}];
	}

	const kept = new Set(listServedKinds(wanted).map(({apiVersion}) => apiVersion));
	const dropped = listServedKinds(live).flatMap(({apiVersion}) => (kept.has(apiVersion) ? [] : [apiVersion]));
	const blockers: ReadonlyArray<Blocker | false> = [
		dropped.length > 0 && {
			code: 'still-needed',
			message: `The chart's CRD does not serve ${joinWithAnd(dropped)}. Clients and releases that use it will fail.`,
			object,
		},
		owner !== null &&
			owner !== getOwnerName(facts) && {
				code: 'takes-over',
				message: `This CRD belongs to release ${owner}, whose next upgrade may revert the change.`,
				object,
			},
	];
	return blockers.filter(blocker => blocker !== false);
}

function warnAboutCapabilities(chart: ChartFiles, changed: readonly PlannedObject[]): readonly string[] {
	const templates = Object.entries(chart).flatMap(([name, data]) => (isTemplate(name) ? [atob(data)] : []));
	const added = changed.filter(({live, wanted}) =>
		listServedKinds(wanted).some(kind => !listServedKinds(live).some(other => isJsonEqual(kind, other))),
	);
	return added.length > 0 && templates.some(text => text.includes('.APIVersions'))
		? [
				'The chart tests which APIs are served. What it renders only once ' +
					`${joinWithAnd(
						added.map(({wanted}) => getName(wanted)),
						3,
					)} is applied is not in this preview.`,
			]
		: [];
}

export async function planCrds(
	context: RenderContext,
	inputs: HelmInputs,
	stubs: readonly Subchart[],
): Promise<Result<Preparation>> {
	const {session, signal} = context;
	const crds = await readChartCrds(context, inputs);
	if (!crds.ok) {
		return crds;
	}

	if (crds.value.length === 0) {
		const message =
			'This chart has no CRD in crds/. Pass the chart that ships it with --chart, or install its own chart first.';
		return ok({...noPreparation, blockers: [{code: 'object-missing', message, object: null}]});
	}

	const live = await readResourcesByAddress(crds.value, session.cluster!, session.redactor, signal);
	const objects = await Promise.all(
		crds.value.map(async crd => {
			const found = live.get(crd.address)!;
			const refusal = {code: 'refused', message: 'This CRD could not be read.'} as const;
			return found.known
				? planCrd(context, crd, found.value)
				: createPlannedResource(crd, {change: 'unknown', why: 'in crds/', refusal});
		}),
	);
	const changed = objects.filter(({change}) => change === 'create' || change === 'patch');
	const checkPruning = (related: Parameters<typeof findPruningBlockers>[0]): readonly Blocker[] =>
		findPruningBlockers(related, 'The chart', changed);
	return ok({
		objects,
		steps: changed.map(object => ({...createCrdStep(object), isPrerequisite: true})),
		notes: [],
		blockers: [
			...objects.flatMap(object => checkCrd(context, object)),
			...checkPruning(await collectRelated(session.cluster, checkPruning, signal)),
		],
		warnings: [
			...warnAboutCapabilities(inputs.chart, changed),
			...stubs.map(({key}) => `The release record lacks subchart ${key}. To apply its CRDs too, pass --chart.`),
		],
		kinds: crds.value.flatMap((crd, index) =>
			objects[index]!.change === 'same' ? [] : listServedKinds(crd.document.value),
		),
	});
}

/** Shows the cluster as it will be once these kinds are served. The current schemas cannot validate their resources. */
export const withPendingKinds = (cluster: Cluster, kinds: readonly ServedKind[]): Cluster => ({
	...cluster,
	async discover(signal) {
		const discovery = await cluster.discover(signal);
		return discovery.ok ? ok({...discovery.value, kinds: [...discovery.value.kinds, ...kinds]}) : discovery;
	},
	async dryRunApply(query, signal) {
		const {apiVersion, kind} = getLiveObjectName(query.object);
		return kinds.some(other => other.kind === kind && getApiGroup(other.apiVersion) === getApiGroup(apiVersion))
			? fail('usage', 'its CRD is applied first')
			: cluster.dryRunApply(query, signal);
	},
});
