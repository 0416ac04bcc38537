import {getStringField} from '../../object/api-value.ts';
import {getResourceStatus} from '../read.ts';
import {reportProgressing, reportReady} from '../words.ts';
import type {KindEvaluator} from './judge.ts';

/** The generic checks normally catch `deletionTimestamp` first, but a dump may contain only the phase. */
export const evaluateNamespace: KindEvaluator = object => getStringField(getResourceStatus(object), 'phase') === 'Terminating' ? reportProgressing('it is being deleted') : reportReady();
