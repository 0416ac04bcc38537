import type {ActionOutcome} from '../../actions/action.ts';
import type {RemainingResource} from '../../actions/execute/helm-outcome.ts';
import type {GroupMember, GroupOutcome, GroupPlan, MemberOutcome} from '../../actions/group/types.ts';
import {formatHelmCommand} from '../../actions/plan/commands.ts';
import {redactPlannedChange, redactPlannedResource} from '../../actions/plan/format.ts';
import {formatHookLabel} from '../../actions/plan/hooks.ts';
import {getPolicyOperation} from '../../actions/plan/policy.ts';
import type {Plan, PlanBlocker, PlannedObject, PlanStep, PlannedValue} from '../../actions/plan/types.ts';
import {isGroupOutcome} from '../../actions/view/progress.ts';
import {formatBlockerMessage} from '../../actions/plan/remedy.ts';
import {isGroupPlan} from '../../actions/view/summary.ts';
import {formatPolicySource} from '../../config/describe-policy.ts';
import {
	settingsByOperation,
	type Policy,
	type PolicyOperation,
	type PolicySetting,
	type PolicySettingName,
} from '../../config/policy.ts';
import type {Consequence} from '../../consequences/types.ts';
import {formatResourceAddress} from '../../manifest/address.ts';
import type {PlannedPatch} from '../../release/storage/types.ts';
import {formatFieldPath} from '../../shared/field-path.ts';
import type {JsonValue, Mapping} from '../../shared/json.ts';
import type {AppError} from '../../shared/result.ts';
import {safeLiteral} from '../../shared/safe-text.ts';
import {serializeFieldManager} from '../output/field-manager.ts';
import {serializeHistory} from '../output/history.ts';
import {serializeReleaseReference} from '../output/json.ts';
import {toSafeJson, type Output, type SafeJson, type RenderContext} from '../output/output.ts';

function serializeConsequence(consequence: Consequence, output: RenderContext['output']): SafeJson {
	const {resource, affected, live: _unredacted, ...rest} = consequence;
	const objects = affected?.map(item => ({object: formatResourceAddress(item.resource), fields: item.fields}));
	return toSafeJson(
		{...rest, object: formatResourceAddress(resource), ...(objects && {affected: objects})},
		output.text,
	);
}

/** `acknowledge` is null if the blocker cannot be overridden. */
const serializeBlocker = (blocker: PlanBlocker, output: Output): SafeJson => ({
	code: output.name(blocker.code),
	message: output.text(formatBlockerMessage(blocker)),
	object: output.text(blocker.object),
	acknowledge: output.name(blocker.acknowledge),
	acknowledged: blocker.acknowledged,
});

/**
 * A patch that helm-triage applies itself. Its values are redacted as text, because a record body is not a Kubernetes
 * resource.
 */
const serializePlannedPatch = (
	{object, operation, changes}: PlannedPatch,
	{output, redactor}: RenderContext,
): SafeJson => ({
	object: output.text(object),
	operation: safeLiteral(operation),
	changes: changes.map(change => {
		const {from, to} = redactPlannedChange(change, redactor);
		return {path: output.text(change.path), from: toSafeJson(from, output.text), to: toSafeJson(to, output.text)};
	}),
});

const serializePlanStep = (
	{id, title, command, patch, effect, precondition, reverse}: PlanStep,
	plan: Plan,
	{output, redactor}: RenderContext,
): SafeJson => ({
	id: safeLiteral(id),
	title: output.text(title),
	command: command === null ? null : output.command(formatHelmCommand(plan, command)),
	patch: patch === null ? null : serializePlannedPatch(patch, {output, redactor}),
	effect: output.text(effect),
	precondition: output.text(precondition),
	reverse: output.text(reverse),
});

const serializePlannedResource = (object: PlannedObject, {output, redactor}: RenderContext): SafeJson => {
	const {address, change, why, fields, refusal, owner, uid} = object;
	const sides = redactPlannedResource(redactor, object);
	const serializeField = (
		side: 'live' | 'stored',
		path: Parameters<typeof sides.live>[0],
		value: JsonValue,
	): SafeJson => toSafeJson(sides[side](path, value), output.text);
	return {
		address: output.text(address),
		change: safeLiteral(change),
		why: output.text(why),
		fields: fields.map(field => ({
			path: output.text(formatFieldPath(field.path)),
			live: serializeField('live', field.path, field.before),
			wanted: serializeField('stored', field.path, field.after),
			outcome: safeLiteral(field.outcome),
			reason: output.text(field.reason),
			...serializeFieldManager(field.owner, output),
			taken: field.taken,
		})),
		refusal: refusal === null ? null : {code: safeLiteral(refusal.code), message: output.text(refusal.message)},
		owner: output.text(owner),
		uid: output.name(uid),
	};
};

const toValueJson = ({path, change, before, after}: PlannedValue): Mapping => ({path, change, from: before, to: after});

const serializePolicySetting = (
	{value, source}: PolicySetting<boolean | number | string>,
	output: Output,
): SafeJson => ({
	value: typeof value === 'string' ? output.name(value) : value,
	source: safeLiteral(source.kind),
	from: source.kind === 'built-in' ? null : output.text(formatPolicySource(source)),
});

/** Settings that the operation does not have are null. */
const serializePolicy = (policy: Policy, operation: PolicyOperation, output: Output): SafeJson => {
	const applicableSettings: readonly PolicySettingName[] = settingsByOperation[operation];
	return Object.fromEntries(
		[...new Set([...settingsByOperation.rollback, ...applicableSettings])].map(name => [
			name,
			applicableSettings.includes(name) ? serializePolicySetting(policy[name], output) : null,
		]),
	);
};

/**
 * The documented JSON format of a plan. Live and desired values are redacted by field path. A step's `command` is a
 * shell command line, or null if helm-triage performs the step itself.
 */
const serializePlan = (plan: Plan, context: RenderContext): SafeJson => {
	const {output} = context;
	const {cluster, unavailable, method, policy} = plan;
	return {
		action: output.name(plan.action),
		release: serializeReleaseReference(plan.release, output),
		from: plan.from,
		to: plan.to,
		cluster: {
			context: output.command(cluster.context),
			server: output.text(cluster.server),
			namespace: output.name(cluster.namespace),
			uid: output.name(cluster.uid),
		},
		digest: output.name(plan.digest),
		verdict: safeLiteral(plan.verdict),
		risk: toSafeJson(plan.risk ?? null, output.text),
		reasons: plan.reasons.map(reason => serializeBlocker(reason, output)),
		unavailable: unavailable === null ? null : serializeBlocker(unavailable, output),
		steps: plan.steps.map(step => serializePlanStep(step, plan, context)),
		objects: plan.objects.map(object => serializePlannedResource(object, context)),
		hooks: plan.hooks.map(run => output.text(formatHookLabel(run))),
		prunes: plan.prunes.map(({name, revision, status}) => ({
			name: output.name(name),
			revision,
			status: output.name(status),
		})),
		method: method === null ? null : safeLiteral(method),
		images: plan.images.map(({image, seen}) => ({image: output.text(image), seen: safeLiteral(seen)})),
		policy: policy === null ? null : serializePolicy(policy, getPolicyOperation(plan), output),
		notes: [...plan.notes, ...(plan.standardNotes ?? [])].map(note => output.text(note)),
		...(plan.values && {
			values: toSafeJson(
				plan.values.map(value => ({hasEffect: value.hasEffect ?? true, ...toValueJson(value)})),
				output.text,
			),
			hookChanges: toSafeJson(plan.hookChanges?.map(value => toValueJson(value)) ?? [], output.text),
		}),
		consequences: (plan.consequences ?? []).map(consequence => serializeConsequence(consequence, output)),
		warnings: (plan.warnings ?? []).map(output.text),
		rollouts: (plan.rollouts ?? []).map(({workload, pods, keptPods = 0, strategy}) => ({
			address: output.text(formatResourceAddress(workload)),
			pods,
			keptPods,
			strategy: safeLiteral(strategy),
		})),
		chart: plan.chart === undefined ? null : {from: output.text(plan.chart.from), to: output.text(plan.chart.to)},
		protectedContext: plan.protectedContext,
	};
};

const serializeRemainingResource = ({address, deletedAt, finalizers}: RemainingResource, output: Output): SafeJson => ({
	object: output.text(address),
	deletedAt: output.name(deletedAt),
	finalizers: finalizers.map(output.name),
});

/** The result of an action: what it wrote, concurrent writes, and the history before and after. */
const serializeActionOutcome = (outcome: ActionOutcome, output: Output): SafeJson => {
	const {backup, backupId, before, after, concurrentWrites, watch, facts, recheck} = outcome;
	const isHelm = 'output' in outcome;
	return {
		...(isHelm && {revision: outcome.revision, exitCode: outcome.exitCode, signal: output.text(outcome.signal)}),
		backup: output.command(backup),
		backupId: output.command(backupId),
		...(isHelm && {output: outcome.output.lines.map(output.text), outputFile: output.command(outcome.outputFile)}),
		written: outcome.written.map(output.text),
		comparison: toSafeJson(outcome.comparison ?? null, output.text),
		before: serializeHistory(before, null, output),
		after: after === null ? null : serializeHistory(after, null, output),
		strangers: concurrentWrites.map(write => ({revision: write.revision, what: output.text(write.what)})),
		watched: watch === null ? null : {seconds: watch.passed, skipped: watch.skipped},
		...(isHelm && {left: outcome.left?.map(object => serializeRemainingResource(object, output)) ?? null}),
		facts: facts.map(output.text),
		recheck:
			recheck === undefined
				? null
				: {
						verdict: safeLiteral(recheck.verdict),
						observations: recheck.observations.map(output.text),
						watchedSeconds: recheck.watchedSeconds,
						status: safeLiteral(recheck.status),
						summary: output.text(recheck.summary),
						findings: recheck.findings.map(({row, title}) => ({
							row: output.name(row),
							title: output.text(title),
						})),
						next: output.command(recheck.next),
					},
	};
};

const serializeGroupMember = (
	{reference, after, named, from, to, skip, reasons, plan}: GroupMember,
	renderContext: RenderContext,
): SafeJson => {
	const {output} = renderContext;
	return {
		release: serializeReleaseReference(reference, output),
		after: after.map(output.text),
		named,
		from,
		to,
		skip: output.text(skip),
		reasons: reasons.map(reason => serializeBlocker(reason, output)),
		plan: plan === null ? null : serializePlan(plan, renderContext),
	};
};

/**
 * The documented JSON format of a group plan. `releases` is in execution order; a skipped release has a `skip` reason
 * and a null `plan`. `confirm` and `confirmContext` are the values that confirm the plan.
 */
const serializeGroupPlan = (
	{action, members, digest, verdict, confirm, context, owners, notes, unavailable, resumes}: GroupPlan,
	renderContext: RenderContext,
): SafeJson => {
	const {output} = renderContext;
	return {
		action: output.name(action),
		digest: output.name(digest),
		verdict: safeLiteral(verdict),
		confirm: output.text(confirm),
		confirmContext: output.command(context),
		confirmOwners: owners.map(output.text),
		unavailable: unavailable === null ? null : serializeBlocker(unavailable, output),
		resumes: output.name(resumes),
		notes: notes.map(output.text),
		releases: members.map(member => serializeGroupMember(member, renderContext)),
	};
};

const serializeMemberError = ({code, message, hint}: AppError, output: Output): SafeJson => ({
	code: safeLiteral(code),
	message: output.text(message),
	hint: output.text(hint),
});

const serializeMemberOutcome = (
	{state, why, problem, outcome}: MemberOutcome,
	{reference}: GroupMember,
	output: Output,
): SafeJson => ({
	release: serializeReleaseReference(reference, output),
	state: safeLiteral(state),
	why: output.text(why),
	problem: problem === null ? null : serializeMemberError(problem, output),
	outcome: outcome === null ? null : serializeActionOutcome(outcome, output),
});

/** The result for each release, and whether the user stopped the group. */
const serializeGroupOutcome = ({plan, members, stopping}: GroupOutcome, output: Output): SafeJson => ({
	stopped: stopping,
	releases: members.map((member, index) => serializeMemberOutcome(member, plan.members[index]!, output)),
});

/** `outcome` is null if the plan was not run. */
export const serializeRun = (
	plan: Plan | GroupPlan,
	outcome: ActionOutcome | GroupOutcome | null,
	context: RenderContext,
): SafeJson => ({
	plan: isGroupPlan(plan) ? serializeGroupPlan(plan, context) : serializePlan(plan, context),
	outcome:
		outcome &&
		(isGroupOutcome(outcome)
			? serializeGroupOutcome(outcome, context.output)
			: serializeActionOutcome(outcome, context.output)),
});
