import {parsePositionals} from '../../../actions/arguments.ts';
import {findAction} from '../../../actions/registry.ts';
import type {Verb} from '../../keys/table.ts';
import {ask, next, type Outcome} from '../../state/outcome.ts';
import {openPlan} from './choose.ts';
import {goalInHand} from './decision/lines.ts';
import type {ReleaseState} from './state.ts';

/** Opens the plan for the answer to an action's prompt. Returns null for other questions. */
export const onActionAnswer = (state: ReleaseState, question: string, answer: string): Outcome<ReleaseState> | null => {
	const action = findAction(question);
	if (action === null) {
		return null;
	}

	const request = parsePositionals(action, answer.match(/\S+/gv) ?? []);
	if (!request.ok) {
		return ask(state, {kind: 'flash', tone: 'wrong', text: `${request.problem.message} ${request.problem.hint ?? ''}`.trim()});
	}

	return request.value === null ? next(state) : ask(state, openPlan(state, request.value));
};

/** Handles an action's key on any tab of a release. Returns null for other keys. */
export const onAct = (state: ReleaseState, verb: Verb): Outcome<ReleaseState> | null => {
	const opens = findAction(verb)?.key.opens;
	if (opens === undefined) {
		return null;
	}

	const {release, word} = state;
	if (opens.kind === 'screen') {
		return ask(state, {kind: `open-${opens.screen}`, release, word});
	}

	const request = opens.kind === 'plan' ? opens.request : goalInHand(state, verb);
	if (request !== null) {
		return ask(state, openPlan(state, request));
	}

	return opens.kind === 'prompt'
		? ask(state, {kind: 'ask', question: {id: verb, title: opens.title(release.name), lines: [opens.help], steps: [{prompt: opens.prompt, expected: null}]}})
		: next(state);
};
