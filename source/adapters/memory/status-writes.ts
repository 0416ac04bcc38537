import {transitions, type WrittenRecord} from '../../core/ledger/transitions.ts';
import type {Status} from '../../core/ledger/types.ts';

/**
 * Returns a function that checks a status change against Helm's known transitions. An unknown transition is a bug in
 * the simulation, so it throws.
 */
export const statusWrites = (operation: 'rollback' | 'uninstall') => (record: WrittenRecord, from: Status, to: Status): Status => {
	const isKnown = transitions.some(candidate => candidate.operation === operation && candidate.record === record && candidate.from === from && candidate.to === to);
	if (!isKnown) {
		throw new Error(`Invalid status transition for ${operation}: ${from} to ${to}`);
	}

	return to;
};
