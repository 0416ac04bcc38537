import {formatServerPath} from '../../../core/drift/conflict-blame.ts';
import type {PredictedConflict} from '../../../core/drift/next/conflicts.ts';
import type {ApplyConflict} from '../../../ports/cluster.ts';

/** Converts conflicts to the form that the API server reports. */
export const toApplyConflicts = (conflicts: readonly PredictedConflict[]): readonly ApplyConflict[] => conflicts.map(({entry, path}) => ({
	manager: entry.manager,
	subresource: entry.subresource,
	apiVersion: entry.operation === 'Update' ? entry.apiVersion : null,
	path: formatServerPath(path),
}));

const formatConflictManager = ({manager, subresource, apiVersion}: ApplyConflict): string => [
	JSON.stringify(manager),
	...subresource === null ? [] : [`with subresource ${JSON.stringify(subresource)}`],
	...apiVersion === null ? [] : [`using ${apiVersion}`],
].join(' ');

/**
 * Reproduces the API server's message: one line for a single conflict, otherwise a list per field manager (verified on
 * Kubernetes 1.37.2).
 */
export const formatApplyConflictMessage = (conflicts: readonly ApplyConflict[]): string => {
	const [first] = conflicts;
	if (conflicts.length === 1) {
		return `Apply failed with 1 conflict: conflict with ${formatConflictManager(first!)}: ${first!.path}`;
	}

	const groups = Map.groupBy(conflicts, formatConflictManager).entries().map(([name, group]) => `conflicts with ${name}:\n${group.map(({path}) => `- ${path}`).join('\n')}`);
	return `Apply failed with ${conflicts.length} conflicts: ${[...groups].join('\n')}`;
};
