/** Helpers that plan, run, cancel and undo uninstalls on an in-memory cluster. */
import type {Plan} from '../../../source/actions/plan/types.ts';
import {executeUndo, planUndo} from '../../../source/actions/undo/action.ts';
import type {UndoPlan} from '../../../source/actions/undo/plan.ts';
import {executeCancelUninstall, executeUninstall} from '../../../source/actions/uninstall/action.ts';
import {planCancelUninstall, planUninstall, type UninstallInput} from '../../../source/actions/uninstall/collect.ts';
import type {CancelUninstallPlan, UninstallOutcome, UninstallPlan} from '../../../source/actions/uninstall/types.ts';
import type {WriteOutcome} from '../../../source/actions/execute/write-outcome.ts';
import type {Session} from '../../../source/session/types.ts';
import type {Result} from '../../../source/shared/result.ts';
import {configMaps, ownershipAnnotations, type RevisionSpec} from '../plan/release.ts';
import {recordTaskRun, type ActionFixture, type TaskRun} from '../rollback/setup.ts';
import {unwrapResult, type ConfirmedAction} from './setup.ts';

const neverAborted = new AbortController().signal;

/** A deployed release with two ConfigMaps. */
export const deployedRevisions: readonly RevisionSpec[] = [
	{revision: 1, status: 'superseded', manifest: configMaps('web')},
	{revision: 2, status: 'deployed', manifest: configMaps('web', 'more')},
];

/** An uninstall that was interrupted before anything was deleted. */
export const uninstallingRevisions: readonly RevisionSpec[] = [
	deployedRevisions[0]!,
	{...deployedRevisions[1]!, status: 'uninstalling'},
];

export const configMapWithFinalizers = (name: string, ...finalizers: readonly string[]) => ({
	apiVersion: 'v1',
	kind: 'ConfigMap',
	name,
	metadata: {annotations: ownershipAnnotations, labels: {'app.kubernetes.io/managed-by': 'Helm'}, finalizers},
});

/** Plans an uninstall. Omitted options use the command-line defaults. */
export const tryPlanUninstall = async (
	session: Session,
	input: Partial<UninstallInput> = {},
	signal: AbortSignal = neverAborted,
): Promise<TaskRun<UninstallPlan>> =>
	recordTaskRun(
		planUninstall(
			session,
			{namespace: null, name: 'web', keepHistory: false, acknowledge: [], flags: {}, ...input},
			signal,
		),
	);

/** Plans an uninstall and throws if planning fails. */
export const getUninstallPlan = async (
	{session}: ActionFixture,
	input: Partial<UninstallInput> = {},
): Promise<UninstallPlan> => {
	const {result} = await tryPlanUninstall(session, input);
	return unwrapResult(result);
};

type RunOptions = {readonly signal?: AbortSignal; readonly seen?: (value: UninstallOutcome) => void};

export const runUninstallPlan = async (
	{session}: ActionFixture,
	plan: UninstallPlan,
	{signal = neverAborted, seen}: RunOptions = {},
): Promise<TaskRun<UninstallOutcome>> => recordTaskRun(executeUninstall(session, {plan}, signal), seen);

export const getUninstallResult = async (
	fixture: ActionFixture,
	plan: UninstallPlan,
	options: RunOptions = {},
): Promise<Result<UninstallOutcome>> => {
	const {result} = await runUninstallPlan(fixture, plan, options);
	return result;
};

export const getBringBackPlan = async (
	{session}: ActionFixture,
	acknowledge: readonly string[] = [],
): Promise<CancelUninstallPlan> => {
	const {result} = await recordTaskRun(
		planCancelUninstall(session, {namespace: 'shop', name: 'web', acknowledge}, neverAborted),
	);
	return unwrapResult(result);
};

export const runBringBack = async (
	{session}: ActionFixture,
	plan: CancelUninstallPlan,
): Promise<Result<WriteOutcome>> => {
	const {result} = await recordTaskRun(executeCancelUninstall(session, {plan}, neverAborted));
	return result;
};

/** Plans `uninstall --bring-back` and returns a function that runs it. */
export const confirmBringBack = async (session: Session): Promise<ConfirmedAction> => {
	const {result} = await recordTaskRun(
		planCancelUninstall(session, {namespace: 'shop', name: 'web', acknowledge: []}, neverAborted),
	);
	const plan = unwrapResult(result);
	return {
		async run(runSession) {
			const {result: ended} = await recordTaskRun(executeCancelUninstall(runSession, {plan}, neverAborted));
			return ended;
		},
	};
};

/** Plans an undo after advancing the clock, so that its own backup gets a different name. */
export const getUndoPlan = async ({session}: ActionFixture, id: string): Promise<UndoPlan> => {
	await session.clock.sleep(1_000_000, neverAborted);
	const {result} = await recordTaskRun(planUndo(session, {id, acknowledge: []}, neverAborted));
	return unwrapResult(result);
};

export const runUndoPlan = async ({session}: ActionFixture, id: string, plan: UndoPlan): Promise<WriteOutcome> => {
	const {result} = await recordTaskRun(executeUndo(session, {id, plan}, neverAborted));
	return unwrapResult(result);
};

export const listConfigMapNames = ({memory}: ActionFixture): readonly string[] =>
	memory.live
		.all()
		.filter(({kind}) => kind === 'ConfigMap')
		.map(({name}) => name)
		.toSorted();

export const getBlockerCodes = ({reasons}: Pick<Plan, 'reasons'>): readonly string[] => reasons.map(({code}) => code);
