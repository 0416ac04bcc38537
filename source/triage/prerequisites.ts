import {formatShortDuration} from '../shared/time.ts';

/** What must happen before an option can run. A string is a manual step, which completes "Requires …". */
export type Prerequisite =
	| string
	/** A tool that manages the release must be paused before all other steps. */
	| {readonly kind: 'pause'; readonly text: string}
	/** The lock must become stale, unless the user knows that its client has exited. */
	| {readonly kind: 'stale-lock'; readonly seconds: number}
	/** The command to run once the earlier steps are done. */
	| {readonly kind: 'run'; readonly command: string};

export const hasKind = <Kind extends Exclude<Prerequisite, string>['kind']>(
	prerequisite: Prerequisite | undefined,
	kind: Kind,
): prerequisite is Extract<Prerequisite, {kind: Kind}> =>
	typeof prerequisite === 'object' && prerequisite.kind === kind;

function formatPrerequisite(prerequisite: Prerequisite): string {
	if (hasKind(prerequisite, 'stale-lock')) {
		const time = formatShortDuration(prerequisite.seconds, 'sentence');
		return `${time} more, or --client-dead REASON if you know that the client has exited`;
	}

	if (hasKind(prerequisite, 'run')) {
		return `then run: ${prerequisite.command}`;
	}

	return typeof prerequisite === 'string' ? prerequisite : prerequisite.text;
}

/** Returns null if nothing is needed. */
export const formatNeeds = (needs: readonly Prerequisite[] = []): string | null =>
	needs
		.map((item, index) => (hasKind(needs[index - 1], 'pause') ? 'then ' : '') + formatPrerequisite(item))
		.join('; ') || null;
