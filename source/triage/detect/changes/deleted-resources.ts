import {dataLossKinds, hasKeepPolicy, type ManifestObject} from '../../../manifest/objects.ts';
import {getDeployedRevision, getRevisionsVisibleToHelm} from '../../../release/history/revisions.ts';
import type {History} from '../../../release/history/types.ts';
import {buildRollbackOption, buildUpgradeOption} from '../../options/options.ts';
import {
	findLastUpgrade,
	findRemovedResources,
	getReleaseResources,
	toDecodedRevision,
	type RevisionPair,
} from '../../revisions.ts';
import type {Evidence} from '../../types.ts';
import {reportState} from '../../causes/cause.ts';
import {
	buildDeployedEvidence,
	buildWriterEvidence,
	createRecordEvidence,
	createUncheckedEvidence,
} from '../../causes/evidence.ts';
import type {Detector} from '../../causes/types.ts';

const maxListedDeletedResources = 12;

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
			? `Upgrade to revision ${revision} orphaned ${subject} (keep policy)`
			: `Upgrade to revision ${revision} deleted ${subject}`;
	const title = formatTitle(formatNameOrCount(objects));
	return title.length < 95 ? title : formatTitle(`1 ${objects[0]!.kind}`);
};

/** These do nothing until something refers to them, and a broken reference or a denied request has its own finding. */
const supportingKinds: ReadonlySet<string> = new Set([
	'ConfigMap',
	'ServiceAccount',
	'Role',
	'RoleBinding',
	'ClusterRole',
	'ClusterRoleBinding',
	'PodSecurityPolicy',
	'Job',
]);

const isChartCleanup = ({before, after}: RevisionPair, deleted: readonly ManifestObject[]): boolean =>
	before.release.chart.version !== after.release.chart.version &&
	deleted.every(({kind}) => supportingKinds.has(kind));

export const detectObjectsDeletedByUpgrade: Detector = facts => {
	const {history} = facts;
	const upgrade = findLastUpgrade(history);
	const lastGoodRevision = upgrade?.before.revision.revision ?? null;
	// A failed upgrade may have stopped before it deleted anything.
	const removed =
		upgrade?.after.revision.status === 'deployed'
			? findRemovedResources(upgrade.before.release, upgrade.after.release)
			: [];
	if (upgrade === null || lastGoodRevision === null || removed.length === 0) {
		return [];
	}

	const {revision} = upgrade.after;
	const deleted = removed.filter(object => !hasKeepPolicy(object.document.annotations));
	const withDataLoss = deleted.filter(({kind}) => dataLossKinds.has(kind) || kind === 'PersistentVolume');
	const reported = deleted.length === 0 ? removed : deleted;
	return reportState(facts, {
		rule: 'objects-deleted-by-upgrade',
		severity: deleted.length === 0 || isChartCleanup(upgrade, deleted) ? 'info' : 'warning',
		confidence: 'likely',
		summary: formatDeletionTitle(revision.revision, reported, deleted.length === 0),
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
			createUncheckedEvidence('whether the live resources had the keep policy or were recreated'),
		],
		fixes:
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
							needs: [
								'confirmation that the removal was unintended; ' +
									`then a chart and values that render ${formatNameOrCount(deleted)}`,
							],
						},
						buildRollbackOption(facts, {
							to: lastGoodRevision,
							warning:
								'This recreates the ' +
								`resources${withDataLoss.length === 0 ? '' : ' without their data'} and reverts ` +
								`the other changes in revision ${revision.revision}.`,
						}),
					],
		avoid: [
			withDataLoss.length === 0
				? null
				: "Do not delete a Released PersistentVolume: it still has the PVC's data.",
			'Do not recreate the resource without Helm ownership metadata: the next upgrade that includes it will fail.',
		],
	});
};
