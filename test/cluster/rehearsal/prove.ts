import process from 'node:process';
import type {RollbackPlan} from '../../../source/actions/plan/types.ts';
import {acknowledgeableBlockerCodes} from '../../../source/actions/preflight/blocker.ts';
import {planRollback} from '../../../source/actions/rollback/collect.ts';
import type {PolicyFlags} from '../../../source/config/policy.ts';
import type {Session} from '../../../source/session/types.ts';
import {isJsonEqual, isMapping, type JsonValue} from '../../../source/shared/json.ts';
import {essence} from '../drift-outcomes/run.ts';
import {sessionOn} from '../harness/session.ts';
import type {Major, Trial} from '../harness/trial.ts';
import {runByHelm, sorted, storingNothing} from './proved.ts';

const never = new AbortController().signal;

/** Sorted resource addresses. */
export type Lists = {
	readonly created: readonly string[];
	readonly deleted: readonly string[];
	readonly changed: readonly string[];
};

export type Proof = {
	readonly plan: RollbackPlan;
	/** Codes of the blockers that prevented running Helm. Predicted API rejections do not prevent it. */
	readonly blockers: readonly string[];
	readonly predicted: Lists;
	/** Null if Helm was not run. */
	readonly actual: Lists | null;
	/** Helm's stderr, or an empty string on success. */
	readonly stderr: string;
};

export type Asked = {readonly release: string; readonly to: number | null; readonly flags: PolicyFlags};

/** Opens a session with `--client-dead` set. */
export const sessionFor = async (
	trial: Trial,
	major: Major,
	environment: Readonly<Record<string, string>> = {},
): Promise<Session> =>
	sessionOn(trial.kubeconfig, {
		namespace: trial.namespace,
		helm: trial.program(major),
		clientDead: 'this test ended it',
		environment: {PATH: process.env['PATH'], HOME: trial.home, XDG_STATE_HOME: trial.home, ...environment},
	});

/** Error codes that mean there is no release or no rollback target. */
const nothing: ReadonlySet<string> = new Set(['plan-stopped', 'no-records', 'not-found']);

/** Plans a rollback with every possible acknowledgment. Returns null if there is nothing to roll back to. */
export const rehearsed = async (session: Session, {release, to, flags}: Asked): Promise<RollbackPlan | null> => {
	const steps = planRollback(
		session,
		{namespace: null, name: release, to, acknowledge: [...acknowledgeableBlockerCodes], flags},
		never,
	);
	for (;;) {
		const step = await steps.next();
		if (step.done) {
			if (!step.value.ok && !nothing.has(step.value.problem.code)) {
				throw new Error(step.value.problem.message);
			}

			return step.value.ok ? step.value.value : null;
		}
	}
};

const refusals: ReadonlySet<string> = new Set(['conflict', 'refused', 'may-be-refused', 'may-not-write']);

const saidBy = ({objects}: RollbackPlan): Lists => {
	const isRefused = objects.some(({refusal}) => refusal !== null);
	const addresses = (change: string): readonly string[] =>
		sorted(
			objects.filter(object => object.change === change && object.refusal === null).map(({address}) => address),
		);
	// Helm deletes nothing once any resource is rejected.
	return {created: addresses('create'), deleted: isRefused ? [] : addresses('delete'), changed: addresses('patch')};
};

/** The Deployment controller updates this annotation asynchronously, so it cannot be attributed to Helm. */
const withoutCount = (content: JsonValue): JsonValue => {
	if (!isMapping(content) || !isMapping(content['annotations'] ?? null)) {
		return content;
	}

	const {'deployment.kubernetes.io/revision': _, ...annotations} = content['annotations'] as Readonly<
		Record<string, JsonValue>
	>;
	return {...content, annotations: Object.keys(annotations).length === 0 ? null : annotations};
};

const contents = async (session: Session, {objects}: RollbackPlan): Promise<ReadonlyMap<string, JsonValue>> => {
	const names = objects.map(({address, apiVersion, kind}) => {
		const [, ...place] = address.split('/');
		return {apiVersion, kind, namespace: place.length === 2 ? place[0]! : null, name: place.at(-1)!};
	});
	const answers = await session.cluster!.read(names, never);
	return new Map(
		answers.flatMap((answer, index) =>
			answer.ok && answer.value.found === 'here'
				? [[objects[index]!.address, withoutCount(essence(answer.value.value))] as const]
				: [],
		),
	);
};

/**
 * Plans a rollback, runs the plan's Helm command unless it is blocked, and returns the predicted and actual changes.
 */
export const prove = async (trial: Trial, major: Major, asked: Asked): Promise<Proof | null> => {
	const session = await sessionFor(trial, major);
	const plan = await storingNothing(trial, async () => rehearsed(session, asked));
	if (plan === null) {
		return null;
	}

	const blockers = plan.reasons
		.filter(({acknowledged, code}) => !acknowledged && !refusals.has(code))
		.map(({code}) => code);
	const predicted = saidBy(plan);
	const command = plan.steps.find(({id}) => id === 'run')?.command ?? null;
	if (blockers.length > 0 || command === null) {
		return {plan, blockers, predicted, actual: null, stderr: ''};
	}

	const before = await contents(session, plan);
	const {created, deleted, stderr} = await runByHelm(trial, {major, session, plan, command});

	const after = await contents(session, plan);
	return {
		plan,
		blockers,
		predicted,
		actual: {
			created,
			deleted,
			changed: sorted(
				[...before]
					.filter(([address, content]) => after.has(address) && !isJsonEqual(content, after.get(address)!))
					.map(([address]) => address),
			),
		},
		stderr,
	};
};
