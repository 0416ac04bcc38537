import {formatShortDuration} from '../shared/time.ts';
import {commandLineVocabulary, type Vocabulary} from '../shared/vocabulary.ts';

/** What must happen before an option can run. A string is a manual step, which completes "Requires …". */
export type Prerequisite =
	| string
	/** A tool that manages the release must be paused before all other steps. */
	| {readonly kind: 'pause'; readonly text: string}
	/** The lock must become stale, unless the user knows that its client has exited. */
	| {readonly kind: 'stale-lock'; readonly seconds: number}
	/** The user must supply corrected values or a chart. */
	| {readonly kind: 'new-values'}
	/** The command to run once the earlier steps are done. */
	| {readonly kind: 'run'; readonly command: string};

/** The prerequisite of every command that was derived from files or a snapshot. */
export const clusterAccess = 'access to the cluster these records came from';

export const hasKind = <Kind extends Exclude<Prerequisite, string>['kind']>(
	prerequisite: Prerequisite | undefined,
	kind: Kind,
): prerequisite is Extract<Prerequisite, {kind: Kind}> =>
	typeof prerequisite === 'object' && prerequisite.kind === kind;

function formatPrerequisite(prerequisite: Prerequisite, vocabulary: Vocabulary): string {
	if (hasKind(prerequisite, 'stale-lock')) {
		const time = formatShortDuration(prerequisite.seconds, 'sentence');
		return `${time} more, or ${vocabulary.clientDead} if you know that the client has exited`;
	}

	if (hasKind(prerequisite, 'new-values')) {
		return `the corrected values or chart: ${vocabulary.setValues}`;
	}

	if (hasKind(prerequisite, 'run')) {
		return `then run: ${prerequisite.command}`;
	}

	return typeof prerequisite === 'string' ? prerequisite : prerequisite.text;
}

/** A first screen gives each step a line, and shows the command that follows them apart from the text. */
export function splitNeeds(
	needs: readonly Prerequisite[],
	vocabulary = commandLineVocabulary,
): {readonly steps: readonly string[]; readonly command: string | null} {
	return {
		steps: needs.filter(item => !hasKind(item, 'run')).map(item => formatPrerequisite(item, vocabulary)),
		command: needs.find(item => hasKind(item, 'run'))?.command ?? null,
	};
}

/** Returns null if nothing is needed. */
export const formatNeeds = (needs: readonly Prerequisite[] = [], vocabulary = commandLineVocabulary): string | null =>
	needs
		.map(
			(item, index) => (hasKind(needs[index - 1], 'pause') ? 'then ' : '') + formatPrerequisite(item, vocabulary),
		)
		.join('; ') || null;
