import type {Evidence, Finding} from '../types.ts';

const comparedLength = 60;

/** A title shortens a long entry in the middle. */
function compareWithTitle(title: string, {logMessage: entry}: Evidence): 'same' | 'longer' | 'other' {
	if (entry === undefined || !title.includes(entry.slice(0, comparedLength))) {
		return 'other';
	}

	return title.includes(entry) ? 'same' : title.includes(entry.slice(-comparedLength)) ? 'longer' : 'other';
}

/**
 * The evidence for a view that has room for only a few lines. It never repeats the title, and log entries are not
 * displaced by a count of matching resources.
 */
export function listKeyEvidence({title, evidence}: Pick<Finding, 'title' | 'evidence'>): readonly Evidence[] {
	const hasLog = evidence.some(({kind}) => kind === 'log');
	const {other = [], longer = []} = Object.groupBy(
		evidence.filter(({seen, kind}) => seen && !(hasLog && kind === 'match')),
		item => compareWithTitle(title, item),
	);
	const lastLog = other.findLastIndex(({kind}) => kind === 'log');
	return other.toSpliced(lastLog === -1 ? other.length : lastLog + 1, 0, ...longer);
}
