import type {DescriptionKind} from './description.ts';
import {statusTransitions} from './transitions.ts';

type RecordState = {readonly status: string; readonly parsed: DescriptionKind};

const getRecordStateKey = ({status, parsed: descriptionKind}: RecordState): string => `${status} ${descriptionKind}`;

/** `--description` can set any text on a successful operation, and on a pending rollback since Helm 4.3. */
const statusesWithCustomDescription = new Set(['deployed', 'pending-rollback', 'uninstalled']);

const findReachableRecordStates = (): ReadonlyMap<string, RecordState> => {
	const reachableRecordStates = new Map<string, RecordState>();
	const add = (status: string, descriptionKind: DescriptionKind): void => {
		const kinds: readonly DescriptionKind[] = statusesWithCustomDescription.has(status) ? [descriptionKind, 'other', 'none'] : [descriptionKind];
		for (const kind of kinds) {
			reachableRecordStates.set(getRecordStateKey({status, parsed: kind}), {status, parsed: kind});
		}
	};

	for (const {from, to, description} of statusTransitions) {
		if (from === null && to !== null && description !== null) {
			add(to, description);
		}
	}

	// Map iteration also visits entries added during the loop, so this finds every reachable state.
	for (const state of reachableRecordStates.values()) {
		for (const {from, to, description} of statusTransitions) {
			if (from === state.status && to !== null) {
				add(to, description ?? state.parsed);
			}
		}
	}

	return reachableRecordStates;
};

const reachableRecordStates = findReachableRecordStates();

/**
 * Checks whether Helm can produce this combination of status and description. Custom descriptions are always accepted,
 * because tools that unlock releases write their own.
 */
export const isReachableRecordState = (status: string, descriptionKind: DescriptionKind): boolean => descriptionKind === 'other' || descriptionKind === 'none' || descriptionKind === 'marked-failed' || descriptionKind === 'apis-mapped' || reachableRecordStates.has(getRecordStateKey({status, parsed: descriptionKind}));
