import {hasKeepPolicy, type ManifestObject} from '../../manifest/objects.ts';
import {getDeployedRevision, getRevisionsVisibleToHelm} from '../../release/history/revisions.ts';
import type {History} from '../../release/history/types.ts';
import {
	findLastUpgrade,
	findRemovedResources,
	getReleaseResources,
	toDecodedRevision,
	type RevisionPair,
} from '../revisions.ts';
import {
	buildDeployedEvidence,
	buildWriterEvidence,
	createRecordEvidence,
	createUncheckedEvidence,
} from '../detect/evidence.ts';
import {buildRollbackOption, buildUpgradeOption} from '../recommend/options.ts';
import type {Evidence, Facts, Finding, Rule} from '../types.ts';

const maxListedDeletedResources = 12;

/** Kinds whose deletion also destroys data or other resources. */
const dataBearingKinds: ReadonlySet<string> = new Set([
	'PersistentVolumeClaim',
	'PersistentVolume',
	'CustomResourceDefinition',
	'Namespace',
]);

const findRevisionsWithResource = (history: History, {address}: ManifestObject): readonly number[] =>
	getRevisionsVisibleToHelm(history).flatMap(revision => {
		const decoded = toDecodedRevision(revision);
		return decoded !== null &&
			revision.revision !== null &&
			getReleaseResources(decoded.release).some(object => object.address === address)
			? [revision.revision]
			: [];
	});

const buildDeletedResourceEvidence = (
	history: History,
	objects: readonly ManifestObject[],
	{after}: RevisionPair,
): readonly Evidence[] => [
	...objects
		.slice(0, maxListedDeletedResources)
		.map(object =>
			createRecordEvidence(
				after.revision,
				`${object.address}: not in revision ${after.revision.revision}; ` +
					`${hasKeepPolicy(object.document.annotations) ? 'kept by helm.sh/resource-policy: keep' : 'deleted (no keep policy)'}; ` +
					`revisions that have it: ${findRevisionsWithResource(history, object).join(', ')}`,
			),
		),
	...(objects.length > maxListedDeletedResources
		? [createRecordEvidence(after.revision, `and ${objects.length - maxListedDeletedResources} more resources`)]
		: []),
];

const formatNameOrCount = (objects: readonly ManifestObject[]): string =>
	objects.length === 1 ? `${objects[0]!.kind}/${objects[0]!.name}` : `${objects.length} resources`;

/** Omits the resource name if the title would not fit on one line. */
const formatDeletionTitle = (revision: number | null, objects: readonly ManifestObject[], kept: boolean): string => {
	const formatTitle = (subject: string): string =>
		kept
			? `Upgrade to revision ${revision} orphaned ${subject} (keep policy).`
			: `Upgrade to revision ${revision} deleted ${subject}.`;
	const title = formatTitle(formatNameOrCount(objects));
	return title.length < 95 ? title : formatTitle(`1 ${objects[0]!.kind}`);
};

const evaluateObjectsDeletedByUpgrade = (facts: Facts): Finding | null => {
	const {history} = facts;
	const upgrade = findLastUpgrade(history);
	const lastGoodRevision = upgrade?.before.revision.revision ?? null;
	// A failed upgrade may have stopped before it deleted anything.
	const removed =
		upgrade?.after.revision.status === 'deployed'
			? findRemovedResources(upgrade.before.release, upgrade.after.release)
			: [];
	if (upgrade === null || lastGoodRevision === null || removed.length === 0) {
		return null;
	}

	const {revision} = upgrade.after;
	const deleted = removed.filter(object => !hasKeepPolicy(object.document.annotations));
	const withDataLoss = deleted.filter(({kind}) => dataBearingKinds.has(kind));
	const reported = deleted.length === 0 ? removed : deleted;
	return {
		row: 'objects-deleted-by-upgrade',
		severity: deleted.length === 0 ? 'info' : 'warning',
		confidence: 'likely',
		title: formatDeletionTitle(revision.revision, reported, deleted.length === 0),
		meaning:
			deleted.length === 0
				? 'Kept resources stay in the cluster, but Helm no longer manages them.'
				: `Helm deletes resources that are in revision ${lastGoodRevision} but not in revision ` +
					`${revision.revision}.` +
					(withDataLoss.length === 0
						? ''
						: ' Their data is lost too, unless the underlying volume is retained.'),
		evidence: [
			...buildDeletedResourceEvidence(
				history,
				[...deleted, ...removed.filter(object => hasKeepPolicy(object.document.annotations))],
				upgrade,
			),
			buildDeployedEvidence(getDeployedRevision(history)),
			...buildWriterEvidence(revision),
			createUncheckedEvidence('whether the live resources had the keep policy or were recreated', 'not read'),
		],
		options:
			deleted.length === 0
				? []
				: [
						{
							...buildUpgradeOption(
								'Recreates the ' +
									`resources${withDataLoss.length === 0 ? '' : ' without their data'} and keeps ` +
									`the other changes in revision ${revision.revision}.`,
							),
							title: 'Upgrade with the resources restored',
							needs:
								'confirmation that the removal was unintended; ' +
								`then a chart and values that render ${formatNameOrCount(deleted)}`,
						},
						buildRollbackOption(facts, {
							to: lastGoodRevision,
							risk: 'medium',
							warning:
								'This recreates the ' +
								`resources${withDataLoss.length === 0 ? '' : ' without their data'} and reverts ` +
								`the other changes in revision ${revision.revision}.`,
						}),
					],
		recommended: null,
		avoid: [
			...(withDataLoss.length === 0
				? []
				: ["Do not delete a Released PersistentVolume: it still has the PVC's data."]),
			'Do not recreate the resource without Helm ownership metadata: the next upgrade that includes it will fail.',
		],
	};
};

export const objectsDeletedByUpgradeRule: Rule = {
	id: 'objects-deleted-by-upgrade',
	title: 'An upgrade deleted resources',
	severity: 'warning',
	page: {
		meaning:
			'The latest manifest omits resources that the last successful one had. ' +
			'Helm deletes them at the end of the upgrade, unless the live resource has ' +
			'helm.sh/resource-policy: keep.',
		impact:
			'A disabled feature, a renamed template or a lost value can delete a Service, a PodDisruptionBudget or ' +
			'a PVC with its data. Helm still reports success.',
		evidence:
			'Compare the resources in both manifests by group, kind, namespace and name. ' +
			'Check the stored and live keep policy, and which older revisions have the resource.',
		safe:
			'Check whether the removal was intended. If not, upgrade with the resource restored, or roll back to a ' +
			'revision that has it. For a PVC, check its volume first: a retained volume still has the data.',
		dangerous:
			'Deleting a Released PersistentVolume. Expecting a rollback to restore data: it creates an empty PVC.',
		sources: ['pkg/kube/client.go of Helm 3 and 4', 'verified on Helm 3.22.0 and 4.3.1'],
	},
	evaluate: evaluateObjectsDeletedByUpgrade,
};
