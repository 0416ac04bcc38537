import {diagnoseRelease} from '../../actions/diagnose.ts';
import {executeAction} from '../../actions/recheck.ts';
import {planGroup} from '../../actions/group/collect.ts';
import {executeGroup} from '../../actions/group/execute.ts';
import {formatPlan, type FormattedPlan} from '../../actions/plan/overview.ts';
import {planAction} from '../../actions/registry.ts';
import {listLocalBackups} from '../../actions/undo/backups.ts';
import {compareLoadedRevisions, diffTimeoutMs} from '../../diff/collect.ts';
import {formatDiffSummary, formatRevisionDiff} from '../../diff/format.ts';
import {readResourceTree} from '../../drift/collect-tree.ts';
import {inspectDriftFromHistory} from '../../drift/collect.ts';
import {formatDrift, type DriftText} from '../../drift/format.ts';
import {renderSideBySide, type SideBySideRow} from '../../drift/side-by-side.ts';
import {listReleaseContainers, listReleaseEvents} from '../../health/release-pods.ts';
import {buildReleaseRow} from '../../release/history/summaries.ts';
import type {ReleaseRow} from '../../release/history/types.ts';
import {listFleetChanges} from '../../report/changes.ts';
import {createCachedSession} from '../../session/cache.ts';
import {readRecords, withCachedPayload} from '../../session/load-history.ts';
import type {Session} from '../../session/types.ts';
import {createProgressStep, forwardProgress, type AsyncTask} from '../../shared/progress.ts';
import {fail, ok, type Result} from '../../shared/result.ts';
import {createStyledLine, joinLineBlocks} from '../../shared/styled-line.ts';
import {triageAndWatchLock} from '../../triage/watch-lock.ts';
import {annotateValues} from '../../values/inspect.ts';
import type {DiffText, EffectSignatures} from '../state/effect.ts';
import {inspectInput} from './input.ts';
import {formatLiveYaml, listNamespaces, readRevisionChanges, writeReport} from './inspect.ts';
import {readLog} from './logs.ts';
import {createListEffects} from './list-effects.ts';
import {readRecordPart, saveRecordPart} from './record.ts';
import {loadRepairChoices} from './repairs.ts';
import type {EffectHandlers} from './runner.ts';
import {summarizeListedRelease} from './summarize.ts';

/**
 * Diffs two revisions and formats the result. Values are redacted here because the screen does not know their field
 * paths.
 */
async function* loadRevisionDiff(
	session: Session,
	{history, before, after, all, full = false}: EffectSignatures['read-diff']['input'],
	signal: AbortSignal,
): AsyncTask<DiffText> {
	const result = yield* forwardProgress(
		compareLoadedRevisions(session, {history}, {before, after, all, limit: diffTimeoutMs}, signal),
	);
	if (!result.ok) {
		return result;
	}

	const diff = result.value;
	const deadline = performance.now() + diffTimeoutMs;
	const lines = formatRevisionDiff(diff, {
		redactor: session.redactor,
		condensed: !full,
		isLate: () => performance.now() >= deadline,
	});
	const errorLines = diff.errors.map(({revision, message}) => [
		createStyledLine(`Revision ${revision ?? '·'}: ${message}`, 'bad'),
	]);
	return ok({
		summary: formatDiffSummary(diff.summary),
		lines: joinLineBlocks([...errorLines, ...(lines.length === 0 ? [] : [lines])]),
	});
}

/**
 * Compares a release with its live resources and formats the result. Values are redacted here because the screen does
 * not know their field paths.
 */
async function* loadDriftText(
	session: Session,
	{history, revision, server}: EffectSignatures['read-drift']['input'],
	signal: AbortSignal,
): AsyncTask<DriftText> {
	const result = yield* forwardProgress(
		inspectDriftFromHistory(createCachedSession(session), {history}, {revision, server}, signal),
	);
	if (!result.ok) {
		return result;
	}

	const text = formatDrift(result.value, session.redactor, {withHarmless: true, allRules: false});
	return signal.aborted ? fail('interrupted', 'The drift check was interrupted.') : ok(text);
}

/** Formats the stored and live versions of a resource as redacted side-by-side YAML. It makes no API requests. */
async function* loadResourceYaml(
	{redactor}: Pick<Session, 'redactor'>,
	{object}: EffectSignatures['read-object']['input'],
	signal: AbortSignal,
): AsyncTask<readonly SideBySideRow[]> {
	yield createProgressStep('formatting the resource');
	return signal.aborted
		? fail('interrupted', 'Formatting the resource was interrupted.')
		: ok([...renderSideBySide(object, redactor)]);
}

/** Wraps a local file read as an effect that reports one progress step. */
async function* readWithProgress<T>(label: string, read: () => Promise<Result<T>>): AsyncTask<T> {
	yield createProgressStep(label);
	return read();
}

/**
 * Plans an action and formats its field changes. Values are redacted here because the screen does not know their field
 * paths.
 */
async function* loadFormattedPlan(
	session: Session,
	{actionRequest, release, acknowledge}: Omit<EffectSignatures['planAction']['input'], 'clientDead'>,
	signal: AbortSignal,
): AsyncTask<FormattedPlan> {
	const result = yield* forwardProgress(planAction(session, actionRequest, {...release, acknowledge}, signal));
	if (!result.ok) {
		return result;
	}

	const formattedPlan = formatPlan(result.value, session.redactor);
	return signal.aborted ? fail('interrupted', 'Planning was interrupted.') : ok(formattedPlan);
}

/** Enough to load one screen of releases in two batches. */
const maxConcurrentRecordReads = 16;

/** Decodes the latest record of each given release and rebuilds its list row. */
async function* loadReleaseDetails(
	session: Session,
	{rows}: EffectSignatures['check-releases']['input'],
	signal: AbortSignal,
): AsyncTask<readonly ReleaseRow[]> {
	const result = yield* readRecords(
		session,
		rows.map(({newest}) => newest.object),
		{limit: maxConcurrentRecordReads, what: 'reading records'},
		signal,
	);
	if (!result.ok) {
		return result;
	}

	return ok(
		rows.map(row =>
			buildReleaseRow({...row, records: row.objects.map(object => withCachedPayload(session, object))}),
		),
	);
}

/** How long to watch a pending release for Helm client activity, unless `--watch-for` is set. */
const defaultLockWatchSeconds = 20;

/**
 * Binds the effect handlers to a session. The `clientDead` override is passed per effect because it applies to one
 * pending revision, not to the whole session.
 */
export const createEffectHandlers = (session: Session): EffectHandlers => ({
	...createListEffects(session),
	'check-releases': (input, signal) => loadReleaseDetails(session, input, signal),
	'summarize-release': (input, signal) => summarizeListedRelease(session, input, signal),
	'triage-release': ({namespace, name, standIn, clientDead, log = null}, signal) =>
		triageAndWatchLock(
			{...session, clientDead},
			{namespace, name, standIn, live: true, log, watchFor: session.watchFor ?? defaultLockWatchSeconds},
			signal,
			diagnoseRelease,
		),
	'read-part': (input, signal) => readRecordPart(session, input, signal),
	'save-part': (input, signal) => saveRecordPart(session, input, signal),
	'read-resources': (input, signal) => readResourceTree(session, input, signal),
	'format-yaml': live => formatLiveYaml(session, live),
	'inspect-input': (input, signal) => inspectInput(session, input, signal),
	'annotate-values': (input, signal) => annotateValues(session, input, signal),
	'read-drift': (input, signal) => loadDriftText(session, input, signal),
	'read-object': (input, signal) => loadResourceYaml(session, input, signal),
	'read-diff': (input, signal) => loadRevisionDiff(session, input, signal),
	'list-containers': (release, signal) => listReleaseContainers(session, release, signal),
	'list-events': (release, signal) => listReleaseEvents(session, release, signal),
	'read-log': (input, signal) => readLog(session, input, signal),
	'describe-revisions': history => readRevisionChanges(session, history),
	'write-report': (input, signal) => writeReport(session, input, signal),
	'list-namespaces': (_, signal) => listNamespaces(session, signal),
	'list-repairs': (input, signal) => loadRepairChoices(session, input, signal),
	'list-changes': (input, signal) => listFleetChanges(session, input, signal),
	'list-backups': ({release}) => readWithProgress('reading backups', async () => listLocalBackups(session, release)),
	planAction: ({clientDead, ...input}, signal) => loadFormattedPlan({...session, clientDead}, input, signal),
	'plan-group': ({releases, ...input}, signal) =>
		planGroup(session, {...input, releases: releases.map(release => ({...release, to: null}))}, signal),
	'execute-group': (input, signal) => executeGroup(session, input, signal),
	execute: ({clientDead, actionRequest, plan}, signal) =>
		executeAction({...session, clientDead}, actionRequest, plan, signal),
});
