import type {HelmApplyMethod} from '../../drift/predict/apply-method.ts';
import type {Hook} from '../../helm/types.ts';
import type {ManifestObject} from '../../manifest/objects.ts';
import {getOwnField, isMapping, type JsonValue} from '../../shared/json.ts';
import {getLiveHookOutcome} from '../../triage/queries.ts';
import type {Blocker} from '../plan/blocker.ts';
import {resolveResources} from '../plan/context.ts';
import {formatHookLabel, isDeletedBeforeCreation} from '../plan/hooks.ts';
import {getApplyMethod, isSequencedRollback, listTargetHooks, type ApplyCheck, type ApplyFacts} from './apply-facts.ts';
import type {LiveHookResource} from './dry-run-result.ts';

/** A hook resource without the `before-hook-creation` policy, which Helm does not delete before running the hook. */
export type RetainedHook = {readonly event: string; readonly hook: Hook; readonly object: ManifestObject};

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

const leftoverHookHint = 'Once the old hook has finished, save its logs and delete it, or skip hooks with --no-hooks.';

const createHookFailureBlocker = (
	{event, object}: RetainedHook,
	{leaves: describeFailureState}: HookExecution,
	message: string,
): Blocker => ({
	code: 'hook-object-fails',
	message: `${message}: ${describeFailureState(event)}. ${leftoverHookHint}`,
	object: object.address,
});

const createHookSkippedBlocker = ({object}: RetainedHook, message: string): Blocker => ({
	code: 'hook-object-exists',
	message: `${message} ${leftoverHookHint}`,
	object: object.address,
});

const formatDeletePolicy = ({hook}: RetainedHook): string => `delete policy ${hook.deletePolicies.join(', ')}`;

/** Helm waits for Job and Pod hooks to finish. Other kinds succeed as soon as they exist. */
const isAwaitedHook = ({object: {kind}}: RetainedHook): boolean => kind === 'Job' || kind === 'Pod';

/**
 * Server-side apply reuses an existing hook resource. Helm then checks its status, not whether it ran again (verified
 * on Helm 4.3.1).
 */
const checkServerSideHook = (
	retained: RetainedHook,
	execution: HookExecution,
	live: JsonValue,
	{dryRunResult}: LiveHookResource,
): readonly Blocker[] => {
	const label = formatHookLabel(retained.event, retained.hook);
	if (dryRunResult?.kind === 'refused') {
		return [
			createHookFailureBlocker(
				retained,
				execution,
				`Hook ${label} still exists from an earlier run (${formatDeletePolicy(retained)}), and the API ` +
					`server rejects the update: ${dryRunResult.message}`,
			),
		];
	}

	if (dryRunResult?.kind === 'applied' && dryRunResult.conflicts.length > 0) {
		return [
			createHookFailureBlocker(
				retained,
				execution,
				`Hook ${label} will fail with a conflict, because ${dryRunResult.conflicts[0]!.manager} ` +
					'manages a resource with that name and --force-conflicts does not apply to hooks',
			),
		];
	}

	if (!isAwaitedHook(retained)) {
		return [];
	}

	switch (getLiveHookOutcome(live)) {
		case 'succeeded': {
			return [
				createHookSkippedBlocker(
					retained,
					`Hook ${label} will not run: a completed ${retained.object.kind} from an earlier run still ` +
						`exists (${formatDeletePolicy(retained)}). ` +
						'Server-side apply leaves it unchanged, and Helm treats the hook as successful.',
				),
			];
		}

		case 'failed': {
			return [
				createHookFailureBlocker(
					retained,
					execution,
					`Hook ${label} will fail immediately, because server-side apply reuses the failed ` +
						`${retained.object.kind} from an earlier run (${formatDeletePolicy(retained)})`,
				),
			];
		}

		default: {
			return [
				createHookSkippedBlocker(
					retained,
					`Hook ${label} will not run again: the ${retained.object.kind} from an earlier run has not ` +
						`finished (${formatDeletePolicy(retained)}). Helm will wait for it instead.`,
				),
			];
		}
	}
};

/** A hook that runs at both rollback events collides with the resource left by its own first run. */
const checkRepeatedHook = (retained: RetainedHook, execution: HookExecution): readonly Blocker[] => {
	const label = formatHookLabel(retained.event, retained.hook);
	if (execution.method === 'csa') {
		return [
			createHookFailureBlocker(
				retained,
				execution,
				`Hook ${label} will fail, because its resource already exists after its ${retained.event.replace('post-', 'pre-')} run ` +
					`(${formatDeletePolicy(retained)})`,
			),
		];
	}

	return isAwaitedHook(retained)
		? [
				createHookSkippedBlocker(
					retained,
					`Hook ${label} also runs at ${retained.event.replace('post-', 'pre-')} and leaves its ${retained.object.kind} behind ` +
						`(${formatDeletePolicy(retained)}). Server-side apply reuses it, so Helm reports success ` +
						'without a second run.',
				),
			]
		: [];
};

export const checkExistingHookResource = (
	retained: RetainedHook,
	execution: HookExecution,
	found: LiveHookResource | undefined,
): readonly Blocker[] => {
	if (found === undefined || (found.live.known && found.live.value === null)) {
		return [];
	}

	if (!found.live.known) {
		return [
			{
				code: 'object-unread',
				message:
					`Could not check whether hook ${formatHookLabel(retained.event, retained.hook)} still exists ` +
					`from an earlier run (${formatDeletePolicy(retained)}). ` +
					'If it does, the hook will fail or be treated as successful without running.',
				object: retained.object.address,
			},
		];
	}

	return execution.method === 'csa'
		? [
				createHookFailureBlocker(
					retained,
					execution,
					`Hook ${formatHookLabel(retained.event, retained.hook)} will fail, because a resource with ` +
						`that name already exists (${formatDeletePolicy(retained)})`,
				),
			]
		: checkServerSideHook(retained, execution, found.live.value, found);
};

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
			: checkRepeatedHook(entry, execution);
	});
};
