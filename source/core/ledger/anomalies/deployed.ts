import type {Draft} from '../draft.ts';
import {isPending} from '../status.ts';
import type {Anomaly} from '../types.ts';
import {capital, joinAnd, listNumbers, numbersOf, revisionsInWords} from '../words.ts';

const saysDeployed = ({labelStatus, status}: Draft): boolean => labelStatus === 'deployed' || status === 'deployed';

/**
 * Finds multiple revisions marked deployed in their label or body, which concurrent clients or manual edits can cause.
 * Helm uses the highest one labeled deployed. An upgrade supersedes only that one, so the others stay deployed
 * (verified on Helm 3 and 4).
 */
export const severalDeployed = (drafts: readonly Draft[]): readonly Anomaly[] => {
	const found = drafts.filter(draft => draft.read && saysDeployed(draft));
	if (new Set(found.map(({record}) => record.object)).size < 2) {
		return [];
	}

	const split = found.filter(({labelStatus, status}) => labelStatus !== status);
	const base = found.filter(({labelStatus}) => labelStatus === 'deployed').map(({revision}) => revision ?? -1);
	return [{
		code: 'several-deployed',
		revisions: numbersOf(found),
		message: [
			`${capital(revisionsInWords(numbersOf(found)))} are marked deployed at the same time.`,
			...split.map(({revision, labelStatus, status}) => `Revision ${revision}: label ${labelStatus ?? 'none'}, body ${status ?? 'none'}.`),
			base.length === 0 ? 'None is labeled deployed, so Helm finds no deployed revision.' : `Helm treats revision ${Math.max(...base)} as deployed.`,
		].join(' '),
	}];
};

const explains = (status: string | null): boolean => isPending(status) || status === 'failed' || status === 'uninstalling' || status === 'uninstalled';

/**
 * Reports a history with no deployed revision, unless the latest record is pending, failed, uninstalled or unreadable.
 * Helm itself leaves nothing deployed during a first install, after a failed rollback and between the last two writes
 * of an upgrade.
 */
export const noneDeployed = (drafts: readonly Draft[]): readonly Anomaly[] => {
	const read = drafts.filter(draft => draft.read);
	const [newest] = read;
	const unreadable = newest !== undefined && drafts.some(draft => !draft.read && (draft.revision ?? 0) > (newest.revision ?? 0));
	if (newest === undefined || unreadable || read.some(draft => saysDeployed(draft)) || explains(newest.status)) {
		return [];
	}

	return [{
		code: 'none-deployed',
		revisions: numbersOf([newest]),
		message: newest.status === 'superseded'
			? `No revision is deployed. Revision ${newest.revision}, the latest that Helm can read, is superseded, but its successor is missing.`
			: `No revision is deployed, and the status of revision ${newest.revision} (${newest.status ?? 'none'}) does not explain why.`,
	}];
};

/**
 * An `uninstalling` record means a running or interrupted uninstall. Helm never updates it once a newer revision
 * exists.
 */
export const uninstallingLeft = (drafts: readonly Draft[]): readonly Anomaly[] => {
	const read = drafts.filter(draft => draft.read);
	const found = read.filter(({status}) => status === 'uninstalling');
	const older = found.filter(draft => draft !== read[0]);
	return [
		...(found.length > older.length ? [{code: 'uninstalling-left-behind' as const, revisions: numbersOf([read[0]!]), message: `Revision ${read[0]!.revision} is uninstalling: the uninstall is still running, or was interrupted and left resources behind.`}] : []),
		...(older.length === 0
			? []
			: [{
				code: 'uninstalling-left-behind' as const,
				revisions: numbersOf(older),
				message: `${capital(revisionsInWords(numbersOf(older)))} ${older.length === 1 ? 'is' : 'are'} still marked uninstalling after an interrupted uninstall. Deleted resources were recreated only if a newer revision includes them.`,
			}]),
	];
};

export const duplicates = (drafts: readonly Draft[]): readonly Anomaly[] => {
	const byRevision = Map.groupBy(drafts.filter(draft => draft.read && draft.revision !== null), ({revision}) => revision!);
	return [...byRevision].filter(([, same]) => same.length > 1).map(([revision, same]) => ({
		code: 'duplicate-revision' as const,
		revisions: [revision],
		message: `${same.length} release records contain revision ${listNumbers([revision])}: ${joinAnd(same.map(({record}) => record.object.name + (record.object.origin === null ? '' : ` (${record.object.origin})`)))}. Helm picks one of them arbitrarily.`,
	}));
};
