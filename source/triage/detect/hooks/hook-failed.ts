import {
	buildFailureFinding,
	findOperationFailure,
	formatFailedOperation,
	formatResourceForTitle,
} from '../operations/failure.ts';
import type {Facts, Finding, Rule} from '../../types.ts';

const evaluateHookFailed = (facts: Facts): Finding | null => {
	const failure = findOperationFailure(facts, 'hook-failed');
	if (failure === null) {
		return null;
	}

	const operation = formatFailedOperation(failure);
	const isPostHook = /post-(?:install|upgrade|rollback)/v.test(failure.parsed.text);
	const hook = formatResourceForTitle(failure.parsed.object, 'a hook');
	return buildFailureFinding(facts, failure, {
		title: `${operation} failed: ${hook} did not succeed.`,
		meaning: isPostHook
			? "All resources were applied before this hook ran. The hook's own work may be incomplete."
			: 'The hook ran before the new manifest, so nothing was applied. Any changes made by the hook remain.',
		needs: `a fix for ${hook}: read and save its logs, fix the cause, and delete any finished leftover Job by name`,
		effect: 'All hooks run again, so they must be idempotent.',
		notChecked: 'the live Job, its pods and their logs',
		avoid: [
			'Do not use --no-hooks to skip a database migration.',
			"Do not roll back after a migration has run: a rollback runs the target revision's hooks and does not restore data.",
		],
	});
};

export const hookFailedRule: Rule = {
	id: 'hook-failed',
	title: 'A hook failed',
	severity: 'warning',
	page: {
		meaning: 'A hook, usually a migration or check Job, failed or timed out, and Helm stopped.',
		impact:
			'After a failed pre hook, nothing was applied. After a failed post hook, everything was. ' +
			'In both cases the revision is marked failed.',
		evidence:
			"Check the hook's event, weight and delete policy, the Job's conditions, and the last state and " +
			'logs of its pods, unless the policy deleted them.',
		safe:
			'Read and save the logs, fix the cause, delete any finished leftover Job by name, then retry. ' +
			'Use --no-hooks only if you know that the hook is safe to skip.',
		dangerous: 'Skipping a database migration hook. Rolling back after a migration has run.',
		sources: [
			'helm/helm issues 9864, 10720 and 5674',
			'pkg/action/hooks.go of Helm 3 and 4',
			'verified on Helm 3.22.0 and 4.3.1',
		],
	},
	evaluate: evaluateHookFailed,
};
