import {textAt} from '../../object/api-value.ts';
import {statusOf} from '../read.ts';
import {progressing, ready} from '../words.ts';
import type {Judge} from './judge.ts';

/** The generic checks normally catch `deletionTimestamp` first, but a dump may contain only the phase. */
export const judgeNamespace: Judge = object => textAt(statusOf(object), 'phase') === 'Terminating' ? progressing('it is being deleted') : ready();
