import {minDigestLength} from '../../core/plan/digest.ts';
import type {PlanBlocker} from '../../core/plan/types.ts';
import {formatSafeCount} from '../../core/text/plural.ts';
import {formatShortDuration} from '../../core/text/times.ts';
import type {LoadState} from './loading.ts';
import type {Glyph, Tone} from './model.ts';
import {createNotice, type NoticeModel} from './text-model.ts';

export type PreflightVerdictModel = {readonly glyph: Glyph; readonly tone: Tone; readonly text: string};

/** Builds the verdict for a plan with no remaining blockers. */
export const buildGoVerdict = (acknowledged: number, unavailable: PlanBlocker | null): PreflightVerdictModel => unavailable === null
	? {glyph: 'fine', tone: 'fine', text: acknowledged === 0 ? 'GO' : `GO, with ${formatSafeCount(acknowledged, 'acknowledged blocker')}`}
	: {glyph: 'attention', tone: 'attention', text: 'GO, but preview only'};

/** The summary shared by single-release plans and group plans. */
export type PlanSummaryModel = {
	readonly kind: 'planned';
	readonly glyph: Glyph;
	readonly tone: Tone;
	readonly verdict: string;
	/** The shortest prefix of the plan digest that the CLI accepts. */
	readonly digest: string;
	readonly busy: string | null;
};

export const selectPlanSummary = ({at, busy}: LoadState<unknown>, digest: string, {glyph, tone, text}: PreflightVerdictModel, now: number): PlanSummaryModel => ({
	kind: 'planned',
	glyph,
	tone,
	verdict: `Preflight${at === null ? '' : ` ${formatShortDuration((now - at) / 1000, 'sentence')} ago`}: ${text}`,
	digest: digest.slice(0, minDigestLength),
	busy: busy ? 'replanning …' : null,
});

/** Returns the notice to display while planning is in progress or after it has failed. */
export const selectPlanningNotice = ({problem, progress}: LoadState<unknown>): NoticeModel => problem === null
	? createNotice(`${progress?.what ?? 'Running preflight checks'} …`, 'quiet', 'Planning does not change the cluster.')
	: createNotice(problem.message, 'bad', problem.hint);

export const getBlockerHint = ({acknowledge, acknowledged}: PlanBlocker): string => {
	if (acknowledged) {
		return 'You acknowledged this blocker.';
	}

	return acknowledge === null ? 'This blocker cannot be acknowledged. Fix its cause, then press ctrl-r.' : 'Press a to acknowledge this blocker and replan.';
};
