import {parsePositionals} from '../../../actions/arguments.ts';
import {findAction} from '../../../actions/registry.ts';
import type {KeyCommand} from '../../keys/table.ts';
import {withIntents, nextState, type ScreenUpdate} from '../../state/outcome.ts';
import {openPlan} from './choose.ts';
import {findSuggestedAction} from './decision/lines.ts';
import type {ReleaseState} from './state.ts';

/** Opens the plan for the answer to an action's prompt. Returns null for other questions. */
export const handleActionAnswer = (state: ReleaseState, question: string, answer: string): ScreenUpdate<ReleaseState> | null => {
	const action = findAction(question);
	if (action === null) {
		return null;
	}

	const request = parsePositionals(action, answer.match(/\S+/gv) ?? []);
	if (!request.ok) {
		return withIntents(state, {kind: 'flash', tone: 'wrong', text: `${request.problem.message} ${request.problem.hint ?? ''}`.trim()});
	}

	return request.value === null ? nextState(state) : withIntents(state, openPlan(state, request.value));
};

/** Handles an action's key on any tab of a release. Returns null for other keys. */
export const handleActionCommand = (state: ReleaseState, verb: KeyCommand): ScreenUpdate<ReleaseState> | null => {
	const opens = findAction(verb)?.key.opens;
	if (opens === undefined) {
		return null;
	}

	const {release, clientDeadOverride: word} = state;
	if (opens.kind === 'screen') {
		return withIntents(state, {kind: `open-${opens.screen}`, release, clientDeadOverride: word});
	}

	const request = opens.kind === 'plan' ? opens.request : findSuggestedAction(state, verb);
	if (request !== null) {
		return withIntents(state, openPlan(state, request));
	}

	return opens.kind === 'prompt'
		? withIntents(state, {kind: 'ask', question: {id: verb, title: opens.title(release.name), lines: [opens.help], steps: [{prompt: opens.prompt, expected: null}]}})
		: nextState(state);
};
