/** Plans the writes to the CRDs in a chart's `crds/`: those of `--apply-crds`, or Helm's own during an install. */
import {compareValues} from '../../diff/values.ts';
import type {ChartFiles, HelmInputs} from '../../helm/types.ts';
import {listServedKinds} from '../../kubernetes/crds.ts';
import {getAnnotations, getLabels, getName} from '../../kubernetes/fields.ts';
import type {ObjectChange} from '../../kubernetes/object-patch.ts';
import {getApiGroup, getLiveObjectName} from '../../kubernetes/resource-name.ts';
import type {Cluster, DryRunApplyResult, ServedKind} from '../../kubernetes/types.ts';
import {resolveManifestObjects, type ManifestObject} from '../../manifest/objects.ts';
import {lookupField} from '../../shared/field-path.ts';
import {joinWithAnd} from '../../shared/format.ts';
import {asMapping, isJsonEqual, type JsonValue, type Mapping} from '../../shared/json.ts';
import {fail, ok, type Result} from '../../shared/result.ts';
import {prepareForTemplate} from '../../values/chart.ts';
import {replaceValue} from '../../values/paths.ts';
import type {Subchart} from '../../values/subcharts.ts';
import {createPlannedResource, summarizeLiveResource, toPlannedField} from '../plan/build.ts';
import type {PlannedField, PlannedObject, PlanStep, ResourceRejection} from '../plan/types.ts';
import type {Blocker} from '../plan/blocker.ts';
import {readResourcesByAddress} from '../preflight/collect.ts';
import {getOwnerName} from '../plan/context.ts';
import {getApplyMethod, getOperation} from '../preflight/apply-facts.ts';
import {inferRejectionFromDryRun} from '../preflight/dry-run-result.ts';
import {buildFieldChange, buildResourcePatch, createWriteStep, toWriteTarget} from '../plan/writes.ts';
import {noPreparation, type Preparation, type RenderContext, type UpgradeRequest} from './types.ts';

const isTemplate = (name: string): boolean => /^(?:charts\/[^/]+\/)*templates\//u.test(name);

/**
 * Who writes the CRDs. During an install, Helm 3 creates those that are missing, and Helm 4 applies all of them on the
 * server, which overwrites those that exist. An upgrade leaves them alone.
 */
type CrdWriter = 'helm-triage' | 'helm-create' | 'helm-apply';

function getHelmWriter({facts}: RenderContext): CrdWriter | null {
	if (getOperation(facts) !== 'install' || facts.policy.skipCrds.value) {
		return null;
	}

	return getApplyMethod(facts) === 'ssa' ? 'helm-apply' : 'helm-create';
}

/** A packaged subchart may have a `crds/` too. */
const mayHaveCrds = (chart: ChartFiles): boolean =>
	Object.keys(chart).some(name => /^(?:charts\/[^/]+\/)*(?:crds\/|charts\/[^/]+\.tgz$)/u.test(name));

/** Helm decides which subcharts are enabled. Without templates, it prints only their CRDs. */
async function readCrdDirectories(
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

	// A subchart that is still packaged has kept its templates.
	const documents = await session.documents(text.value, signal);
	const fromCrds = documents.filter(({source}) => !isTemplate(source?.slice(source.indexOf('/') + 1) ?? ''));
	return ok(resolveManifestObjects(fromCrds, namespace, null));
}

const isCrd = ({kind}: ManifestObject): boolean => kind === 'CustomResourceDefinition';

/** Of several copies of a CRD, the first is created, but the last is applied. */
function selectCrds(context: RenderContext, objects: readonly ManifestObject[]): readonly ManifestObject[] {
	const copies = Map.groupBy(
		objects.filter(object => isCrd(object)),
		({name}) => name,
	);
	return [...copies.values()].map(group => group.at(getHelmWriter(context) === 'helm-apply' ? -1 : 0)!);
}

const caBundlePath = ['spec', 'conversion', 'webhook', 'clientConfig', 'caBundle'];

/** A chart ships a placeholder for the certificate that a controller injects later. */
function keepCaBundle(crd: JsonValue, live: JsonValue): JsonValue {
	const injected = lookupField(live, caBundlePath);
	return injected === null || lookupField(crd, caBundlePath) === null
		? crd
		: replaceValue(crd, caBundlePath, injected.value);
}

const pickWrittenParts = (crd: JsonValue): Mapping => ({
	metadata: {labels: getLabels(crd), annotations: getAnnotations(crd)},
	spec: asMapping(crd)['spec'] ?? null,
});

const listChangedFields = (live: JsonValue, wanted: JsonValue): readonly PlannedField[] =>
	Array.from(compareValues(pickWrittenParts(live), pickWrittenParts(wanted), null), change =>
		toPlannedField(change, ''),
	);

/** Returns null if the write may succeed although the dry run did not. */
function findRejection(result: Result<DryRunApplyResult>, writer: CrdWriter): ResourceRejection | null {
	const answer = result.ok ? result.value : result.problem;
	const message = `The dry run of this CRD failed: ${'message' in answer ? answer.message : ''}`;
	if (result.ok && result.value.kind === 'conflict') {
		const nextStep = 'Add --skip-crds to leave it as it is, or --force-conflicts to overwrite it.';
		return {code: 'conflict', message: `${message}. Helm would stop before it installs anything. ${nextStep}`};
	}

	if (writer === 'helm-create') {
		return result.ok && result.value.kind === 'refused'
			? inferRejectionFromDryRun(result.value, 'csa', false)
			: null;
	}

	return {code: 'verb' in answer && answer.verb !== null ? 'may-not-write' : 'refused', message};
}

/** The dry run validates the CRD, and adds the defaults without which every CRD would appear changed. */
async function planCrd(
	{session, facts, signal}: RenderContext,
	writer: CrdWriter,
	crd: ManifestObject,
	live: JsonValue,
): Promise<PlannedObject> {
	const summary = summarizeLiveResource(live, facts.cluster);
	if (writer === 'helm-create' && live !== null) {
		return createPlannedResource(crd, {
			...summary,
			change: 'same',
			why: 'in crds/; Helm 3 skips a CRD that exists',
		});
	}

	const object = writer === 'helm-triage' ? keepCaBundle(crd.document.value, live) : crd.document.value;
	const force = writer !== 'helm-apply' || facts.policy.forceConflicts.value;
	const result = await session.cluster!.dryRunApply({object, force, manager: 'helm'}, signal);
	const wanted = result.ok && result.value.kind === 'applied' ? result.value.value : null;
	const refusal = wanted === null ? findRejection(result, writer) : null;
	if (refusal !== null) {
		return createPlannedResource(crd, {...summary, change: 'unknown', why: 'in crds/', refusal});
	}

	if (live === null) {
		const why = 'in crds/, but not installed';
		return createPlannedResource(crd, {change: 'create', why, wanted: object, predicted: asMapping(object)});
	}

	// `--apply-crds` does not write a CRD for its labels and annotations alone.
	const fields = listChangedFields(live, wanted);
	const isWritten = fields.some(({path}) => writer === 'helm-apply' || path[0] === 'spec');
	const why = writer === 'helm-apply' ? 'differs from crds/; Helm 4 overwrites it' : 'differs from crds/';
	return createPlannedResource(crd, {
		...summary,
		wanted,
		...(isWritten
			? {change: 'patch', why, fields, predicted: asMapping(wanted)}
			: {change: 'same', why: 'in crds/, and already up to date'}),
	});
}

/** Helm 3 never changes an existing CRD, so not knowing it is harmless. */
function planUnreadCrd(writer: CrdWriter, crd: ManifestObject): PlannedObject {
	const refusals: Readonly<Record<CrdWriter, ResourceRejection | null>> = {
		'helm-triage': {code: 'refused', message: 'This CRD could not be read.'},
		'helm-apply': {
			code: 'may-be-refused',
			message:
				'This CRD could not be read, and Helm 4 overwrites it if it exists. Add --skip-crds to prevent that.',
		},
		'helm-create': null,
	};
	return createPlannedResource(crd, {change: 'unknown', why: 'in crds/', refusal: refusals[writer]});
}

const listPatchedParts = (live: JsonValue, wanted: JsonValue): readonly ObjectChange[] =>
	[['spec'], ['metadata', 'labels'], ['metadata', 'annotations']].flatMap(
		keys => buildFieldChange(live, keys, lookupField(wanted, keys)?.value ?? null) ?? [],
	);

function createCrdStep({live, wanted}: PlannedObject): PlanStep {
	const name = getLiveObjectName(wanted);
	const patch = buildResourcePatch(toWriteTarget(name, live), []);
	return live === null
		? createWriteStep(
				{...patch, operation: 'create', content: asMapping(wanted)},
				{
					title: `create CRD ${name.name}`,
					effect: 'the cluster serves its kind; Helm starts only after that',
					precondition: 'the CRD does not exist',
					reverse: 'none; deleting a CRD deletes all of its resources',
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

/** What the change does to existing objects is among the plan's consequences. */
function checkCrd(
	{facts}: RenderContext,
	{address: object, refusal, owner, change}: PlannedObject,
): readonly Blocker[] {
	if (refusal !== null) {
		return [{...refusal, object}];
	}

	const message = `This CRD belongs to release ${owner}, whose next upgrade may revert the change.`;
	const isForeign = owner !== null && owner !== getOwnerName(facts);
	return change === 'patch' && isForeign ? [{code: 'takes-over', message, object}] : [];
}

function warnAboutOtherKinds(objects: readonly ManifestObject[]): readonly string[] {
	const others = objects.filter(object => !isCrd(object)).map(({kind, name}) => `${kind}/${name}`);
	return others.length === 0 ? [] : [`Not checked: ${joinWithAnd(others, 3)} in crds/, which Helm also installs.`];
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
	{applyCrds = false}: UpgradeRequest,
	inputs: HelmInputs,
	stubs: readonly Subchart[],
): Promise<Result<Preparation>> {
	const {session, signal} = context;
	const helmWriter = mayHaveCrds(inputs.chart) ? getHelmWriter(context) : null;
	const writer = applyCrds ? 'helm-triage' : helmWriter;
	if (writer === null) {
		return ok(noPreparation);
	}

	const contents = await readCrdDirectories(context, inputs);
	if (!contents.ok) {
		return contents;
	}

	const crds = selectCrds(context, contents.value);
	if (applyCrds && crds.length === 0) {
		const message =
			'This chart has no CRD in crds/. Pass the chart that ships it with --chart, or install its own chart first.';
		return ok({...noPreparation, blockers: [{code: 'object-missing', message}]});
	}

	const live = await readResourcesByAddress(crds, session.cluster!, session.redactor, signal);
	const objects = await Promise.all(
		crds.map(async crd => {
			const found = live.get(crd.address)!;
			return found.known ? planCrd(context, writer, crd, found.value) : planUnreadCrd(writer, crd);
		}),
	);
	const changed = objects.filter(({change}) => change === 'create' || change === 'patch');
	return ok({
		objects,
		steps: applyCrds ? changed.map(object => ({...createCrdStep(object), isPrerequisite: true})) : [],
		notes: [],
		blockers: objects.flatMap(object => checkCrd(context, object)),
		warnings: [
			...warnAboutCapabilities(inputs.chart, changed),
			...(helmWriter === null ? [] : warnAboutOtherKinds(contents.value)),
			...stubs.map(({key}) => `The release record lacks subchart ${key}. To apply its CRDs too, pass --chart.`),
		],
		kinds: crds.flatMap((crd, index) =>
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
