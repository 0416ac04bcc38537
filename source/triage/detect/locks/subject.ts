import {detectFirst} from '../../causes/cause.ts';
import type {Subject} from '../../causes/types.ts';
import {collectUnfinishedPlan} from '../../collect/unfinished-plan.ts';
import {detectAbandonedOperation} from './abandoned.ts';
import {detectOperationInProgress, detectUnattendedAction} from './running.ts';
import {dependsOnUnfinishedPlan, detectUnfinishedPlan} from './unfinished-plan.ts';
import {detectUninstallStuck} from './uninstall.ts';

export const locks: Subject = {
	collect: collectUnfinishedPlan,
	dependsOn: dependsOnUnfinishedPlan,
	detectors: [
		detectOperationInProgress,
		detectAbandonedOperation,
		detectUninstallStuck,
		detectFirst(detectUnfinishedPlan, detectUnattendedAction),
	],
};
