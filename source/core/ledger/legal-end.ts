import type {DescriptionKind} from './description.ts';
import {transitions} from './transitions.ts';

type End = {readonly status: string; readonly said: DescriptionKind};

const key = ({status, said}: End): string => `${status} ${said}`;

/** `--description` can set any text on a successful operation, and on a pending rollback since Helm 4.3. */
const free = new Set(['deployed', 'pending-rollback', 'uninstalled']);

const walk = (): ReadonlyMap<string, End> => {
	const ends = new Map<string, End>();
	const add = (status: string, said: DescriptionKind): void => {
		const kinds: readonly DescriptionKind[] = free.has(status) ? [said, 'other', 'none'] : [said];
		for (const kind of kinds) {
			ends.set(key({status, said: kind}), {status, said: kind});
		}
	};

	for (const {from, to, description} of transitions) {
		if (from === null && to !== null && description !== null) {
			add(to, description);
		}
	}

	// Map iteration also visits entries added during the loop, so this finds every reachable state.
	for (const end of ends.values()) {
		for (const {from, to, description} of transitions) {
			if (from === end.status && to !== null) {
				add(to, description ?? end.said);
			}
		}
	}

	return ends;
};

const ends = walk();

/**
 * Checks whether Helm can produce this combination of status and description. Custom descriptions are always accepted,
 * because tools that unlock releases write their own.
 */
export const isLegalEnd = (status: string, said: DescriptionKind): boolean => said === 'other' || said === 'none' || said === 'marked-failed' || said === 'apis-mapped' || ends.has(key({status, said}));
