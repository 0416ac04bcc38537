import {minDigestLength} from '../../actions/plan/build.ts';
import {
	formatManifestChange,
	formatPlannedFields,
	redactPlannedChange,
	redactPlannedResource,
	summarizePlannedResources,
} from '../../actions/plan/format.ts';
import {buildPlanOverview, condensePlanChanges} from '../../actions/plan/overview.ts';
import {formatPlanPolicy, getPolicyOperation} from '../../actions/plan/policy.ts';
import type {Plan, PlanBlocker, PlannedObject, PlanStep} from '../../actions/plan/types.ts';
import {formatPolicySource} from '../../config/describe-policy.ts';
import {
	settingsByOperation,
	type Policy,
	type PolicyOperation,
	type PolicySetting,
	type PolicySettingName,
} from '../../config/policy.ts';
import {limitItems, limitLines, overviewLabelWidth} from '../../diff/condense.ts';
import {quoteCommand} from '../../helm/command.ts';
import {formatResourceAddress} from '../../manifest/address.ts';
import type {Redactor} from '../../redact/types.ts';
import type {PlannedPatch} from '../../release/storage/types.ts';
import {formatFieldPath} from '../../shared/field-path.ts';
import {formatCount} from '../../shared/format.ts';
import type {JsonValue} from '../../shared/json.ts';
import {
	joinSafeText,
	repeatSafeText,
	safeLiteral,
	safeText,
	sliceSafeText,
	type SafeText,
} from '../../shared/safe-text.ts';
import {indentLines, wrapText} from '../../shared/text-layout.ts';
import {serializeFieldManager} from '../commands/drift.ts';
import {colorize, renderStyledLines} from '../output/color.ts';
import {serializeReleaseReference} from '../output/json.ts';
import {toSafeJson, type Output, type SafeJson} from '../output/output.ts';

/** `acknowledge` is null if the blocker cannot be overridden. */
export const serializeBlocker = (
	{code, message, object, acknowledge, acknowledged}: PlanBlocker,
	output: Output,
): SafeJson => ({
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
	{output, redactor}: RenderContext,
): SafeJson => ({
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

type RenderContext = {readonly output: Output; readonly redactor: Redactor};

/**
 * The documented JSON format of a plan. Live and desired values are redacted by field path. A step's `command` is a
 * shell command line, or null if helm-triage performs the step itself.
 */
export const serializePlan = (plan: Plan, context: RenderContext): SafeJson => {
	const {output} = context;
	const {
		action,
		release,
		from,
		to,
		cluster,
		digest,
		verdict,
		reasons,
		unavailable,
		steps,
		objects,
		hooks,
		prunes,
		method,
		images,
		policy,
		notes,
		protectedContext,
	} = plan;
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
		prunes: prunes.map(({name, revision, status}) => ({
			name: output.name(name),
			revision,
			status: status === null ? null : output.name(status),
		})),
		method: method === null ? null : safeLiteral(method),
		images: images.map(({image, seen}) => ({image: output.text(image), seen: safeLiteral(seen)})),
		policy: policy === null ? null : serializePolicy(policy, getPolicyOperation(plan), output),
		notes: notes.map(output.text),
		...(plan.values && {
			values: toSafeJson(
				plan.values.map(value => ({hasEffect: true, ...value})),
				output.text,
			),
			hookChanges: toSafeJson(plan.hookChanges ?? [], output.text),
		}),
		consequences: toSafeJson(plan.consequences ?? [], output.text),
		warnings: (plan.warnings ?? []).map(output.text),
		rollouts: (plan.rollouts ?? []).map(({workload, pods, strategy}) => ({
			address: output.text(formatResourceAddress(workload)),
			pods,
			strategy: safeLiteral(strategy),
		})),
		chart: plan.chart === undefined ? null : {from: output.text(plan.chart.from), to: output.text(plan.chart.to)},
		protectedContext,
	};
};

const newline = safeLiteral('\n');
const fourSpaces = repeatSafeText(safeLiteral(' '), 4);

/** The width is capped because longer lines are hard to read. */
export const getPlanWidth = ({columns}: Output): number => Math.min(columns ?? 100, 100);

const formatPlanSection = (title: SafeText, lines: readonly SafeText[]): SafeText =>
	joinSafeText([title, ...lines], newline);

const wrapIndented = (text: SafeText, output: Output): readonly SafeText[] =>
	indentLines(wrapText(text, getPlanWidth(output) - 2));

const formatBlockerLines = (
	{code, message, object, acknowledge, acknowledged}: PlanBlocker,
	output: Output,
): readonly SafeText[] => {
	const heading = object === null ? output.name(code) : safeText`${output.name(code)}: ${output.text(object)}`;
	return [
		safeText`  ${acknowledged ? safeText`${heading} (acknowledged)` : heading}`,
		...indentLines(wrapText(output.text(message), getPlanWidth(output) - 4), fourSpaces),
		...(acknowledge === null || acknowledged
			? []
			: [safeText`    Override with --acknowledge ${output.name(acknowledge)}`]),
	];
};

type PlanTextRenderContext = RenderContext & {readonly full?: boolean};

const maxListedResources = 8;
const maxListedFields = 10;
const maxManifestLines = 20;

const formatOverview = (plan: Plan, {output, full}: PlanTextRenderContext): readonly SafeText[] =>
	buildPlanOverview(plan, full).flatMap(({label, text}) =>
		wrapText(output.text(text), getPlanWidth(output) - overviewLabelWidth).map(
			(line, index) => safeText`${output.text((index === 0 ? label : '').padEnd(overviewLabelWidth))}${line}`,
		),
	);

const formatCondensedResources = (plan: Plan, {output, redactor}: RenderContext): readonly SafeText[] => {
	const {resources, repeated} = condensePlanChanges(plan, redactor);
	const listed = resources.slice(0, maxListedResources);
	const fieldLimit = Math.floor(maxListedFields / listed.filter(({fields}) => fields.length > 0).length);
	const hidden = resources.length - listed.length;
	return [
		...listed.flatMap(({address, fields}) => {
			const {refusal, change, why} = plan.objects.find(object => object.address === address)!;
			return [
				...wrapIndented(output.text(`${refusal === null ? change : 'rejected'} ${address} (${why})`), output),
				...fields
					.slice(0, fieldLimit)
					.map((field, index) =>
						output.text(
							`    ${field}` +
								(index === fieldLimit - 1 && fields.length > fieldLimit
									? `, and ${fields.length - fieldLimit} more`
									: ''),
						),
					),
			];
		}),
		...(hidden === 0 ? [] : [output.text(`  and ${formatCount(hidden, 'more resource')}`)]),
		...limitItems(
			repeated.map(({count, field}) => `${count} resources: ${field}`),
			3,
		).map(text => output.text(`  ${text}`)),
	];
};

const formatPlannedResources = (
	objects: readonly PlannedObject[],
	{output, redactor}: PlanTextRenderContext,
): readonly SafeText[] =>
	objects
		.filter(({change, fields}) => change !== 'same' || fields.length > 0)
		.flatMap(object => [
			...wrapIndented(
				safeText`${safeLiteral(object.refusal === null ? object.change : 'rejected')} ${output.text(object.address)} (${output.text(object.why)})`,
				output,
			),
			...indentLines(renderStyledLines(formatPlannedFields(object, redactor), output), safeLiteral('  ')),
		]);

const formatPolicyLines = (policy: Policy, plan: Plan, output: Output): readonly SafeText[] =>
	wrapIndented(output.line(formatPlanPolicy(policy, plan)), output);

/** Formats a patch with one entry per changed field. */
const formatPatchLines = (
	{object, operation, changes}: PlannedPatch,
	{output, redactor, full = false}: PlanTextRenderContext,
): readonly SafeText[] => [
	safeText`     ${safeLiteral(operation)} ${output.text(object)}`,
	...changes.flatMap(change => {
		const {path, from, to} = change;
		const lines = formatManifestChange(change, redactor);
		return indentLines(
			lines === null
				? wrapText(
						safeText`${output.text(path)}: ${output.text(JSON.stringify(from))} to ${output.text(JSON.stringify(to))}`,
						getPlanWidth(output) - 7,
					)
				: renderStyledLines(full ? lines : limitLines(lines, maxManifestLines), output),
			repeatSafeText(safeLiteral(' '), 7),
		);
	}),
];

const formatStepLines = (
	{title, command, patch, effect, reverse}: PlanStep,
	index: number,
	{output, redactor, full = false}: PlanTextRenderContext,
): readonly SafeText[] => [
	...wrapIndented(safeText`${index + 1}. ${output.text(title)}`, output),
	...(command === null ? [] : [safeText`     ${output.command(quoteCommand(command))}`]),
	...(patch === null ? [] : formatPatchLines(patch, {output, redactor, full})),
	...(full || command !== null || patch !== null ? [effect, `undo: ${reverse}`] : []).flatMap(text =>
		indentLines(wrapText(output.text(text), getPlanWidth(output) - 5), repeatSafeText(safeLiteral(' '), 5)),
	),
];

/** The first line names the target cluster. Each command gets its own unwrapped line so that it can be copied. */
export const formatPlanOutput = (plan: Plan, title: string, context: PlanTextRenderContext): SafeText => {
	const {output, full = false} = context;
	const {policy, verdict, digest, reasons, unavailable, steps, objects, prunes, notes, where} = plan;
	const overview = formatOverview(plan, context);
	const heading = safeText`${output.line(title)}: ${safeLiteral(verdict === 'go' ? 'GO' : 'STOP')}`;
	return joinSafeText(
		[
			joinSafeText(
				[
					output.command(where),
					output.color ? colorize(heading, verdict === 'go' ? 'good' : 'bad') : heading,
					safeText`digest ${sliceSafeText(output.name(digest), 0, minDigestLength)}`,
				],
				newline,
			),
			...(reasons.length === 0
				? []
				: [
						formatPlanSection(
							safeLiteral(verdict === 'go' ? 'Acknowledged' : 'Blockers'),
							reasons.flatMap(reason => formatBlockerLines(reason, output)),
						),
					]),
			...(overview.length === 0 ? [] : [joinSafeText(overview, newline)]),
			...(policy === null && objects.length === 0
				? []
				: [
						formatPlanSection(
							objects.length === 0
								? safeLiteral('Resources: none')
								: safeText`Resources: ${output.line(summarizePlannedResources(objects))}`,
							full ? formatPlannedResources(objects, context) : formatCondensedResources(plan, context),
						),
					]),
			...(prunes.length === 0
				? []
				: [
						formatPlanSection(
							safeLiteral('Release records to delete'),
							limitItems(
								prunes.map(({name}) => name),
								full ? Infinity : 5,
							).map(name => safeText`  ${output.text(name)}`),
						),
					]),
			...(policy === null
				? []
				: [formatPlanSection(safeLiteral('Helm settings'), formatPolicyLines(policy, plan, output))]),
			...(steps.length === 0
				? []
				: [
						formatPlanSection(
							safeLiteral('Steps'),
							steps.flatMap((step, index) => formatStepLines(step, index, context)),
						),
					]),
			...(notes.length === 0
				? []
				: [
						formatPlanSection(
							safeLiteral('Note'),
							notes.flatMap(note => wrapIndented(output.text(note), output)),
						),
					]),
			...(full ? [] : [safeLiteral('Use --full to show every resource, field and step.')]),
			...(unavailable === null
				? []
				: [joinSafeText(wrapText(output.text(unavailable.message), getPlanWidth(output)), newline)]),
		],
		safeLiteral('\n\n'),
	);
};
