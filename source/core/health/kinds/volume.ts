import {getNonEmptyStringField, getObjectField, getStringField} from '../../object/api-value.ts';
import {getSpec, getResourceStatus} from '../read.ts';
import {reportFailed, reportProgressing, reportReady} from '../words.ts';
import type {KindEvaluator} from './judge.ts';

export const evaluatePersistentVolume: KindEvaluator = object => {
	const status = getResourceStatus(object);
	const message = getNonEmptyStringField(status, 'message');
	const claimRef = getObjectField(getSpec(object), 'claimRef');
	switch (getStringField(status, 'phase')) {
		case 'Failed': {
			return reportFailed(`the volume could not be reclaimed${message === null ? '' : `: ${message}`}`);
		}

		case 'Pending': {
			return reportProgressing('it is not available yet');
		}

		case 'Released': {
			return reportReady(`PersistentVolumeClaim ${[getStringField(claimRef, 'namespace'), getStringField(claimRef, 'name')].filter(part => part !== null).join('/')} was deleted, and no other PVC can bind the released volume`);
		}

		default: {
			return reportReady();
		}
	}
};
