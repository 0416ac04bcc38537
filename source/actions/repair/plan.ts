import type {FixCode} from '../../helm/command.ts';
import type {RepairSuggestion} from '../../triage/repairs.ts';
import type {Facts} from '../../triage/types.ts';
import {
	buildClientDeadNotes,
	buildClusterIdentityNotes,
	buildResumeNotes,
	createCheckStep,
	createHistoryBackupStep,
	watchStep,
} from '../plan/build.ts';
import type {Plan} from '../plan/types.ts';
import {checkActiveLock, checkManagedByOtherTool} from '../preflight/environment.ts';
import {buildWritePlan, checkRecordSizes} from '../plan/writes.ts';
import {driftFix} from './drift.ts';
import {finalizer} from './finalizer.ts';
import {hookJobsFix} from './hook-jobs.ts';
import {keepPolicyFix} from './keep.ts';
import {labels, multipleDeployedFix, pruneHistoryFix} from './records.ts';
import {removeRecordFix} from './remove-record.ts';
import {removedApisFix} from './removed-apis.ts';
import type {Fix, RepairFacts} from './types.ts';

const fixesByCode: Readonly<Record<FixCode, Fix>> = {
	labels,
	deployed: multipleDeployedFix,
	apis: removedApisFix,
	keep: keepPolicyFix,
	aside: removeRecordFix,
	'hook-jobs': hookJobsFix,
	finalizer,
	prune: pruneHistoryFix,
	drift: driftFix,
};

/** Lists the applicable repairs, most important first. */
export const suggestRepairs = (facts: Facts): readonly RepairSuggestion[] =>
	Object.values(fixesByCode).flatMap(({offers}) => offers(facts));

export type RepairPlan = Plan & {readonly action: 'repair'};

/**
 * Builds a repair plan that lists every field to be written.
 * A lock whose Helm client may still be running blocks every repair, because that client would overwrite it. If the
 * release is locked, the plan ends by watching the records for late writes.
 */
export const buildRepairPlan = (repair: RepairFacts): RepairPlan => {
	const {facts, history, choice} = repair;
	const {writes, blockers, notes, check, skippedRestarts = [], ...fix} = fixesByCode[choice.fix].plan(repair);
	const handlesFlux = repair.suspend === true && Boolean(facts.gitops?.flux) && writes.length > 0;
	const isLocked = facts.lock !== null && facts.lock.verdict !== 'none';
	const plan = buildWritePlan('repair', repair, {
		...fix,
		discardsValues: choice.fix === 'drift',
		warnings: skippedRestarts.map(({workload}) => `${workload} keeps the edited values until you restart it.`),
		steps:
			writes.length === 0
				? []
				: [
						createHistoryBackupStep(history),
						...writes,
						createCheckStep(check, 'all writes have completed'),
						...(isLocked ? [watchStep] : []),
					],
		blockers: [
			...(writes.length === 0 ? [] : [...checkActiveLock(facts), ...checkManagedByOtherTool(facts)]),
			...blockers,
			...checkRecordSizes(writes, history.revisions),
		],
		notes: [
			...buildClientDeadNotes(facts),
			...notes,
			...buildResumeNotes(facts.owners, handlesFlux),
			...buildClusterIdentityNotes(repair),
		],
	});
	return {...plan, skippedRestarts};
};
