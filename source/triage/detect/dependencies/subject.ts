import {prefetchServices} from '../../resources/read-servers.ts';
import {isSameResource} from '../../facts/workloads.ts';
import type {Cause, Subject} from '../../causes/types.ts';
import type {Facts} from '../../types.ts';
import {dependsOnServer} from './clients.ts';
import {traceToConfig} from './config-files.ts';
import {traceToServer} from './servers.ts';
import {traceToVolume} from './volumes.ts';

const isExplained = ({resource}: Cause, causes: readonly Cause[]): boolean =>
	causes.some(({explains = []}) => explains.some(other => isSameResource(other, resource)));

/** Whether a server of this release is known to fail, other than by failing to reach this client. */
const isRelayed = (facts: Facts, client: Cause, causes: readonly Cause[]): boolean =>
	causes.some(other => dependsOnServer(facts, client, other) && !dependsOnServer(facts, other, client));

export const dependencies: Subject = {
	collect: prefetchServices,
	detectors: [],
	trace: (facts, causes) =>
		causes
			.filter(cause => cause.error?.isApplication && !isExplained(cause, causes))
			.flatMap(
				cause =>
					(isRelayed(facts, cause, causes) ? null : traceToServer(facts, cause)) ??
					traceToVolume(facts, cause) ??
					traceToConfig(facts, cause) ??
					[],
			),
	dependsOn: dependsOnServer,
};
