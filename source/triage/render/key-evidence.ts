import type {Evidence, Finding} from '../types.ts';

/** The evidence for a view that has room for only a few lines. */
export function listKeyEvidence({evidence}: Pick<Finding, 'evidence'>): readonly Evidence[] {
	const hasLog = evidence.some(({kind}) => kind === 'log');
	return evidence.filter(({seen, kind}) => seen && !(hasLog && kind === 'match'));
}
