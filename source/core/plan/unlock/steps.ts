import type {UnlockWay} from '../../command/unlock-way.ts';
import type {History, Revision} from '../../ledger/types.ts';
import {backupOfAll, checkStep, watchStep} from '../shared-steps.ts';
import type {PlanStep} from '../types.ts';
import {removalPatch, statusPatch} from '../writes/record-patch.ts';
import {writeStep} from '../writes/write-step.ts';
import {endPatch, isHalfCompleted, replacedBy} from './patches.ts';

const nameOf = ({revision, record}: Revision): string => revision === null ? record.object.name : `revision ${revision}`;

const effects: Readonly<Record<UnlockWay, (record: Revision) => string>> = {
	failed: record => `Helm treats ${nameOf(record)} as failed and allows upgrades again; live resources do not change`,
	deployed: record => `Helm treats ${nameOf(record)} as the current revision; live resources do not change`,
	aside: record => `Helm continues without ${nameOf(record)}; live resources do not change`,
};

const titles: Readonly<Record<UnlockWay, (record: Revision) => string>> = {
	failed: record => `mark ${nameOf(record)} failed (payload and label)`,
	deployed: record => `mark ${nameOf(record)} deployed (payload and label)`,
	aside: record => `delete the release record of ${nameOf(record)}`,
};

const replacing = (history: History, record: Revision): readonly PlanStep[] => replacedBy(history, record).map(old => writeStep(
	statusPatch(old, 'superseded', old.record.decoded?.release?.description ?? null),
	{title: `mark ${nameOf(old)} superseded (payload and label)`, effect: `${nameOf(record)} becomes the only deployed revision`},
));

/**
 * Marks the new revision deployed before superseding the old one, so that a deployed revision always exists. An
 * interrupted unlock resumes with the remaining writes.
 */
const writes = (history: History, record: Revision, way: UnlockWay): readonly PlanStep[] => {
	if (way === 'deployed' && isHalfCompleted(history, record)) {
		return replacing(history, record);
	}

	const first = writeStep(way === 'aside' ? removalPatch(record) : endPatch(record, way), {title: titles[way](record), effect: effects[way](record)});
	return way === 'deployed' ? [first, ...replacing(history, record)] : [first];
};

const outcomes: Readonly<Record<UnlockWay, (record: Revision) => string>> = {
	failed: record => `check that ${nameOf(record)} is failed and the release is unlocked`,
	deployed: record => `check that only ${nameOf(record)} is deployed`,
	aside: record => `check that ${nameOf(record)} is deleted and its number is free`,
};

/** Unlocks without running Helm: back up, write, verify, then watch for a late write by the original client. */
export const unlockSteps = (history: History, record: Revision, way: UnlockWay): readonly PlanStep[] => [
	backupOfAll(history),
	...writes(history, record, way),
	checkStep(outcomes[way](record), 'all writes have completed'),
	watchStep,
];
