import type {WriteMethod} from '../../drift/next/types.ts';
import type {JsonValue} from '../../record/types.ts';
import {liveOutcome} from '../../runbook/live-hooks.ts';
import {methodOf, type RollbackFacts} from '../facts.ts';
import {hookWords} from '../hooks.ts';
import {keptHooks, type KeptHook} from '../rehearsal/hook-objects.ts';
import type {FoundHookObject} from '../rehearsal/tried.ts';
import type {FindStops, Stop} from './stop.ts';

/** How an operation applies hooks. `leaves` describes the release state after a hook fails at the given event. */
export type HookRun = {readonly method: WriteMethod; readonly leaves: (event: string) => string};

/**
 * A pre-rollback hook runs before any resource is applied, and a post-rollback hook after all of them (verified on Helm
 * 3.22.0 and 4.3.1).
 */
const runOf = (facts: RollbackFacts): HookRun => ({
	method: methodOf(facts),
	leaves: event => `${event === 'pre-rollback' ? 'nothing is applied' : 'all resources are already applied'}, and the release stays pending-rollback`,
});

const wayOut = 'Once the old hook has finished, save its logs and delete it, or skip hooks with --no-hooks.';

const fails = ({event, object}: KeptHook, {leaves}: HookRun, message: string): Stop => ({code: 'hook-object-fails', message: `${message}: ${leaves(event)}. ${wayOut}`, object: object.address});

const notRun = ({object}: KeptHook, message: string): Stop => ({code: 'hook-object-exists', message: `${message} ${wayOut}`, object: object.address});

const policyOf = ({hook}: KeptHook): string => `delete policy ${hook.deletePolicies.join(', ')}`;

/** Helm waits for Job and Pod hooks to finish. Other kinds succeed as soon as they exist. */
const isRun = ({object: {kind}}: KeptHook): boolean => kind === 'Job' || kind === 'Pod';

/**
 * Server-side apply reuses an existing hook resource. Helm then checks its status, not whether it ran again (verified
 * on Helm 4.3.1).
 */
const applied = (kept: KeptHook, run: HookRun, live: JsonValue, {tried}: FoundHookObject): readonly Stop[] => {
	const words = hookWords(kept.event, kept.hook);
	if (tried?.kind === 'refused') {
		return [fails(kept, run, `Hook ${words} still exists from an earlier run (${policyOf(kept)}), and the API server rejects the update: ${tried.message}`)];
	}

	if (tried?.kind === 'applied' && tried.conflicts.length > 0) {
		return [fails(kept, run, `Hook ${words} will fail with a conflict, because ${tried.conflicts[0]!.manager} manages a resource with that name and --force-conflicts does not apply to hooks`)];
	}

	if (!isRun(kept)) {
		return [];
	}

	switch (liveOutcome(live)) {
		case 'succeeded': {
			return [notRun(kept, `Hook ${words} will not run: a completed ${kept.object.kind} from an earlier run still exists (${policyOf(kept)}). Server-side apply leaves it unchanged, and Helm treats the hook as successful.`)];
		}

		case 'failed': {
			return [fails(kept, run, `Hook ${words} will fail immediately, because server-side apply reuses the failed ${kept.object.kind} from an earlier run (${policyOf(kept)})`)];
		}

		default: {
			return [notRun(kept, `Hook ${words} will not run again: the ${kept.object.kind} from an earlier run has not finished (${policyOf(kept)}). Helm will wait for it instead.`)];
		}
	}
};

/** A hook that runs at both rollback events collides with the resource left by its own first run. */
const ownWay = (kept: KeptHook, run: HookRun): readonly Stop[] => {
	const words = hookWords(kept.event, kept.hook);
	if (run.method === 'csa') {
		return [fails(kept, run, `Hook ${words} will fail, because its resource already exists after its pre-rollback run (${policyOf(kept)})`)];
	}

	return isRun(kept) ? [notRun(kept, `Hook ${words} also runs at pre-rollback and leaves its ${kept.object.kind} behind (${policyOf(kept)}). Server-side apply reuses it, so Helm reports success without a second run.`)] : [];
};

export const inTheWay = (kept: KeptHook, run: HookRun, found: FoundHookObject | undefined): readonly Stop[] => {
	if (found === undefined || (found.live.known && found.live.value === null)) {
		return [];
	}

	if (!found.live.known) {
		return [{code: 'object-unread', message: `Could not check whether hook ${hookWords(kept.event, kept.hook)} still exists from an earlier run (${policyOf(kept)}). If it does, the hook will fail or be treated as successful without running.`, object: kept.object.address}];
	}

	return run.method === 'csa'
		? [fails(kept, run, `Hook ${hookWords(kept.event, kept.hook)} will fail, because a resource with that name already exists (${policyOf(kept)})`)]
		: applied(kept, run, found.live.value, found);
};

/**
 * Reports leftover hook resources that no delete policy removes before the hook runs.
 * With client-side apply, any such hook fails with "already exists". Server-side apply silently reuses the resource: a
 * completed Job counts as success, a failed one fails immediately, and a running one is awaited. Only a changed
 * template or another field manager causes a rejection (verified on Helm 3.22.0 and 4.3.1).
 */
export const hookObjects: FindStops = facts => {
	const kept = keptHooks(facts);
	const run = runOf(facts);
	const first = new Map(kept.toReversed().map(one => [one.object.address, one]));
	return kept.flatMap(one => {
		const before = first.get(one.object.address)!;
		if (before === one) {
			return inTheWay(one, run, facts.hookObjects.get(one.object.address));
		}

		const stops = inTheWay(before, run, facts.hookObjects.get(one.object.address));
		return stops.length > 0 || one.hook.deletePolicies.includes('hook-succeeded') ? [] : ownWay(one, run);
	});
};
