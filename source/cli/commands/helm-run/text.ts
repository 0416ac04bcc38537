import type {ActionOutcome} from '../../../actions/action.ts';
import {joinShown, shown, words, type Shown} from '../../../core/text/shown.ts';
import {wrap} from '../../../core/text/wrap.ts';
import type {Output} from '../../output/output.ts';
import {planWidth} from '../plan/plan-text.ts';

/** The summary of an action that succeeded. */
export const factsText = (outcome: ActionOutcome, output: Output): Shown => joinShown([
	...outcome.facts.map(fact => output.text(fact)),
	...!('outputFile' in outcome) || outcome.outputFile === null ? [] : [shown`Helm's output is saved in ${output.command(outcome.outputFile)}.`],
].flatMap(line => wrap(line, planWidth(output))), words('\n'));
