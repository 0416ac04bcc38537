import {commitReminder} from '../../audit/entries.ts';
import {getPolicyFlags} from '../../config/policy.ts';
import {limitItems, shortenAddress} from '../../diff/condense.ts';
import {inspectHealth} from '../../health/collect.ts';
import type {Health} from '../../health/types.ts';
import {getLastRevision, getRollbackTarget} from '../../release/history/revisions.ts';
import type {History, Revision} from '../../release/history/types.ts';
import type {Session} from '../../session/types.ts';
import {compact} from '../../shared/compact.ts';
import {isJsonSuperset} from '../../shared/json.ts';
import {forwardProgress, mapPartials, type AsyncTask, neverAborted} from '../../shared/progress.ts';
import {fail} from '../../shared/result.ts';
import {listNewRevisions} from '../execute/concurrent-writes.ts';
import {
	describeFinalState,
	describeHelmFailure,
	type HelmOutcome,
	type HelmResultEvaluator,
} from '../execute/helm-outcome.ts';
import {executeHelm, type HelmRunSteps} from '../execute/helm.ts';
import type {Replan} from '../execute/verify.ts';
import {formatBlockers} from '../plan/remedy.ts';
import {quoteTriageCommand, quoteTriageSuggestion} from '../plan/commands.ts';
import {getAcknowledgedCodes, getUnacknowledgedBlockers, type RollbackPlan} from '../plan/types.ts';
import {readRevisionResources} from '../preflight/collect.ts';
import {executeRollback} from '../rollback/action.ts';
import {planRollback} from '../rollback/collect.ts';
import {findStoredRelease} from '../preflight/apply-facts.ts';
import {executeUninstall} from '../uninstall/action.ts';
import {planUninstall} from '../uninstall/collect.ts';
import type {UninstallPlan} from '../uninstall/types.ts';
import {planUpgrade} from './collect.ts';
import {describeRecovery} from './plan.ts';
import type {UpgradePlan} from './types.ts';

type UpgradeOutcome = HelmOutcome<UpgradePlan>;

const maxEvidenceItems = 5;

/**
 * The planned number is only a prediction, because another client can deploy just before Helm starts. Helm prints the
 * actual number if it succeeds.
 */
const findUpgradeRevision = ({plan, output}: UpgradeOutcome, after: History): Revision | null => {
	const added = listNewRevisions(plan, after);
	const printed = /^STATUS: deployed\nREVISION: (\d+)$/mu.exec(output.lines.join('\n'))?.[1];
	if (printed !== undefined) {
		return added.find(({revision}) => revision === Number(printed)) ?? null;
	}

	// Helm can add empty maps and drop nulls while it merges subchart values.
	const candidates = added.filter(
		revision =>
			getRollbackTarget(revision) === null &&
			isJsonSuperset(revision.record.decoded?.release?.config ?? null, plan.inputs.values),
	);
	return (
		candidates.findLast(({record}) => record.decoded?.release?.manifest === plan.expectedManifest) ??
		candidates.at(-1) ??
		null
	);
};

const hasEndedAs = (status: string, {revision, after}: UpgradeOutcome): boolean =>
	after !== null && after.helmView.last === revision && getLastRevision(after)?.status === status;

const describeChangesToCommit = ({values, chart}: UpgradePlan): readonly string[] => {
	const lines = [
		...(chart === undefined || chart.from === chart.to ? [] : [`- use chart ${chart.to}`]),
		...values
			.filter(({hasEffect}) => hasEffect !== false)
			.map(({path, change, after}) =>
				change === 'removed' ? `- remove ${path}` : `- set ${path} to ${JSON.stringify(after)}`,
			),
	];
	return lines.length === 0 ? [] : [commitReminder, ...lines];
};

const describeSuccess = (outcome: UpgradeOutcome): readonly string[] => {
	const {plan, after, backup, revision} = outcome;
	const isAsPreviewed =
		plan.expectedManifest === null || plan.expectedManifest === findStoredRelease(after!, revision)?.manifest;
	return compact([
		...describeFinalState(outcome),
		!isAsPreviewed &&
			`Warning: the deployed manifest differs from the preview. Review it with ${quoteTriageCommand(plan, 'diff')}.`,
		backup !== null && plan.from !== null && `The previous release records are backed up in ${backup}.`,
		...describeChangesToCommit(plan),
	]);
};

const willRecover = (outcome: UpgradeOutcome): boolean =>
	outcome.plan.recovery !== null && outcome.concurrentWrites.length === 0 && hasEndedAs('failed', outcome);

const upgradeEvaluator: HelmResultEvaluator<UpgradePlan> = {
	findRevision: findUpgradeRevision,
	failsOnOverwrite: true,
	hasSucceeded: outcome => hasEndedAs('deployed', outcome),
	describeSuccess,
	describeFailure(outcome) {
		const subject = `The ${outcome.plan.action} of ${outcome.plan.release.name}`;
		return [
			...describeHelmFailure(
				outcome,
				subject,
				`${subject} failed: Helm reported success, but the release records do not confirm it.`,
			),
			...outcome.facts,
			...(willRecover(outcome) ? [] : describeFinalState(outcome)),
		].join('\n');
	},
	failureHint: ({plan}) => `Run ${quoteTriageSuggestion(plan)} for next steps.`,
	wasDone: ({plan, revision}) => `The ${plan.action} to revision ${revision} completed`,
};

const describeHealth = (address: string, {status, reason, pods, events, log, logOf}: Health): readonly string[] => [
	`${shortenAddress(address)}: ${reason ?? status}`,
	...limitItems(
		pods.filter(({ready}) => !ready).map(pod => `Pod ${pod.name}: ${pod.reason ?? pod.phase}`),
		maxEvidenceItems,
	),
	...limitItems(
		events.map(event => `Event ${event.reason}: ${event.message}`),
		maxEvidenceItems,
	),
	...(logOf === null || log.length === 0 ? [] : [`Log of ${logOf.pod}/${logOf.container}:`, ...log]),
];

/** Adds the pod status, events and logs of a failed revision to the error, and so to the journal. */
async function* captureFailure(session: Session, outcome: UpgradeOutcome): HelmRunSteps<UpgradePlan, UpgradeOutcome> {
	const {plan, after, exitCode} = outcome;
	const release = after && findStoredRelease(after, outcome.revision);
	if (exitCode === 0 || release === null || session.cluster === null) {
		return outcome;
	}

	const scope = {namespace: plan.cluster.namespace, isWanted: () => true};
	const targets = await readRevisionResources(session, release, scope, neverAborted);
	const inspected = yield* forwardProgress(inspectHealth(session, targets, neverAborted));
	const facts = inspected.ok
		? [
				...[...inspected.value.health]
					.filter(([, {status}]) => status === 'failed' || status === 'progressing')
					.flatMap(([address, health]) => describeHealth(address, health)),
				...inspected.value.readErrors.map(({what}) => `Not captured: ${what}`),
			]
		: [`Not captured: ${inspected.problem.message}`];
	return {...outcome, facts};
}

/** These acknowledgements are about the release or Helm. All others were given for specific resources. */
const inheritedAcknowledgements = new Set([
	'owned-elsewhere',
	'helm-unsupported',
	'helm3-drops-apply-method',
	'helm-drops-sequence',
]);

/** The recovery is an ordinary action, with its own preflight, backup and journal entries. */
async function* recover(session: Session, plan: UpgradePlan, signal: AbortSignal): AsyncTask<HelmOutcome> {
	const recovery = plan.recovery!;
	const input = {
		namespace: plan.cluster.namespace,
		name: plan.release.name,
		acknowledge: getAcknowledgedCodes(plan).filter(code => inheritedAcknowledgements.has(code)),
		flags: {...getPolicyFlags(plan.policy), forceConflicts: false},
	};
	const planned = yield* forwardProgress<RollbackPlan | UninstallPlan>(
		recovery.kind === 'rollback'
			? planRollback(
					session,
					{...input, to: recovery.to, keepPods: plan.resolvedRequest.keepPods ?? false},
					signal,
				)
			: planUninstall(session, {...input, keepHistory: plan.from !== null}, signal),
	);
	if (!planned.ok) {
		return planned;
	}

	if (planned.value.from !== plan.to) {
		return fail('moved', 'Another client changed the release.');
	}

	const blockers = getUnacknowledgedBlockers(planned.value);
	if (blockers.length > 0) {
		return fail('plan-stopped', `It is blocked by ${formatBlockers(blockers)}`);
	}

	return yield* planned.value.action === 'rollback'
		? executeRollback(session, {plan: planned.value}, signal)
		: executeUninstall(session, {plan: planned.value}, signal);
}

const asRunning = (outcome: UpgradeOutcome): UpgradeOutcome => ({
	...outcome,
	phase: 'run',
	after: null,
	pods: null,
	facts: [],
});

/** Renders again, runs Helm and applies the `on_failure` policy. A recovered failure is still `action-failed`. */
export async function* executeUpgrade(
	session: Session,
	{plan}: {readonly plan: UpgradePlan},
	signal: AbortSignal,
): AsyncTask<UpgradeOutcome> {
	const {resolvedRequest, inputs} = plan;
	const replan: Replan = (current, target) => planUpgrade(current, {...resolvedRequest, ...target}, signal);
	let last = null as UpgradeOutcome | null;
	const result = yield* mapPartials(
		executeHelm(
			session,
			{plan, inputs, replan, evaluator: upgradeEvaluator, inspectResult: captureFailure},
			signal,
		),
		outcome => {
			last = outcome;
			// The front ends must not treat the run as finished while a recovery may follow.
			const mayRecover =
				outcome.phase === 'check' ? plan.recovery !== null && outcome.exitCode !== 0 : willRecover(outcome);
			return mayRecover && !signal.aborted ? asRunning(outcome) : outcome;
		},
	);
	if (result.ok || last === null || !willRecover(last) || signal.aborted) {
		return result;
	}

	const failed = last;
	let combined = failed;
	const recovered = yield* mapPartials(recover(session, plan, signal), ({output, after}) => {
		combined = {
			...failed,
			after: after ?? failed.after,
			output: {lines: [...failed.output.lines, ...output.lines], total: failed.output.total + output.total},
		};
		return asRunning(combined);
	});
	const label = `The automatic ${describeRecovery(plan.recovery!)}`;
	const facts = [
		...failed.facts,
		...(recovered.ok
			? [`${label} succeeded.`, ...recovered.value.facts]
			: `${label} did not succeed. ${recovered.problem.message}`.split('\n')),
	];
	yield {kind: 'partial', value: {...combined, facts}};
	return fail(
		'action-failed',
		facts.join('\n'),
		recovered.ok ? 'Fix the cause and try again. The journal keeps these details.' : result.problem.hint,
	);
}
