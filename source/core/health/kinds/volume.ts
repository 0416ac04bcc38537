import {filledTextAt, objectAt, textAt} from '../../object/api-value.ts';
import {specOf, statusOf} from '../read.ts';
import {failed, progressing, ready} from '../words.ts';
import type {Judge} from './judge.ts';

export const judgeVolume: Judge = object => {
	const status = statusOf(object);
	const message = filledTextAt(status, 'message');
	const claim = objectAt(specOf(object), 'claimRef');
	switch (textAt(status, 'phase')) {
		case 'Failed': {
			return failed(`the volume could not be reclaimed${message === null ? '' : `: ${message}`}`);
		}

		case 'Pending': {
			return progressing('it is not available yet');
		}

		case 'Released': {
			return ready(`PersistentVolumeClaim ${[textAt(claim, 'namespace'), textAt(claim, 'name')].filter(part => part !== null).join('/')} was deleted, and no other PVC can bind the released volume`);
		}

		default: {
			return ready();
		}
	}
};
