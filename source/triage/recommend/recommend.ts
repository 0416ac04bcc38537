import {getLastRevision, getRollbackTarget} from '../../release/history/revisions.ts';
import {getMatchScore} from '../detect/live-state.ts';
import type {Cause, Blame} from '../causes/types.ts';
import {hasMisplacedRecords, lockRuleIds} from '../link/rank.ts';
import type {Problem} from '../link/types.ts';
import {addWarning} from '../options/options.ts';
import type {Advice, Facts, OptionId} from '../types.ts';
import {assessOption, runsRollback} from './assess.ts';
import {adviseForOwners} from './gitops.ts';
import {adviseOnHooks} from './hooks.ts';
import type {Preflight} from './preflight.ts';
import {repeatsFailedRollback} from './repetition.ts';
import {recommendFix} from './undo.ts';

function proposeForCause(facts: Facts, cause: Cause, blame: Blame | null): Advice {
	const {fixes, recommended, rollbackWarning, avoid} = cause;
	if (blame === null || recommended !== undefined) {
		return {
			options: fixes.map(option =>
				runsRollback(option) && rollbackWarning !== undefined ? addWarning(option, rollbackWarning) : option,
			),
			recommended: recommended ?? null,
			avoid: [
				...(rollbackWarning === undefined || fixes.some(option => runsRollback(option))
					? []
					: [rollbackWarning]),
				...(avoid ?? []),
			],
		};
	}

	return {...recommendFix(facts, cause, blame), avoid: avoid ?? []};
}

/** The lock must be cleared first, so its options apply. A rollback is not retried while its target is failing. */
function proposeForLock(facts: Facts, root: Cause, own: Advice, lock: Cause): Advice {
	const advice = proposeForCause(facts, lock, null);
	const isApplied = getMatchScore(facts, facts.history.helmView.last)?.differs === 0;
	if (lock.rule !== 'pending-rollback' || root.rule !== 'not-ready' || !isApplied) {
		return advice;
	}

	const options = [
		...own.options.filter(({id}) => id === 'rollback' && id === own.recommended),
		...advice.options.filter(({id}) => id !== 'rollback'),
	];
	return {
		options,
		recommended: advice.recommended === 'rollback' ? (options[0]?.id ?? null) : advice.recommended,
		avoid: [
			`Do not roll back to revision ${getRollbackTarget(getLastRevision(facts.history)!) ?? '?'} again: its pods are failing.`,
			...advice.avoid,
		],
	};
}

function proposeOptions(facts: Facts, {root, impact, states: [state]}: Problem, blame: Blame | null): Advice {
	const own = proposeForCause(facts, {...root, impact}, blame);
	if (state === undefined) {
		return own;
	}

	if (lockRuleIds.includes(state.rule)) {
		return proposeForLock(facts, root, own, state);
	}

	// How to get back from a failed hook does not depend on why it failed. Otherwise the cause decides what to deploy.
	const keepsAll =
		state.rule === 'hook-failed' ||
		(root.isReleaseState === true && own.options.length === 0 && state.rule !== 'not-ready');
	const inherited = state.fixes.filter(
		({id, title}) =>
			(keepsAll || !['rollback', 'upgrade', 'fix'].includes(id)) &&
			!own.options.some(option => option.id === id || option.title === title),
	);
	// Unlike a pod, a hook runs again only with another upgrade.
	const retry = state.rule === 'hook-failed' ? inherited.find(({id}) => id === state.recommended) : undefined;
	return {
		...own,
		options: [...own.options, ...inherited],
		recommended: own.recommended ?? retry?.id ?? null,
		avoid: [...own.avoid, ...(state.avoid ?? [])],
	};
}

/** Says what a rollback of this release would leave in place. */
const findLastingState = ({survivesRollback, upstream}: Cause, blame: Blame | null): string | null =>
	survivesRollback ??
	blame?.survivesRollback ??
	(upstream ? `The cause is in release ${upstream.namespace}/${upstream.name}.` : null);

const helmOptionIds: ReadonlySet<OptionId> = new Set(['rollback', 'upgrade', 'uninstall']);

/** The other options need evidence that only their detector can weigh. */
const fallbackOptionIds: ReadonlySet<OptionId> = new Set([
	'mark-failed',
	'upgrade',
	'fix',
	'delete-pod',
	'restart',
	'finish',
	'undo',
]);

/**
 * Assesses the proposed options, and recommends the preferred one if it is safe, or else the next best. The result is
 * expressed in terms of the tool that manages the release.
 */
export function recommend(facts: Facts, problem: Problem, blame: Blame | null, check?: Preflight): Advice {
	const {root, rule, severity, impact, symptomOf} = problem;
	const survivesRollback = findLastingState(root, blame);
	const cause = {...root, rule, severity, impact, changes: root.changes ?? blame?.changes ?? []};
	const proposal = adviseOnHooks(facts, cause, proposeOptions(facts, problem, blame));
	const assessed = proposal.options
		// With a moved record, Helm would report success in the wrong namespace (verified on Helm 3 and 4).
		.filter(({id}) => !(helmOptionIds.has(id) && hasMisplacedRecords(facts)))
		.filter(option => !repeatsFailedRollback(facts.history, option))
		.map(option =>
			root.caution === undefined || option.id === 'inspect' ? option : addWarning(option, root.caution),
		)
		.map(option => assessOption(facts, option, {rule, survivesRollback, check}));
	const preferred = assessed.find(({option}) => option.id === proposal.recommended && symptomOf === undefined);
	const fallback = assessed.find(
		({option, isSafe, mustWait}) =>
			isSafe && !mustWait && fallbackOptionIds.has(option.id) && option.risk !== 'high' && !runsRollback(option),
	);
	// An option that says what to do first is better than one that has no command either.
	const runnable =
		preferred?.mustWait === true && typeof fallback?.option.command === 'string' ? fallback : preferred;
	const chosen =
		preferred?.isSafe === false
			? (fallback ?? assessed.find(({isSafe, mustWait}) => isSafe && mustWait))
			: runnable;
	const advice = adviseForOwners(facts, cause, {
		...proposal,
		options: (chosen && chosen !== preferred ? [...new Set([chosen, ...assessed])] : assessed).map(
			({option}) => option,
		),
		recommended: chosen?.option.id ?? null,
		avoid: [
			...(survivesRollback === null || root.avoid ? [] : [`Do not count on a rollback. ${survivesRollback}`]),
			...proposal.avoid,
		],
	});
	return {
		...advice,
		options: advice.options.map(option =>
			option.request?.action === 'flux' ? assessOption(facts, option, {rule, check}).option : option,
		),
	};
}
