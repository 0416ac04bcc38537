import {quoteCommand} from '../../../core/command/command.ts';
import {minDigestLength} from '../../../core/plan/digest.ts';
import {formatManifestChange} from '../../../core/plan/tell-change.ts';
import {formatPlannedFields, summarizePlannedResources} from '../../../core/plan/tell-objects.ts';
import {formatPlanPolicy} from '../../../core/plan/tell-policy.ts';
import type {Plan, PlannedObject, PlannedPatch, PlanStep, PlanBlocker} from '../../../core/plan/types.ts';
import type {Policy} from '../../../core/policy/policy.ts';
import type {Redactor} from '../../../core/redact/redactor.ts';
import {joinSafeText, repeatSafeText, safeText, sliceSafeText, safeLiteral, type SafeText} from '../../../core/text/shown.ts';
import {indentLines, wrapText} from '../../../core/text/wrap.ts';
import {colorize} from '../../output/colour.ts';
import type {Output} from '../../output/output.ts';
import {renderStyledLines} from '../../output/told.ts';

const newline = safeLiteral('\n');
const fourSpaces = repeatSafeText(safeLiteral(' '), 4);

/** The width is capped because longer lines are hard to read. */
export const getPlanWidth = ({columns}: Output): number => Math.min(columns ?? 100, 100);

const formatPlanSection = (title: SafeText, lines: readonly SafeText[]): SafeText => joinSafeText([title, ...lines], newline);

const wrapIndented = (text: SafeText, output: Output): readonly SafeText[] => indentLines(wrapText(text, getPlanWidth(output) - 2));

const formatBlockerLines = ({code, message, object, acknowledge, acknowledged}: PlanBlocker, output: Output): readonly SafeText[] => {
	const heading = object === null ? output.name(code) : safeText`${output.name(code)}: ${output.text(object)}`;
	return [
		safeText`  ${acknowledged ? safeText`${heading} (acknowledged)` : heading}`,
		...indentLines(wrapText(output.text(message), getPlanWidth(output) - 4), fourSpaces),
		...acknowledge === null || acknowledged ? [] : [safeText`    Override with --acknowledge ${output.name(acknowledge)}`],
	];
};

type RenderContext = {readonly output: Output; readonly redactor: Redactor};

const formatPlannedResources = (objects: readonly PlannedObject[], {output, redactor}: RenderContext): readonly SafeText[] => objects
	.filter(({change, fields}) => change !== 'same' || fields.length > 0)
	.flatMap(object => [
		...wrapIndented(safeText`${safeLiteral(object.refusal === null ? object.change : 'rejected')} ${output.text(object.address)} (${output.text(object.why)})`, output),
		...indentLines(renderStyledLines(formatPlannedFields(object, redactor), output), safeLiteral('  ')),
	]);

const formatPolicyLines = (policy: Policy, plan: Plan, output: Output): readonly SafeText[] => wrapIndented(output.line(formatPlanPolicy(policy, plan)), output);

/** Formats a patch with one entry per changed field. */
const formatPatchLines = ({object, operation, changes}: PlannedPatch, {output, redactor}: RenderContext): readonly SafeText[] => [
	safeText`     ${safeLiteral(operation)} ${output.text(object)}`,
	...changes.flatMap(change => {
		const {path, from, to} = change;
		const lines = formatManifestChange(change, redactor);
		return indentLines(lines === null
			? wrapText(safeText`${output.text(path)}: ${output.text(JSON.stringify(from))} to ${output.text(JSON.stringify(to))}`, getPlanWidth(output) - 7)
			: renderStyledLines(lines, output), repeatSafeText(safeLiteral(' '), 7));
	}),
];

const formatStepLines = ({title, command, patch, effect, reverse}: PlanStep, index: number, {output, redactor}: RenderContext): readonly SafeText[] => [
	...wrapIndented(safeText`${index + 1}. ${output.text(title)}`, output),
	...command === null ? [] : [safeText`     ${output.command(quoteCommand(command))}`],
	...patch === null ? [] : formatPatchLines(patch, {output, redactor}),
	...indentLines(wrapText(output.text(effect), getPlanWidth(output) - 5), repeatSafeText(safeLiteral(' '), 5)),
	...indentLines(wrapText(safeText`undo: ${output.text(reverse)}`, getPlanWidth(output) - 5), repeatSafeText(safeLiteral(' '), 5)),
];

/** The first line names the target cluster. Each command gets its own unwrapped line so that it can be copied. */
export const formatPlanOutput = (plan: Plan, title: string, context: RenderContext): SafeText => {
	const {output} = context;
	const {policy, verdict, digest, reasons, unavailable, steps, objects, hooks, prunes, notes, where} = plan;
	const heading = safeText`${output.line(title)}: ${safeLiteral(verdict === 'go' ? 'GO' : 'STOP')}`;
	return joinSafeText([
		joinSafeText([
			output.command(where),
			output.color ? colorize(heading, verdict === 'go' ? 'good' : 'bad') : heading,
			safeText`digest ${sliceSafeText(output.name(digest), 0, minDigestLength)}`,
		], newline),
		...reasons.length === 0 ? [] : [formatPlanSection(safeLiteral(verdict === 'go' ? 'Acknowledged' : 'Blockers'), reasons.flatMap(reason => formatBlockerLines(reason, output)))],
		...policy === null && objects.length === 0 ? [] : [formatPlanSection(objects.length === 0 ? safeLiteral('Resources: none') : safeText`Resources: ${output.line(summarizePlannedResources(objects))}`, formatPlannedResources(objects, context))],
		...policy === null ? [] : [formatPlanSection(safeLiteral('Hooks to run'), (hooks.length === 0 ? [safeLiteral('none')] : hooks.map(hook => output.text(hook))).map(hook => safeText`  ${hook}`))],
		...prunes.length === 0 ? [] : [formatPlanSection(safeLiteral('Release records to delete'), prunes.map(({name}) => safeText`  ${output.name(name)}`))],
		...policy === null ? [] : [formatPlanSection(safeLiteral('Helm settings'), formatPolicyLines(policy, plan, output))],
		...steps.length === 0 ? [] : [formatPlanSection(safeLiteral('Steps'), steps.flatMap((step, index) => formatStepLines(step, index, context)))],
		...notes.length === 0 ? [] : [formatPlanSection(safeLiteral('Note'), notes.flatMap(note => wrapIndented(output.text(note), output)))],
		...unavailable === null ? [] : [joinSafeText(wrapText(output.text(unavailable.message), getPlanWidth(output)), newline)],
	], safeLiteral('\n\n'));
};
