import {parsePositionals} from '../../../actions/arguments.ts';
import {findAction} from '../../../actions/registry.ts';
import {keyTable, type KeyCommand} from '../../keys/table.ts';
import {getStartupOverride} from '../../state/client-dead.ts';
import type {EffectEvent, LoadedRelease} from '../../state/effect.ts';
import type {ScreenContext} from '../../state/environment.ts';
import {
	flash,
	buildLockOverridePrompt,
	formatExpiredOverride,
	releaseTabs,
	type Intent,
	type LockOverride,
	type ReleaseTab,
	listReleaseTabs,
} from '../../state/intent.ts';
import {applyEffectReport} from '../../state/loading.ts';
import {recordParts} from '../../state/record.ts';
import {nextState, withIntents, type ScreenEvent, type ScreenUpdate} from '../../state/screen.ts';
import {searchPane} from '../../state/text-pane.ts';
import {getTextViewport} from '../../state/text-rows.ts';
import {getSelectedSection, handleDriftCommand, handleDriftEffect} from './drift.ts';
import {handleHistoryCommand} from './history/update.ts';
import {applyLiveEffect, getFocusedPod, withLive} from './live/load.ts';
import {filterLive, handleLiveCommand} from './live/update.ts';
import {
	goToRevision,
	loadActiveTab,
	openChangesOf,
	openPlan,
	openTab,
	requestTriage,
	withRecordUpdate,
} from './navigation.ts';
import {updateRecord} from './record/update.ts';
import {askForReportPath, describeSavedFile} from './report.ts';
import {
	getLockedRevision,
	getRecordSource,
	getSelectedFinding,
	getSelectedRevision,
	isWatchingLock,
	type ReleaseState,
} from './state.ts';
import {findSuggestedAction, keepSelectedFinding} from './triage/lines.ts';
import {handleTriageCommand} from './triage/update.ts';

/** Opens the plan for the answer to an action's prompt. Returns null for other questions. */
const handleActionAnswer = (
	state: ReleaseState,
	question: string,
	answer: string,
): ScreenUpdate<ReleaseState> | null => {
	const action = findAction(question);
	if (action === null) {
		return null;
	}

	const request = parsePositionals(action, answer.match(/\S+/gu) ?? []);
	if (!request.ok) {
		return withIntents(state, flash(`${request.problem.message} ${request.problem.hint ?? ''}`.trim(), 'wrong'));
	}

	return request.value === null ? nextState(state) : withIntents(state, openPlan(state, request.value));
};

/** Handles an action's key on any tab of a release. Returns null for other keys. */
const handleActionCommand = (state: ReleaseState, verb: KeyCommand): ScreenUpdate<ReleaseState> | null => {
	const opens = findAction(verb)?.key.opens;
	if (opens === undefined) {
		return null;
	}

	const {release, clientDeadOverride} = state;
	if (opens.kind === 'screen') {
		return withIntents(state, {kind: `open-${opens.screen}`, release, clientDeadOverride});
	}

	const request = opens.kind === 'plan' ? opens.request : findSuggestedAction(state, verb);
	// Flux has several operations, and the suggested one stays available as an option of its finding.
	if (request !== null && verb !== 'flux' && !(opens.kind === 'prompt' && opens.alwaysAsk === true)) {
		return withIntents(state, openPlan(state, request));
	}

	if (opens.kind === 'row') {
		const selected = (opens.target === 'pod' ? getFocusedPod(state)?.id : undefined) ?? state.live.selected;
		const text = `Select a ${opens.target} and press ${keyTable[verb].keys[0]} again.`;
		return {...openTab(withLive(state, {selected, filter: ''}), 'live'), intents: [flash(text)]};
	}

	if (opens.kind === 'form') {
		return withIntents(state, {kind: opens.form, release});
	}

	return opens.kind === 'prompt'
		? withIntents(state, {
				kind: 'ask',
				question: {
					id: verb,
					title: opens.title(release.name),
					lines: [opens.help],
					steps: [{prompt: opens.prompt, expected: null}],
				},
			})
		: nextState(state);
};

type ReleaseUpdate = ScreenUpdate<ReleaseState>;

const updateRecordTab = (state: ReleaseState, event: ScreenEvent, context: ScreenContext): ReleaseUpdate | null => {
	if (event.kind === 'verb' && (event.verb === 'next' || event.verb === 'previous')) {
		return goToRevision(state, state.history.cursor + (event.verb === 'previous' ? 1 : -1));
	}

	const source = getRecordSource(state);
	const update = source && updateRecord(state.record, source, event, context);
	return update && withRecordUpdate(state, update);
};

const searchActiveTab = (state: ReleaseState, text: string, context: ScreenContext): ReleaseUpdate => {
	if (state.tab !== 'drift') {
		return state.tab === 'live'
			? filterLive(state, text)
			: (updateRecordTab(state, {kind: 'filtered', text}, context) ?? nextState(state));
	}

	const {comparison} = state;
	const pane = searchPane(comparison.pane, text, getTextViewport(context));
	return nextState({...state, comparison: {...comparison, pane}});
};

const promptForLockOverride = (state: ReleaseState): ReleaseUpdate => {
	const revision = getLockedRevision(state);
	return revision === null
		? nextState(state)
		: withIntents(state, {kind: 'ask', question: buildLockOverridePrompt(state.release.name, revision)});
};

/** A handler returns null if its tab does not handle the command. */
const commandHandlersByTab: Readonly<Record<ReleaseTab, typeof handleHistoryCommand>> = {
	decision: handleTriageCommand,
	history: handleHistoryCommand,
	live: handleLiveCommand,
	drift: handleDriftCommand,
	record: (state, verb, context) => updateRecordTab(state, {kind: 'verb', verb}, context),
};

/** The workloads or hooks that the user is looking at, whose logs open first. */
const getFocusedResources = (state: ReleaseState): ReadonlyArray<{readonly kind: string; readonly name: string}> => {
	if (state.tab === 'record' && state.record.part === 'hooks') {
		return getSelectedRevision(state)?.record.decoded?.release?.hooks ?? [];
	}

	const resource =
		state.tab === 'drift' ? getSelectedSection(state)?.object : getSelectedFinding(state)?.cause?.resource;
	return resource === undefined ? [] : [resource];
};

const handleReleaseCommand = (state: ReleaseState, verb: KeyCommand, context: ScreenContext): ReleaseUpdate => {
	const tab = releaseTabs.find(name => verb === `tab-${name}`);
	if (tab !== undefined) {
		return openTab(state, tab);
	}

	const part = recordParts.find(name => verb === `part-${name}`);
	if (part !== undefined) {
		return openTab(state, 'record', part);
	}

	if (verb === 'next-tab' || verb === 'previous-tab') {
		const tabs = listReleaseTabs(state.release);
		const {length} = tabs;
		return openTab(state, tabs[(tabs.indexOf(state.tab) + (verb === 'next-tab' ? 1 : -1) + length) % length]!);
	}

	const handled = commandHandlersByTab[state.tab](state, verb, context) ?? handleActionCommand(state, verb);
	if (handled !== null) {
		return handled;
	}

	switch (verb) {
		case 'logs': {
			const owners = getFocusedResources(state).map(({kind, name}) => `${kind}/${name}`);
			return withIntents(state, {kind: 'open-logs', release: state.release, owners});
		}

		case 'diff': {
			const diff = openChangesOf(state, getSelectedRevision(state)?.revision ?? null);
			return withIntents(state, diff ?? flash('The history has no older revision.'));
		}

		case 'report': {
			return withIntents(state, askForReportPath(state.release, context.now));
		}

		case 'events': {
			return withIntents(state, {kind: 'open-events', release: state.release});
		}

		case 'client-dead': {
			return promptForLockOverride(state);
		}

		case 'skip-watch': {
			return isWatchingLock(state) ? withIntents(state, {kind: 'stop', use: 'triage-release'}) : nextState(state);
		}

		case 'reload': {
			return nextState(state, [requestTriage(state)]);
		}

		case 'back': {
			return withIntents(state, {kind: 'back'});
		}

		default: {
			return nextState(state);
		}
	}
};

/** The rollback that an override allowed takes a lock of its own, which needs no notice. */
const describeExpiredOverride = (override: LockOverride, {history}: LoadedRelease): readonly Intent[] =>
	history.revisions[0]?.status === 'pending-rollback' ? [] : [flash(formatExpiredOverride(override))];

const handleTriageEffect = (
	state: ReleaseState,
	event: Extract<EffectEvent, {use: 'triage-release'}>,
	context: ScreenContext,
): ReleaseUpdate => {
	const selectedRevision =
		state.history.cursor === 0 ? state.requestedRevision : (getSelectedRevision(state)?.revision ?? null);
	const reported = applyEffectReport(state.opened, event.report, context.now);
	// Ages run from the time at which a diagnosis arrived, even a preliminary one.
	const opened = reported.value === state.opened.value ? reported : {...reported, at: context.now};
	const lock = opened.value?.triage.lock ?? null;
	if (state.clientDeadOverride !== null && lock !== null && lock.revision !== state.clientDeadOverride.revision) {
		const withoutOverride = {...state, clientDeadOverride: null};
		return nextState(
			withoutOverride,
			[requestTriage(withoutOverride)],
			describeExpiredOverride(state.clientDeadOverride, opened.value!),
		);
	}

	if (state.opened.value === null && state.clientDeadOverride === null && lock !== null) {
		const time = context.backend === 'folder' ? null : (opened.value?.serverTime ?? null);
		const withOverride = {
			...state,
			clientDeadOverride: getStartupOverride(context, state.release, lock, {time, at: context.now}),
		};
		if (withOverride.clientDeadOverride !== null) {
			return nextState(withOverride, [requestTriage(withOverride)]);
		}
	}

	const loaded = {
		...state,
		opened,
		live: event.report.kind === 'started' ? {...state.live, isOutdated: true} : state.live,
	};
	if (opened.value === state.opened.value) {
		return nextState(loaded);
	}

	const index =
		selectedRevision === null
			? 0
			: (opened.value?.history.revisions.findIndex(({revision}) => revision === selectedRevision) ?? 0);
	const update = goToRevision({...keepSelectedFinding(state, loaded), requestedRevision: null}, index);
	const text = `Revision ${selectedRevision} has no release record. This is the latest revision.`;
	return index === -1 ? {...update, intents: [flash(text, 'wrong')]} : update;
};

const refreshIfOutdated = (update: ReleaseUpdate): ReleaseUpdate => {
	const {state, effects, intents} = update;
	return state.isOutdated && (!state.opened.busy || isWatchingLock(state))
		? nextState({...state, isOutdated: false}, [...effects, requestTriage(state)], intents)
		: update;
};

/** The key acts on the diagnosis and the selected revision, so it waits for them. */
const runQueuedCommand = (update: ReleaseUpdate, context: ScreenContext): ReleaseUpdate => {
	const {state, effects, intents} = update;
	if (state.queued === null || (state.opened.value === null && state.opened.busy)) {
		return update;
	}

	const settled = {...state, queued: null};
	const result =
		state.opened.value === null ? nextState(settled) : handleReleaseCommand(settled, state.queued, context);
	return nextState(result.state, [...effects, ...result.effects], [flash(''), ...intents, ...result.intents]);
};

const handleReleaseEffect = (state: ReleaseState, event: EffectEvent, context: ScreenContext): ReleaseUpdate => {
	switch (event.use) {
		case 'triage-release': {
			return runQueuedCommand(refreshIfOutdated(handleTriageEffect(state, event, context)), context);
		}

		case 'read-drift': {
			const checked = handleDriftEffect(state, event, context);
			return event.report.kind === 'ended' ? loadActiveTab(checked) : nextState(checked);
		}

		case 'read-resources':
		case 'read-log': {
			const loaded = applyLiveEffect(state, event, context.now);
			return event.report.kind === 'ended' ? loadActiveTab(loaded) : nextState(loaded);
		}

		case 'read-diff': {
			return nextState({
				...state,
				diff: {...state.diff, text: applyEffectReport(state.diff.text, event.report, context.now)},
			});
		}

		case 'describe-revisions': {
			return nextState({...state, changes: applyEffectReport(state.changes, event.report, context.now)});
		}

		case 'write-report': {
			return withIntents(state, ...describeSavedFile(event.report, 'I'));
		}

		default: {
			return updateRecordTab(state, {kind: 'effect', event}, context) ?? nextState(state);
		}
	}
};

function handleAnswer(
	state: ReleaseState,
	event: Extract<ScreenEvent, {kind: 'answer'}>,
	context: ScreenContext,
): ReleaseUpdate {
	const [answer = ''] = event.texts;
	if (event.question === 'report') {
		return nextState(state, [{use: 'write-report', input: {release: state.release, path: answer}}]);
	}

	if (event.question === 'client-dead') {
		const revision = getLockedRevision(state);
		const withOverride = {
			...state,
			clientDeadOverride: revision === null ? null : {revision, reason: answer},
			line: null,
		};
		return nextState(withOverride, [requestTriage(withOverride)]);
	}

	return (
		handleActionAnswer(state, event.question, answer) ?? updateRecordTab(state, event, context) ?? nextState(state)
	);
}

export const updateRelease = (state: ReleaseState, event: ScreenEvent, context: ScreenContext): ReleaseUpdate => {
	switch (event.kind) {
		case 'opened': {
			return nextState(state, [requestTriage(state)]);
		}

		case 'changed': {
			// A pasted error describes the release as it was before the action.
			const isLogOutdated = event.isByAction === true && event.release.name === state.release.name;
			return refreshIfOutdated(nextState({...state, isOutdated: true, log: isLogOutdated ? null : state.log}));
		}

		case 'verb': {
			const {verb} = event;
			if (state.opened.value === null && (verb === 'rollback' || verb === 'diff')) {
				const text = `The ${verb === 'diff' ? verb : 'plan'} will open when the release has loaded.`;
				return withIntents({...state, queued: verb}, flash(text));
			}

			return handleReleaseCommand({...state, queued: null}, verb, context);
		}

		case 'effect': {
			return handleReleaseEffect(state, event.event, context);
		}

		case 'answer': {
			return handleAnswer(state, event, context);
		}

		case 'filtered': {
			return searchActiveTab(state, event.text, context);
		}

		case 'resized': {
			return nextState(state);
		}
	}
};
