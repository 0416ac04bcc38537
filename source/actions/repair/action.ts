import type {BackupFile} from '../../audit/types.ts';
import {fixCodes, type FixCode} from '../../helm/command.ts';
import type {History} from '../../release/history/types.ts';
import {loadHistoryOrEmpty} from '../../session/load-history.ts';
import type {Session} from '../../session/types.ts';
import {defineBooleanFlag, defineChoiceFlag, defineValueFlag, type Flag, type FlagValues} from '../../shared/flags.ts';
import {forwardProgress, type AsyncTask} from '../../shared/progress.ts';
import {fail, ok, type Result} from '../../shared/result.ts';
import {collectFactsForHistory, createEmptyHistory} from '../../triage/pipeline.ts';
import type {RepairOptions} from '../../triage/repairs.ts';
import type {Action} from '../action.ts';
import type {ExtraBackupFiles} from '../execute/lifecycle.ts';
import type {Replan} from '../execute/verify.ts';
import type {WriteOutcome} from '../execute/write-outcome.ts';
import {createPatchWriteSource, type WriteSource} from '../execute/write.ts';
import {executeWrites} from '../execute/writes.ts';
import {addSuspension} from '../flux/suspension.ts';
import {thenWaitForFlux} from '../flux/wait.ts';
import {collectFactsForPlan, openPlanningSession, type DiagnosedSession} from '../plan/facts.ts';
import {resumesFlux} from '../plan/flux-steps.ts';
import {getUnacknowledgedBlockers, type Plan, type PlanTarget, listResourcePatches} from '../plan/types.ts';
import {toggleSuspend} from '../toggles.ts';
import {planRepair, readJobLogs} from './collect.ts';
import {buildRevisionRecord} from './removed-apis.ts';

/**
 * Applies the plan's field changes. A new revision is copied from the revision in the `from` value of its `version`
 * change.
 */
const createRepairWriteSource = ({maxDecodedBytes}: Session, history: History, now: number): WriteSource => ({
	...createPatchWriteSource(maxDecodedBytes),
	saved(patch) {
		const from = patch.changes.find(({path}) => path === 'version')?.from;
		const source = history.revisions.find(({revision, record}) => revision === from && record.decoded?.ok === true);
		if (source === undefined) {
			return fail(
				'moved',
				`Cannot create ${patch.object}: its source revision no longer exists.`,
				'The record was not created. Reload the release and try again.',
			);
		}

		const created = buildRevisionRecord(source.record, patch, now);
		return created.ok
			? ok(created.record)
			: fail(
					'action-failed',
					`${patch.object} would be ${created.bytes} bytes, which exceeds the API server's size limit.`,
					'The record was not created.',
				);
	},
});

const logBackupLimits = {lines: 100_000, bytes: 1024 * 1024};

/**
 * Pod and container names cannot contain `_`, so the file name is unambiguous and cannot collide with a saved record or
 * resource.
 */
const formatLogBackupName = (pod: string, container: string): string => `_log_${pod}_${container}.txt`;

/**
 * Returns backup files with the logs of the Jobs that a plan deletes. Fails with `forbidden` if a log is unreadable,
 * unless the user acknowledged that.
 */
const collectJobLogBackups = async (
	{cluster, redactor}: Pick<Session, 'cluster' | 'redactor'>,
	plan: Plan,
	signal: AbortSignal,
): Promise<Result<readonly BackupFile[]>> => {
	const files: BackupFile[] = [];
	const isAcknowledged =
		plan.reasons.some(({code, acknowledged}) => code === 'log-unread' && acknowledged) &&
		getUnacknowledgedBlockers(plan).length === 0;
	const jobs = listResourcePatches(plan).filter(
		({operation, target}) => operation === 'delete' && target.kind === 'Job',
	);
	for (const patch of jobs) {
		const {logs, isUnreadable} = await readJobLogs(
			{cluster: cluster!, redactor},
			patch.target,
			logBackupLimits,
			signal,
		);
		if (isUnreadable && !isAcknowledged) {
			return fail(
				'forbidden',
				`Cannot back up the logs of ${patch.object}: they are no longer readable.`,
				'Nothing was deleted. Review the updated plan.',
			);
		}

		files.push(
			...logs.map(({pod, container, text}) => ({name: formatLogBackupName(pod, container), content: text})),
		);
	}

	return ok(files);
};

type RepairRequest = {readonly kind: 'repair'; readonly choice: RepairOptions; readonly suspend?: boolean};

async function* planRepairUnderFlux(
	session: Session,
	input: Omit<RepairRequest, 'kind'> & PlanTarget,
	signal: AbortSignal,
): AsyncTask<Plan> {
	const {namespace, name, acknowledge, suspend = false} = input;
	const cachedSession = openPlanningSession(session);
	let read = yield* collectFactsForPlan(cachedSession, {namespace, name}, signal);
	// A finalizer can block the first install, or outlast the release.
	if (!read.ok && read.problem.code === 'not-found' && input.choice.fix === 'finalizer') {
		const query = {namespace, name, live: true};
		read = yield* forwardProgress(
			collectFactsForHistory(cachedSession, createEmptyHistory(session, query), query, signal),
		);
	}

	if (!read.ok) {
		return read;
	}

	const diagnosed: DiagnosedSession = {...cachedSession, diagnosed: read.value};
	const plan = yield* forwardProgress(planRepair(diagnosed, input, signal));
	const {facts} = read.value;
	return plan.ok ? ok(await addSuspension(diagnosed, plan.value, {facts, suspend, acknowledge}, signal)) : plan;
}

export async function* executeRepair(
	session: Session,
	{plan, ...request}: Omit<RepairRequest, 'kind'> & {readonly plan: Plan},
	signal: AbortSignal,
): AsyncTask<WriteOutcome> {
	const loaded = yield* loadHistoryOrEmpty(session, plan.release, signal);
	if (!loaded.ok) {
		return loaded;
	}

	// Reloading the history is safe because each record is verified against the plan before it is written.
	const source = createRepairWriteSource(session, loaded.value, session.clock.now());
	const replan: Replan = (current, target) => planRepairUnderFlux(current, {...request, ...target}, signal);
	const beside: ExtraBackupFiles = async verifiedPlan => collectJobLogBackups(session, verifiedPlan, signal);
	const run = executeWrites(session, {plan, replan, source, beside}, signal);
	return yield* resumesFlux(plan) ? thenWaitForFlux(session, run, signal) : run;
}

const repairLabels: Readonly<Record<FixCode, string>> = {
	labels: 'sync labels',
	deployed: 'keep one deployed',
	apis: 'map API versions',
	keep: 'keep resources',
	aside: 'remove record',
	'hook-jobs': 'delete hook Jobs',
	finalizer: 'finalizer',
	prune: 'prune',
	drift: 'revert edits',
};

const repairFlags: readonly Flag[] = [
	{...defineChoiceFlag('fix', fixCodes, 'what to repair'), value: 'CODE'},
	defineValueFlag(
		'record REVISION',
		'text',
		'revision or name of the release record to remove, keep deployed or correct',
	),
	defineChoiceFlag('believe', ['body', 'label'], 'which part of the record to trust, for --fix labels'),
	defineValueFlag(
		'object ADDRESS',
		'list',
		'resource such as Deployment.apps/NAMESPACE/NAME, for --fix keep, hook-jobs, finalizer or drift; repeatable',
	),
	defineValueFlag('finalizer NAME', 'text', 'finalizer to remove, for --fix finalizer'),
	defineBooleanFlag('in-place', 'edit the existing record instead of creating a revision, for --fix apis'),
	defineValueFlag('keep N', 'text', 'number of revisions to keep, for --fix prune'),
	defineBooleanFlag('suspend', "suspend the release's Flux HelmRelease first, and resume it afterward"),
];

const flagsByFix: Readonly<Record<FixCode, readonly string[]>> = {
	labels: ['record', 'believe'],
	deployed: ['record'],
	apis: ['in-place', 'record'],
	keep: ['object'],
	aside: ['record'],
	'hook-jobs': ['object'],
	finalizer: ['object', 'finalizer'],
	prune: ['keep'],
	drift: ['object'],
};

const fixSpecificFlags = ['record', 'believe', 'object', 'finalizer', 'in-place', 'keep'] as const;

/** Returns null without `--fix`, and a `usage` error if a flag is missing or does not apply to the selected repair. */
const parseRepairChoice = (flags: FlagValues): Result<RepairOptions | null> => {
	const fix = fixCodes.find(code => code === flags.text('fix')) ?? null;
	const unexpectedFlag = fixSpecificFlags.find(
		name => flags.given(name) && (fix === null || !flagsByFix[fix].includes(name)),
	);
	if (unexpectedFlag !== undefined) {
		return fail(
			'usage',
			fix === null
				? `--${unexpectedFlag} requires --fix.`
				: `--${unexpectedFlag} does not apply to --fix ${fix}.`,
			'See `helm-triage repair --help` for the flags of each repair.',
		);
	}

	if (fix === null) {
		return ok(null);
	}

	if (fix === 'apis' && flags.given('record') && !flags.isSet('in-place')) {
		return fail(
			'usage',
			'--record requires --in-place, because a new revision is always based on the deployed one.',
			'Add --in-place or remove --record.',
		);
	}

	const keep = flags.text('keep');
	if (keep !== null && !(/^\d{1,6}$/u.test(keep) && Number(keep) > 0)) {
		return fail(
			'usage',
			`"${keep}" is not a valid number of revisions to keep.`,
			'Pass a positive integer, such as --keep 10.',
		);
	}

	return fix === 'prune' && keep === null
		? fail('usage', '--fix prune requires the number of revisions to keep.', "Pass --keep N. Helm's default is 10.")
		: ok({
				fix,
				record: flags.text('record'),
				believe: (['body', 'label'] as const).find(side => side === flags.text('believe')) ?? null,
				inPlace: flags.isSet('in-place'),
				limit: keep === null ? null : Number(keep),
				objects: flags.list('object'),
				finalizer: flags.text('finalizer'),
			});
};

export const repair: Action<RepairRequest> = {
	name: 'repair',
	summary: 'List or fix problems in the records of a release',
	usage: ['repair NAME', 'repair NAMESPACE/NAME --fix labels'],
	examples: ['repair shop/web', 'repair shop/web --fix prune --keep 10'],
	notes: [
		'Without --fix, lists the available repairs with evidence and changes nothing. ' +
			'With --fix, shows the plan, backs up all release records, and writes only if nothing has changed ' +
			'since planning. `helm-triage undo` restores the records, but not deleted Jobs or finalizers.',
		"`--fix labels` makes a record's labels and body match. " +
			'`--fix deployed` keeps one revision deployed and marks the others superseded. ' +
			'`--fix apis` replaces removed API versions in the manifest and hooks, in a new revision or, with ' +
			'--in-place, in the existing record. `--fix keep --object ADDRESS` protects a resource from uninstall. ' +
			'`--fix aside` backs up and deletes an unreadable, duplicate or misplaced record. ' +
			'`--fix prune --keep N` deletes old revisions, except the latest, deployed revisions, the rollback ' +
			'target and the last three successful ones.',
		'`--fix hook-jobs` saves the logs of finished hook Jobs and deletes the Jobs. ' +
			'`--fix finalizer --object ADDRESS --finalizer NAME` removes a finalizer from a terminating resource ' +
			'if there is evidence that its controller is gone.',
		'`--fix drift --object ADDRESS` sets the edited fields of a resource back to the manifest and returns them to Helm.',
		'Repairs are blocked while the Helm client that locked the release may still be running. ' +
			'Pass --client-dead REASON to confirm that it has stopped.',
	],
	flags: repairFlags,
	key: {
		key: 'X',
		label: 'list repairs for the release records',
		hint: 'repair',
		opens: {kind: 'screen', screen: 'repairs'},
	},
	parse({flags}): Result<RepairRequest | null> {
		const parsed = parseRepairChoice(flags);
		if (!parsed.ok) {
			return parsed;
		}

		return ok(
			parsed.value && {kind: 'repair', choice: parsed.value, ...(flags.isSet('suspend') && {suspend: true})},
		);
	},
	plan: planRepairUnderFlux,
	execute: executeRepair,
	describe: ({choice: {fix}}, {name}) => ({
		label: `repair: ${repairLabels[fix]}`,
		running: `${fix === 'drift' ? 'Reverting edits in' : 'Repairing the records of'} ${name}`,
		done: `${fix === 'drift' ? 'Reverted edits in' : 'Repaired the records of'} ${name}`,
	}),
	describePlan({from, steps}) {
		const isLive = steps.every(({patch}) => patch?.subject !== 'record') && steps.length > 0;
		return {
			title: `Repair ${isLive ? 'live resources' : 'release records'}${from === null ? '' : `, revision ${from}`}`,
			confirm: isLive ? 'update the resources' : 'update the records',
		};
	},
	toggles: toggleSuspend,
};
