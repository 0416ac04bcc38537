import {hasControl, repairCommand, whyNoOwnCommand} from '../../command/command.ts';
import type {Facts} from '../../runbook/types.ts';
import type {RepairOffer} from './types.ts';

type Offered = Omit<RepairOffer, 'command' | 'more'> & {readonly more?: readonly string[]};

/** Adds the `helm-triage repair` command to a suggestion, unless it needs input from the user. */
export const offerOf = ({release: {name, namespace: own}, target, ownFlags}: Pick<Facts, 'release' | 'target' | 'ownFlags'>, {more = [], ...offer}: Offered): RepairOffer => {
	const place = {release: name, namespace: target?.namespace ?? own ?? '', ownFlags};
	const wrong = whyNoOwnCommand(place) ?? (more.some(flag => hasControl(flag)) ? 'an argument contains a control character' : null);
	return {
		...offer,
		more,
		command: wrong === null && offer.needs === null ? repairCommand({...place, fix: offer.fix, more}) : null,
		needs: offer.needs ?? (wrong === null ? null : `names that are valid in a command: ${wrong}`),
	};
};
