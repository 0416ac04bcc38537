import {joinAnd} from '../ledger/words.ts';
import type {MarkedObject} from '../ownership/types.ts';
import {elsewhereEvidence} from './elsewhere.ts';
import {seenAt} from './evidence.ts';
import {finalizerOptions} from './finalizer-options.ts';
import {finalizersOf, holderAtWork, leavingOwned, leftEvidence} from './leaving-objects.ts';
import {upgradeOption, waitOption} from './options.ts';
import {objectsInWords} from './taken.ts';
import type {Evidence, Facts, Finding} from './types.ts';

const most = 8;

/** Returns the live resources of a release that has no records. Empty if records exist or the cluster was not read. */
const remainsOf = ({history, remains}: Facts): readonly MarkedObject[] => history.revisions.length === 0 && remains.known ? remains.value : [];

const listed = (objects: readonly MarkedObject[], release: string): readonly Evidence[] => [
	...objects.slice(0, most).map(({address, kind, name, keep}): Evidence => seenAt(`${kind}/${name} exists with ownership metadata for ${release}${keep ? ' and resource-policy: keep' : ''}`, address)),
	...(objects.length > most
		? [seenAt(`${objects.length - most} more resources have the same ownership metadata`, 'live resources')]
		: []),
];

const noRecord = ({release}: Facts): Evidence => seenAt(`Helm finds no record of ${release.name}`, 'records');

const installAnew = (title: string, needs: string, effect: string): ReturnType<typeof upgradeOption> => ({...upgradeOption(effect, 'helm upgrade --install'), title, needs});

/**
 * Reports resources without release records, none of them terminating. The records were deleted or are stored
 * elsewhere.
 */
export const recordsGone = (facts: Facts): Finding | null => {
	const objects = remainsOf(facts);
	if (objects.length === 0 || leavingOwned(facts).length > 0) {
		return null;
	}

	const {name} = facts.release;
	const kept = objects.every(({keep}) => keep);
	const count = objects.length === 1 ? '1 of its resources still exists' : `${objects.length} of its resources still exist`;
	return {
		row: 'history-hole',
		severity: kept ? 'info' : 'warning',
		confidence: kept ? 'likely' : 'certain',
		title: `${name} has no release records, but ${count}.`,
		meaning: kept
			? 'All have helm.sh/resource-policy: keep, so an uninstall may have left them on purpose.'
			: 'The resources keep running, but Helm no longer tracks them: upgrade and rollback fail with "release: not found". An uninstall would have deleted them.',
		evidence: [noRecord(facts), ...listed(objects, name), ...elsewhereEvidence(facts)],
		options: [
			installAnew('Reinstall over the existing resources', `your chart and values: run helm upgrade --install with the same name and namespace. The chart should render these resources: ${objectsInWords(objects)}`, 'Helm adopts the resources that have its ownership metadata, applies the chart and starts at revision 1. Resources not in the chart remain untracked.'),
			{
				id: 'repair',
				title: 'Restore the release records',
				risk: 'medium',
				command: null,
				needs: 'a backup of the records, including the latest, with their original type, labels and names',
				effect: 'Restores the release history. Live resources do not change.',
				undo: 'Delete the restored records, unless a newer revision exists.',
				revision: null,
			},
		],
		recommended: kept ? null : 'upgrade',
		avoid: [
			'Do not copy a record from another release: its body, labels and name must all match.',
			'Do not delete the resources to start over: deleting PVCs loses their data.',
		],
	};
};

/**
 * Reports terminating resources without release records. `helm uninstall --wait` deletes the records even if it times
 * out (verified on Helm 3.22.0 and 4.3.1).
 */
export const uninstallHangs = (facts: Facts): Finding | null => {
	const going = facts.history.revisions.length === 0 ? leavingOwned(facts) : [];
	if (going.length === 0) {
		return null;
	}

	const {name} = facts.release;
	const staying = remainsOf(facts).filter(({leaving}) => leaving === null);
	const finalizers = finalizersOf(going);
	const holders = finalizers.length === 0 ? 'an unknown finalizer' : joinAnd(finalizers);
	return {
		row: 'uninstall-stuck',
		severity: 'critical',
		confidence: 'certain',
		title: `${name} was uninstalled, but ${going.length === 1 ? '1 resource is' : `${going.length} resources are`} stuck terminating${finalizers.length === 0 ? '' : ` on ${holders}`}.`,
		meaning: 'Helm has deleted the release records and will not retry. The deletion cannot be canceled; it finishes when the last finalizer is removed.',
		evidence: [noRecord(facts), ...leftEvidence(facts), ...listed(staying, name), ...elsewhereEvidence(facts)],
		options: [
			waitOption(holderAtWork(holders), 'The resources are deleted, and the release name can be reused.'),
			...finalizerOptions(facts),
			installAnew('Reinstall after the deletion', 'the deletion to finish; then your chart and values: run helm upgrade --install as your pipeline does', 'Starts a new history. An earlier install would adopt resources that are about to be deleted.'),
		],
		recommended: finalizers.length === 0 ? null : 'wait',
		avoid: [
			'Do not remove finalizers: the external resources they protect would be orphaned.',
			'Do not install until the deletion finishes: Helm adopts the resources, but they are still deleted.',
		],
	};
};
