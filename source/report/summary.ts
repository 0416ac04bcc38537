import {toSavedDiagnosis, type SavedDiagnosis, type SavedFinding} from '../actions/plan/saved-plan.ts';
import {commitReminder, overwriteReminder} from '../audit/entries.ts';
import {unknown, type Verdict} from '../health/verdict.ts';
import {describeCurrentReleaseState} from '../session/journal.ts';
import {formatApiTimestamp} from '../shared/time.ts';
import type {TriagedRelease} from '../triage/pipeline.ts';
import type {Triage} from '../triage/types.ts';
import {
	listOutcomeDetails,
	type ComparisonRow,
	type FollowUpTask,
	type IncidentSummary,
	type ReportedAction,
} from './report.ts';
import {formatEvent, mergeTimelines} from './timeline.ts';

type IncidentFacts = {
	/** Null if the release is not installed. */
	readonly current: TriagedRelease | null;
	/** The release in the snapshot to compare with. */
	readonly earlier: TriagedRelease | null;
	readonly now: SavedDiagnosis;
	readonly actions: readonly ReportedAction[];
};

const incidentGapMs = 24 * 60 * 60 * 1000;

const listProblems = (diagnosis: SavedDiagnosis | null): readonly SavedFinding[] =>
	diagnosis?.findings.filter(({severity}) => severity !== 'info') ?? [];

/** The latest revision when an action began. The journal has it even if the backup is gone. */
const getStartRevision = (action: ReportedAction | undefined): number | null => action?.scope?.from ?? null;

/** An incident ends when triage confirms the fix and a new problem appears, or after a day without an action. */
function selectIncidentActions({actions, now}: IncidentFacts): readonly ReportedAction[] {
	const previous = actions.findLastIndex(({began, recheck}, index) => {
		const next = actions[index + 1];
		const isStale = Date.parse(next?.began ?? now.time) - Date.parse(began) > incidentGapMs;
		return listProblems(next === undefined ? now : next.seen).length > 0
			? isStale || recheck?.status === 'resolved'
			: isStale && next !== undefined;
	});
	return actions.slice(previous + 1);
}

const unconfirmedRecoveryMs = 5 * 60 * 1000;

/** One good diagnosis does not outweigh what was observed after the last action, unless a revision has followed. */
function findOpenRecheck({actions, current, now}: IncidentFacts): string | null {
	const recheck = actions.findLast(action => action.recheck !== undefined)?.recheck;
	if (recheck === undefined || Date.parse(current?.history.revisions[0]?.created ?? '') > Date.parse(recheck.time)) {
		return null;
	}

	const age = Date.parse(now.time) - Date.parse(recheck.time);
	const isOpen =
		recheck.verdict === 'not-recovered'
			? age < incidentGapMs
			: recheck.verdict === 'not-confirmed' && age < unconfirmedRecoveryMs;
	return isOpen ? recheck.summary : null;
}

function describeResult(facts: IncidentFacts, hadProblem: boolean): Pick<IncidentSummary, 'status' | 'result'> {
	const {current, now} = facts;
	if (current === null) {
		return {status: 'uninstalled', result: 'The release is not installed.'};
	}

	const state = describeCurrentReleaseState(current.history).join(' ');
	const [problem] = listProblems(now);
	if (problem !== undefined) {
		return {status: 'ongoing', result: `Triage reports: ${problem.title} ${state}`};
	}

	if (current.history.revisions[0]?.status === 'uninstalled') {
		return {status: 'uninstalled', result: 'The release was uninstalled, and its history was kept.'};
	}

	const {live, observed, unproven} = current.triage;
	const open = findOpenRecheck(facts);
	const readiness =
		live === null ? 'Live resources were not checked.' : `Ready resources: ${live.ready} of ${live.objects}.`;
	return {
		status: open !== null || observed.status !== 'working' ? 'unverified' : hadProblem ? 'resolved' : 'healthy',
		result: `Triage finds nothing that needs attention. ${[state, readiness, ...unproven].join(' ')}${open === null ? '' : ` The check after the last action said: ${open}`}`,
	};
}

function describeRevision({earlier, current}: IncidentFacts, number: number | null | undefined): string | null {
	const event = mergeTimelines([earlier, current]).find(
		({source, release, revision}) => source === 'revision' && release === null && revision === number,
	);
	return event === undefined ? null : formatEvent(event);
}

const getCurrentVerdict = ({current}: IncidentFacts): Verdict => current?.triage.observed ?? unknown('not installed');

/** Describes the problem as it was first diagnosed, because a successful fix leaves nothing to diagnose. */
export function summarizeIncident(facts: IncidentFacts): IncidentSummary {
	const {current, earlier, now} = facts;
	const actions = selectIncidentActions(facts);
	const first = [
		{diagnosis: earlier && toSavedDiagnosis(earlier.triage, now.time), revision: earlier?.history.release.revision},
		...actions.map(action => ({diagnosis: action.seen, revision: getStartRevision(action)})),
		{diagnosis: now, revision: current?.history.release.revision},
	].find(({diagnosis}) => listProblems(diagnosis).length > 0);
	const problems = listProblems(first?.diagnosis ?? null);
	const [finding, ...others] = problems;
	return {
		...describeResult(facts, finding !== undefined),
		observed: getCurrentVerdict(facts),
		problem: finding?.title ?? null,
		impact: finding?.meaning ?? null,
		cause: finding?.cause ?? finding?.title ?? null,
		confidence: finding?.confidence ?? null,
		evidence:
			finding?.evidence.map(({what, where, seen}) => `${seen ? '' : 'not checked: '}${what} (${where})`) ?? [],
		otherFindings: others.map(({title}) => title),
		trigger: finding?.changes ?? [],
		latestChange: describeRevision(facts, first?.revision),
		actionCount: actions.length,
		notChecked: current?.triage.unknown.map(({what}) => what) ?? [],
	};
}

/** A fix made in the cluster does not change the repository that the next deploy comes from. */
export const listPreventionTasks = (
	{trigger, actionCount}: IncidentSummary,
	actions: readonly ReportedAction[],
	current: Triage | null,
): readonly FollowUpTask[] => {
	const recent = actions.slice(actions.length - actionCount);
	const lastRevert = recent.findLastIndex(({action}) => ['rollback', 'uninstall'].includes(action));
	const recommended = current?.recommended;
	const fixes = [
		...recent.map(({action}) => action),
		...(recommended && !recommended.isGuess ? [recommended.id] : []),
	];
	return [
		...(trigger.length > 0 && fixes.some(fix => ['rollback', 'upgrade'].includes(fix))
			? [`Correct the change at its source, so that it is not applied again: ${trigger.join('; ')}`]
			: []),
		...recent
			.slice(lastRevert + 1)
			.flatMap(entry => listOutcomeDetails(entry))
			.filter(line => line.startsWith(commitReminder)),
		...recent.flatMap(entry => listOutcomeDetails(entry).findLast(line => line.includes(overwriteReminder)) ?? []),
	].map(what => ({what, command: null}));
};

function describeState(state: TriagedRelease | null): ReadonlyMap<string, string | null> {
	if (state === null) {
		return new Map([['Status', 'not installed']]);
	}

	const {live, match, findings} = state.triage;
	const [latest] = state.history.revisions;
	return new Map([
		['Time', formatApiTimestamp(state.serverTime)],
		['Revision', latest?.revision?.toString() ?? null],
		['Status', latest?.status ?? null],
		['Chart', latest?.chart ? `${latest.chart} ${latest.chartVersion ?? ''}` : null],
		['Ready resources', live === null ? 'not checked' : `${live.ready} of ${live.objects}`],
		[
			'Drifted resources',
			live === null ? 'not checked' : `${live.differs}${live.unread === 0 ? '' : ` (${live.unread} not read)`}`,
		],
		...(match[0]?.images ?? []).map(
			({address, container, running}) =>
				[
					`Pod images of ${address} (${container})`,
					running === null ? 'not checked' : running.join(', ') || null,
				] as const,
		),
		...Map.groupBy(findings, ({row}) => row)
			.entries()
			.map(([rule, group]) => [`Finding ${rule}`, group.map(({title}) => title).join(' ')] as const),
	]);
}

export function compareStates(earlier: TriagedRelease, current: TriagedRelease | null): readonly ComparisonRow[] {
	const [before, after] = [describeState(earlier), describeState(current)];
	return [...new Set([...before.keys(), ...after.keys()])].map(field => ({
		field,
		before: before.get(field) ?? null,
		after: after.get(field) ?? null,
	}));
}
