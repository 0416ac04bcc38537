import {prefetchServices} from '../../resources/read-servers.ts';
import {isSameResource, getWorkloads} from '../../facts/workloads.ts';
import type {Cause, Subject, ChangeSearch} from '../../causes/types.ts';
import type {Facts} from '../../types.ts';
import {traceToDnsPolicy, detectMistypedAddress} from './addresses.ts';
import {dependsOnServer} from './clients.ts';
import {traceToConfig} from './config-files.ts';
import {traceToProducer} from './producers.ts';
import {traceToServer} from './servers.ts';
import {traceToChange} from './changes.ts';
import {traceToAdmission, traceToPolicy, traceToUnreadWrite} from './surroundings.ts';
import {traceToVolume} from './volumes.ts';

const isExplained = ({resource}: Cause, causes: readonly Cause[]): boolean =>
	causes.some(({explains = []}) => explains.some(other => isSameResource(other, resource)));

/** Whether a server of this release is known to fail, other than by failing to reach this client. */
const isRelayed = (facts: Facts, client: Cause, causes: readonly Cause[]): boolean =>
	causes.some(other => dependsOnServer(facts, client, other) && !dependsOnServer(facts, other, client));

function traceFailure(facts: Facts, cause: Cause, causes: readonly Cause[], search: ChangeSearch): Cause | null {
	if (!cause.error?.isApplication) {
		return traceToProducer(facts, cause);
	}

	// A client that only relays the failure of its server has no deeper cause on the way there.
	const isOwnFailure = !isRelayed(facts, cause, causes);
	return (
		traceToAdmission(facts, cause) ??
		(isOwnFailure ? traceToServer(facts, cause, search) : null) ??
		(isOwnFailure ? traceToUnreadWrite(facts, cause, search) : null) ??
		traceToVolume(facts, cause, search) ??
		traceToConfig(facts, cause, search) ??
		traceToDnsPolicy(facts, cause, search) ??
		(isOwnFailure ? (traceToPolicy(facts, cause, search) ?? traceToChange(facts, cause, search)) : null)
	);
}

export const dependencies: Subject = {
	collect: prefetchServices,
	detectors: [],
	trace: (facts, causes, search) => [
		...causes
			.filter(cause => !isExplained(cause, causes))
			.flatMap(cause => traceFailure(facts, cause, causes, search) ?? []),
		...getWorkloads(facts)
			.filter(
				workload =>
					!causes.some(({resource, impact}) => impact.level !== 'info' && isSameResource(resource, workload)),
			)
			.flatMap(workload => detectMistypedAddress(facts, workload) ?? []),
	],
	dependsOn: dependsOnServer,
};
