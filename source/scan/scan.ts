import pLimit from 'p-limit';
import {runbookRules} from '../explain/catalog/runbook.ts';
import type {RuleId, Severity} from '../explain/types.ts';
import {applicationKind} from '../gitops/application.ts';
import {helmReleaseKind} from '../gitops/helm-release.ts';
import {compareStates, needsAttention, type StateName} from '../health/release-state.ts';
import {collectApplications} from '../health/releases/collect.ts';
import {listReadErrors} from '../health/releases/evaluate.ts';
import {listRowsWithoutRecords} from '../health/releases/rows.ts';
import {getApiGroup, type KindVersion} from '../kubernetes/resource-name.ts';
import type {Redactor} from '../redact/types.ts';
import {formatReleaseAddress} from '../release/address.ts';
import type {ReleaseRow} from '../release/history/types.ts';
import {listFlux} from '../session/helm-releases.ts';
import {listReleases} from '../session/list-releases.ts';
import type {ReadFailure} from '../session/read-errors.ts';
import type {Session} from '../session/types.ts';
import {mergeGenerators} from '../shared/concurrency.ts';
import {chainComparisons} from '../shared/format.ts';
import {drainSteps, forwardProgress, type AsyncTask, type ProgressStep} from '../shared/progress.ts';
import {fail, ok, type AppError, type Result} from '../shared/result.ts';
import {formatApiTimestamp} from '../shared/time.ts';
import {collectReleaseFacts} from '../triage/pipeline.ts';
import {triage} from '../triage/evaluate.ts';
import {severitiesDescending} from '../triage/link/rank.ts';
import {impactLevels, type Finding, type Impact, type Triage} from '../triage/types.ts';
import {findApiRemovals} from './api-removals.ts';
import {formatReleaseName, visitReleases} from './shared-reads.ts';

export type ScanFinding = Pick<ReleaseRow, 'namespace' | 'name' | 'revision'> &
	Pick<Finding, 'severity' | 'confidence' | 'title' | 'upstream'> & {
		readonly context: string | null;
		readonly rule: RuleId;
		readonly impact: Impact['level'];
		readonly cause: string | null;
	};

export type ScanState = Pick<ReleaseRow, 'namespace' | 'name'> & {
	/** Set if it is an application, not a release. */
	readonly manager?: 'Argo CD';
	readonly state: StateName;
	/** The state's short label. */
	readonly problem: string;
	/** The change that is blamed for it, unless that is only a guess. */
	readonly change: string | null;
	/** When the failure or the lock began, in RFC 3339. */
	readonly since: string | null;
};

/** Its text is already redacted, because each cluster has its own redactor. */
export type ClusterScan = {
	readonly context: string | null;
	/** The number of releases that were triaged. */
	readonly releases: number;
	/** The same for Argo CD applications. */
	readonly applications: number;
	/** The cluster's time in RFC 3339, or null if it is not known. */
	readonly time: string | null;
	/** One for each triaged release, worst first. */
	readonly states: readonly ScanState[];
	readonly findings: readonly ScanFinding[];
	readonly notChecked: ReadonlyArray<ReadFailure & {readonly releases: readonly string[]}>;
	/** Why the cluster, or some of its releases, could not be scanned. */
	readonly errors: ReadonlyArray<AppError & {readonly releases: readonly string[]}>;
};

export type RuleGroup = {
	readonly rule: RuleId;
	readonly title: string;
	readonly severity: Severity;
	readonly findings: readonly ScanFinding[];
};

/** `kubeMinor` is the minor version of a planned cluster upgrade. */
export type ScanOptions = {readonly kubeMinor: number | null; readonly sampleLogs?: boolean};

type ScanTarget = Pick<ReleaseRow, 'namespace' | 'name' | 'driver' | 'standIn'>;

const maxConcurrentClusters = 4;

/** Searches a release for secrets only once something is to be redacted. A healthy release prints nothing. */
function deferLearning(redactor: Redactor): Redactor {
	const pending: Array<() => void> = [];
	const flush = (): Redactor => {
		for (const learn of pending.splice(0)) {
			learn();
		}

		return redactor;
	};

	return {
		...redactor,
		learnRelease(release) {
			pending.push(redactor.learnRelease.bind(null, release));
		},
		learnJson(value) {
			pending.push(redactor.learnJson.bind(null, value));
		},
		text: text => flush().text(text),
		yaml: text => flush().yaml(text),
		json: (value, path) => flush().json(value, path),
		fingerprint: value => flush().fingerprint(value),
	};
}

function summarizeState({state, lock, evidence}: Triage, {text}: Redactor): Omit<ScanState, 'namespace' | 'name'> {
	const summary = {state: state.name, problem: state.problem};
	if (!needsAttention(state.name)) {
		return {...summary, change: null, since: null};
	}

	const failedAt = evidence.timeline.find(({source}) => source === 'failure')?.time ?? null;
	const blamed = evidence.timeline
		.flatMap(({changes}) => changes)
		.find(({isBlamed, confidence}) => isBlamed && confidence !== 'cannot-tell');
	// A lock is not the fault of the change that its revision made.
	const isLocked = state.name === 'blocked' && lock !== null && lock.verdict !== 'none';
	const source = blamed?.release === undefined ? '' : `${formatReleaseAddress(blamed.release)} `;
	return {
		...summary,
		change: blamed === undefined || isLocked ? null : text(source + blamed.description),
		since: isLocked ? lock.since : formatApiTimestamp(failedAt),
	};
}

async function scanRelease(
	session: Session,
	{namespace, name, driver, standIn}: ScanTarget,
	{kubeMinor, sampleLogs = false}: ScanOptions,
	signal: AbortSignal,
): Promise<Result<{state: ScanState; findings: readonly ScanFinding[]; unknown: readonly ReadFailure[]}>> {
	const read = await drainSteps(
		collectReleaseFacts({...session, driver}, {namespace, name, standIn, live: true, sampleLogs}, signal),
	);
	if (!read.ok) {
		return read;
	}

	const {facts} = read.value;
	const result = triage(facts);
	const {findings, unknown} = result;
	const {text} = session.redactor;
	// A substring keeps its whole manifest in memory, and a copy does not.
	return ok(
		structuredClone({
			state: {
				namespace,
				name,
				...(standIn && {manager: 'Argo CD' as const}),
				...summarizeState(result, session.redactor),
			},
			findings: [...findings, ...(kubeMinor === null || standIn ? [] : findApiRemovals(facts, kubeMinor))].map(
				finding => ({
					context: session.location.context,
					namespace,
					name,
					revision: facts.release.revision,
					rule: finding.row,
					severity: finding.severity,
					confidence: finding.confidence,
					impact: finding.impact.level,
					cause: finding.cause?.code ?? null,
					title: text(finding.title),
					...(finding.upstream && {upstream: finding.upstream}),
				}),
			),
			unknown: unknown.map(({what, verb}) => ({what: text(what), verb})),
		}),
	);
}

/** Reports a problem that many releases share only once. */
const mergeReleases = <T>(
	items: ReadonlyArray<readonly [ScanTarget, T]>,
	getKey: (item: T) => string,
): Array<T & {releases: string[]}> =>
	[...Map.groupBy(items, ([, item]) => getKey(item)).values()].map(group => ({
		...group[0]![1],
		releases: [...new Set(group.map(([release]) => formatReleaseName(release)))],
	}));

/** A cluster without Flux or Argo CD also denies the list, so discovery decides. */
async function listGitOpsErrors(
	{cluster}: Session,
	type: KindVersion,
	problem: AppError | null,
	signal: AbortSignal,
): Promise<readonly AppError[]> {
	if (problem === null || problem.code === 'not-found') {
		return [];
	}

	const discovery = await cluster?.discover(signal);
	return discovery?.ok === true &&
		discovery.value.kinds.some(
			({kind, apiVersion}) => kind === type.kind && getApiGroup(apiVersion) === getApiGroup(type.apiVersion),
		)
		? [problem]
		: [];
}

/** Triages every release that the session can list. Fails only if the list fails or the scan is interrupted. */
export async function* scanCluster(
	session: Session,
	options: ScanOptions,
	signal: AbortSignal,
): AsyncTask<ClusterScan> {
	const {context, namespace, allNamespaces} = session.location;
	const scope = allNamespaces ? null : namespace;
	const listGitOps = async (where: string | null) =>
		Promise.all([listFlux(session, where, signal), collectApplications(session, where, signal)]);
	const gitOpsListing = listGitOps(scope);
	const listed = yield* forwardProgress(listReleases(session, {namespace: scope, check: false}, signal));
	if (!listed.ok) {
		return listed;
	}

	const {rows, listing} = listed.value;
	const wide = await gitOpsListing;
	const {narrowedTo} = listing;
	const [flux, {applications, workloads}] = narrowedTo === null ? wide : await listGitOps(narrowedTo);
	const releases: readonly ScanTarget[] = [...rows, ...listRowsWithoutRecords(rows, flux, applications.items)];
	const readErrors = [
		...listing.readErrors,
		...(await listGitOpsErrors(session, helmReleaseKind, flux.problem, signal)),
		...(await listGitOpsErrors(session, applicationKind, applications.problem, signal)),
		...listReadErrors(workloads)
			.slice(0, 1)
			.map(({message}) => ({message: `workloads without a release: ${message}`})),
	];
	const results = yield* visitReleases(
		session,
		{releases, listing, label: `scanning ${context ?? 'releases'}`},
		async (shared, row) => scanRelease({...shared, redactor: deferLearning(shared.redactor)}, row, options, signal),
		signal,
	);
	if (signal.aborted) {
		return fail('interrupted', 'The scan was interrupted.');
	}

	const {text} = session.redactor;
	const scanned = results.flatMap(([row, result]) => (result.ok ? [{row, ...result.value}] : []));
	return ok({
		context,
		releases: scanned.filter(({row}) => row.standIn === undefined).length,
		applications: scanned.filter(({row}) => row.standIn !== undefined).length,
		time: listing.serverTimeIsFloor ? null : formatApiTimestamp(listing.serverTime),
		states: scanned.map(({state}) => state).toSorted((a, b) => compareStates(a.state, b.state)),
		findings: scanned.flatMap(({findings}) => findings),
		notChecked: [
			...readErrors.map(({message}) => ({what: text(message), verb: null, releases: []})),
			...mergeReleases(
				scanned.flatMap(({row, unknown}) => unknown.map(item => [row, item] as const)),
				({what, verb}) => verb ?? what,
			),
		],
		errors: mergeReleases(
			results.flatMap(([row, result]) =>
				result.ok ? [] : [[row, {...result.problem, message: text(result.problem.message)}] as const],
			),
			({message}) => message,
		),
	});
}

/** Scans a few clusters at a time. A cluster that fails is reported with its error, and the others continue. */
export async function* scanContexts(
	contexts: readonly string[],
	open: (context: string) => Promise<Result<Session>>,
	options: ScanOptions,
	signal: AbortSignal,
): AsyncTask<readonly ClusterScan[]> {
	const scans: ClusterScan[] = [];
	const queue = contexts.entries();
	// A credential plugin may prompt, so logins run one at a time.
	const login = pLimit(1);
	async function* work(): AsyncGenerator<ProgressStep, void, void> {
		for (const [index, context] of queue) {
			if (signal.aborted) {
				return;
			}

			const session = await login(open, context);
			const scan = session.ok ? yield* forwardProgress(scanCluster(session.value, options, signal)) : session;
			scans[index] = scan.ok
				? scan.value
				: {
						context,
						releases: 0,
						applications: 0,
						time: null,
						states: [],
						findings: [],
						notChecked: [],
						errors: [{...scan.problem, releases: []}],
					};
		}
	}

	for await (const {step} of mergeGenerators(Array.from({length: maxConcurrentClusters}, work))) {
		if (!step.done) {
			yield step.value;
		}
	}

	return signal.aborted ? fail('interrupted', 'The scan was interrupted.') : ok(scans);
}

/** Orders rules, and the findings of each, by severity and then by impact. */
export function groupByRule(scans: readonly ClusterScan[]): readonly RuleGroup[] {
	const sorted = scans
		.flatMap(({findings}) => findings)
		.toSorted((a, b) =>
			chainComparisons(
				severitiesDescending.indexOf(a.severity) - severitiesDescending.indexOf(b.severity),
				impactLevels.indexOf(a.impact) - impactLevels.indexOf(b.impact),
			),
		);
	return [...Map.groupBy(sorted, ({rule}) => rule)].map(([rule, findings]) => ({
		rule,
		title: runbookRules.find(({id}) => id === rule)?.title ?? rule,
		severity: findings[0]!.severity,
		findings,
	}));
}
