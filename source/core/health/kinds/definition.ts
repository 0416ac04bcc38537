import {conditionsOf, hasStatus} from '../read.ts';
import {failed, progressing, ready, saying} from '../words.ts';
import type {Judge} from './judge.ts';

/** As in kstatus, a CRD is ready once established, and failed if its names conflict or it cannot be established. */
export const judgeDefinition: Judge = object => {
	for (const condition of conditionsOf(object)) {
		if (condition.type === 'NamesAccepted' && hasStatus(condition, 'False')) {
			return failed(saying('the CRD names were not accepted', condition));
		}

		if (condition.type !== 'Established') {
			continue;
		}

		if (hasStatus(condition, 'True')) {
			return ready('the CRD is established');
		}

		if (hasStatus(condition, 'False') && condition.reason !== 'Installing') {
			return failed(saying('the CRD is not established', condition));
		}
	}

	return progressing('the CRD is not established yet');
};
