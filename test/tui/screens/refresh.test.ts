import {describe, expect, it} from 'vitest';
import {drainSteps} from '../../../source/shared/progress.ts';
import {ok} from '../../../source/shared/result.ts';
import {triageRelease} from '../../../source/triage/pipeline.ts';
import {createReleaseState, type ReleaseState} from '../../../source/tui/screens/release/state.ts';
import {getSelectedTriageLine} from '../../../source/tui/screens/release/triage/lines.ts';
import {updateRelease} from '../../../source/tui/screens/release/update.ts';
import type {EffectReport, LoadedRelease} from '../../../source/tui/state/effect.ts';
import type {ScreenContext} from '../../../source/tui/state/environment.ts';
import {demoSession} from '../../support/ui/demo-session.ts';

const release = {namespace: 'payments', name: 'api'};
const {session} = await demoSession();
const result = await drainSteps(triageRelease(session, {...release, live: true}, new AbortController().signal));
if (!result.ok) {
	throw new Error(result.problem.message);
}

const loaded = result.value;
const context: ScreenContext = {
	backend: 'demo',
	location: session.location,
	readOnly: false,
	staleAfter: 900,
	notes: new Map(),
	size: {columns: 80, rows: 24},
	height: 19,
	now: 0,
};
const send = (state: ReleaseState, report: EffectReport<LoadedRelease>, settings = context) =>
	updateRelease(state, {kind: 'effect', event: {use: 'triage-release', report}}, settings);
const initial = createReleaseState(release, null, 'decision');

describe('refreshing an open release', () => {
	it('lets a read finish, then reads once more', () => {
		const changed = updateRelease(send(initial, {kind: 'started'}).state, {kind: 'changed', release}, context);
		expect(changed.effects).toEqual([]);
		const ended = send(changed.state, {kind: 'ended', result});
		expect(ended.effects).toMatchObject([{use: 'read-resources'}, {use: 'triage-release'}]);
		expect(send(ended.state, {kind: 'ended', result}).effects).toEqual([]);
	});

	it('keeps the cursor on its option when the options are reworded and another appears', () => {
		const {state} = updateRelease(
			send(initial, {kind: 'ended', result}).state,
			{kind: 'verb', verb: 'down'},
			context,
		);
		const findings = loaded.triage.findings
			.slice(0, 1)
			.map(finding => ({
				...finding,
				options: [
					{...finding.options[0]!, id: 'fix' as const},
					...finding.options.map(option => ({...option, title: `${option.title} now`})),
				],
			}));
		const refreshed = send(state, {kind: 'ended', result: ok({...loaded, triage: {...loaded.triage, findings}})});
		expect(getSelectedTriageLine(state)).toMatchObject({option: {id: 'mark-failed'}});
		expect(getSelectedTriageLine(refreshed.state)).toMatchObject({option: {id: 'mark-failed'}});
	});
});

describe('--client-dead', () => {
	it.each([
		['covers the named release', release, 0, {revision: 2, reason: 'killed'}],
		['does not cover another release', {...release, name: 'web'}, 0, null],
		['does not cover a lock taken after the start', null, -3_600_000, null],
	])('%s', (_, named, at, expected) => {
		const {state} = send(
			initial,
			{kind: 'ended', result},
			{...context, clientDead: {reason: 'killed', release: named, at}},
		);
		expect(state.clientDeadOverride).toEqual(expected);
	});
});
