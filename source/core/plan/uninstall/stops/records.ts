import {newestOf} from '../../facts.ts';
import type {Stop} from '../../stops/stop.ts';
import {takenLast, whyNoUninstall, type UninstallFacts} from '../facts.ts';

/** Rejects names that Helm or a shell could misinterpret. */
export const badName = (facts: UninstallFacts): readonly Stop[] => {
	const why = whyNoUninstall(facts);
	return why === null ? [] : [{code: 'bad-name', message: `Cannot build a safe Helm command: ${why}.`, object: facts.history.release.name}];
};

/** If Helm cannot decode the latest record, it leaves that record and any resources that only that revision created. */
export const newestUnreadable = ({history}: UninstallFacts): readonly Stop[] => {
	const newest = newestOf(history);
	if (newest === null) {
		return [{code: 'target-missing', message: `${history.release.name} has no Helm 3 or Helm 4 release records, so there is nothing to uninstall.`, object: null}];
	}

	if (newest.record.decoded?.ok === true) {
		return [];
	}

	const {record: {object, decoded}, revision} = newest;
	if (decoded === null) {
		return [{code: 'record-unread', message: `The latest release record, revision ${revision}, could not be read, so the uninstall cannot be previewed.`, object: object.name}];
	}

	const {last} = history.believed;
	return [{
		code: 'newest-undecodable',
		message: `Helm cannot read the latest release record, revision ${revision}. ${last === null ? 'It would find no release to uninstall.' : `It would delete the resources of revision ${last} and the readable records, but leave revision ${revision} and any resources that only it created.`} Remove the record first with helm-triage repair --fix aside.`,
		object: object.name,
	}];
};

/** Helm 3.22.0 and 4.3.1 panic on a record without `info`. */
export const withoutInfo = (facts: UninstallFacts): readonly Stop[] => {
	const last = takenLast(facts);
	return last?.record.decoded?.release?.hasInfo === false
		? [{code: 'record-without-info', message: `The release record of revision ${last.revision} has no "info" field, which crashes Helm.`, object: last.record.object.name}]
		: [];
};

/**
 * A second uninstall with `--keep-history` fails with `the release named "X" is already deleted` (verified on Helm
 * 3.22.0 and 4.3.1).
 */
export const alreadyUninstalled = (facts: UninstallFacts): readonly Stop[] => takenLast(facts)?.status === 'uninstalled' && facts.keepHistory
	? [{code: 'already-uninstalled', message: 'The release is already uninstalled. Omit --keep-history to delete its remaining records.', object: null}]
	: [];

/**
 * Helm 3 drops `apply_method` from every record it rewrites, which matters only with `--keep-history` (verified with
 * 3.22.0 on records from 4.3.1).
 */
export const helm3DropsApplyMethod = (facts: UninstallFacts): readonly Stop[] => {
	const {helm, history: {revisions}, keepHistory} = facts;
	const marked = [takenLast(facts), ...revisions.filter(({status}) => status === 'deployed')].find(revision => revision !== null && revision.applyMethod !== null);
	return keepHistory && helm?.major === 3 && marked
		? [{code: 'helm3-drops-apply-method', message: `Helm 4 wrote revision ${marked.revision} (apply_method ${marked.applyMethod}). Helm ${helm.version} would permanently drop that field from the kept record. Use Helm 4 if you can.`, object: null}]
		: [];
};

/**
 * No released Helm version deletes resources in HIP-0025 order, so dependencies may be deleted before their dependents.
 */
export const helmDropsSequence = (facts: UninstallFacts): readonly Stop[] => takenLast(facts)?.record.decoded?.release?.sequenced === true
	? [{code: 'helm-drops-sequence', message: `Revision ${takenLast(facts)!.revision} was applied with resource sequencing by an unreleased Helm build. This Helm version deletes by kind and ignores dependencies.`, object: null}]
	: [];
