import type {ActionRequest} from '../../../actions/action.ts';
import {describeRequest, getAction} from '../../../actions/registry.ts';
import {quoteCommand} from '../../../core/command/command.ts';
import {tellPlanned, type ToldPlan} from '../../../core/plan/tell-objects.ts';
import type {Plan, PlannedObject} from '../../../core/plan/types.ts';
import type {ToldRole} from '../../../core/print/told.ts';
import {counted, plural} from '../../../core/text/plural.ts';
import type {Glyph, Tone} from '../../state/model.ts';
import {goVerdict, rehearsedModel, saidOfRehearsal, stopWords, type RehearsedModel, type Verdict} from '../../state/rehearsed.ts';
import type {Surroundings} from '../../state/surroundings.ts';
import {takenFields} from '../../state/taken-fields.ts';
import type {SaidModel} from '../../state/text-model.ts';
import {hasStarted} from './flow.ts';
import {selectRun, type RunModel} from './run/select.ts';
import {planLines, type PlanLine, type PlanState} from './state.ts';

export type PlanLineModel =
	| {readonly kind: 'member'; readonly number: string; readonly release: string; readonly deed: string; readonly verdict: string; readonly tone: Tone; readonly after: string; readonly current: boolean}
	| {readonly kind: 'member-reason'; readonly tone: Tone; readonly glyph: Glyph; readonly text: string; readonly current: boolean}
	| {readonly kind: 'reason'; readonly tone: Tone; readonly mark: string; readonly text: string; readonly object: string | null; readonly current: boolean}
	| {readonly kind: 'object'; readonly tone: Tone; readonly change: string; readonly address: string; readonly why: string; readonly current: boolean}
	| {readonly kind: 'field' | 'write'; readonly tone: Tone; readonly text: string; readonly current: boolean}
	| {readonly kind: 'step'; readonly tone: Tone; readonly number: string; readonly title: string; readonly command: string | null; readonly current: boolean}
	| {readonly kind: 'note'; readonly text: string; readonly current: boolean};

export type PlannedModel = RehearsedModel & {
	readonly where: string;
	readonly lines: readonly PlanLineModel[];
	/** A summary of the resource changes and hooks. Null for a group. */
	readonly counts: string | null;
	/** Details of the selected line. */
	readonly detail: readonly string[];
};

export type PlanModel = {readonly kind: 'plan'; readonly body: PlannedModel | RunModel | SaidModel};

const changes: Readonly<Record<PlannedObject['change'], {readonly word: string; readonly tone: Tone}>> = {
	create: {word: 'created', tone: 'plain'},
	patch: {word: 'changed', tone: 'plain'},
	delete: {word: 'deleted', tone: 'attention'},
	keep: {word: 'kept', tone: 'quiet'},
	same: {word: 'same', tone: 'quiet'},
	unknown: {word: 'unknown', tone: 'attention'},
};

const refusedChange = {word: 'rejected', tone: 'bad'} as const;

/** Old and new values avoid red and green, which would suggest bad and good. Their markers distinguish them. */
const fieldTones: Readonly<Record<ToldRole, Tone>> = {
	good: 'fine', attention: 'attention', bad: 'bad', quiet: 'quiet', strong: 'strong', before: 'progress', after: 'accent', plain: 'plain',
};

const lineModel = (line: PlanLine, current: boolean): PlanLineModel => {
	switch (line.kind) {
		case 'reason': {
			const {acknowledged, code, message, object} = line.reason;
			return {
				kind: 'reason', tone: acknowledged ? 'quiet' : 'bad', mark: acknowledged ? 'acknowledged' : 'blocker', text: `${code}: ${object === null ? '' : `${object}: `}${message}`, object, current,
			};
		}

		case 'object': {
			const {change, address, why, refusal} = line.object;
			const {word, tone} = refusal === null ? changes[change] : refusedChange;
			return {
				kind: 'object', tone, change: word, address, why, current,
			};
		}

		case 'field':
		case 'write': {
			return {
				kind: line.kind, tone: fieldTones[line.line.role], text: line.line.text, current,
			};
		}

		case 'note': {
			return {kind: 'note', text: line.note, current};
		}

		case 'step': {
			const {title, command} = line.step;
			return {
				kind: 'step', tone: 'plain', number: String(line.number), title, command: command === null ? null : quoteCommand(command), current,
			};
		}
	}
};

const detailOf = (line: PlanLine | undefined): readonly string[] => {
	switch (line?.kind) {
		case 'reason': {
			return [stopWords(line.reason)];
		}

		case 'object': {
			const {address, why, owner, refusal} = line.object;
			return [`${address}: ${why}`, ...refusal === null ? [] : [refusal.message], ...owner === null ? [] : [`owned by ${owner}`]];
		}

		case 'step': {
			const {effect, precondition, reverse} = line.step;
			return [`effect: ${effect}`, `undo: ${reverse}`, `requires: ${precondition}`];
		}

		case 'field':
		case 'write': {
			return [line.line.text.trim()];
		}

		case 'note':
		case undefined: {
			return [];
		}
	}
};

const countsOf = (plan: Plan): string => {
	const {objects, hooks, prunes, policy, steps} = plan;
	if (policy === null) {
		const written = steps.flatMap(({patch}) => patch === null ? [] : [patch.subject]);
		const live = written.filter(subject => subject === 'object').length;
		return `${live === 0 ? 'no resources changed' : `${counted(live, 'live resource')} changed`}; ${plural(written.length - live, 'release record')} written`;
	}

	const taken = takenFields(plan).length;
	return [
		tellPlanned(objects),
		...taken === 0 ? [] : [`${counted(taken, 'field conflict')} forced`],
		`hooks: ${hooks.length === 0 ? 'none' : hooks.join(', ')}`,
		...prunes.length === 0 ? [] : [`${plural(prunes.length, 'record')} deleted`],
	].join(' '.repeat(3));
};

const verdictOf = ({verdict, reasons, unavailable}: Plan): Verdict => verdict === 'stop'
	? {glyph: 'broken', tone: 'bad', text: `STOP, ${plural(reasons.filter(({acknowledged}) => !acknowledged).length, 'blocker')}`}
	: goVerdict(reasons.length, unavailable);

const deedOf = (goal: ActionRequest, plan: Plan): string => getAction(goal.kind).describePlan(plan).heading ?? `${describeRequest(goal, plan.release.name, plan).label}${plan.from === null ? '' : `: revision ${plan.from}`}`;

const selectPlanned = (state: PlanState, plan: ToldPlan, {now}: Surroundings): PlannedModel => {
	const lines = planLines(plan);
	const cursor = Math.min(state.cursor, Math.max(lines.length - 1, 0));
	return {
		...rehearsedModel(state.plan, plan.digest, verdictOf(plan), now),
		where: `${plan.where}: ${deedOf(state.goal, plan)}`,
		lines: lines.map((line, index) => lineModel(line, index === cursor)),
		counts: countsOf(plan),
		detail: detailOf(lines[cursor]),
	};
};

const bodyOf = (state: PlanState, surroundings: Surroundings): PlanModel['body'] => {
	const {plan} = state;
	if (hasStarted(state)) {
		return selectRun(state, surroundings);
	}

	return plan.problem !== null || plan.value === null ? saidOfRehearsal(plan) : selectPlanned(state, plan.value, surroundings);
};

export const selectPlan = (state: PlanState, surroundings: Surroundings): PlanModel => ({kind: 'plan', body: bodyOf(state, surroundings)});
