import {parseDescription, unfinishedDescriptionKinds, type DescriptionKind} from './description.ts';

export type CompletionFacts = {
	readonly status: string | null;
	readonly description: string | null;
	/** The rollback target, stored since Helm 4.3. */
	readonly rollbackRevision: number | null;
	/** False if only the labels are loaded, in which case the description is unknown. */
	readonly bodyRead: boolean;
};

/** These descriptions replace the original one, so the revision's outcome can no longer be determined. */
const overwritingDescriptionKinds: ReadonlySet<DescriptionKind> = new Set(['superseded-by-new', 'uninstall-complete']);

const isRollback = ({description, rollbackRevision}: CompletionFacts): boolean => rollbackRevision !== null || parseDescription(description).kind === 'rollback-to';

/**
 * Determines whether a revision was fully applied and passed all waits and hooks. `newer` is the next record.
 * The status is not enough: a rollback that fails to apply marks the latest record `superseded` even if it was failed
 * or pending (verified on Helm 3.22.0 and 4.3.1). The description must therefore not indicate an unfinished operation
 * either.
 * Returns null if the body is not loaded, if a reinstall or uninstall overwrote the description, or for a superseded
 * rollback directly followed by a failed one. A rollback is described as `Rollback to N` from the start, so it may
 * still have been pending.
 */
export const didRevisionComplete = (facts: CompletionFacts, newer: CompletionFacts | null): boolean | null => {
	if (!facts.bodyRead) {
		return null;
	}

	if (facts.status !== 'deployed' && facts.status !== 'superseded') {
		return false;
	}

	const {kind} = parseDescription(facts.description);
	if (unfinishedDescriptionKinds.includes(kind)) {
		return false;
	}

	return facts.status === 'superseded' && (overwritingDescriptionKinds.has(kind) || (isRollback(facts) && newer !== null && parseDescription(newer.description).kind === 'rollback-failed')) ? null : true;
};
