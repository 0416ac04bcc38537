/** The rules of each repair. Triage offers a repair and the repair action plans it by the same rules. */
export {detectEdit} from './detect/ownership/drift.ts';
export {describeFinalizerPurpose, finalizerOffers} from './detect/records/repairs/finalizer.ts';
export {
	describeLabelMismatch,
	findMismatchedRecords,
	getTrustedSide,
	labelsOffers,
	listMismatchEvidence,
	type MismatchedRecord,
} from './detect/records/repairs/labels.ts';
export {
	createRepairSuggestion,
	findMatchingRecords,
	formatRepairRecordLabel,
	isDecodedRevision,
	type RepairOptions,
	type RepairSuggestion,
} from './detect/records/repairs/offer.ts';
export {
	canMigrateInNewRevision,
	deployedOffers,
	describeLiveMatch,
	findProtectedRevisions,
	findPrunableRevisions,
	findUnusableRecords,
	formatRevisionNumbers,
	listDeployedRecords,
	pruneOffers,
	selectRevisionToKeep,
	type UnusableRecord,
} from './detect/records/repairs/records.ts';
export {describeRewrites, offerEditRevert} from './edits/revert-edits.ts';
