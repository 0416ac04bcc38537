import {formatPolicySource} from '../../config/describe-policy.ts';
import {notRequested} from '../../shared/result.ts';
import {pauseInstructions, toolDisplayNames} from '../../triage/owners.ts';
import {wasAbandonedByLocalHelm} from '../../triage/queries.ts';
import type {Blocker} from '../plan/blocker.ts';
import type {HelmContext} from '../plan/context.ts';
import {
	findNewestRecord,
	findStoredRevision,
	getApplyMethod,
	getOperation,
	type ApplyCheck,
	type ApplyFacts,
} from './apply-facts.ts';

const lockVerdictMessages = {
	held: 'a Helm client may still be running',
	'final-write-lost': 'it may be fully applied, with only the final status update missing',
	'cannot-tell': 'it is unknown whether a Helm client is still running',
} as const;

/**
 * Rolling back while another client is running leaves two deployed revisions, and both commands report success
 * (verified on Helm 3 and 4). A lock stays held despite `--client-dead` if its client was seen running.
 */
export const checkActiveLock = ({lock, clientDead}: Pick<ApplyFacts, 'lock' | 'clientDead'>): readonly Blocker[] => {
	if (
		lock === null ||
		lock.verdict === 'none' ||
		lock.verdict === 'stale' ||
		(clientDead !== null && lock.verdict !== 'held')
	) {
		return [];
	}

	const summary = `Revision ${lock.revision} locks the release, and ${lockVerdictMessages[lock.verdict]}.`;
	return [
		{
			code: 'lock-not-stale',
			message: [summary, ...lock.reasons].join(' '),
			...(lock.explainsOverride !== true && {summary, remedy: 'client-dead'}),
		},
	];
};

/**
 * A controller or Terraform can revert manual changes within minutes. The user can acknowledge this after pausing it.
 */
export const checkManagedByOtherTool = ({owners, gitops}: Pick<ApplyFacts, 'owners' | 'gitops'>): readonly Blocker[] =>
	owners
		.filter(({tool}) => tool !== 'flux' || gitops?.flux?.helmRelease.state !== 'suspended')
		.map(({tool, mark, where}) => ({
			code: 'owned-elsewhere' as const,
			message:
				`${toolDisplayNames[tool]} manages this release (${mark} in ${where}) and reverts manual changes. ` +
				`Change its source instead, or first ${pauseInstructions[tool]}, then acknowledge this blocker and ` +
				`confirm with the tool's name.`,
			object: tool,
		}));

/** Helm takes no lock for an uninstall, so a recent `uninstalling` record may mean that one is still running. */
export const checkUninstallInProgress = (context: HelmContext): readonly Blocker[] => {
	const {history, now, staleAfter, clientDead, localRun = notRequested} = context;
	const newest = findNewestRecord(history);
	if (newest?.status !== 'uninstalling' || clientDead !== null || wasAbandonedByLocalHelm(localRun, newest)) {
		return [];
	}

	const changed = [newest.created, ...newest.record.object.writers.map(({time}) => time)]
		.filter(time => time !== null)
		.map(time => Date.parse(time));
	const age = now === null || changed.length === 0 ? null : (now - Math.max(...changed)) / 1000;
	return age !== null && age >= staleAfter
		? []
		: [
				{
					code: 'uninstall-may-run',
					message:
						`Revision ${newest.revision} is being ` +
						`uninstalled${age === null ? '' : ` (updated ${Math.max(0, Math.round(age))} s ago)`}. ` +
						'If the uninstall is still running, it will delete the restored resources.',
				},
			];
};

/**
 * Helm 3 drops `apply_method` from every record it rewrites, so the next Helm 4 upgrade uses client-side apply
 * (verified with 3.22.0 after 4.3.1).
 */
export const checkApplyMethodPreserved = ({
	helm,
	history,
	to,
}: HelmContext & {readonly to?: number}): readonly Blocker[] => {
	const {last, deployed} = history.helmView;
	const touched = [last, deployed, to ?? null].map(revision => findStoredRevision(history, revision));
	const affected = touched.find(revision => revision !== null && revision.applyMethod !== null);
	return helm?.major === 3 && affected
		? [
				{
					code: 'helm3-drops-apply-method',
					message:
						`Helm 4 created revision ${affected.revision} (apply_method ${affected.applyMethod}). ` +
						`Helm ${helm.version} permanently drops that field, so the next Helm 4 upgrade will use ` +
						'client-side apply. Use Helm 4 if you can.',
				},
			]
		: [];
};

/**
 * Helm detects the conflict only after writing its record, leaving the last revision superseded and the new one failed
 * (verified on 4.3.1). Helm 3 has no such flag.
 */
export const checkForceConflictsSupported: ApplyCheck = facts =>
	facts.policy.forceConflicts.value && getApplyMethod(facts) !== 'ssa'
		? [
				{
					code: 'force-not-server-side',
					message:
						`--force-conflicts requires server-side apply, but this ${getOperation(facts)} uses client-side ` +
						`apply${facts.helm?.major === 3 ? ', as Helm 3 always does' : `, as revision ${facts.rendered ? facts.history.helmView.last : facts.to} did`}. ` +
						'Helm would create a revision and then fail.',
				},
			]
		: [];

export const checkWaitForJobs = ({policy: {wait, waitForJobs}}: Pick<ApplyFacts, 'policy'>): readonly Blocker[] =>
	waitForJobs.value && waitForJobs.source.kind === 'flag' && wait.value === 'hookOnly'
		? [
				{
					code: 'jobs-without-wait',
					message:
						'--wait-for-jobs requires --wait=watcher or --wait=legacy, but the strategy is hookOnly ' +
						`(${formatPolicySource(wait.source)}). Helm would silently skip waiting for Jobs.`,
				},
			]
		: [];

export const checkHelmSupported = ({helm, helmProblem: helmError, backend}: HelmContext): readonly Blocker[] => {
	if (backend === 'folder') {
		return [];
	}

	if (helm === null) {
		const code = helmError?.code === 'helm-unsupported' ? 'helm-unsupported' : 'helm-missing';
		return [
			{
				code,
				message:
					`${helmError?.message ?? 'Helm was not found.'} The command can be previewed but not run.` +
					(helmError?.hint === undefined || helmError.hint === null ? '' : ` ${helmError.hint}`),
				isFatal: true,
			},
		];
	}

	// Helm 2 talks to Tiller and cannot read these release records at all.
	const isFatal = helm.major < 3;
	const message =
		`This is Helm ${helm.version}. helm-triage supports Helm 3.14 or newer and Helm 4, so the plan may not ` +
		'match what this version does. ' +
		'Choose another Helm with --helm PATH.';
	return helm.supported ? [] : [{code: 'helm-unsupported', message, object: helm.path, isFatal}];
};

/**
 * Helm 4.0 and 4.1 treat a resource under another apiVersion as a different resource: they update it, then delete it.
 */
export const checkApiVersionDeletionBug: ApplyCheck = ({helm}, {changed, before}) =>
	helm?.major === 4 && helm.minor < 2
		? changed
				.filter(({address, apiVersion}) => before.get(address)?.apiVersion !== apiVersion)
				.map(({address}): Blocker => ({
					code: 'helm-unsupported',
					message:
						`Helm ${helm.version} can delete ${address} because its apiVersion differs between the two ` +
						'revisions. Choose Helm 4.2 or newer with --helm PATH.',
					object: address,
				}))
		: [];
