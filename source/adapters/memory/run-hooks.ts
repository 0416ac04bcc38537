import type {Hook, JsonValue} from '../../core/record/types.ts';
import type {Clock} from '../../ports/clock.ts';
import {setReleaseFields} from './release-records.ts';

const hookDurationMs = 1100;

type HookContext = {
	readonly hooks: readonly Hook[];
	readonly clock: Clock;
	readonly signal: AbortSignal;
	readonly save: (json: string) => void;
};

/**
 * Simulates the hooks of an event in Helm's order (by weight, then name) and returns the updated release JSON.
 * Helm saves the record with the hook `Running` before each hook, but persists `Succeeded` only with the next write
 * (verified with 3.22.0 and 4.3.1). An interruption leaves the hook `Running`.
 */
export const runHooks = async (event: string, body: string, context: HookContext): Promise<string> => {
	const ordered = context.hooks
		.map((hook, index) => ({hook, index}))
		.filter(({hook}) => hook.events.includes(event))
		.toSorted((a, b) => a.hook.weight === b.hook.weight ? (a.hook.name < b.hook.name ? -1 : 1) : a.hook.weight - b.hook.weight);
	let json = body;
	const setLastRun = (index: number, lastRun: JsonValue): void => {
		const {hooks} = JSON.parse(json) as {readonly hooks: ReadonlyArray<Readonly<Record<string, JsonValue>>>};
		json = setReleaseFields(json, {hooks: hooks.map((hook, position) => position === index ? {...hook, last_run: lastRun} : hook)});
	};

	for (const {index} of ordered) {
		if (context.signal.aborted) {
			return json;
		}

		const startedAt = new Date(context.clock.now()).toISOString();
		setLastRun(index, {started_at: startedAt, phase: 'Running'});
		context.save(json);
		await context.clock.sleep(hookDurationMs, context.signal);
		if (context.signal.aborted) {
			return json;
		}

		setLastRun(index, {started_at: startedAt, completed_at: new Date(context.clock.now()).toISOString(), phase: 'Succeeded'});
	}

	return json;
};
