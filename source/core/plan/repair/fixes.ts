import type {FixCode} from '../../command/fix-codes.ts';
import type {Facts} from '../../runbook/types.ts';
import {removedApisFix} from './apis/apis.ts';
import {removeRecordFix} from './aside.ts';
import {multipleDeployedFix} from './deployed.ts';
import {finalizer} from './finalizer/finalizer.ts';
import {hookJobsFix} from './hook-jobs/hook-jobs.ts';
import {keepPolicyFix} from './keep.ts';
import {labels} from './labels.ts';
import {pruneHistoryFix} from './prune.ts';
import type {Fix, RepairSuggestion} from './types.ts';

const fixesByCode: Readonly<Record<FixCode, Fix>> = {
	labels,
	deployed: multipleDeployedFix,
	apis: removedApisFix,
	keep: keepPolicyFix,
	aside: removeRecordFix,
	'hook-jobs': hookJobsFix,
	finalizer,
	prune: pruneHistoryFix,
};

export const getFix = (code: FixCode): Fix => fixesByCode[code];

/** Lists the applicable repairs, most important first. */
export const suggestRepairs = (facts: Facts): readonly RepairSuggestion[] => Object.values(fixesByCode).flatMap(({offers}) => offers(facts));
