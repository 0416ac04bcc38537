/** Joins release records, workload health and Flux HelmReleases into the rows of the release list. */
import {summarizeFluxProblem, type HelmRelease} from '../../gitops/helm-release.ts';
import {findSeparateTargetNamespace} from '../../release/history/identity.ts';
import type {ReleaseRow, ReleaseSummary} from '../../release/history/types.ts';
import {isWrittenByFlux} from '../../release/record/flux-origin.ts';
import type {FluxListing} from '../../session/helm-releases.ts';
import type {AppError} from '../../shared/result.ts';
import {formatApiTimestamp} from '../../shared/time.ts';
import {getReleaseHealth, unknownHealth, type HealthIndex, type ReleaseHealth} from './evaluate.ts';

export type ListStatus = {
	readonly index: HealthIndex;
	/** Where workloads were read. Null or absent for all namespaces. */
	readonly workloadNamespace?: string | null;
	readonly flux?: FluxListing;
};

export type RowWithHealth = ReleaseSummary & {
	readonly health: ReleaseHealth;
	readonly helmRelease?: HelmRelease | undefined;
};

/** Only the latest record reveals a deleted workload, but reading it costs one request for each release. */
export const maxReleasesToCheck = 50;

export const hasRecords = <Row extends ReleaseSummary>(row: Row): row is Row & ReleaseRow => row.newest !== null;

const getRecordsKey = ({storageNamespace, releaseName}: HelmRelease): string => `${storageNamespace}/${releaseName}`;

/** Returns a row for each HelmRelease that has no records, or keeps them outside the listed namespace. */
export function listFluxOnlyRows(
	rows: readonly ReleaseSummary[],
	flux: FluxListing | undefined,
): readonly RowWithHealth[] {
	if (flux === undefined || flux.helmReleases.length === 0) {
		return [];
	}

	const listed = new Set(rows.map(({namespace, name}) => `${namespace}/${name}`));
	return flux.helmReleases
		.filter(helmRelease => helmRelease.isRemote || !listed.has(getRecordsKey(helmRelease)))
		.map(helmRelease => ({
			namespace: helmRelease.namespace,
			name: helmRelease.name,
			driver: 'secret',
			...helmRelease.latest,
			updated: formatApiTimestamp(helmRelease.changedAt),
			created: formatApiTimestamp(helmRelease.changedAt),
			source: 'label',
			writer: null,
			revisions: 0,
			chart: null,
			chartVersion: null,
			appVersion: null,
			description: null,
			errors: [],
			lastGood: null,
			newest: null,
			objects: [],
			health: unknownHealth,
			helmRelease,
		}));
}

function findHealth(
	{index, workloadNamespace = null, flux}: ListStatus,
	row: ReleaseSummary,
	helmRelease: HelmRelease | undefined,
): ReleaseHealth {
	const target = (row.newest && findSeparateTargetNamespace(row.newest)) ?? helmRelease?.targetNamespace;
	if (target === undefined) {
		const health = getReleaseHealth(index, row);
		const mayRunElsewhere = flux?.problem && row.newest?.decoded === null && isWrittenByFlux(row.newest.object);
		return health.status === 'none' && mayRunElsewhere ? unknownHealth : health;
	}

	return helmRelease?.isRemote === true || ![null, target].includes(workloadNamespace)
		? unknownHealth
		: getReleaseHealth(index, {...row, namespace: target, name: helmRelease?.releaseName ?? row.name});
}

type RowStatus = Pick<RowWithHealth, 'health' | 'helmRelease' | 'fluxProblem'>;

/** Returns a function that looks up the live state of a row. */
export function createStatusLookup(
	status: ListStatus | null,
	now: number,
): (row: ReleaseSummary & Partial<RowStatus>) => RowStatus {
	const byRecords = new Map(
		status?.flux?.helmReleases.filter(({isRemote}) => !isRemote).map(item => [getRecordsKey(item), item]),
	);
	return row => {
		const helmRelease = row.newest === null ? row.helmRelease : byRecords.get(`${row.namespace}/${row.name}`);
		return {
			health: status === null ? unknownHealth : findHealth(status, row, helmRelease),
			helmRelease,
			fluxProblem: (helmRelease && summarizeFluxProblem(helmRelease, now)) ?? undefined,
		};
	};
}

/** What a row says about Flux. Empty if there is nothing to say. */
export function describeFluxStatus({helmRelease, fluxProblem, namespace}: RowWithHealth): string {
	if (helmRelease === undefined || fluxProblem !== undefined) {
		return fluxProblem ?? '';
	}

	const {state, isRemote, targetNamespace} = helmRelease;
	if (state !== 'ready') {
		return state === 'suspended' ? 'Flux suspended' : 'waiting for Flux';
	}

	if (isRemote) {
		return 'runs in another cluster';
	}

	return targetNamespace === namespace ? '' : `runs in ${targetNamespace}`;
}

/** A cluster without Flux also denies the request, so a denial counts only if Flux wrote one of the records. */
export function listFluxReadErrors(
	flux: FluxListing | undefined,
	rows: readonly ReleaseSummary[],
): readonly AppError[] {
	const problem = flux?.problem ?? null;
	return problem === null ||
		problem.code === 'not-found' ||
		(problem.code === 'forbidden' && !rows.some(({newest}) => newest !== null && isWrittenByFlux(newest.object)))
		? []
		: [problem];
}
