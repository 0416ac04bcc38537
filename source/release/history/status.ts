import {releaseStatuses, type ReleaseStatus} from './types.ts';

/**
 * Classifies the descriptions written by Helm (`pkg/action`), Flux, helm-mapkubeapis and this tool. A successful
 * revision can have any text through `--description`, but Helm always replaces it on failure.
 */
export type DescriptionKind =
	| 'none'
	| 'install-underway'
	| 'install-complete'
	| 'upgrade-preparing'
	| 'upgrade-complete'
	| 'rollback-to'
	| 'upgrade-failed'
	| 'rollback-failed'
	| 'release-failed' // A failed install, or a rollback that failed while waiting
	| 'deleting'
	| 'uninstall-complete'
	| 'superseded-by-new'
	| 'unlocked-by-flux'
	| 'marked-failed'
	| 'apis-mapped'
	| 'other';

export type ParsedDescription = {
	readonly kind: DescriptionKind;
	/** The target of `Rollback to N`. */
	readonly rollbackTo: number | null;
};

const descriptionKindsByText: Readonly<Record<string, DescriptionKind>> = {
	'Initial install underway': 'install-underway',
	'Install complete': 'install-complete',
	'Preparing upgrade': 'upgrade-preparing',
	'Upgrade complete': 'upgrade-complete',
	'Deletion in progress (or silently failed)': 'deleting',
	'Uninstallation complete': 'uninstall-complete',
	'superseded by new release': 'superseded-by-new',
};

const descriptionPrefixPatterns: ReadonlyArray<readonly [RegExp, DescriptionKind]> = [
	[/^Upgrade "[^"]*" failed: /u, 'upgrade-failed'],
	[/^Rollback "[^"]*" failed: /u, 'rollback-failed'],
	[/^Release "[^"]*" failed: /u, 'release-failed'],
	[/^Release unlocked from stale /u, 'unlocked-by-flux'],
	[/^Marked failed by helm-triage/u, 'marked-failed'],
	[/^Kubernetes deprecated API upgrade/u, 'apis-mapped'],
];

export const parseDescription = (description: string | null): ParsedDescription => {
	if (description === null || description.trim() === '') {
		return {kind: 'none', rollbackTo: null};
	}

	const target = /^Rollback to (?<revision>\d{1,9})$/u.exec(description)?.groups?.['revision'];
	if (target !== undefined) {
		return {kind: 'rollback-to', rollbackTo: Number(target)};
	}

	const matchedKind = Object.hasOwn(descriptionKindsByText, description)
		? descriptionKindsByText[description]
		: descriptionPrefixPatterns.find(([pattern]) => pattern.test(description))?.[1];
	return {kind: matchedKind ?? 'other', rollbackTo: null};
};

/** Removes the start of Helm's description of a failure, such as `Upgrade "api" failed: `. */
export const stripFailurePrefix = (description: string): string =>
	description.replace(/^(?:Release|Upgrade|Rollback) "[^"]*" failed: /u, '').trim();

/** Descriptions that Helm, Flux or this tool leave on a revision that did not complete. */
export const unfinishedDescriptionKinds: readonly DescriptionKind[] = [
	'install-underway',
	'upgrade-preparing',
	'upgrade-failed',
	'rollback-failed',
	'release-failed',
	'deleting',
	'unlocked-by-flux',
	'marked-failed',
];

/** Includes `unknown`, although Helm only uses it in memory and never stores it. */
export const isReleaseStatus = (text: string | null): text is ReleaseStatus =>
	text !== null && (releaseStatuses as readonly string[]).includes(text);

const pendingStatuses: ReadonlySet<string> = new Set(['pending-install', 'pending-upgrade', 'pending-rollback']);

/**
 * A pending status on the latest record locks the release; `uninstalling` does not (verified on Helm 3.22.0 and 4.3.1).
 */
export const isPending = (status: string | null): boolean => status !== null && pendingStatuses.has(status);

export const isUninstallStatus = (status: string | null | undefined): boolean =>
	status === 'uninstalling' || status === 'uninstalled';
