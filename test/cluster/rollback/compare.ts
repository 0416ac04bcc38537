import process from 'node:process';
import type {RollbackPlan} from '../../../source/actions/plan/types.ts';
import {acknowledgeableBlockerCodes} from '../../../source/actions/plan/blocker.ts';
import {planRollback} from '../../../source/actions/rollback/collect.ts';
import type {PolicyFlags} from '../../../source/config/policy.ts';
import type {Session} from '../../../source/session/types.ts';
import {isJsonEqual, isMapping, type JsonValue} from '../../../source/shared/json.ts';
import {stripServerFields} from '../drift-outcomes/run.ts';
import {expectReadOnly, runPlannedCommand, sortUnique} from '../harness/run-plan.ts';
import {openClusterSession} from '../harness/session.ts';
import type {Major, Trial} from '../harness/trial.ts';

const {signal} = new AbortController();

/** Sorted resource addresses. */
export type ResourceChanges = {
	readonly created: readonly string[];
	readonly deleted: readonly string[];
	readonly changed: readonly string[];
};

export type RollbackComparison = {
	readonly plan: RollbackPlan;
	/** Codes of the blockers that prevented running Helm. Predicted API rejections do not prevent it. */
	readonly blockers: readonly string[];
	readonly predicted: ResourceChanges;
	/** Null if Helm was not run. */
	readonly actual: ResourceChanges | null;
	/** Helm's stderr, or an empty string on success. */
	readonly stderr: string;
};

export type RollbackOptions = {readonly release: string; readonly to: number | null; readonly flags: PolicyFlags};

/** Opens a session with `--client-dead` set. */
export const openTestSession = async (
	trial: Trial,
	major: Major,
	environment: Readonly<Record<string, string>> = {},
): Promise<Session> =>
	openClusterSession(trial.kubeconfig, {
		namespace: trial.namespace,
		helm: trial.program(major),
		clientDead: 'this test ended it',
		environment: {PATH: process.env['PATH'], HOME: trial.home, XDG_STATE_HOME: trial.home, ...environment},
	});

/** Error codes that mean there is no release or no rollback target. */
const noPlanCodes: ReadonlySet<string> = new Set(['plan-stopped', 'no-records', 'not-found']);

/** Plans a rollback with every possible acknowledgment. Returns null if there is nothing to roll back to. */
export const planAcknowledgedRollback = async (
	session: Session,
	{release, to, flags}: RollbackOptions,
): Promise<RollbackPlan | null> => {
	const steps = planRollback(
		session,
		{namespace: null, name: release, to, acknowledge: [...acknowledgeableBlockerCodes], flags},
		signal,
	);
	for (;;) {
		const step = await steps.next();
		if (step.done) {
			if (!step.value.ok && !noPlanCodes.has(step.value.problem.code)) {
				throw new Error(step.value.problem.message);
			}

			return step.value.ok ? step.value.value : null;
		}
	}
};

const rejectionCodes: ReadonlySet<string> = new Set(['conflict', 'refused', 'may-be-refused', 'may-not-write']);

const getPredictedChanges = ({objects}: RollbackPlan): ResourceChanges => {
	const isRefused = objects.some(({refusal}) => refusal !== null);
	const addresses = (change: string): readonly string[] =>
		sortUnique(
			objects.filter(object => object.change === change && object.refusal === null).map(({address}) => address),
		);
	// Helm deletes nothing once any resource is rejected.
	return {created: addresses('create'), deleted: isRefused ? [] : addresses('delete'), changed: addresses('patch')};
};

/** The Deployment controller updates this annotation asynchronously, so it cannot be attributed to Helm. */
const stripRevisionAnnotation = (content: JsonValue): JsonValue => {
	if (!isMapping(content) || !isMapping(content['annotations'] ?? null)) {
		return content;
	}

	const {'deployment.kubernetes.io/revision': _, ...annotations} = content['annotations'] as Readonly<
		Record<string, JsonValue>
	>;
	return {...content, annotations: Object.keys(annotations).length === 0 ? null : annotations};
};

const readResources = async (session: Session, {objects}: RollbackPlan): Promise<ReadonlyMap<string, JsonValue>> => {
	const names = objects.map(({address, apiVersion, kind}) => {
		const [, ...segments] = address.split('/');
		return {apiVersion, kind, namespace: segments.length === 2 ? segments[0]! : null, name: segments.at(-1)!};
	});
	const answers = await session.cluster!.read(names, signal);
	return new Map(
		answers.flatMap((answer, index) =>
			answer.ok && answer.value.found === 'here'
				? [[objects[index]!.address, stripRevisionAnnotation(stripServerFields(answer.value.value))] as const]
				: [],
		),
	);
};

/**
 * Plans a rollback, runs the plan's Helm command unless it is blocked, and returns the predicted and actual changes.
 */
export const compareRollback = async (
	trial: Trial,
	major: Major,
	options: RollbackOptions,
): Promise<RollbackComparison | null> => {
	const session = await openTestSession(trial, major);
	const plan = await expectReadOnly(trial, async () => planAcknowledgedRollback(session, options));
	if (plan === null) {
		return null;
	}

	const blockers = plan.reasons
		.filter(({acknowledged, code}) => !acknowledged && !rejectionCodes.has(code))
		.map(({code}) => code);
	const predicted = getPredictedChanges(plan);
	const command = plan.steps.find(({id}) => id === 'run')?.command ?? null;
	if (blockers.length > 0 || command === null) {
		return {plan, blockers, predicted, actual: null, stderr: ''};
	}

	const before = await readResources(session, plan);
	const {created, deleted, stderr} = await runPlannedCommand(trial, {major, session, plan, command});

	const after = await readResources(session, plan);
	return {
		plan,
		blockers,
		predicted,
		actual: {
			created,
			deleted,
			changed: sortUnique(
				[...before]
					.filter(([address, content]) => after.has(address) && !isJsonEqual(content, after.get(address)!))
					.map(([address]) => address),
			),
		},
		stderr,
	};
};
