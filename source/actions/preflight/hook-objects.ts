import type {HelmApplyMethod} from '../../drift/predict/apply-method.ts';
import type {ManifestObject} from '../../manifest/objects.ts';
import {getOwnField, isMapping, type JsonValue} from '../../shared/json.ts';
import {getLiveHookOutcome} from '../../triage/queries.ts';
import type {Blocker, BlockerCode} from '../plan/blocker.ts';
import {resolveResources, isAbsent} from '../plan/context.ts';
import {formatHookLabel, isDeletedBeforeCreation, type HookRun, isAwaitedHook} from '../plan/hooks.ts';
import {
	getApplyMethod,
	isSequencedRollback,
	listTargetHooks,
	type ApplyCheck,
	type ApplyFacts,
	getOperation,
} from './apply-facts.ts';
import type {LiveHookResource} from './dry-run-result.ts';

/** A hook resource without the `before-hook-creation` policy, which Helm does not delete before running the hook. */
export type RetainedHook = HookRun & {readonly object: ManifestObject};

/**
 * Lists, in execution order, rollback hook resources that an earlier run may have left behind. Empty with `--no-hooks`.
 */
export const listRetainedRollbackHooks = (
	facts: Pick<ApplyFacts, 'rendered' | 'history' | 'to' | 'policy' | 'hooks' | 'served' | 'cluster'>,
): readonly RetainedHook[] => {
	const objects = facts.policy.noHooks.value ? [] : resolveResources(facts, facts.hooks);
	return listTargetHooks(facts)
		.filter(({hook}) => !isDeletedBeforeCreation(hook))
		.flatMap(({event, hook}) =>
			objects
				.filter(({kind, name}) => kind === hook.kind && name === hook.name)
				.map(object => ({event, hook, object})),
		);
};

/**
 * Helm applies a hook document with its namespace set but without ownership metadata (verified on Helm 3.22.0 and
 * 4.3.1).
 */
export const buildDesiredHook = ({document: {value}, namespace}: ManifestObject): JsonValue => {
	const metadata = getOwnField(value, 'metadata');
	return isMapping(value) && isMapping(metadata) && namespace !== null
		? {...value, metadata: {...metadata, namespace}}
		: value;
};

/** How an operation applies hooks. `leaves` describes the release state after a hook fails at the given event. */
export type HookExecution = {readonly method: HelmApplyMethod; readonly leaves: (event: string) => string};

/**
 * A pre-rollback hook runs before any resource is applied, and a post-rollback hook after all of them (verified on Helm
 * 3.22.0 and 4.3.1).
 */
const getRollbackHookExecution = (facts: ApplyFacts): HookExecution => ({
	method: getApplyMethod(facts),
	leaves: event =>
		`${event.startsWith('pre-') ? 'nothing is applied' : 'all resources are already applied'}, and the ` +
		(facts.rendered || isSequencedRollback(facts)
			? 'new revision is marked failed'
			: 'release stays pending-rollback'),
});

const leftoverHookHint = 'Once the old hook has finished, save its logs and delete it.';

/** Builds the blockers about one hook. Each `effect` continues a sentence that begins with the hook's name. */
function createHookBlockers(retained: RetainedHook, {leaves}: HookExecution) {
	const subject = `Hook ${formatHookLabel(retained)}`;
	const block = (code: BlockerCode, message: string): readonly Blocker[] => [
		{code, message: `${message} ${leftoverHookHint}`, object: retained.object.address, remedy: 'no-hooks'},
	];
	return {
		policy: `delete policy ${retained.hook.deletePolicies.join(', ')}`,
		fails: (effect: string) => block('hook-object-fails', `${subject} ${effect}: ${leaves(retained.event)}.`),
		isSkipped: (effect: string) => block('hook-object-exists', `${subject} ${effect}`),
	};
}

/** A hook that runs at both rollback events collides with the resource left by its own first run. */
function checkRepeatedHook(retained: RetainedHook, execution: HookExecution, firstEvent: string): readonly Blocker[] {
	const {policy, fails, isSkipped} = createHookBlockers(retained, execution);
	if (execution.method === 'csa') {
		return fails(`will fail, because its resource already exists after its ${firstEvent} run (${policy})`);
	}

	const effect =
		`also runs at ${firstEvent} and leaves its ${retained.object.kind} behind (${policy}). ` +
		'Server-side apply reuses it, so Helm reports success without a second run.';
	return isAwaitedHook(retained.object) ? isSkipped(effect) : [];
}

/**
 * Server-side apply reuses an existing hook resource. Helm then checks its status, not whether it ran again (verified
 * on Helm 4.3.1).
 */
export function checkExistingHookResource(
	retained: RetainedHook,
	execution: HookExecution,
	found: LiveHookResource | undefined,
): readonly Blocker[] {
	if (found === undefined || isAbsent(found.live)) {
		return [];
	}

	const {live, dryRunResult} = found;
	const {kind, address} = retained.object;
	const {policy, fails, isSkipped} = createHookBlockers(retained, execution);
	if (!live.known) {
		const message =
			`Could not check whether hook ${formatHookLabel(retained)} still exists from an earlier run (${policy}). ` +
			'If it does, the hook will fail or be treated as successful without running.';
		return [{code: 'object-unread', message, object: address}];
	}

	if (execution.method === 'csa') {
		return fails(`will fail, because a resource with that name already exists (${policy})`);
	}

	if (dryRunResult?.kind === 'refused') {
		return fails(
			`still exists from an earlier run (${policy}), and the API server rejects the update: ${dryRunResult.message}`,
		);
	}

	if (dryRunResult?.kind === 'applied' && dryRunResult.conflicts.length > 0) {
		return fails(
			`will fail with a conflict, because ${dryRunResult.conflicts[0]!.manager} ` +
				'manages a resource with that name and --force-conflicts does not apply to hooks',
		);
	}

	if (!isAwaitedHook({kind})) {
		return [];
	}

	const outcome = getLiveHookOutcome(live.value);
	if (outcome === 'failed') {
		return fails(
			`will fail immediately, because server-side apply reuses the failed ${kind} from an earlier run (${policy})`,
		);
	}

	return isSkipped(
		outcome === 'succeeded'
			? `will not run: a completed ${kind} from an earlier run still exists (${policy}). ` +
					'Server-side apply leaves it unchanged, and Helm treats the hook as successful.'
			: `will not run again: the ${kind} from an earlier run has not finished (${policy}). Helm will wait for it instead.`,
	);
}

/**
 * Reports leftover hook resources that no delete policy removes before the hook runs.
 * With client-side apply, any such hook fails with "already exists". Server-side apply silently reuses the resource: a
 * completed Job counts as success, a failed one fails immediately, and a running one is awaited. Only a changed
 * template or another field manager causes a rejection (verified on Helm 3.22.0 and 4.3.1).
 */
export const checkLeftoverRollbackHooks: ApplyCheck = facts => {
	const retained = listRetainedRollbackHooks(facts);
	const execution = getRollbackHookExecution(facts);
	const firstRunByAddress = new Map(retained.toReversed().map(entry => [entry.object.address, entry]));
	return retained.flatMap(entry => {
		const firstRun = firstRunByAddress.get(entry.object.address)!;
		if (firstRun === entry) {
			return checkExistingHookResource(entry, execution, facts.hookObjects.get(entry.object.address));
		}

		const blockers = checkExistingHookResource(firstRun, execution, facts.hookObjects.get(entry.object.address));
		return blockers.length > 0 || entry.hook.deletePolicies.includes('hook-succeeded')
			? []
			: checkRepeatedHook(entry, execution, `pre-${getOperation(facts)}`);
	});
};
