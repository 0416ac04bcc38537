import type {ActionOutcome} from '../../../actions/action.ts';
import {joinSafeText, safeText, safeLiteral, type SafeText} from '../../../core/text/shown.ts';
import {wrapText} from '../../../core/text/wrap.ts';
import type {Output} from '../../output/output.ts';
import {getPlanWidth} from '../plan/plan-text.ts';

/** The summary of an action that succeeded. */
export const formatActionSummary = (outcome: ActionOutcome, output: Output): SafeText => joinSafeText([
	...outcome.facts.map(fact => output.text(fact)),
	...!('outputFile' in outcome) || outcome.outputFile === null ? [] : [safeText`Helm's output is saved in ${output.command(outcome.outputFile)}.`],
].flatMap(line => wrapText(line, getPlanWidth(output))), safeLiteral('\n'));
