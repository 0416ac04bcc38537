import type {Subject} from '../../causes/types.ts';
import {detectAbandonedOperation} from './abandoned.ts';
import {detectOperationInProgress, detectUnattendedAction} from './running.ts';
import {detectUninstallStuck} from './uninstall.ts';

export const locks: Subject = {
	detectors: [detectOperationInProgress, detectAbandonedOperation, detectUninstallStuck, detectUnattendedAction],
};
