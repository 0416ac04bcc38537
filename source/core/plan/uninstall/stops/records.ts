import {findNewestRecord} from '../../facts.ts';
import type {Blocker} from '../../stops/stop.ts';
import {getRevisionToUninstall, validateUninstallArguments, type UninstallFacts} from '../facts.ts';

/** Rejects names that Helm or a shell could misinterpret. */
export const checkUninstallArguments = (facts: UninstallFacts): readonly Blocker[] => {
	const validationError = validateUninstallArguments(facts);
	return validationError === null ? [] : [{code: 'bad-name', message: `Cannot build a safe Helm command: ${validationError}.`, object: facts.history.release.name}];
};

/** If Helm cannot decode the latest record, it leaves that record and any resources that only that revision created. */
export const checkUninstallRecordReadable = ({history}: UninstallFacts): readonly Blocker[] => {
	const newest = findNewestRecord(history);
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
export const checkUninstallRecordInfo = (facts: UninstallFacts): readonly Blocker[] => {
	const last = getRevisionToUninstall(facts);
	return last?.record.decoded?.release?.hasInfo === false
		? [{code: 'record-without-info', message: `The release record of revision ${last.revision} has no "info" field, which crashes Helm.`, object: last.record.object.name}]
		: [];
};

/**
 * A second uninstall with `--keep-history` fails with `the release named "X" is already deleted` (verified on Helm
 * 3.22.0 and 4.3.1).
 */
export const checkAlreadyUninstalled = (facts: UninstallFacts): readonly Blocker[] => getRevisionToUninstall(facts)?.status === 'uninstalled' && facts.keepHistory
	? [{code: 'already-uninstalled', message: 'The release is already uninstalled. Omit --keep-history to delete its remaining records.', object: null}]
	: [];

/**
 * Helm 3 drops `apply_method` from every record it rewrites, which matters only with `--keep-history` (verified with
 * 3.22.0 on records from 4.3.1).
 */
export const checkUninstallApplyMethodLoss = (facts: UninstallFacts): readonly Blocker[] => {
	const {helm, history: {revisions}, keepHistory} = facts;
	const helm4Revision = [getRevisionToUninstall(facts), ...revisions.filter(({status}) => status === 'deployed')].find(revision => revision !== null && revision.applyMethod !== null);
	return keepHistory && helm?.major === 3 && helm4Revision
		? [{code: 'helm3-drops-apply-method', message: `Helm 4 wrote revision ${helm4Revision.revision} (apply_method ${helm4Revision.applyMethod}). Helm ${helm.version} would permanently drop that field from the kept record. Use Helm 4 if you can.`, object: null}]
		: [];
};

/**
 * No released Helm version deletes resources in HIP-0025 order, so dependencies may be deleted before their dependents.
 */
export const checkUninstallSequencing = (facts: UninstallFacts): readonly Blocker[] => getRevisionToUninstall(facts)?.record.decoded?.release?.sequenced === true
	? [{code: 'helm-drops-sequence', message: `Revision ${getRevisionToUninstall(facts)!.revision} was applied with resource sequencing by an unreleased Helm build. This Helm version deletes by kind and ignores dependencies.`, object: null}]
	: [];
