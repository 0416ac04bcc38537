import type {Subject} from '../../causes/types.ts';
import {detectFailedRevision} from './failed-revision.ts';
import {detectNotReady, detectSequenceStuck} from './not-ready.ts';
import {detectApplyConflict, detectImmutableField, detectObjectInvalid} from './rejected-fields.ts';
import {detectRollbackNoEffect, detectWrongRollbackTarget} from './rollbacks.ts';
import {detectRolledBackUpgrade} from './rolled-back.ts';

export const operations: Subject = {
	detectors: [
		detectImmutableField,
		detectApplyConflict,
		detectObjectInvalid,
		detectWrongRollbackTarget,
		detectSequenceStuck,
		detectFailedRevision,
		detectRollbackNoEffect,
		detectNotReady,
		detectRolledBackUpgrade,
	],
};
