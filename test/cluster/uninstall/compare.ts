import {acknowledgeableBlockerCodes} from '../../../source/actions/plan/blocker.ts';
import {planUninstall} from '../../../source/actions/uninstall/collect.ts';
import type {UninstallPlan} from '../../../source/actions/uninstall/types.ts';
import type {PolicyFlags} from '../../../source/config/policy.ts';
import {drainSteps} from '../../../source/shared/progress.ts';
import {expectReadOnly, runPlannedCommand, sortUnique} from '../harness/run-plan.ts';
import type {Major, Trial} from '../harness/trial.ts';
import {openTestSession} from '../rollback/compare.ts';

const {signal} = new AbortController();

export type UninstallComparison = {
	readonly plan: UninstallPlan;
	/** Codes of the blockers that prevented running Helm. */
	readonly blockers: readonly string[];
	/** Sorted addresses of the resources that the plan deletes. */
	readonly predicted: readonly string[];
	/** Addresses of the resources that Helm deleted, or null if it was not run. */
	readonly actual: readonly string[] | null;
	/** The records that the plan deletes, and those that remain afterward. */
	readonly records: {readonly predicted: readonly string[]; readonly left: readonly string[]};
	/** Helm's stderr, or an empty string on success. */
	readonly stderr: string;
};

export type UninstallOptions = {readonly release: string; readonly keepHistory?: boolean; readonly flags?: PolicyFlags};

/** Plans an uninstall with every possible acknowledgment. Returns null if the release does not exist. */
const planAcknowledgedUninstall = async (
	trial: Trial,
	major: Major,
	{release, keepHistory = false, flags = {timeout: 20}}: UninstallOptions,
): Promise<UninstallPlan | null> => {
	const session = await openTestSession(trial, major);
	const result = await drainSteps(
		planUninstall(
			session,
			{namespace: null, name: release, keepHistory, acknowledge: [...acknowledgeableBlockerCodes], flags},
			signal,
		),
	);
	if (!result.ok && result.problem.code !== 'not-found') {
		throw new Error(result.problem.message);
	}

	return result.ok ? result.value : null;
};

const listRecordNames = async (trial: Trial, release: string): Promise<readonly string[]> => {
	const {stdout} = await trial.kubectl([
		'get',
		'secret',
		'-l',
		`owner=helm,name=${release}`,
		'-o',
		'jsonpath={.items[*].metadata.name}',
	]);
	return stdout
		.split(' ')
		.filter(name => name !== '')
		.toSorted();
};

/**
 * Plans an uninstall, runs the plan's Helm command unless it is blocked, and returns the predicted and actual
 * deletions.
 */
export const compareUninstall = async (
	trial: Trial,
	major: Major,
	options: UninstallOptions,
): Promise<UninstallComparison | null> => {
	const plan = await expectReadOnly(trial, async () => planAcknowledgedUninstall(trial, major, options));
	if (plan === null) {
		return null;
	}

	const blockers = plan.reasons.filter(({acknowledged}) => !acknowledged).map(({code}) => code);
	const predicted = sortUnique(plan.objects.filter(({change}) => change === 'delete').map(({address}) => address));
	const prunedRecords = plan.prunes.map(({name}) => name).toSorted();
	const command = plan.steps.find(({id}) => id === 'run')?.command ?? null;
	if (blockers.length > 0 || command === null) {
		return {
			plan,
			blockers,
			predicted,
			actual: null,
			records: {predicted: prunedRecords, left: await listRecordNames(trial, options.release)},
			stderr: '',
		};
	}

	const session = await openTestSession(trial, major);
	const {deleted, stderr} = await runPlannedCommand(trial, {major, session, plan, command});

	return {
		plan,
		blockers,
		predicted,
		actual: deleted,
		records: {predicted: prunedRecords, left: await listRecordNames(trial, options.release)},
		stderr,
	};
};
