import {inspectHealth} from '../health/collect.ts';
import type {Hook, Release} from '../helm/types.ts';
import {listKnownKinds} from '../manifest/address.ts';
import {resolveManifestObjects, type ManifestObject} from '../manifest/objects.ts';
import type {ManifestDocument} from '../manifest/types.ts';
import {readChartObject} from '../release/record/chart-files.ts';
import type {CachedSession} from '../session/types.ts';
import {getObjectField} from '../shared/json.ts';
import {drainSteps} from '../shared/progress.ts';
import {buildSequence} from './build.ts';
import {evaluateSequence, getOperation, type LiveRelease, type Observation} from './evaluate.ts';
import type {ChartTree, SequenceReport} from './types.ts';

const readStoredChart = (release: Release): ChartTree => ({
	metadata: getObjectField(readChartObject(release), 'metadata'),
	subcharts: null,
});

const observeHooks = async (
	session: CachedSession,
	hooks: readonly ManifestObject[],
	signal: AbortSignal,
): Promise<ReadonlyArray<readonly [string, Observation]>> => {
	const results = (await session.cluster?.read(hooks, signal)) ?? [];
	const existing = results.flatMap((result, index) =>
		result.ok && result.value.found === 'here' ? [{...hooks[index]!, live: result.value.value}] : [],
	);
	const inspection = await drainSteps(inspectHealth(session, existing, signal));
	return existing.map(({address, live}) => [
		address,
		{live, health: inspection.ok ? (inspection.value.health.get(address) ?? null) : null, isOutdated: false},
	]);
};

type SequenceQuery = Pick<LiveRelease, 'release' | 'observations'> & {
	readonly namespace: string;
	readonly reverse: boolean;
};

/** Orders a stored revision and evaluates it. The caller has observed its resources; hooks are read here. */
export const readSequence = async (
	session: CachedSession,
	{release, namespace, observations, reverse}: SequenceQuery,
	signal: AbortSignal,
): Promise<SequenceReport> => {
	const discovery = await session.cluster?.discover(signal);
	const served = discovery?.ok ? discovery.value.kinds : null;
	const documents = await session.documents(release.manifest, signal);
	const hooks = new Map<ManifestDocument, Hook>();
	for (const hook of release.hooks) {
		for (const document of await session.documents(hook.manifest, signal)) {
			hooks.set(document, hook);
		}
	}

	const sequence = buildSequence({
		documents,
		hooks,
		file: 'manifest',
		namespace,
		served,
		chart: readStoredChart(release),
		sequenced: release.sequenced,
		operation: reverse ? 'delete' : getOperation(release),
		helmMajor: release.applyMethod === null ? 3 : 4,
	});
	const hookObjects = resolveManifestObjects([...hooks.keys()], namespace, listKnownKinds(documents, served));
	return evaluateSequence(sequence, {
		release,
		observations: new Map([...observations, ...(await observeHooks(session, hookObjects, signal))]),
		redact: live => session.redactor.json(live),
	});
};
