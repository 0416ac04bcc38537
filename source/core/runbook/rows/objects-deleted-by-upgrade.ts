import {deployedRevision, readByHelm} from '../../ledger/believed.ts';
import type {History} from '../../ledger/types.ts';
import type {ManifestObject} from '../../manifest/objects.ts';
import {asksToBeKept} from '../../object/resource-policy.ts';
import {lastUpgrade, readOf, type Step} from '../base.ts';
import {objectsOf, vanished} from '../dropped-objects.ts';
import {deployedNow, inRecord, notSeen, writtenBy} from '../evidence.ts';
import {rollbackOption, upgradeOption} from '../options.ts';
import type {Evidence, Facts, Finding, Row} from '../types.ts';

const mostNamed = 12;

/** Kinds whose deletion also destroys data or other resources. */
const precious: ReadonlySet<string> = new Set(['PersistentVolumeClaim', 'PersistentVolume', 'CustomResourceDefinition', 'Namespace']);

const holders = (history: History, {address}: ManifestObject): readonly number[] => readByHelm(history).flatMap(revision => {
	const read = readOf(revision);
	return read !== null && revision.revision !== null && objectsOf(read.release).some(object => object.address === address) ? [revision.revision] : [];
});

const objectEvidence = (history: History, objects: readonly ManifestObject[], {after}: Step): readonly Evidence[] => [
	...objects.slice(0, mostNamed).map(object => inRecord(
		after.revision,
		`${object.address}: not in revision ${after.revision.revision}; ${asksToBeKept(object.document.annotations) ? 'kept by helm.sh/resource-policy: keep' : 'deleted (no keep policy)'}; revisions that have it: ${holders(history, object).join(', ')}`,
	)),
	...(objects.length > mostNamed ? [inRecord(after.revision, `and ${objects.length - mostNamed} more resources`)] : []),
];

const counted = (objects: readonly ManifestObject[]): string => objects.length === 1 ? `${objects[0]!.kind}/${objects[0]!.name}` : `${objects.length} resources`;

/** Omits the resource name if the title would not fit on one line. */
const titleOf = (revision: number | null, objects: readonly ManifestObject[], kept: boolean): string => {
	const told = (what: string): string => kept ? `Upgrade to revision ${revision} orphaned ${what} (keep policy).` : `Upgrade to revision ${revision} deleted ${what}.`;
	const title = told(counted(objects));
	return title.length < 95 ? title : told(`1 ${objects[0]!.kind}`);
};

const judge = (facts: Facts): Finding | null => {
	const {history} = facts;
	const step = lastUpgrade(history);
	const good = step?.before.revision.revision ?? null;
	// A failed upgrade may have stopped before it deleted anything.
	const all = step?.after.revision.status === 'deployed' ? vanished(step.before.release, step.after.release) : [];
	if (step === null || good === null || all.length === 0) {
		return null;
	}

	const {revision} = step.after;
	const deleted = all.filter(object => !asksToBeKept(object.document.annotations));
	const grave = deleted.filter(({kind}) => precious.has(kind));
	const named = deleted.length === 0 ? all : deleted;
	return {
		row: 'objects-deleted-by-upgrade',
		severity: deleted.length === 0 ? 'info' : 'warning',
		confidence: 'likely',
		title: titleOf(revision.revision, named, deleted.length === 0),
		meaning: deleted.length === 0
			? 'Kept resources stay in the cluster, but Helm no longer manages them.'
			: `Helm deletes resources that are in revision ${good} but not in revision ${revision.revision}.${grave.length === 0 ? '' : ' Their data is lost too, unless the underlying volume is retained.'}`,
		evidence: [
			...objectEvidence(history, [...deleted, ...all.filter(object => asksToBeKept(object.document.annotations))], step),
			deployedNow(deployedRevision(history)),
			...writtenBy(revision),
			notSeen('whether the live resources had the keep policy or were recreated', 'not read'),
		],
		options: deleted.length === 0
			? []
			: [
				{
					...upgradeOption(`Recreates the resources${grave.length === 0 ? '' : ' without their data'} and keeps the other changes in revision ${revision.revision}.`),
					title: 'Upgrade with the resources restored',
					needs: `confirmation that the removal was unintended; then a chart and values that render ${counted(deleted)}`,
				},
				rollbackOption(facts, {to: good, risk: 'medium', warning: `This recreates the resources${grave.length === 0 ? '' : ' without their data'} and reverts the other changes in revision ${revision.revision}.`}),
			],
		recommended: null,
		avoid: [
			...(grave.length === 0 ? [] : ['Do not delete a Released PersistentVolume: it still has the PVC\'s data.']),
			'Do not recreate the resource without Helm ownership metadata: the next upgrade that includes it will fail.',
		],
	};
};

export const objectsDeletedByUpgrade: Row = {
	id: 'objects-deleted-by-upgrade',
	title: 'An upgrade deleted resources',
	severity: 'warning',
	words: {
		meaning: 'The latest manifest omits resources that the last successful one had. Helm deletes them at the end of the upgrade, unless the live resource has helm.sh/resource-policy: keep.',
		impact: 'A disabled feature, a renamed template or a lost value can delete a Service, a PodDisruptionBudget or a PVC with its data. Helm still reports success.',
		evidence: 'Compare the resources in both manifests by group, kind, namespace and name. Check the stored and live keep policy, and which older revisions have the resource.',
		safe: 'Check whether the removal was intended. If not, upgrade with the resource restored, or roll back to a revision that has it. For a PVC, check its volume first: a retained volume still has the data.',
		dangerous: 'Deleting a Released PersistentVolume. Expecting a rollback to restore data: it creates an empty PVC.',
		sources: ['pkg/kube/client.go of Helm 3 and 4', 'verified on Helm 3.22.0 and 4.3.1'],
	},
	judge,
};
