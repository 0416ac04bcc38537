import {getTargetNamespace} from '../../../release/history/identity.ts';
import {
	buildFailureFinding,
	findOperationFailure,
	formatFailedOperation,
	formatResourceForTitle,
} from '../operations/failure.ts';
import {buildRepairOption} from '../../recommend/options.ts';
import type {Facts, Finding, Rule} from '../../types.ts';

/** Returns the addresses of the latest revision's hook Jobs that have finished and still exist. */
const findFinishedHookJobs = ({health, release}: Facts): readonly string[] =>
	health.known
		? health.value.hooks
				.filter(({kind, outcome}) => kind === 'Job' && (outcome === 'succeeded' || outcome === 'failed'))
				.map(({name}) => `Job.batch/${getTargetNamespace(release) ?? ''}/${name}`)
		: [];

const evaluateHookLeftover = (facts: Facts): Finding | null => {
	const failure = findOperationFailure(facts, 'hook-leftover');
	if (failure === null) {
		return null;
	}

	const operation = formatFailedOperation(failure);
	const hook = formatResourceForTitle(failure.parsed.object, 'a hook resource');
	const finishedJobs = findFinishedHookJobs(facts);
	return buildFailureFinding(facts, failure, {
		title: `${operation} failed: ${hook} is left over from an earlier run.`,
		meaning: 'The hook did not run. Its delete policy did not remove the resource from the earlier run.',
		needs: `${hook} deleted by name, after it has finished and you have saved its logs`,
		effect: 'The hook runs and the upgrade continues. Add the before-hook-creation delete policy to prevent this in future.',
		first: [
			buildRepairOption(facts, {
				fix: 'hook-jobs',
				more: finishedJobs.map(address => `--object=${address}`),
				title: 'Delete the leftover hook Job',
				effect: 'Saves the logs, then deletes the Job and its pods. A running Job is not deleted. The next upgrade runs the hook.',
				revision: null,
				undo: 'None: the hook recreates the Job. Its logs are in the backup.',
			}),
		],
		recommended: finishedJobs.length > 0 ? 'repair' : 'upgrade',
		notChecked: 'whether the Job has finished',
		avoid: [
			'Do not delete a running Job: its work would be interrupted.',
			'Do not use --no-hooks to work around this: the hook would never run.',
		],
	});
};

export const hookLeftoverRule: Rule = {
	id: 'hook-leftover',
	title: 'Leftover hook resource',
	severity: 'warning',
	page: {
		meaning:
			'A hook Job from an earlier run still exists because its delete policy lacks before-hook-creation. ' +
			'Client-side apply fails because the Job already exists. ' +
			'Server-side apply fails because the Job is immutable.',
		impact:
			'The hook does not run, and every retry fails. ' +
			'With server-side apply, an unchanged finished Job counts as a success without running again.',
		evidence: "Check the revision description, the Job's age and conditions, and the hook's delete policies.",
		safe:
			'Once the Job has finished, save its logs, delete it by name and upgrade again. ' +
			'Add the before-hook-creation delete policy to the hook.',
		dangerous: 'Deleting a running Job. Skipping hooks.',
		sources: ['helm/helm issue 10720', 'pkg/action/hooks.go of Helm 3 and 4', 'verified on Helm 3.22.0 and 4.3.1'],
	},
	evaluate: evaluateHookLeftover,
};
