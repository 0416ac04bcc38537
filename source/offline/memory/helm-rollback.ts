import {deployRevision, type DeployRequest, type DeployResult, type HelmSimulation} from './helm-deploy.ts';
import {createReleaseRecords, setReleaseFields, type SimulatedRelease} from './helm-records.ts';

export type SimulatedRollbackRequest = DeployRequest & {
	/** The target revision. As in Helm, 0 means the previous revision. */
	readonly to: number;
};

/** Finds the latest and the target revision, or returns Helm's error message. */
const resolveRollbackRevisions = (
	history: readonly SimulatedRelease[],
	hasRecords: boolean,
	{name, to}: SimulatedRollbackRequest,
): {readonly last: SimulatedRelease; readonly target: SimulatedRelease} | {readonly error: string} => {
	if (to < 0) {
		return {error: 'invalid release revision'};
	}

	const last = history.at(-1);
	if (last === undefined) {
		return {error: hasRecords ? `no revision for release "${name}"` : 'release: not found'};
	}

	const targetRevision = to === 0 ? last.version - 1 : to;
	const target = history.find(({version}) => version === targetRevision);
	return target === undefined ? {error: `release has no ${targetRevision} version`} : {last, target};
};

/**
 * Simulates `helm rollback` (`pkg/action/rollback.go`). The new revision has the target's chart, values, manifest,
 * hooks, notes, custom labels and apply method.
 */
export const simulateRollback = async (
	request: SimulatedRollbackRequest,
	simulation: HelmSimulation,
	signal: AbortSignal,
): Promise<DeployResult> => {
	const {records, clock, major, minor} = simulation;
	const release = createReleaseRecords(records, clock, request, major);
	const prepared = resolveRollbackRevisions(release.history(), release.exist(), request);
	if ('error' in prepared) {
		return prepared;
	}

	const {last, target} = prepared;
	const now = new Date(clock.now()).toISOString();
	const json = setReleaseFields(target.release.json, {
		version: last.version + 1,
		'info.first_deployed': last.release.firstDeployed ?? now,
		'info.last_deployed': now,
		'info.description': request.description ?? `Rollback to ${target.version}`,
		'info.status': 'pending-rollback',
		...(major === 4 && minor >= 3 && {'info.rollback_revision': target.version}),
	});
	return deployRevision({operation: 'rollback', json, current: last, source: target}, request, simulation, signal);
};
