/** Finds the pods that have read a Secret or ConfigMap which a rollback or an upgrade changes. */
import {listHookChanges} from '../../consequences/changes.ts';
import {isConfig, listOverwrittenKeys} from '../../consequences/config-data.ts';
import {isOverlappingPath} from '../../drift/server-diff.ts';
import {listConfigUses} from '../../graph/config.ts';
import {getNamespace, getPodTemplate, isPodReady, timeAt, getName} from '../../kubernetes/fields.ts';
import {getObjectList, getResourceStatus} from '../../kubernetes/object-fields.ts';
import {getLiveObjectName} from '../../kubernetes/resource-name.ts';
import {formatWorkload} from '../../kubernetes/workloads.ts';
import {joinWithAnd} from '../../shared/format.ts';
import {isMapping, type ApiObject, type Mapping} from '../../shared/json.ts';
import {resolveResources} from '../plan/context.ts';
import type {PodChanges} from '../plan/pod-steps.ts';
import type {PlannedObject} from '../plan/types.ts';
import type {ApplyFacts} from '../preflight/apply-facts.ts';

const changesField = ({fields}: PlannedObject, ...prefix: readonly string[]): boolean =>
	fields.some(({path, outcome}) => outcome === 'restored' && isOverlappingPath(prefix, path));

/** The kubelet refreshes mounted files, but not env or subPath mounts. */
export type ConfigReference = {readonly kind: string; readonly name: string; readonly isRefreshed: boolean};

export const findChangedConfig = (workload: ApiObject, objects: readonly PlannedObject[]): readonly ConfigReference[] =>
	objects
		.filter(({live}) => isMapping(live) && isConfig(live) && getNamespace(live) === getNamespace(workload))
		.flatMap(config => {
			const {kind, name} = getLiveObjectName(config.live);
			const isChanged = (...key: readonly string[]): boolean =>
				['data', 'binaryData'].some(field => changesField(config, field, ...key));
			return listConfigUses(getPodTemplate(workload), {kind, name})
				.filter(({keys}) => keys?.some(key => isChanged(key)) ?? isChanged())
				.map(({via}) => ({kind, name, isRefreshed: via === 'volume'}));
		});

/** Lists the Secrets and ConfigMaps that the workload reads only at startup, and that Helm changes as hooks. */
const findChangedHookConfig = (facts: ApplyFacts, workload: ApiObject): readonly string[] =>
	listHookChanges(facts.policy.noHooks.value ? [] : resolveResources(facts, facts.hooks), facts.related).flatMap(
		({before, after}) => {
			if (
				before === null ||
				after === null ||
				!isConfig(before) ||
				getNamespace(before) !== getNamespace(workload)
			) {
				return [];
			}

			const changed = listOverwrittenKeys(before, after);
			const isRead = listConfigUses(getPodTemplate(workload), getLiveObjectName(before)).some(
				({via, keys}) => via !== 'volume' && changed.some(key => keys?.includes(key) ?? true),
			);
			return isRead ? [formatWorkload(before)] : [];
		},
	);

export const keepStaleConfig = (workload: string, sources: string): Partial<PodChanges> => ({
	warnings: [`${workload} keeps the current values of ${sources} until its pods are replaced.`],
	skippedRestarts: [{workload, stale: 'configuration'}],
});

/** Such a pod never read the configuration that is being rolled back. */
export const predatesNextRevision = (pod: ApiObject, {history, to}: ApplyFacts): boolean => {
	const next = history.revisions.find(({revision}) => revision === to + 1);
	const deployedAt = Date.parse(next?.record.decoded?.release?.lastDeployed ?? '');
	// Container start times are rounded down to seconds.
	return (
		isPodReady(pod) &&
		getObjectList(getResourceStatus(pod), 'containerStatuses').every(
			status => (timeAt(status, 'state.running.startedAt') ?? Infinity) + 1000 <= deployedAt,
		)
	);
};

/** Plans no restart for configuration that a hook writes, because the pods could restart before the hook has run. */
export function planHookConfig(facts: ApplyFacts, workload: Mapping, pods: readonly Mapping[]): Partial<PodChanges> {
	const sources = findChangedHookConfig(facts, workload);
	return sources.length > 0 && pods.some(pod => !predatesNextRevision(pod, facts))
		? keepStaleConfig(formatWorkload(workload), joinWithAnd(sources))
		: {};
}

/** The resources whose changes must be live before the pods of a workload are replaced. */
export const listPodInputs = (workload: PlannedObject, objects: readonly PlannedObject[]): readonly PlannedObject[] => {
	const config = isMapping(workload.live) ? findChangedConfig(workload.live, objects) : [];
	return [
		workload,
		...objects.filter(object =>
			config.some(({kind, name}) => object.kind === kind && getName(object.live) === name),
		),
	];
};
