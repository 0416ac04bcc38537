import {quoteCommand} from '../../../core/command/command.ts';
import {formatFieldPath} from '../../../core/drift/path.ts';
import {redactPlannedChange} from '../../../core/plan/tell-change.ts';
import {redactPlannedResource} from '../../../core/plan/tell-objects.ts';
import {getPolicyOperation} from '../../../core/plan/tell-policy.ts';
import type {Plan, PlannedObject, PlannedPatch, PlanStep, PlanBlocker} from '../../../core/plan/types.ts';
import {settingsByOperation, type Policy, type PolicySettingName, type PolicyOperation, type PolicySetting} from '../../../core/policy/policy.ts';
import {formatPolicySource} from '../../../core/policy/tell-source.ts';
import type {JsonValue} from '../../../core/record/types.ts';
import type {Redactor} from '../../../core/redact/redactor.ts';
import {safeLiteral} from '../../../core/text/shown.ts';
import type {Output} from '../../output/output.ts';
import {serializeReleaseReference} from '../../output/release.ts';
import {toSafeJson, type SafeJson} from '../../output/shown-json.ts';
import {serializeFieldManager} from '../drift/json.ts';

/** `acknowledge` is null if the blocker cannot be overridden. */
export const serializeBlocker = ({code, message, object, acknowledge, acknowledged}: PlanBlocker, output: Output): SafeJson => ({
	code: output.name(code),
	message: output.text(message),
	object: object === null ? null : output.text(object),
	acknowledge: acknowledge === null ? null : output.name(acknowledge),
	acknowledged,
});

/**
 * A patch that helm-triage applies itself. Its values are redacted as text, because a record body is not a Kubernetes
 * resource.
 */
const serializePlannedPatch = ({object, operation, changes}: PlannedPatch, {output, redactor}: RenderContext): SafeJson => ({
	object: output.text(object),
	operation: safeLiteral(operation),
	changes: changes.map(change => {
		const {from, to} = redactPlannedChange(change, redactor);
		return {path: output.text(change.path), from: toSafeJson(from, output.text), to: toSafeJson(to, output.text)};
	}),
});

const serializePlanStep = ({id, title, command, patch, effect, precondition, reverse}: PlanStep, {output, redactor}: RenderContext): SafeJson => ({
	id: safeLiteral(id),
	title: output.text(title),
	command: command === null ? null : output.command(quoteCommand(command)),
	patch: patch === null ? null : serializePlannedPatch(patch, {output, redactor}),
	effect: output.text(effect),
	precondition: output.text(precondition),
	reverse: output.text(reverse),
});

const serializePlannedResource = (object: PlannedObject, {output, redactor}: RenderContext): SafeJson => {
	const {address, change, why, fields, refusal, owner, uid} = object;
	const sides = redactPlannedResource(redactor, object);
	const serializeField = (side: 'live' | 'stored', path: Parameters<typeof sides.live>[0], value: JsonValue): SafeJson => toSafeJson(sides[side](path, value), output.text);
	return {
		address: output.text(address),
		change: safeLiteral(change),
		why: output.text(why),
		fields: fields.map(field => ({
			path: output.text(formatFieldPath(field.path)),
			live: serializeField('live', field.path, field.live),
			wanted: serializeField('stored', field.path, field.wanted),
			outcome: safeLiteral(field.outcome),
			reason: output.text(field.reason),
			...serializeFieldManager(field.owner, {output}),
			taken: field.taken,
		})),
		refusal: refusal === null ? null : {code: safeLiteral(refusal.code), message: output.text(refusal.message)},
		owner: owner === null ? null : output.text(owner),
		uid: uid === null ? null : output.name(uid),
	};
};

const serializePolicySetting = ({value, source}: PolicySetting<boolean | number | string>, output: Output): SafeJson => ({
	value: typeof value === 'string' ? output.name(value) : value,
	source: safeLiteral(source.kind),
	from: source.kind === 'built-in' ? null : output.text(formatPolicySource(source)),
});

/** Settings that the operation does not have are null. */
const serializePolicy = (policy: Policy, operation: PolicyOperation, output: Output): SafeJson => {
	const applicableSettings: readonly PolicySettingName[] = settingsByOperation[operation];
	return Object.fromEntries(settingsByOperation.rollback.map(name => [name, applicableSettings.includes(name) ? serializePolicySetting(policy[name], output) : null]));
};

type RenderContext = {readonly output: Output; readonly redactor: Redactor};

/**
 * The documented JSON format of a plan. Live and desired values are redacted by field path. A step's `command` is a
 * shell command line, or null if helm-triage performs the step itself.
 */
export const serializePlan = (plan: Plan, context: RenderContext): SafeJson => {
	const {output} = context;
	const {action, release, from, to, cluster, digest, verdict, reasons, unavailable, steps, objects, hooks, prunes, method, images, policy, notes, protectedContext} = plan;
	return {
		action: output.name(action),
		release: serializeReleaseReference(release, output),
		from,
		to,
		cluster: {
			context: cluster.context === null ? null : output.command(cluster.context),
			server: cluster.server === null ? null : output.text(cluster.server),
			namespace: output.name(cluster.namespace),
			uid: cluster.uid === null ? null : output.name(cluster.uid),
		},
		digest: output.name(digest),
		verdict: safeLiteral(verdict),
		reasons: reasons.map(reason => serializeBlocker(reason, output)),
		unavailable: unavailable === null ? null : serializeBlocker(unavailable, output),
		steps: steps.map(step => serializePlanStep(step, context)),
		objects: objects.map(object => serializePlannedResource(object, context)),
		hooks: hooks.map(output.text),
		prunes: prunes.map(({name, revision, status}) => ({name: output.name(name), revision, status: status === null ? null : output.name(status)})),
		method: method === null ? null : safeLiteral(method),
		images: images.map(({image, seen}) => ({image: output.text(image), seen: safeLiteral(seen)})),
		policy: policy === null ? null : serializePolicy(policy, getPolicyOperation(plan), output),
		notes: notes.map(output.text),
		protectedContext,
	};
};
