import {textAt} from '../../object/api-value.ts';
import {conditionsOf, hasStatus, specOf, statusOf} from '../read.ts';
import {failed, joined, progressing, ready, saying} from '../words.ts';
import type {Judge} from './judge.ts';

const resizing = new Set(['Resizing', 'FileSystemResizePending', 'ControllerResizeError', 'NodeResizeError', 'ModifyVolumeError']);

/**
 * As in kstatus, a PersistentVolumeClaim is ready once it is bound. A pending or failed resize is added to the reason.
 */
export const judgeClaim: Judge = object => {
	const phase = textAt(statusOf(object), 'phase') ?? '';
	switch (phase) {
		case 'Bound': {
			const growth = conditionsOf(object).filter(condition => resizing.has(condition.type) && hasStatus(condition, 'True'));
			return ready(joined('it is bound', ...growth.map(condition => saying(condition.type, condition))));
		}

		case 'Lost': {
			return failed(`its PersistentVolume ${textAt(specOf(object), 'volumeName') ?? ''} no longer exists`.replace('  ', ' '));
		}

		default: {
			return progressing(`not bound to a PersistentVolume yet${phase === '' || phase === 'Pending' ? '' : ` (${phase})`}`);
		}
	}
};
