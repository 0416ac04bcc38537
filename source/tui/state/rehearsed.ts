import {shortestDigest} from '../../core/plan/digest.ts';
import type {StopReason} from '../../core/plan/types.ts';
import {plural} from '../../core/text/plural.ts';
import {span} from '../../core/text/times.ts';
import type {Loading} from './loading.ts';
import type {Glyph, Tone} from './model.ts';
import {said, type SaidModel} from './text-model.ts';

export type Verdict = {readonly glyph: Glyph; readonly tone: Tone; readonly text: string};

/** Builds the verdict for a plan with no remaining blockers. */
export const goVerdict = (acknowledged: number, unavailable: StopReason | null): Verdict => unavailable === null
	? {glyph: 'fine', tone: 'fine', text: acknowledged === 0 ? 'GO' : `GO, with ${plural(acknowledged, 'acknowledged blocker')}`}
	: {glyph: 'attention', tone: 'attention', text: 'GO, but preview only'};

/** The summary shared by single-release plans and group plans. */
export type RehearsedModel = {
	readonly kind: 'planned';
	readonly glyph: Glyph;
	readonly tone: Tone;
	readonly verdict: string;
	/** The shortest prefix of the plan digest that the CLI accepts. */
	readonly digest: string;
	readonly busy: string | null;
};

export const rehearsedModel = ({at, busy}: Loading<unknown>, digest: string, {glyph, tone, text}: Verdict, now: number): RehearsedModel => ({
	kind: 'planned',
	glyph,
	tone,
	verdict: `Preflight${at === null ? '' : ` ${span((now - at) / 1000, 'sentence')} ago`}: ${text}`,
	digest: digest.slice(0, shortestDigest),
	busy: busy ? 'replanning …' : null,
});

/** Returns the notice to display while planning is in progress or after it has failed. */
export const saidOfRehearsal = ({problem, progress}: Loading<unknown>): SaidModel => problem === null
	? said(`${progress?.what ?? 'Running preflight checks'} …`, 'quiet', 'Planning does not change the cluster.')
	: said(problem.message, 'bad', problem.hint);

export const stopWords = ({acknowledge, acknowledged}: StopReason): string => {
	if (acknowledged) {
		return 'You acknowledged this blocker.';
	}

	return acknowledge === null ? 'This blocker cannot be acknowledged. Fix its cause, then press ctrl-r.' : 'Press a to acknowledge this blocker and replan.';
};
