import {
	buildActionCommand,
	hasControlCharacters,
	validateTriageCommandTarget,
	type FixCode,
} from '../../../../helm/command.ts';
import type {History, Revision} from '../../../../release/history/types.ts';
import {formatArguments, type RepairArguments} from '../../../request.ts';
import type {Facts, Risk} from '../../../types.ts';

/** Matches by revision number or by Secret or ConfigMap name. A duplicated revision has several matches. */
export const findMatchingRecords = ({revisions}: History, name: string): readonly Revision[] =>
	revisions.filter(
		({revision, record}) => record.object.name === name || (/^\d{1,9}$/u.test(name) && revision === Number(name)),
	);

export const isDecodedRevision = ({record}: Revision): boolean =>
	record.decoded?.ok === true && record.decoded.release !== null;

/** The requested repair and its options. Unspecified options are null or empty. */
export type RepairOptions = {
	readonly fix: FixCode;
	/** The record to delete, keep deployed or migrate, as a revision number or a Secret or ConfigMap name. */
	readonly record: string | null;
	/** Whether to trust the label or the payload (`body`) when they disagree. */
	readonly believe: 'label' | 'body' | null;
	/** Migrate API versions in the existing record instead of creating a revision. */
	readonly inPlace: boolean;
	/** The number of revisions to keep when pruning. */
	readonly limit: number | null;
	/** Addresses of the resources to repair. */
	readonly objects: readonly string[];
	readonly finalizer: string | null;
};

/** A repair that applies to a release and is suggested to the user. */
export type RepairSuggestion = {
	readonly fix: FixCode;
	readonly title: string;
	readonly risk: Risk;
	/** One sentence per observation. */
	readonly evidence: readonly string[];
	readonly effect: string;
	/** The helm-triage command as an argument list. Null if it requires the input described in `needs`. */
	readonly command: readonly string[] | null;
	readonly needs: string | null;
	readonly choice?: RepairArguments;
};

/** Adds the `helm-triage repair` command to a suggestion, unless it needs input from the user. */
export const createRepairSuggestion = (
	{
		release: {name, namespace: releaseNamespace},
		target,
		connectionFlags,
	}: Pick<Facts, 'release' | 'target' | 'connectionFlags'>,
	suggestion: Omit<RepairSuggestion, 'command'>,
): RepairSuggestion => {
	const flags = formatArguments({action: 'repair', fix: suggestion.fix, ...suggestion.choice});
	const location = {release: name, namespace: target?.namespace ?? releaseNamespace ?? '', connectionFlags};
	const validationError =
		validateTriageCommandTarget(location) ??
		(flags.some(flag => hasControlCharacters(flag)) ? 'an argument contains a control character' : null);
	return {
		...suggestion,
		command:
			validationError === null && suggestion.needs === null
				? buildActionCommand('repair', {...location, more: flags})
				: null,
		needs:
			suggestion.needs ??
			(validationError === null ? null : `names that are valid in a command: ${validationError}`),
	};
};

/** Returns `revision 3`, or the record name if the revision number is missing or ambiguous. */
export const formatRepairRecordLabel = ({revision, record}: Revision, isUnique = true): string =>
	revision === null || !isUnique ? record.object.name : `revision ${revision}`;
