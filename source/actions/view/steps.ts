/** The rows that say what a plan runs. */
import {limitLines} from '../../diff/condense.ts';
import type {PlannedPatch} from '../../release/storage/types.ts';
import {compact} from '../../shared/compact.ts';
import {formatCount, joinWithAnd} from '../../shared/format.ts';
import {createStyledLine, type StyledLine} from '../../shared/styled-line.ts';
import {listResourceBackups} from '../plan/backup.ts';
import {formatHelmCommand} from '../plan/commands.ts';
import {getManifestDiffKey} from '../plan/format.ts';
import type {FormattedPlan} from '../plan/overview.ts';
import type {Plan, PlanStep} from '../plan/types.ts';
import {toNestedRows, type PlanRow} from './row.ts';

const maxManifestLines = 20;
const maxListedRecordDeletions = 4;

/** One line per field of a direct write, or a line diff for a manifest. */
function listPatchLines(
	patch: PlannedPatch,
	{formatted, policy}: FormattedPlan,
	isFull: boolean,
): readonly StyledLine[] {
	// The resource's diff already shows these fields. Beside Helm, the step's title says enough.
	if (!isFull && patch.subject === 'object' && (policy !== null || (formatted[patch.object] ?? []).length > 0)) {
		return [];
	}

	const lines = patch.changes.flatMap(({path, from, to}) => {
		const diff = formatted[getManifestDiffKey(patch, {path})] ?? [
			createStyledLine(`    ${path}: ${JSON.stringify(from)} → ${JSON.stringify(to)}`),
		];
		return isFull ? diff : limitLines(diff, maxManifestLines);
	});
	return !isFull && lines.length === 0
		? []
		: [createStyledLine(`  ${patch.operation} ${patch.object}`, 'quiet'), ...lines];
}

const describeStep = (plan: Plan, {command, effect, reverse, precondition}: PlanStep): Partial<PlanRow> => ({
	command: command === null ? undefined : formatHelmCommand(plan, command),
	details: [effect, `undo: ${reverse}`, `requires: ${precondition}`],
});

export const listAllSteps = (plan: FormattedPlan): readonly PlanRow[] =>
	plan.steps.flatMap((step, index) => [
		{...describeStep(plan, step), section: 'steps', cells: [`${index + 1}.`], text: step.title, style: 'strong'},
		...toNestedRows('steps', step.patch === null ? [] : listPatchLines(step.patch, plan, true)),
	]);

function describeBackup(plan: Plan): string | null {
	const kinds = Map.groupBy(listResourceBackups(plan).values(), live => live['kind']);
	const count = (kind: string): number => kinds.get(kind)?.length ?? 0;
	const others = listResourceBackups(plan).size - count('Secret') - count('ConfigMap');
	const items = compact([
		plan.records.length > 0 && formatCount(plan.records.length, 'record'),
		...['Secret', 'ConfigMap'].map(kind => count(kind) > 0 && formatCount(count(kind), kind)),
		others > 0 &&
			formatCount(others, kinds.has('Secret') || kinds.has('ConfigMap') ? 'other resource' : 'resource'),
	]);
	return items.length > 0 && plan.steps.some(({id}) => id === 'backup') ? joinWithAnd(items) : null;
}

/** The backup and the steps that write. Every plan also checks its result, so that goes without saying. */
export function listMainSteps(plan: FormattedPlan): readonly PlanRow[] {
	const steps = plan.steps.filter(({id}) => id === 'run' || id === 'write');
	const [first] = steps;
	if (first === undefined) {
		return [];
	}

	const backup = describeBackup(plan);
	const [backUp, run] = plan.verdict === 'go' ? ['Backs up', 'runs'] : ['Would back up', 'run'];
	const text = backup === null ? 'Steps:' : `${backUp} ${backup}, then ${run}:`;
	if (steps.length === 1 && first.command !== null) {
		return [{...describeStep(plan, first), section: 'run', text}];
	}

	if (
		steps.length > maxListedRecordDeletions &&
		steps.every(({patch}) => patch?.operation === 'delete' && patch.subject === 'record')
	) {
		const summary = `${first.title} … ${steps.at(-1)!.title}: you can no longer roll back to them`;
		return [
			{section: 'run', text},
			{section: 'run', cells: ['-'], text: summary},
		];
	}

	return [
		{section: 'run', text},
		...steps.flatMap((step): PlanRow[] => [
			{
				...describeStep(plan, step),
				section: 'run',
				cells: ['-'],
				text: step.id === 'write' ? `${step.title}: ${step.effect}` : step.title,
			},
			...toNestedRows('run', step.patch === null ? [] : listPatchLines(step.patch, plan, false)),
		]),
	];
}
