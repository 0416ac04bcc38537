/** Diagnoses recorded runs and compares the answers with the known causes. */
import {drainSteps} from '../../source/shared/progress.ts';
import {formatChange} from '../../source/triage/changes.ts';
import {triageRelease} from '../../source/triage/pipeline.ts';
import type {Change, Triage} from '../../source/triage/types.ts';
import {createRealSession} from '../../test/support/builders/session-options.ts';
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
};

const isInside = (path: string, parent: string): boolean =>
	path === parent || (parent !== '' && path.startsWith(parent) && '.['.includes(path.charAt(parent.length)));

export const isMutatedField = ({kind, names, paths, line}: Mutation, {resource, path, description}: Change): boolean =>
	resource.kind === kind &&
	names.includes(resource.name) &&
	paths.some(mutated => isInside(path, mutated) || isInside(mutated, path)) &&
	(line === null || new RegExp(String.raw`\bline ${line}\b`, 'v').test(description));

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
	};
}

export const isMiss = ({isBroken, isNamedFirst, claimsFailure}: Outcome): boolean =>
	isBroken ? !isNamedFirst : claimsFailure;

function formatShare<T>(items: readonly T[], matches: (item: T) => boolean): string {
	const count = items.filter(item => matches(item)).length;
	return `${count} of ${items.length}${items.length === 0 ? '' : ` (${Math.round((100 * count) / items.length)}%)`}`;
}

export function formatScore(outcomes: readonly Outcome[]): string {
	const broken = outcomes.filter(({isBroken}) => isBroken);
	const working = outcomes.filter(({isBroken}) => !isBroken);
	const recoveries = outcomes.flatMap(({run}) => run.recovery ?? []);
	const commands = recoveries.filter(({command}) => command !== null);
	return [
		`${outcomes.length} mutations, and ${outcomes.reduce((sum, {run}) => sum + run.rejected, 0)} that the API server rejected`,
		`Broken, but still answering requests: ${formatShare(broken, ({run}) => run.judgement.state === 'stuck')}`,
		`Broken, and reported as failing: ${formatShare(broken, ({claimsFailure}) => claimsFailure)}`,
		`Broken, and the mutated field is named first: ${formatShare(broken, ({isNamedFirst}) => isNamedFirst)}, target 90%`,
		`Broken, but neither reported as failing nor listed: ${formatShare(broken, ({claimsFailure, isListed}) => !claimsFailure && !isListed)}, target 0`,
		`The recommended command restored service: ${formatShare(commands, ({isRestored}) => isRestored)}, target 95%. ` +
			`Sampled runs without a command: ${recoveries.length - commands.length}`,
		`Working, and no failure is claimed: ${formatShare(working, ({claimsFailure}) => !claimsFailure)}, target 98%`,
	].join('\n');
}

export const formatOutcome = ({run, triage, firstChange}: Outcome): string =>
	[
		`${run.folder}: ${run.mutation.description}`,
		`  Judge: ${run.judgement.state} ${run.judgement.detail}`,
		`  Triage: ${triage.observed.status}. ${triage.findings[0]?.title ?? ''}`,
		`  First change: ${firstChange === undefined ? 'none' : `${formatChange(firstChange)}: ${firstChange.reason}`}`,
	].join('\n');
