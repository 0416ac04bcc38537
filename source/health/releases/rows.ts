/** Joins release records, workload health, Flux HelmReleases and Argo CD applications into the rows of the release list. */
import {findApplicationProblem, formatApplicationStatus} from '../../gitops/application.ts';
import {summarizeFluxProblem, type HelmRelease} from '../../gitops/helm-release.ts';
import {findSeparateTargetNamespace} from '../../release/history/identity.ts';
import type {ReleaseRow, ReleaseSummary} from '../../release/history/types.ts';
import {isWrittenByFlux} from '../../release/record/flux-origin.ts';
import type {FluxListing} from '../../session/helm-releases.ts';
import type {AppError} from '../../shared/result.ts';
import {formatApiTimestamp} from '../../shared/time.ts';
import {getApplicationKey, type ListedApplication} from './applications.ts';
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
	readonly application?: ListedApplication;
};

/** Only the latest record reveals a deleted workload, but reading it costs one request for each release. */
export const maxReleasesToCheck = 50;

export const hasRecords = <Row extends ReleaseSummary>(row: Row): row is Row & ReleaseRow => row.newest !== null;

const getRecordsKey = ({storageNamespace, releaseName}: HelmRelease): string => `${storageNamespace}/${releaseName}`;

const createRowWithoutRecords = (
	{namespace, name}: Pick<ReleaseRow, 'namespace' | 'name'>,
	changedAt: number | null,
): RowWithHealth => ({
	namespace,
	name,
	driver: 'secret',
	revision: null,
	status: null,
	updated: formatApiTimestamp(changedAt),
	created: formatApiTimestamp(changedAt),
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
});

/** Returns a row for each HelmRelease that has no records, or keeps them outside the listed namespace. */
function listFluxOnlyRows(rows: readonly ReleaseSummary[], flux: FluxListing | undefined): readonly RowWithHealth[] {
	if (flux === undefined || flux.helmReleases.length === 0) {
		return [];
	}

	const listed = new Set(rows.map(({namespace, name}) => `${namespace}/${name}`));
	return flux.helmReleases
		.filter(helmRelease => helmRelease.isRemote || !listed.has(getRecordsKey(helmRelease)))
		.map(helmRelease => ({
			...createRowWithoutRecords(helmRelease, helmRelease.changedAt),
			...helmRelease.latest,
			helmRelease,
		}));
}

/** An application that took over a listed release gets a row only to report an error of its own. */
function listApplicationRows(
	rows: readonly ReleaseSummary[],
	applications: readonly ListedApplication[],
): readonly RowWithHealth[] {
	if (applications.length === 0) {
		return [];
	}

	const listed = new Set(rows.map(({namespace, name}) => `${namespace}/${name}`));
	const isCovered = ({workloads, status}: ListedApplication): boolean =>
		workloads.length > 0 &&
		workloads.every(({release}) => listed.has(release ?? '')) &&
		status?.errors[0] === undefined;
	return applications
		.filter(application => !isCovered(application))
		.map(application => ({
			...createRowWithoutRecords(application, application.status?.syncedAt ?? null),
			standIn: {type: 'application'},
			application,
		}));
}

export const listRowsWithoutRecords = (
	rows: readonly ReleaseSummary[],
	flux: FluxListing | undefined,
	applications: readonly ListedApplication[] = [],
): readonly RowWithHealth[] => [...listFluxOnlyRows(rows, flux), ...listApplicationRows(rows, applications)];

function getApplicationStatus(index: HealthIndex | undefined, {namespace, name, status}: ListedApplication): RowStatus {
	const fallback = status?.isInCluster === true ? index?.fallback : undefined;
	return {
		health: index?.releases.get(getApplicationKey(namespace, name)) ?? fallback ?? unknownHealth,
		gitOpsProblem: status === null ? undefined : findApplicationProblem(status),
	};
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

type RowStatus = Pick<RowWithHealth, 'health' | 'helmRelease' | 'gitOpsProblem'>;

/** Returns a function that looks up the live state of a row. */
export function createStatusLookup(
	status: ListStatus | null,
	now: number,
): (row: ReleaseSummary & Partial<RowWithHealth>) => RowStatus {
	const byRecords = new Map(
		status?.flux?.helmReleases.filter(({isRemote}) => !isRemote).map(item => [getRecordsKey(item), item]),
	);
	return row => {
		if (row.application !== undefined) {
			return getApplicationStatus(status?.index, row.application);
		}

		const helmRelease = row.newest === null ? row.helmRelease : byRecords.get(`${row.namespace}/${row.name}`);
		return {
			health: status === null ? unknownHealth : findHealth(status, row, helmRelease),
			helmRelease,
			gitOpsProblem: (helmRelease && summarizeFluxProblem(helmRelease, now)) ?? undefined,
		};
	};
}

/** What a row says about Flux or Argo CD. Empty if there is nothing to say. */
export function describeGitOpsStatus({helmRelease, application, gitOpsProblem, namespace}: RowWithHealth): string {
	if (application !== undefined) {
		return application.status?.errors[0] ?? formatApplicationStatus(application.status);
	}

	if (helmRelease === undefined || gitOpsProblem !== undefined) {
		return gitOpsProblem ?? '';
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

/** A cluster without Flux or Argo CD also denies the request, so a denial counts only with a sign of that tool. */
export function listGitOpsReadErrors(
	{flux, index: {applications}}: ListStatus,
	rows: readonly ReleaseSummary[],
): readonly AppError[] {
	const report = (problem: AppError | null, isUsed: () => boolean): readonly AppError[] =>
		problem === null || problem.code === 'not-found' || (problem.code === 'forbidden' && !isUsed())
			? []
			: [problem];
	return [
		...report(flux?.problem ?? null, () =>
			rows.some(({newest}) => newest !== null && isWrittenByFlux(newest.object)),
		),
		...report(applications.problem, () => applications.items.length > 0),
	];
}
