/** Asks the API server whether it would accept the writes that helm-triage makes itself. */
import {shortenRejectedValues} from '../../explain/error-text.ts';
import {getLabels} from '../../kubernetes/fields.ts';
import {listAllChanges, type ObjectPatch} from '../../kubernetes/object-patch.ts';
import {recordKindsByDriver} from '../../kubernetes/object-metadata.ts';
import type {ObjectName} from '../../kubernetes/resource-name.ts';
import type {Cluster, DryRunApplyResult, DryRunWrite} from '../../kubernetes/types.ts';
import type {PlannedPatch, RecordPatch} from '../../release/storage/types.ts';
import type {Mapping} from '../../shared/json.ts';
import {replaceValue} from '../../values/paths.ts';
import type {Blocker} from '../plan/blocker.ts';
import {readLiveResource} from '../plan/facts.ts';
import {type Plan, listPatches} from '../plan/types.ts';
import {getPatchRecordName, splitRecordChanges} from '../plan/writes.ts';

type PlannedWrites = Pick<Plan, 'release' | 'cluster' | 'steps'>;

async function readLive(cluster: Cluster, name: ObjectName, signal: AbortSignal): Promise<Mapping | null> {
	const read = await readLiveResource({cluster}, name, signal);
	return read.ok ? read.value : null;
}

const toStub = ({apiVersion, kind, namespace, name}: ObjectName): Mapping => ({
	apiVersion,
	kind,
	metadata: {namespace, name},
});

async function buildResourceDryRun(
	cluster: Cluster,
	patch: ObjectPatch,
	signal: AbortSignal,
): Promise<DryRunWrite | null> {
	if (patch.operation !== 'patch') {
		return {operation: patch.operation, object: patch.content ?? toStub(patch.target)};
	}

	const object = await readLive(cluster, patch.target, signal);
	return object && {operation: 'patch', object, content: {...patch, changes: listAllChanges(patch)}};
}

/** The body of a new record is built only when the plan runs, and admission cannot read a body anyway. */
async function buildRecordDryRun(
	cluster: Cluster,
	patch: RecordPatch,
	{release, cluster: {namespace}}: PlannedWrites,
	signal: AbortSignal,
): Promise<DryRunWrite | null> {
	if (release.driver === 'sql' || patch.operation === 'create') {
		return null;
	}

	const name = {
		apiVersion: 'v1',
		kind: recordKindsByDriver[release.driver],
		namespace: release.namespace ?? namespace,
		name: getPatchRecordName(patch),
	};
	if (patch.operation === 'delete') {
		return {operation: 'delete', object: toStub(name)};
	}

	const live = await readLive(cluster, name, signal);
	const labels = {...getLabels(live), ...splitRecordChanges(patch).labels};
	return live && {operation: 'update', object: replaceValue(live, ['metadata', 'labels'], labels)};
}

/** A missing permission has its own check, and a resource that has changed makes the plan stale. */
function toBlockers(result: DryRunApplyResult, {object, operation}: PlannedPatch): readonly Blocker[] {
	if (result.kind !== 'refused' || result.verb !== null) {
		return [];
	}

	const isRejected = ['invalid', 'forbidden'].includes(result.code) || result.message.includes('admission webhook');
	const isUnanswered = result.message.includes('failed calling webhook');
	if (result.code === 'dry-run-forbidden' || !(isRejected || isUnanswered)) {
		return [];
	}

	const message = `The API server rejected a dry run of this ${operation}: ${shortenRejectedValues(result.message)}`;
	return [{code: isUnanswered ? 'may-be-refused' : 'refused', message, object}];
}

/** Dry-runs the first write to each resource. Later ones build on a state that does not exist yet. */
export async function findRejectedWrites(
	cluster: Cluster,
	plan: PlannedWrites,
	signal: AbortSignal,
): Promise<readonly Blocker[]> {
	const {dryRunWrite} = cluster;
	if (dryRunWrite === undefined) {
		return [];
	}

	const patches = listPatches(plan);
	const firstWrites = patches.filter(patch => patches.find(({object}) => object === patch.object) === patch);
	const blockers = await Promise.all(
		firstWrites.map(async patch => {
			const write = await (patch.subject === 'object'
				? buildResourceDryRun(cluster, patch, signal)
				: buildRecordDryRun(cluster, patch, plan, signal));
			const result = write && (await dryRunWrite(write, signal));
			return result?.ok === true ? toBlockers(result.value, patch) : [];
		}),
	);
	return blockers.flat();
}
