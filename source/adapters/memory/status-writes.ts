import {statusTransitions, type TransitionTarget} from '../../core/ledger/transitions.ts';
import type {ReleaseStatus} from '../../core/ledger/types.ts';

/**
 * Returns a function that checks a status change against Helm's known transitions. An unknown transition is a bug in
 * the simulation, so it throws.
 */
export const createTransitionCheck = (operation: 'rollback' | 'uninstall') => (record: TransitionTarget, from: ReleaseStatus, to: ReleaseStatus): ReleaseStatus => {
	const isKnown = statusTransitions.some(candidate => candidate.operation === operation && candidate.record === record && candidate.from === from && candidate.to === to);
	if (!isKnown) {
		throw new Error(`Invalid status transition for ${operation}: ${from} to ${to}`);
	}

	return to;
};
