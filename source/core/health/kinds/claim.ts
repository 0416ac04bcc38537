import {getStringField} from '../../object/api-value.ts';
import {getConditions, hasStatus, getSpec, getResourceStatus} from '../read.ts';
import {reportFailed, joinReasons, reportProgressing, reportReady, formatStatusReason} from '../words.ts';
import type {KindEvaluator} from './judge.ts';

const resizeConditionTypes = new Set(['Resizing', 'FileSystemResizePending', 'ControllerResizeError', 'NodeResizeError', 'ModifyVolumeError']);

/**
 * As in kstatus, a PersistentVolumeClaim is ready once it is bound. A pending or failed resize is added to the reason.
 */
export const evaluatePvc: KindEvaluator = object => {
	const phase = getStringField(getResourceStatus(object), 'phase') ?? '';
	switch (phase) {
		case 'Bound': {
			const resizeConditions = getConditions(object).filter(condition => resizeConditionTypes.has(condition.type) && hasStatus(condition, 'True'));
			return reportReady(joinReasons('it is bound', ...resizeConditions.map(condition => formatStatusReason(condition.type, condition))));
		}

		case 'Lost': {
			return reportFailed(`its PersistentVolume ${getStringField(getSpec(object), 'volumeName') ?? ''} no longer exists`.replace('  ', ' '));
		}

		default: {
			return reportProgressing(`not bound to a PersistentVolume yet${phase === '' || phase === 'Pending' ? '' : ` (${phase})`}`);
		}
	}
};
