/** Helpers that plan, run, cancel and undo uninstalls on an in-memory cluster. */
import type {Plan} from '../../../source/actions/plan/types.ts';
import {executeUndo, planUndo} from '../../../source/actions/undo/action.ts';
import type {UndoPlan} from '../../../source/actions/undo/plan.ts';
import {executeCancelUninstall, executeUninstall} from '../../../source/actions/uninstall/action.ts';
import {planCancelUninstall, planUninstall, type UninstallInput} from '../../../source/actions/uninstall/collect.ts';
import type {CancelUninstallPlan, UninstallOutcome, UninstallPlan} from '../../../source/actions/uninstall/types.ts';
import type {WriteOutcome} from '../../../source/actions/writes/outcome.ts';
import type {Session} from '../../../source/session/types.ts';
import type {Result} from '../../../source/shared/result.ts';
import {configMaps, marks, type Told} from '../plan/release.ts';
import {drained, type Drained, type RollbackWorld} from '../rollback/setup.ts';
import {valueIn, type Confirmed} from './writes-world.ts';

const never = new AbortController().signal;

/** A deployed release with two ConfigMaps. */
export const running: readonly Told[] = [
	{revision: 1, status: 'superseded', manifest: configMaps('web')},
	{revision: 2, status: 'deployed', manifest: configMaps('web', 'more')},
];

/** An uninstall that was interrupted before anything was deleted. */
export const stuck: readonly Told[] = [running[0]!, {...running[1]!, status: 'uninstalling'}];

export const held = (name: string, ...finalizers: readonly string[]) => ({
	apiVersion: 'v1',
	kind: 'ConfigMap',
	name,
	metadata: {annotations: marks, labels: {'app.kubernetes.io/managed-by': 'Helm'}, finalizers},
});

/** Plans an uninstall. Omitted options use the command-line defaults. */
export const rehearse = async (
	session: Session,
	input: Partial<UninstallInput> = {},
	signal: AbortSignal = never,
): Promise<Drained<UninstallPlan>> =>
	drained(
		planUninstall(
			session,
			{namespace: null, name: 'web', keepHistory: false, acknowledge: [], flags: {}, ...input},
			signal,
		),
	);

/** Plans an uninstall and throws if planning fails. */
export const planIn = async ({session}: RollbackWorld, input: Partial<UninstallInput> = {}): Promise<UninstallPlan> => {
	const {result} = await rehearse(session, input);
	return valueIn(result);
};

type Watching = {readonly signal?: AbortSignal; readonly seen?: (value: UninstallOutcome) => void};

export const take = async (
	{session}: RollbackWorld,
	plan: UninstallPlan,
	{signal = never, seen}: Watching = {},
): Promise<Drained<UninstallOutcome>> => drained(executeUninstall(session, {plan}, signal), seen);

export const taken = async (
	world: RollbackWorld,
	plan: UninstallPlan,
	watching: Watching = {},
): Promise<Result<UninstallOutcome>> => {
	const {result} = await take(world, plan, watching);
	return result;
};

export const backPlan = async (
	{session}: RollbackWorld,
	acknowledge: readonly string[] = [],
): Promise<CancelUninstallPlan> => {
	const {result} = await drained(planCancelUninstall(session, {namespace: 'shop', name: 'web', acknowledge}, never));
	return valueIn(result);
};

export const bringBack = async ({session}: RollbackWorld, plan: CancelUninstallPlan): Promise<Result<WriteOutcome>> => {
	const {result} = await drained(executeCancelUninstall(session, {plan}, never));
	return result;
};

/** Plans `uninstall --bring-back` and returns a function that runs it. */
export const confirmBringBack = async (session: Session): Promise<Confirmed> => {
	const {result} = await drained(
		planCancelUninstall(session, {namespace: 'shop', name: 'web', acknowledge: []}, never),
	);
	const plan = valueIn(result);
	return {
		async run(running_) {
			const {result: ended} = await drained(executeCancelUninstall(running_, {plan}, never));
			return ended;
		},
	};
};

/** Plans an undo after advancing the clock, so that its own backup gets a different name. */
export const undoPlan = async ({session}: RollbackWorld, id: string): Promise<UndoPlan> => {
	await session.clock.sleep(1_000_000, never);
	const {result} = await drained(planUndo(session, {id, acknowledge: []}, never));
	return valueIn(result);
};

export const undone = async ({session}: RollbackWorld, id: string, plan: UndoPlan): Promise<WriteOutcome> => {
	const {result} = await drained(executeUndo(session, {id, plan}, never));
	return valueIn(result);
};

export const namesIn = ({memory}: RollbackWorld): readonly string[] =>
	memory.live
		.all()
		.filter(({kind}) => kind === 'ConfigMap')
		.map(({name}) => name)
		.toSorted();

export const codes = ({reasons}: Pick<Plan, 'reasons'>): readonly string[] => reasons.map(({code}) => code);
