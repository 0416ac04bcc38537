import {repairOption} from '../options.ts';
import {refusalFinding, refusalOf, shortName, whatFailed} from '../refusal.ts';
import type {Facts, Finding, Row} from '../types.ts';

/** Returns the addresses of the latest revision's hook Jobs that have finished and still exist. */
const endedJobs = ({health, release}: Facts): readonly string[] => health.known
	? health.value.hooks.filter(({kind, outcome}) => kind === 'Job' && (outcome === 'succeeded' || outcome === 'failed')).map(({name}) => `Job.batch/${release.namespace ?? ''}/${name}`)
	: [];

const judge = (facts: Facts): Finding | null => {
	const refusal = refusalOf(facts, 'hook-leftover');
	if (refusal === null) {
		return null;
	}

	const what = whatFailed(refusal);
	const hook = shortName(refusal.said.object, 'a hook resource');
	const ended = endedJobs(facts);
	return refusalFinding(facts, refusal, {
		title: `${what} failed: ${hook} is left over from an earlier run.`,
		meaning: 'The hook did not run. Its delete policy did not remove the resource from the earlier run.',
		needs: `${hook} deleted by name, after it has finished and you have saved its logs`,
		effect: 'The hook runs and the upgrade continues. Add the before-hook-creation delete policy to prevent this in future.',
		first: [repairOption(facts, {
			fix: 'hook-jobs',
			more: ended.map(address => `--object=${address}`),
			title: 'Delete the leftover hook Job',
			effect: 'Saves the logs, then deletes the Job and its pods. A running Job is not deleted. The next upgrade runs the hook.',
			revision: null,
			undo: 'None: the hook recreates the Job. Its logs are in the backup.',
		})],
		recommended: ended.length > 0 ? 'repair' : 'upgrade',
		unseen: 'whether the Job has finished',
		avoid: [
			'Do not delete a running Job: its work would be interrupted.',
			'Do not use --no-hooks to work around this: the hook would never run.',
		],
	});
};

export const hookLeftover: Row = {
	id: 'hook-leftover',
	title: 'Leftover hook resource',
	severity: 'warning',
	words: {
		meaning: 'A hook Job from an earlier run still exists because its delete policy lacks before-hook-creation. Client-side apply fails because the Job already exists. Server-side apply fails because the Job is immutable.',
		impact: 'The hook does not run, and every retry fails. With server-side apply, an unchanged finished Job counts as a success without running again.',
		evidence: 'Check the revision description, the Job\'s age and conditions, and the hook\'s delete policies.',
		safe: 'Once the Job has finished, save its logs, delete it by name and upgrade again. Add the before-hook-creation delete policy to the hook.',
		dangerous: 'Deleting a running Job. Skipping hooks.',
		sources: ['helm/helm issue 10720', 'pkg/action/hooks.go of Helm 3 and 4', 'verified on Helm 3.22.0 and 4.3.1'],
	},
	judge,
};
