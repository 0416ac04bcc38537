import {joinAnd} from '../../../ledger/words.ts';
import type {Stop} from '../../stops/stop.ts';
import type {UninstallFacts} from '../facts.ts';

export const stillNeeded = ({dependents}: Pick<UninstallFacts, 'dependents'>): readonly Stop[] => {
	if (dependents.length === 0) {
		return [];
	}

	const unseen = dependents.filter(({seen}) => !seen).map(({release}) => release);
	const names = dependents.map(({release}) => release);
	return [{
		code: 'still-needed',
		message: [
			`${joinAnd(names)} ${names.length === 1 ? 'depends' : 'depend'} on this release according to the config file and will stay installed.`,
			...unseen.length === 0 ? [] : [`Could not check whether ${joinAnd(unseen)} ${unseen.length === 1 ? 'is' : 'are'} installed.`],
			'To uninstall dependents too, use `helm-triage group uninstall` with --with-dependents.',
		].join(' '),
		object: null,
	}];
};
