import {hasControlCharacters, buildRepairCommand, validateTriageCommandTarget} from '../../command/command.ts';
import type {Facts} from '../../runbook/types.ts';
import type {RepairSuggestion} from './types.ts';

type RepairSuggestionInput = Omit<RepairSuggestion, 'command' | 'more'> & {readonly more?: readonly string[]};

/** Adds the `helm-triage repair` command to a suggestion, unless it needs input from the user. */
export const createRepairSuggestion = ({release: {name, namespace: releaseNamespace}, target, connectionFlags}: Pick<Facts, 'release' | 'target' | 'connectionFlags'>, {more: extraFlags = [], ...suggestion}: RepairSuggestionInput): RepairSuggestion => {
	const location = {release: name, namespace: target?.namespace ?? releaseNamespace ?? '', connectionFlags};
	const validationError = validateTriageCommandTarget(location) ?? (extraFlags.some(flag => hasControlCharacters(flag)) ? 'an argument contains a control character' : null);
	return {
		...suggestion,
		more: extraFlags,
		command: validationError === null && suggestion.needs === null ? buildRepairCommand({...location, fix: suggestion.fix, more: extraFlags}) : null,
		needs: suggestion.needs ?? (validationError === null ? null : `names that are valid in a command: ${validationError}`),
	};
};
