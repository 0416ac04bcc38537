import {formatCount, joinWithAnd} from '../../../shared/format.ts';
import type {ReleaseAnnotatedResource} from '../../owners.ts';
import {buildRepairOption, buildUpgradeOption, buildWaitOption} from '../../options/options.ts';
import {finalizerOffers} from './repairs/finalizer.ts';
import type {Evidence, Facts, Option} from '../../types.ts';
import {reportState} from '../../causes/cause.ts';
import {buildSameNameEvidence, createEvidence, limitEvidence} from '../../causes/evidence.ts';
import {
	buildTerminatingEvidence,
	describeFinalizerWait,
	finalizerWarning,
	findTerminatingResources,
	formatResourceList,
	listUniqueFinalizers,
} from '../foreign-resources.ts';
import type {Cause} from '../../causes/types.ts';

/** Further resources are offered once these have been deleted. */
const maxFinalizerOptions = 3;

/** Offers to remove finalizers. This is never recommended, because their controllers may still be running. */
export const buildFinalizerOptions = (facts: Facts, resources = findTerminatingResources(facts)): readonly Option[] =>
	finalizerOffers(facts, resources)
		.slice(0, maxFinalizerOptions)
		.map(offer => buildRepairOption(facts, {...offer, undo: 'None: deleted resources cannot be restored.'}));

const maxListedOrphans = 8;

/** Returns the live resources of a release that has no records. Empty if records exist or the cluster was not read. */
const getOrphanedResources = ({history, leftovers: remains}: Facts): readonly ReleaseAnnotatedResource[] =>
	history.revisions.length === 0 && remains.known ? remains.value : [];

const buildOrphanEvidence = (objects: readonly ReleaseAnnotatedResource[], release: string): readonly Evidence[] =>
	limitEvidence(
		objects.map(({address, kind, name, keep}) =>
			createEvidence(
				`${kind}/${name} exists with ownership metadata for ${release}${keep ? ' and resource-policy: keep' : ''}`,
				address,
			),
		),
		maxListedOrphans,
		'resources have the same ownership metadata',
	);

const buildNoRecordEvidence = ({release}: Facts): Evidence =>
	createEvidence(`Helm finds no record of ${release.name}`, 'records');

const buildReinstallOption = (title: string, needs: string, effect: string): ReturnType<typeof buildUpgradeOption> => ({
	...buildUpgradeOption(effect, 'helm upgrade --install'),
	title,
	needs: [needs],
});

/**
 * Reports resources without release records, none of them terminating. The records were deleted or are stored
 * elsewhere.
 */
export const checkMissingRecords = (facts: Facts): readonly Cause[] => {
	const objects = getOrphanedResources(facts);
	if (objects.length === 0 || findTerminatingResources(facts).length > 0) {
		return [];
	}

	const {name} = facts.release;
	const areAllKept = objects.every(({keep}) => keep);
	const count =
		objects.length === 1 ? '1 of its resources still exists' : `${objects.length} of its resources still exist`;
	return reportState(facts, {
		rule: 'history-hole',
		severity: areAllKept ? 'info' : 'warning',
		confidence: areAllKept ? 'likely' : 'certain',
		summary: `${name} has no release records, but ${count}`,
		meaning: areAllKept
			? 'All have helm.sh/resource-policy: keep, so an uninstall may have left them on purpose.'
			: 'The resources keep running, but Helm no longer tracks them: ' +
				'upgrade and rollback fail with "release: not found".',
		evidence: [
			buildNoRecordEvidence(facts),
			...buildOrphanEvidence(objects, name),
			...buildSameNameEvidence(facts),
		],
		fixes: [
			buildReinstallOption(
				'Reinstall over the existing resources',
				'the original chart and values: run helm upgrade --install with the same name and namespace. ' +
					`The chart should render these resources: ${formatResourceList(objects)}`,
				'Helm adopts the resources that have its ownership metadata, applies the chart and starts at ' +
					'revision 1. Resources not in the chart remain untracked.',
			),
			{
				id: 'repair',
				title: 'Restore the release records',
				risk: 'medium',
				command: null,
				needs: ['a backup of the records, including the latest, with their original type, labels and names'],
				effect: 'Restores the release history. Live resources do not change.',
				undo: 'Delete the restored records, unless a newer revision exists.',
				revision: null,
			},
		],
		recommended: areAllKept ? null : 'upgrade',
		avoid: [
			'Do not copy a record from another release: its body, labels and name must all match.',
			'Do not delete the resources to start over: deleting PVCs loses their data.',
		],
	});
};

/**
 * Reports terminating resources without release records. `helm uninstall --wait` deletes the records even if it times
 * out (verified on Helm 3.22.0 and 4.3.1).
 */
export const checkTerminatingOrphans = (facts: Facts): readonly Cause[] => {
	const terminating = facts.history.revisions.length === 0 ? findTerminatingResources(facts) : [];
	if (terminating.length === 0) {
		return [];
	}

	const {name} = facts.release;
	const remaining = getOrphanedResources(facts).filter(({deletion}) => deletion === null);
	const finalizers = listUniqueFinalizers(terminating);
	const finalizerNames = finalizers.length === 0 ? 'an unknown finalizer' : joinWithAnd(finalizers);
	return reportState(facts, {
		rule: 'uninstall-stuck',
		summary:
			`${name} has no release records, and ` +
			`${formatCount(terminating.length, 'resource is', 'resources are')} stuck ` +
			`terminating${finalizers.length === 0 ? '' : ` on ${finalizerNames}`}`,
		meaning: 'The deletion cannot be canceled; it finishes when the last finalizer is removed.',
		evidence: [
			buildNoRecordEvidence(facts),
			...buildTerminatingEvidence(terminating),
			...buildOrphanEvidence(remaining, name),
		],
		fixes: [
			buildWaitOption(
				describeFinalizerWait(finalizerNames),
				'The resources are deleted, and the release name can be reused.',
			),
			...buildFinalizerOptions(facts),
			buildReinstallOption(
				'Reinstall after the deletion',
				'the deletion to finish; then run helm upgrade --install as your pipeline does',
				'Starts a new history. An earlier install would adopt resources that are about to be deleted.',
			),
		],
		recommended: finalizers.length === 0 ? null : 'wait',
		avoid: [
			finalizerWarning,
			'Do not install until the deletion finishes: Helm adopts the resources, but they are still deleted.',
		],
	});
};
