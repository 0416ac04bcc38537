import {compact} from '../../shared/compact.ts';
import {capitalize, formatCount} from '../../shared/format.ts';
import type {PlanSummary} from './summary.ts';

/** The first line of a plan. */
export type PlanHeadline = {readonly text: string; readonly style: 'good' | 'attention' | 'bad'};

function describePreflight({blockers, isGroup, releaseCount}: PlanSummary): string {
	const open = blockers.filter(({acknowledged}) => !acknowledged);
	if (open.length > 0) {
		const {size} = new Set(open.map(({release}) => release));
		return isGroup
			? `Preflight failed: ${size} of ${formatCount(releaseCount, 'release')} blocked.`
			: `Preflight failed: ${formatCount(open.length, 'blocker')}.`;
	}

	return blockers.length === 0
		? 'Preflight passed.'
		: `Preflight passed with ${formatCount(blockers.length, 'acknowledged blocker')}.`;
}

/** A group has the risk of its riskiest release. A blocked plan is never called low risk. */
export function describePlanHeadline(summary: PlanSummary): PlanHeadline {
	const {plans, verdict, unavailable, isEmpty, blockers} = summary;
	if (isEmpty) {
		return {text: 'Nothing left to do.', style: 'good'};
	}

	const level = (['high', 'medium', 'low'] as const).find(candidate =>
		plans.some(({risk}) => risk?.level === candidate),
	);
	const isRated = plans.every(({risk}) => risk !== undefined);
	const hasReasons = plans.some(({risk}) => (risk?.reasons.length ?? 0) > 0);
	const text = compact([
		level !== undefined && isRated && (verdict === 'go' || hasReasons) && `${capitalize(level)} risk.`,
		describePreflight(summary),
		unavailable !== null && 'Preview only.',
	]).join(' ');
	if (verdict === 'stop') {
		return {text, style: 'bad'};
	}

	const isCalm = (level ?? 'low') === 'low' && unavailable === null && blockers.length === 0;
	return {text, style: isCalm ? 'good' : 'attention'};
}
