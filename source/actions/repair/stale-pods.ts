/** Finds the pods that keep an edited Secret or ConfigMap after it is reverted. */
import {isConfig} from '../../consequences/config-data.ts';
import {listConfigUses} from '../../graph/config.ts';
import {getContainerStatuses, getNamespace, timeAt} from '../../kubernetes/fields.ts';
import {getLiveObjectName} from '../../kubernetes/resource-name.ts';
import {isMapping, type ApiObject} from '../../shared/json.ts';
import {parseTimestamp} from '../../shared/time.ts';
import {formatResource} from '../../triage/queries.ts';
import type {Facts} from '../../triage/types.ts';
import type {PlannedField, PlannedObject, SkippedRestart} from '../plan/types.ts';
import {getPodUid, listActivePods, listLongRunning} from '../recovery/uptime.ts';

/** A removed key has no time of its own. A field manager has only the time of its last edit. */
function mayHaveRead(pod: ApiObject, {owner}: PlannedField): boolean {
	const editedAt = owner?.isGuess === true ? null : parseTimestamp(owner?.time ?? null);
	return getContainerStatuses(pod).some(
		status => (timeAt(status, 'state.running.startedAt') ?? -Infinity) >= (editedAt ?? 0),
	);
}

/** The kubelet refreshes mounted files, but not env or subPath mounts. */
function keepsEdit(pod: ApiObject, {live, fields}: PlannedObject): boolean {
	if (!isMapping(live) || !isConfig(live) || getNamespace(live) !== getNamespace(pod)) {
		return false;
	}

	const uses = listConfigUses(pod, getLiveObjectName(live)).filter(({via}) => via !== 'volume');
	return fields.some(field => {
		const [section, key] = field.path;
		const isUsed = uses.some(({keys}) => typeof key !== 'string' || (keys?.includes(key) ?? true));
		return section !== 'metadata' && isUsed && mayHaveRead(pod, field);
	});
}

export const findStalePods = (facts: Facts, reverted: readonly PlannedObject[]): readonly SkippedRestart[] =>
	listLongRunning(facts).flatMap(workload => {
		const podUids = listActivePods(workload)
			.filter(pod => reverted.some(object => keepsEdit(pod, object)))
			.map(pod => getPodUid(pod));
		const staleUntil = facts.now ?? Number.MAX_SAFE_INTEGER;
		return podUids.length === 0
			? []
			: [{workload: formatResource(workload), stale: 'configuration', podUids, staleUntil}];
	});
