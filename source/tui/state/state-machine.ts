import {parseDescription} from '../../release/history/status.ts';
import type {History, Revision} from '../../release/history/types.ts';
import {withTone, type TonedText} from './model.ts';

/** The operation that created a revision, followed by the statuses it passed through. */
type RevisionTransitions = {readonly revision: string; readonly steps: readonly string[]; readonly note: string};

export type ReleaseTransitions = {
	/** The status of the latest revision, or null if it is unknown. */
	readonly present: string | null;
	/** Newest first. */
	readonly paths: readonly RevisionTransitions[];
};

const pendingStatusByOperation: Readonly<Record<string, string>> = {
	install: 'pending-install',
	upgrade: 'pending-upgrade',
	rollback: 'pending-rollback',
};

const inferOperation = ({revision, status, description, record}: Revision): string => {
	const {kind} = parseDescription(description);
	const pendingEntry = Object.entries(pendingStatusByOperation).find(([, pending]) => pending === status);
	if (pendingEntry !== undefined) {
		return pendingEntry[0];
	}

	if (
		kind === 'rollback-to' ||
		kind === 'rollback-failed' ||
		(record.decoded?.release?.rollbackRevision ?? null) !== null
	) {
		return 'rollback';
	}

	return revision === 1 || kind === 'install-complete' || kind === 'install-underway' ? 'install' : 'upgrade';
};

const uninstallStatuses: ReadonlyMap<string | null, readonly string[]> = new Map([
	['uninstalling', ['deployed', 'uninstalling']],
	['uninstalled', ['deployed', 'uninstalling', 'uninstalled']],
]);

/** Infers the statuses that followed the pending one from the current status and description. */
const inferLaterStatuses = ({status, description, completed, abandoned}: Revision): readonly string[] => {
	const failed = parseDescription(description).kind.endsWith('-failed');
	if (status === 'superseded') {
		if (failed) {
			return ['failed', 'superseded'];
		}

		return completed === false || abandoned !== null ? ['superseded'] : ['deployed', 'superseded'];
	}

	return status === 'deployed' || status === 'failed' ? [status] : (uninstallStatuses.get(status) ?? []);
};

const inferRevisionTransitions = (revision: Revision): RevisionTransitions => {
	const number = revision.revision === null ? '·' : String(revision.revision);
	if (revision.status === null || revision.decodeError !== null) {
		return {revision: number, steps: ['unreadable'], note: ''};
	}

	const operation = inferOperation(revision);
	const note =
		revision.abandoned === null ? '' : `interrupted, unlocked by revision ${revision.abandoned.releasedBy}`;
	return {
		revision: number,
		steps: [operation, pendingStatusByOperation[operation]!, ...inferLaterStatuses(revision)],
		note,
	};
};

export const inferReleaseTransitions = ({revisions}: History): ReleaseTransitions => ({
	present: revisions[0]?.decodeError === null ? revisions[0].status : null,
	paths: revisions.map(revision => inferRevisionTransitions(revision)),
});

type DiagramElement = {readonly text: string; readonly state?: string; readonly edge?: readonly string[]};

const createDiagramState = (name: string): DiagramElement => ({text: name, state: name});
const createDiagramEdge = (text: string, ...transitions: readonly string[]): DiagramElement => ({
	text,
	edge: transitions,
});

const successTransitions = [
	'pending-install>deployed',
	'pending-upgrade>deployed',
	'pending-rollback>deployed',
] as const;
const failureTransitions = ['pending-install>failed', 'pending-upgrade>failed', 'pending-rollback>failed'] as const;

/**
 * The diagram has five lines of at most 74 columns. Each state is padded by one column on each side, for the brackets
 * around the current state.
 */
const stateDiagramLayout: ReadonlyArray<readonly DiagramElement[]> = [
	[
		createDiagramEdge('install ──▸', 'install>pending-install'),
		createDiagramState('pending-install'),
		createDiagramEdge('──┐', 'pending-install>deployed', 'pending-install>failed'),
	],
	[
		createDiagramEdge('upgrade ──▸', 'upgrade>pending-upgrade'),
		createDiagramState('pending-upgrade'),
		createDiagramEdge('──┼─ ok ───▸', ...successTransitions),
		createDiagramState('deployed'),
		createDiagramEdge('─ replaced ───▸', 'deployed>superseded'),
		createDiagramState('superseded'),
	],
	[
		createDiagramEdge('rollback ─▸', 'rollback>pending-rollback'),
		createDiagramState('pending-rollback'),
		createDiagramEdge('─┤', 'pending-rollback>deployed', 'pending-rollback>failed'),
		createDiagramEdge(
			'                                        ▴',
			'failed>superseded',
			'pending-upgrade>superseded',
			'pending-rollback>superseded',
		),
	],
	[
		createDiagramEdge('                              └─ fails ▸', ...failureTransitions),
		createDiagramState('failed'),
		createDiagramEdge('─ rolled back ─────────┘', 'failed>superseded'),
	],
	[
		createDiagramEdge('uninstall ▸', 'deployed>uninstalling'),
		createDiagramState('uninstalling'),
		createDiagramEdge('────── history kept ─────▸', 'uninstalling>uninstalled'),
		createDiagramState('uninstalled'),
	],
];

/** Puts the current state in brackets and highlights the states and transitions that the release went through. */
export const drawStateDiagram = ({present, paths}: ReleaseTransitions): ReadonlyArray<readonly TonedText[]> => {
	const visitedEdges = new Set(
		paths.flatMap(({steps}) => steps.slice(1).map((step, index) => `${steps[index]!}>${step}`)),
	);
	const visitedStates = new Set(paths.flatMap(({steps}) => steps));
	return stateDiagramLayout.map(row =>
		row.map(({text, state, edge: edges}) => {
			if (state !== undefined) {
				return state === present
					? withTone(`[${text}]`, 'accent')
					: withTone(` ${text} `, visitedStates.has(state) ? 'strong' : 'quiet');
			}

			return withTone(text, edges?.some(name => visitedEdges.has(name)) === true ? 'plain' : 'quiet');
		}),
	);
};
