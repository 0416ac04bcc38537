/** Simulates `helm upgrade`. There is no template engine, so only what the real Helm rendered can be deployed. */
import {Buffer} from 'node:buffer';
import type {HelmInputs} from '../../helm/types.ts';
import {isUninstallStatus} from '../../release/history/status.ts';
import {isJsonEqual, isList, isMapping, type Mapping} from '../../shared/json.ts';
import {fail, ok, type Result} from '../../shared/result.ts';
import {
	deployRevision,
	listManifestObjects,
	type DeployRequest,
	type DeployResult,
	type HelmSimulation,
} from './helm-deploy.ts';
import {createReleaseRecords, setReleaseFields, type ReleaseName, type SimulatedRelease} from './helm-records.ts';
import {removeFieldAtPath} from './merge.ts';

const hasChart = ({release}: SimulatedRelease, {chart}: HelmInputs): boolean => {
	const metadata = Buffer.from(chart['Chart.yaml'] ?? '', 'base64').toString();
	return /(?:^version|"version"): ?["']?([\w.+-]+)/mu.exec(metadata)?.[1] === release.chart.version;
};

/** Returns the JSON of the next revision, from a stored revision or a recorded render with the same inputs. */
export const replayRender = (
	target: ReleaseName,
	inputs: HelmInputs,
	{records, clock, major, renders}: HelmSimulation,
): Result<string> => {
	const history = createReleaseRecords(records, clock, target, major).history();
	const revisions = history.filter(revision => hasChart(revision, inputs));
	const recorded = renders.filter(
		({namespace, name, revision}) =>
			namespace === target.namespace &&
			name === target.name &&
			revisions.some(({version}) => version === revision),
	);
	const render = recorded.find(({config}) => isJsonEqual(config, inputs.values));
	const base = revisions.findLast(({version, release}) =>
		render === undefined ? isJsonEqual(release.config, inputs.values) : version === render.revision,
	);
	if (base === undefined) {
		const choices = ['unchanged values', ...recorded.map(({flags}) => flags)].join(', or with ');
		return fail(
			'usage',
			`The demo replays recorded renders and has none for ${target.name} with this chart and these values.`,
			`Upgrade with ${choices}. On a real cluster, Helm renders any values.`,
		);
	}

	const body = removeFieldAtPath(JSON.parse(base.release.json) as Mapping, ['info', 'rollback_revision']) as Mapping;
	const hooks = render?.hooks ?? body['hooks'] ?? [];
	return ok(
		setReleaseFields(JSON.stringify(body), {
			version: history.at(-1)!.version + 1,
			chart: (JSON.parse(revisions.at(-1)!.release.json) as Mapping)['chart'] ?? null,
			config: inputs.values,
			manifest: render?.manifest ?? base.release.manifest,
			hooks: isList(hooks) ? hooks.filter(isMapping).map(hook => ({...hook, last_run: {phase: ''}})) : [],
			'info.last_deployed': new Date(clock.now()).toISOString(),
			'info.status': 'pending-upgrade',
			'info.description': 'Preparing upgrade',
		}),
	);
};

export const simulateUpgrade = async (
	request: DeployRequest,
	inputs: HelmInputs,
	simulation: HelmSimulation,
	signal: AbortSignal,
): Promise<DeployResult> => {
	const release = createReleaseRecords(simulation.records, simulation.clock, request, simulation.major);
	const history = release.history();
	const last = history.at(-1);
	if (last === undefined || isUninstallStatus(last.release.status)) {
		return {error: `"${request.name}" has no deployed releases`};
	}

	if (last.release.status?.startsWith('pending-') === true) {
		return {error: 'another operation (install/upgrade/rollback) is in progress'};
	}

	const rendered = replayRender(request, inputs, simulation);
	if (!rendered.ok) {
		return {error: rendered.problem.message};
	}

	const current = history.findLast(({release: {status}}) => status === 'deployed') ?? last;
	return deployRevision(
		{operation: 'upgrade', json: rendered.value, current, source: last},
		request,
		simulation,
		signal,
	);
};

/** Makes the final writes of a waiting `helm upgrade` once its workloads are ready. Returns whether it has ended. */
export const finishRunningUpgrade = (
	target: ReleaseName & {readonly revision: number},
	{records, clock, major, kinds, controllers}: HelmSimulation,
): boolean => {
	const release = createReleaseRecords(records, clock, target, major);
	const last = release.history().at(-1);
	if (last?.version !== target.revision || last.release.status !== 'pending-upgrade') {
		return true;
	}

	if (!listManifestObjects(last, kinds).every(object => controllers?.isReady(object) === true)) {
		return false;
	}

	release.supersedeDeployed();
	release.update(
		setReleaseFields(last.release.json, {'info.status': 'deployed', 'info.description': 'Upgrade complete'}),
		last.object.labels,
	);
	return true;
};
