/** Builds uninstall facts for a healthy cluster with Helm 4.3.1, one hour after the first release record. */
import type {RemainingResource} from '../../../source/actions/execute/helm-outcome.ts';
import {buildUninstallPlan} from '../../../source/actions/uninstall/plan.ts';
import {
	getReleaseToUninstall,
	type UninstallFacts,
	type UninstallOutcome,
	type UninstallPlan,
} from '../../../source/actions/uninstall/types.ts';
import {emptyReleasePolicies, type PolicyFlags} from '../../../source/config/policy.ts';
import {defaultProtection} from '../../../source/config/protected.ts';
import {resolvePolicy} from '../../../source/config/resolve-policy.ts';
import {splitManifest} from '../../../source/manifest/split.ts';
import {evaluateLock} from '../../../source/release/history/lock.ts';
import type {History} from '../../../source/release/history/types.ts';
import {toKnown} from '../../../source/shared/result.ts';
import {firstDeployedMs, kinds} from '../plan/release.ts';

export const helm3 = {path: 'helm', version: 'v3.22.0', major: 3, minor: 22, supported: true} as const;

const helm4 = {path: 'helm', version: 'v4.3.1', major: 4, minor: 3, supported: true} as const;

/** Resolves the uninstall policy from flags, without a config file. */
export const buildUninstallPolicy = (flags: PolicyFlags): UninstallFacts['policy'] =>
	resolvePolicy(
		'uninstall',
		{context: 'kind', namespace: 'shop', name: 'web', isOwned: false},
		emptyReleasePolicies,
		flags,
	);

export const servedKinds = [
	...kinds,
	{apiVersion: 'apps/v1', kind: 'StatefulSet', namespaced: true},
	{apiVersion: 'example.test/v1', kind: 'Widget', namespaced: true},
];

export type UninstallFactOverrides = Partial<Omit<UninstallFacts, 'history' | 'documents' | 'hooks'>>;

export const buildUninstallFacts = (history: History, changes: UninstallFactOverrides = {}): UninstallFacts => {
	const now = firstDeployedMs + 3_600_000;
	const clientDead = changes.clientDead ?? null;
	const release = getReleaseToUninstall({history});
	return {
		release: history.release,
		history,
		lock: evaluateLock(history, {now, nowIsFloor: false, staleAfter: 900, clientDead}),
		clientDead,
		now,
		staleAfter: 900,
		owners: [],
		helm: helm4,
		helmProblem: null,
		cluster: {context: 'kind', server: 'https://127.0.0.1:6443', namespace: 'shop', uid: 'cluster-uid'},
		helmFlags: [],
		served: toKnown({kinds: servedKinds, unavailableGroups: []}),
		documents: splitManifest(release?.manifest ?? ''),
		hooks: (release?.hooks ?? []).map(hook => ({hook, documents: splitManifest(hook.manifest)})),
		crds: [],
		live: new Map(),
		hookDryRuns: new Map(),
		related: () => [],
		releasesIn: new Map(),
		controllers: new Map(),
		home: toKnown(null),
		dependents: [],
		denied: [],
		policy: buildUninstallPolicy({}),
		policies: emptyReleasePolicies,
		keepHistory: false,
		acknowledge: [],
		protection: defaultProtection,
		backend: 'cluster',
		readOnly: false,
		...changes,
	};
};

export const buildTestUninstallPlan = (history: History, changes: UninstallFactOverrides = {}): UninstallPlan =>
	buildUninstallPlan(buildUninstallFacts(history, changes));

/** Formats each blocker as `CODE RESOURCE`. */
export const listBlockers = ({reasons}: Pick<UninstallPlan, 'reasons'>): readonly string[] =>
	reasons.map(({code, object}) => (object === null ? code : `${code} ${object}`));

/** Formats each planned change as `CHANGE ADDRESS`. */
export const listPlannedChanges = ({objects}: UninstallPlan): readonly string[] =>
	objects.map(({change, address}) => `${change} ${address}`);

/** Builds an outcome. By default, Helm succeeded and all records and resources were deleted. */
export const buildUninstallOutcome = (
	plan: UninstallPlan,
	before: History,
	changes: Partial<UninstallOutcome> = {},
): UninstallOutcome => ({
	plan,
	phase: 'check',
	backup: '/state/backups/x',
	backupId: 'x',
	output: {lines: [], total: 0},
	outputFile: null,
	exitCode: 0,
	signal: null,
	before,
	after: {...before, revisions: [], helmView: {last: null, deployed: null}, anomalies: []},
	revision: null,
	concurrentWrites: [],
	watch: null,
	left: [],
	facts: [],
	...changes,
});

export const buildRemainingResource = (
	address: string,
	finalizers: readonly string[] = [],
	deletedAt: string | null = '2026-11-02T04:00:00Z',
): RemainingResource => ({address, deletedAt, finalizers});
