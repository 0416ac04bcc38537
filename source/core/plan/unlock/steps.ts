import type {UnlockStrategy} from '../../command/unlock-way.ts';
import type {History, Revision} from '../../ledger/types.ts';
import {createHistoryBackupStep, createCheckStep, watchStep} from '../shared-steps.ts';
import type {PlanStep} from '../types.ts';
import {buildRecordDeletion, buildStatusPatch} from '../writes/record-patch.ts';
import {createWriteStep} from '../writes/write-step.ts';
import {buildUnlockPatch, isUnlockInterrupted, findRevisionsToSupersede} from './patches.ts';

const formatRevisionLabel = ({revision, record}: Revision): string => revision === null ? record.object.name : `revision ${revision}`;

const unlockEffects: Readonly<Record<UnlockStrategy, (record: Revision) => string>> = {
	failed: record => `Helm treats ${formatRevisionLabel(record)} as failed and allows upgrades again; live resources do not change`,
	deployed: record => `Helm treats ${formatRevisionLabel(record)} as the current revision; live resources do not change`,
	aside: record => `Helm continues without ${formatRevisionLabel(record)}; live resources do not change`,
};

const unlockTitles: Readonly<Record<UnlockStrategy, (record: Revision) => string>> = {
	failed: record => `mark ${formatRevisionLabel(record)} failed (payload and label)`,
	deployed: record => `mark ${formatRevisionLabel(record)} deployed (payload and label)`,
	aside: record => `delete the release record of ${formatRevisionLabel(record)}`,
};

const buildSupersedeSteps = (history: History, record: Revision): readonly PlanStep[] => findRevisionsToSupersede(history, record).map(old => createWriteStep(
	buildStatusPatch(old, 'superseded', old.record.decoded?.release?.description ?? null),
	{title: `mark ${formatRevisionLabel(old)} superseded (payload and label)`, effect: `${formatRevisionLabel(record)} becomes the only deployed revision`},
));

/**
 * Marks the new revision deployed before superseding the old one, so that a deployed revision always exists. An
 * interrupted unlock resumes with the remaining writes.
 */
const buildUnlockWrites = (history: History, record: Revision, strategy: UnlockStrategy): readonly PlanStep[] => {
	if (strategy === 'deployed' && isUnlockInterrupted(history, record)) {
		return buildSupersedeSteps(history, record);
	}

	const first = createWriteStep(strategy === 'aside' ? buildRecordDeletion(record) : buildUnlockPatch(record, strategy), {title: unlockTitles[strategy](record), effect: unlockEffects[strategy](record)});
	return strategy === 'deployed' ? [first, ...buildSupersedeSteps(history, record)] : [first];
};

const unlockCheckTitles: Readonly<Record<UnlockStrategy, (record: Revision) => string>> = {
	failed: record => `check that ${formatRevisionLabel(record)} is failed and the release is unlocked`,
	deployed: record => `check that only ${formatRevisionLabel(record)} is deployed`,
	aside: record => `check that ${formatRevisionLabel(record)} is deleted and its number is free`,
};

/** Unlocks without running Helm: back up, write, verify, then watch for a late write by the original client. */
export const buildUnlockSteps = (history: History, record: Revision, strategy: UnlockStrategy): readonly PlanStep[] => [
	createHistoryBackupStep(history),
	...buildUnlockWrites(history, record, strategy),
	createCheckStep(unlockCheckTitles[strategy](record), 'all writes have completed'),
	watchStep,
];
