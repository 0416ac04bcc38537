import {getConditions, hasStatus} from '../read.ts';
import {reportFailed, reportProgressing, reportReady, formatStatusReason} from '../words.ts';
import type {KindEvaluator} from './judge.ts';

/** As in kstatus, a CRD is ready once established, and failed if its names conflict or it cannot be established. */
export const evaluateCrd: KindEvaluator = object => {
	for (const condition of getConditions(object)) {
		if (condition.type === 'NamesAccepted' && hasStatus(condition, 'False')) {
			return reportFailed(formatStatusReason('the CRD names were not accepted', condition));
		}

		if (condition.type !== 'Established') {
			continue;
		}

		if (hasStatus(condition, 'True')) {
			return reportReady('the CRD is established');
		}

		if (hasStatus(condition, 'False') && condition.reason !== 'Installing') {
			return reportFailed(formatStatusReason('the CRD is not established', condition));
		}
	}

	return reportProgressing('the CRD is not established yet');
};
