import {prefetchServices} from '../../resources/read-servers.ts';
import {isSameResource} from '../../facts/workloads.ts';
import type {Cause, Subject} from '../../causes/types.ts';
import {traceToConfig} from './config-files.ts';
import {dependsOnServer, traceToServer} from './servers.ts';
import {traceToVolume} from './volumes.ts';

const isExplained = ({resource}: Cause, causes: readonly Cause[]): boolean =>
	causes.some(({explains = []}) => explains.some(other => isSameResource(other, resource)));

export const dependencies: Subject = {
	collect: prefetchServices,
	detectors: [],
	trace: (facts, causes) =>
		causes
			.filter(cause => cause.error?.isApplication && !isExplained(cause, causes))
			.flatMap(
				cause =>
					traceToServer(facts, cause) ?? traceToVolume(facts, cause) ?? traceToConfig(facts, cause) ?? [],
			),
	dependsOn: dependsOnServer,
};
