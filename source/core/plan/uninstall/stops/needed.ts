import {joinWithAnd} from '../../../ledger/words.ts';
import type {Blocker} from '../../stops/stop.ts';
import type {UninstallFacts} from '../facts.ts';

export const checkDependentReleases = ({dependents}: Pick<UninstallFacts, 'dependents'>): readonly Blocker[] => {
	if (dependents.length === 0) {
		return [];
	}

	const unverified = dependents.filter(({seen}) => !seen).map(({release}) => release);
	const names = dependents.map(({release}) => release);
	return [{
		code: 'still-needed',
		message: [
			`${joinWithAnd(names)} ${names.length === 1 ? 'depends' : 'depend'} on this release according to the config file and will stay installed.`,
			...unverified.length === 0 ? [] : [`Could not check whether ${joinWithAnd(unverified)} ${unverified.length === 1 ? 'is' : 'are'} installed.`],
			'To uninstall dependents too, use `helm-triage group uninstall` with --with-dependents.',
		].join(' '),
		object: null,
	}];
};
