/** Diagnoses recorded runs and compares the answers with the known causes. */
import {drainSteps} from '../../source/shared/progress.ts';
import {formatChange} from '../../source/triage/changes.ts';
import {triageRelease} from '../../source/triage/pipeline.ts';
import type {Change, Triage} from '../../source/triage/types.ts';
import {createRealSession} from '../../test/support/builders/session-options.ts';
import {deliveries, isManual} from './delivery.ts';
import type {Mutation} from './mutation.ts';
import type {RecordedRun} from './runs.ts';

export type Outcome = {
	readonly run: RecordedRun;
	readonly triage: Triage;
	readonly isBroken: boolean;
	readonly claimsFailure: boolean;
	/** The first change of the first finding, or else the first risky change. */
	readonly firstChange: Change | undefined;
	readonly isNamedFirst: boolean;
	readonly isListed: boolean;
	readonly isInTimeline: boolean;
};

const listTimelineChanges = ({evidence}: Triage) => evidence.timeline.flatMap(({changes}) => changes);

const isInside = (path: string, parent: string): boolean =>
	path === parent || (parent !== '' && path.startsWith(parent) && '.['.includes(path.charAt(parent.length)));

/** Tells the mutation from a harmless change in the same file, which always comes with a revision. */
const isMutatedLine = ({delivery, line}: Mutation, {revision, description}: Change): boolean =>
	line === null ||
	(isManual(delivery) && revision === null) ||
	new RegExp(String.raw`\bline ${line}\b`, 'v').test(description);

export const isMutatedField = (mutation: Mutation, change: Change): boolean =>
	change.resource.kind === mutation.kind &&
	mutation.names.includes(change.resource.name) &&
	mutation.paths.some(path => isInside(change.path, path) || isInside(path, change.path)) &&
	isMutatedLine(mutation, change);

export async function scoreRun(run: RecordedRun): Promise<Outcome> {
	const session = await createRealSession({from: run.folder});
	const query = {namespace: 'payments', name: run.application, live: true};
	const result = await drainSteps(triageRelease(session, query, new AbortController().signal));
	if (!result.ok) {
		throw new Error(`${run.folder}: ${result.problem.message}`);
	}

	const {triage} = result.value;
	const risky = triage.lastUpgrade?.changes ?? [];
	const firstChange = triage.findings[0]?.changes?.[0] ?? risky[0];
	const listed = [...triage.findings.flatMap(({changes = []}) => changes), ...risky];
	return {
		run,
		triage,
		isBroken: run.judgement.state !== 'working',
		claimsFailure: triage.observed.status === 'failing',
		firstChange,
		isNamedFirst: firstChange !== undefined && isMutatedField(run.mutation, firstChange),
		isListed: listed.some(change => isMutatedField(run.mutation, change)),
		isInTimeline: listTimelineChanges(triage).some(change => isMutatedField(run.mutation, change)),
	};
}

export const isMiss = ({isBroken, isNamedFirst, claimsFailure}: Outcome): boolean =>
	isBroken ? !isNamedFirst : claimsFailure;

function formatShare<T>(items: readonly T[], matches: (item: T) => boolean): string {
	const count = items.filter(item => matches(item)).length;
	return `${count} of ${items.length}${items.length === 0 ? '' : ` (${Math.round((100 * count) / items.length)}%)`}`;
}

function formatTotal(outcomes: readonly Outcome[]): string {
	const broken = outcomes.filter(({isBroken}) => isBroken);
	const working = outcomes.filter(({isBroken}) => !isBroken);
	const recoveries = outcomes.flatMap(({run}) => run.recovery ?? []);
	const commands = recoveries.filter(({command}) => command !== null);
	return [
		`${outcomes.length} mutations, and ${outcomes.reduce((sum, {run}) => sum + run.rejected, 0)} that the API server rejected or undid`,
		`Broken, but still answering requests: ${formatShare(broken, ({run}) => run.judgement.state === 'stuck')}`,
		`Broken, and reported as failing: ${formatShare(broken, ({claimsFailure}) => claimsFailure)}`,
		`Broken, and the mutated field is named first: ${formatShare(broken, ({isNamedFirst}) => isNamedFirst)}, target 90%`,
		`Broken, and the mutated field is in the timeline: ${formatShare(broken, ({isInTimeline}) => isInTimeline)}`,
		`Broken, but neither reported as failing nor listed: ${formatShare(broken, ({claimsFailure, isListed}) => !claimsFailure && !isListed)}, target 0`,
		`The recommended command restored service: ${formatShare(commands, ({isRestored}) => isRestored)}, target 95%. ` +
			`Sampled runs without a command: ${recoveries.length - commands.length}`,
		`Working, and no failure is claimed: ${formatShare(working, ({claimsFailure}) => !claimsFailure)}, target 98%`,
	].join('\n');
}

type Column = {
	readonly title: string;
	/** Whether the column counts broken runs, or else working ones. */
	readonly isBroken: boolean;
	readonly passes: (outcome: Outcome) => boolean;
};

const columns: readonly Column[] = [
	{title: 'REPORTED FAILING', isBroken: true, passes: ({claimsFailure}) => claimsFailure},
	{title: 'NAMED FIRST', isBroken: true, passes: ({isNamedFirst}) => isNamedFirst},
	{title: 'IN TIMELINE', isBroken: true, passes: ({isInTimeline}) => isInTimeline},
	{title: 'NO FALSE ALARM', isBroken: false, passes: ({claimsFailure}) => !claimsFailure},
];

const formatRow = (name: string, cells: readonly string[]): string =>
	(name.padEnd(24) + cells.map(cell => cell.padEnd(18)).join('')).trimEnd();

function formatCell(outcomes: readonly Outcome[], {isBroken, passes}: Column): string {
	const counted = outcomes.filter(outcome => outcome.isBroken === isBroken);
	return formatShare(counted, passes);
}

function formatTable(title: string, groups: ReadonlyMap<string, readonly Outcome[]>): string {
	const titles = columns.map(column => column.title);
	const rows = Array.from(groups, ([name, outcomes]) => {
		const cells = columns.map(column => formatCell(outcomes, column));
		return formatRow(name, cells);
	});
	return [formatRow(title, titles), ...rows].join('\n');
}

export function formatScore(outcomes: readonly Outcome[]): string {
	const byDelivery = new Map(
		deliveries.map(delivery => [delivery, outcomes.filter(({run}) => run.mutation.delivery === delivery)]),
	);
	const byApplication = Map.groupBy(outcomes, ({run}) => run.application);
	return [formatTotal(outcomes), formatTable('DELIVERY', byDelivery), formatTable('APPLICATION', byApplication)].join(
		'\n\n',
	);
}

export const formatOutcome = ({run, triage, firstChange}: Outcome): string =>
	[
		`${run.folder}: ${run.application}, ${run.mutation.delivery}: ${run.mutation.description}`,
		`  Judge: ${run.judgement.state} ${run.judgement.detail}`,
		`  Triage: ${triage.observed.status}. ${triage.findings[0]?.title ?? ''}`,
		`  First change: ${firstChange === undefined ? 'none' : `${formatChange(firstChange)}: ${firstChange.reason}`}`,
	].join('\n');
