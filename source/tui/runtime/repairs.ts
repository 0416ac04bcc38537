import {optionToActionRequest, parseOptionRequest} from '../../actions/arguments.ts';
import {listEditOptions} from '../../actions/edit-options.ts';
import {listRepairs} from '../../actions/repair/collect.ts';
import {quoteCommand} from '../../helm/command.ts';
import type {Session} from '../../session/types.ts';
import {forwardProgress, mapPartials, type AsyncTask} from '../../shared/progress.ts';
import {ok} from '../../shared/result.ts';
import type {RepairSuggestion} from '../../triage/detect/records/repairs/offer.ts';
import {formatNeeds} from '../../triage/prerequisites.ts';
import type {Option} from '../../triage/types.ts';
import {uiVocabulary} from '../keys/vocabulary.ts';
import type {EffectSignatures, RepairChoice} from '../state/effect.ts';

const fromSuggestion = ({command, fix, choice, ...repair}: RepairSuggestion): RepairChoice => ({
	...repair,
	command: command && quoteCommand(command),
	request: command && parseOptionRequest({action: 'repair', fix, ...choice}),
});

const fromOptions = (options: readonly Option[]): readonly RepairChoice[] =>
	options.map(option => ({
		...option,
		evidence: [],
		needs: formatNeeds(option.needs, uiVocabulary),
		request: optionToActionRequest(option),
	}));

export async function* loadRepairChoices(
	session: Session,
	{clientDead, address, ...release}: EffectSignatures['list-repairs']['input'],
	signal: AbortSignal,
): AsyncTask<readonly RepairChoice[]> {
	if (address === undefined) {
		const repairs = yield* forwardProgress(listRepairs({...session, clientDead}, release, signal));
		return repairs.ok ? ok(repairs.value.offers.map(offer => fromSuggestion(offer))) : repairs;
	}

	const options = yield* mapPartials(
		listEditOptions({...session, clientDead}, {...release, address}, signal),
		fromOptions,
	);
	return options.ok ? ok(fromOptions(options.value)) : options;
}
