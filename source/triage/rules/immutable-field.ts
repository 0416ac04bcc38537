import {
	buildFailureFinding,
	findOperationFailure,
	formatFailedOperation,
	formatResourceForTitle,
} from '../detect/operations/failure.ts';
import type {Facts, Finding, Rule} from '../types.ts';

const evaluateImmutableField = (facts: Facts): Finding | null => {
	const failure = findOperationFailure(facts, 'immutable-field');
	if (failure === null) {
		return null;
	}

	const operation = formatFailedOperation(failure);
	const object = formatResourceForTitle(failure.parsed.object, 'a resource');
	return buildFailureFinding(facts, failure, {
		title: `${operation} failed: ${failure.parsed.path ?? 'a field'} of ${object} is immutable.`,
		meaning:
			'The field cannot be changed after creation, so a retry fails the same way. Other resources may have been updated.',
		needs: 'the field set back to its live value in the chart or values',
		effect: 'Leaves the immutable field unchanged and applies everything else.',
		notChecked: 'the live value of the field, and the impact of recreating the resource',
		avoid: [
			'Do not force replacement: most kinds reject that too, and where it works the resource is deleted first.',
			'Do not delete PVCs to work around this: their data would be lost.',
			'Do not delete the resource until you know the impact: ' +
				'old ReplicaSet pods keep serving after a selector change, and a deleted binding revokes ' +
				'permissions.',
		],
	});
};

export const immutableFieldRule: Rule = {
	id: 'immutable-field',
	title: 'Immutable field changed',
	severity: 'warning',
	page: {
		meaning:
			'The latest operation tried to change an immutable field, such as a selector, ' +
			"volumeClaimTemplates, a Job template, a roleRef or a PVC's storage class.",
		impact:
			'The operation failed. Helm continues after a rejected update, so other resources may have been ' +
			'applied. Resources removed from the chart were not deleted.',
		evidence:
			'The revision description names the resource and field. Check the live value and what depends on the resource.',
		safe:
			'Restore the old value in the chart or values, then upgrade. ' +
			'Recreate the resource only if you know the impact, as with a finished Job or a StatefulSet whose pods ' +
			'you orphan.',
		dangerous: 'Forcing replacement of all resources. Deleting PVCs.',
		sources: ['helm/helm issues 5006, 7082, 7725, 6378 and 11359', 'verified on Helm 3.22.0 and 4.3.1'],
	},
	evaluate: evaluateImmutableField,
};
