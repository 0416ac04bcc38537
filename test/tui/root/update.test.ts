import {describe, expect, it} from 'vitest';
import {fail, ok} from '../../../source/shared/result.ts';
import type {KeyCommand} from '../../../source/tui/keys/table.ts';
import {createRootState, getActiveBindings, getTopScreen, type RootState} from '../../../source/tui/root/state.ts';
import {updateRoot} from '../../../source/tui/root/update.ts';
import type {EffectEvent, RuntimeCommand} from '../../../source/tui/state/effect.ts';
import type {UiSettings} from '../../../source/tui/state/environment.ts';
import {getCommandKey} from '../../support/ui/keys.ts';
import {wording} from '../../support/wording.ts';
import {createReleaseList, createReleaseRow} from './rows.ts';

const settings: UiSettings = {
	backend: 'cluster',
	location: {context: 'prod-eu', server: null, namespace: 'payments', allNamespaces: true, mark: null, helmFlags: []},
	readOnly: false,
	staleAfter: 900,
	notes: new Map(),
};

const createState = (changes: Partial<UiSettings> = {}): RootState =>
	createRootState({...settings, ...changes}, {columns: 80, rows: 24}, 1000);

type UpdateResult = {readonly state: RootState; readonly commands: readonly RuntimeCommand[]};

const sendEvent = (state: RootState, event: EffectEvent, owner = 'screen-0', now = 2000): UpdateResult =>
	updateRoot(state, {kind: 'effect', owner, event, now});

const press = (state: RootState, ...verbs: readonly KeyCommand[]): UpdateResult => {
	let current: UpdateResult = {state, commands: []};
	for (const verb of verbs) {
		current = updateRoot(current.state, {
			kind: 'key',
			key: {name: getCommandKey(verb), text: null},
			now: current.state.now,
		});
	}

	return current;
};

const type = (state: RootState, text: string): RootState => {
	let current = state;
	for (const letter of text) {
		current = updateRoot(current, {kind: 'key', key: {name: letter, text: letter}, now: current.now}).state;
	}

	return current;
};

/** Returns the state after the release list has loaded. */
const createLoadedState = (changes: Partial<UiSettings> = {}): RootState =>
	sendEvent(createState(changes), {
		use: 'list-releases',
		report: {kind: 'ended', result: ok(createReleaseList([createReleaseRow('api'), createReleaseRow('web')]))},
	}).state;

const getScreenKinds = (state: RootState): string[] => state.screens.map(layer => layer.state.kind);

describe('startup', () => {
	it('locates Helm and lists the releases', () => {
		const {commands} = updateRoot(createState(), {kind: 'started', now: 1000});
		expect(
			commands.map(command =>
				command.kind === 'run' ? `${command.effect.owner} ${command.effect.use}` : command.kind,
			),
		).toEqual(['root find-helm', 'screen-0 list-releases']);
	});

	it.each([
		[null, 'decision'],
		[2, 'history'],
	])('opens a named release once, on top of the list (revision %s)', (revision, tab) => {
		const started = updateRoot(createState({backend: 'folder'}), {
			kind: 'started',
			now: 1000,
			release: {namespace: 'payments', name: 'api', revision},
		});
		const {state} = sendEvent(started.state, {
			use: 'list-releases',
			report: {kind: 'ended', result: ok(createReleaseList([createReleaseRow('api')]))},
		});
		expect(getScreenKinds(state)).toEqual(['releases', 'release']);
		expect(getTopScreen(state).state).toMatchObject({release: {name: 'api'}, tab, requestedRevision: revision});
	});

	it('does not locate Helm when reading files', () => {
		const {commands} = updateRoot(createState({backend: 'folder'}), {kind: 'started', now: 1000});
		expect(commands.map(command => (command.kind === 'run' ? command.effect.use : command.kind))).toEqual([
			'list-releases',
		]);
	});
});

describe('screen stack', () => {
	it('pushes a screen on Enter, and pops it and cancels its reads on Escape', () => {
		const opened = press(createLoadedState(), 'open');
		expect(getScreenKinds(opened.state)).toEqual(['releases', 'release']);
		expect(opened.commands).toMatchObject([{kind: 'run', effect: {use: 'triage-release', owner: 'screen-1'}}]);
		const back = press(opened.state, 'back');
		expect(getScreenKinds(back.state)).toEqual(['releases']);
		expect(back.commands).toMatchObject([{kind: 'stop', owner: 'screen-1'}]);
	});

	it('ignores events for a closed screen', () => {
		const back = press(press(createLoadedState(), 'open').state, 'back').state;
		const late = sendEvent(back, {use: 'triage-release', report: {kind: 'started'}}, 'screen-1');
		expect(getScreenKinds(late.state)).toEqual(['releases']);
		expect(late.commands).toEqual([]);
	});

	it('explains that the first screen cannot go back', () => {
		expect(press(createLoadedState(), 'back').state.flash).toMatchObject({
			text: expect.stringContaining('Unavailable') as string,
		});
	});
});

describe('release list', () => {
	it('keeps the cursor on the same release when rows move', () => {
		const down = press(createLoadedState(), 'down').state;
		const moved = sendEvent(down, {
			use: 'list-releases',
			report: {
				kind: 'ended',
				result: ok(
					createReleaseList([createReleaseRow('aaa'), createReleaseRow('api'), createReleaseRow('web')]),
				),
			},
		}).state;
		const top = getTopScreen(moved).state;
		expect(top.kind === 'releases' && top.rows[top.position.cursor]?.name).toBe('web');
	});

	it('keeps its rows when a refresh fails', () => {
		const failed = sendEvent(createLoadedState(), {
			use: 'list-releases',
			report: {kind: 'ended', result: fail('unreachable', 'The API server does not answer.')},
		}).state;
		const top = getTopScreen(failed).state;
		expect(top).toMatchObject({kind: 'releases', releases: {problem: {code: 'unreachable'}}});
		expect(top.kind === 'releases' && top.rows).toHaveLength(2);
	});
});

describe('decoding listed releases', () => {
	it('requests the visible records only once', () => {
		const {state, commands} = sendEvent(createState(), {
			use: 'list-releases',
			report: {kind: 'ended', result: ok(createReleaseList([createReleaseRow('api'), createReleaseRow('web')]))},
		});
		expect(commands).toMatchObject([
			{kind: 'run', effect: {use: 'check-releases'}},
			{kind: 'run', effect: {use: 'watch-releases'}},
			{kind: 'run', effect: {use: 'watch-health'}},
		]);
		expect(press(state, 'down').commands).toEqual([]);
	});

	it('does not retry a failed request until the list is reloaded', () => {
		const refused = sendEvent(createLoadedState(), {
			use: 'check-releases',
			report: {kind: 'ended', result: fail('timed-out', 'No answer.')},
		});
		expect(refused.commands).toEqual([]);
		expect(press(refused.state, 'down').commands).toEqual([]);
		expect(press(refused.state, 'reload').commands).toMatchObject([{kind: 'run', effect: {use: 'list-releases'}}]);
	});
});

describe('modals', () => {
	it('receive typed text before the screen does', () => {
		const filtering = type(press(createLoadedState(), 'filter').state, 'web');
		expect(filtering.modals).toMatchObject([{kind: 'filter', line: {text: 'web'}}]);
		const top = getTopScreen(filtering).state;
		expect(top.kind === 'releases' && top.rows.map(({name}) => name)).toEqual(['web']);
	});

	it('restore the previous filter on Escape', () => {
		const back = press(type(press(createLoadedState(), 'filter').state, 'web'), 'back').state;
		const top = getTopScreen(back).state;
		expect(back.modals).toEqual([]);
		expect(top.kind === 'releases' && top.rows).toHaveLength(2);
	});

	it('accept pasted text, which is otherwise inspected', () => {
		const pasted = updateRoot(press(createLoadedState(), 'filter').state, {
			kind: 'paste',
			text: 'web\n',
			now: 1000,
		}).state;
		expect(pasted.modals).toMatchObject([{line: {text: 'web'}}]);
		expect(updateRoot(createLoadedState(), {kind: 'paste', text: 'q', now: 1000}).commands).toMatchObject([
			{effect: {use: 'inspect-input', input: {text: 'q'}}},
		]);
	});

	it('run the command selected in the palette', () => {
		const {state} = press(type(press(createLoadedState(), 'palette').state, 'sort'), 'open');
		expect(state.modals).toEqual([]);
		expect(getTopScreen(state).state).toMatchObject({kind: 'releases', sort: 'newest first'});
	});

	it('keep the palette open and explain an unavailable command', () => {
		const {state} = press(type(press(createLoadedState({readOnly: true}), 'palette').state, 'roll'), 'open');
		expect(state.modals).toHaveLength(1);
		expect(state.flash?.text).toContain('read-only');
	});
});

describe('read-only session', () => {
	it('disables every dangerous key with a reason', () => {
		const dangerous = getActiveBindings(createLoadedState({readOnly: true})).filter(({danger}) => danger);
		expect([...new Set(dangerous.map(({unavailable}) => unavailable))]).toEqual([wording('--read-only')]);
		expect(press(createLoadedState({readOnly: true}), 'rollback').state.screens).toHaveLength(1);
	});

	it('allows previewing a plan from files', () => {
		expect(getScreenKinds(press(createLoadedState({readOnly: true, backend: 'folder'}), 'rollback').state)).toEqual(
			['releases', 'plan'],
		);
	});
});

describe('server-side drift check', () => {
	const onDrift = (backend: UiSettings['backend']): RootState =>
		press(createLoadedState({backend}), 'open', 'tab-drift').state;

	it('is available with a cluster', () => {
		expect(getActiveBindings(onDrift('cluster')).find(({verb}) => verb === 'server')?.unavailable).toBeNull();
		expect(press(onDrift('demo'), 'server').state.flash).toBeNull();
	});

	it('is disabled with a reason when reading files', () => {
		const {state} = press(onDrift('folder'), 'server');
		expect(state.flash?.text).toMatchInlineSnapshot(
			`"Unavailable: there is no API server when viewing local files."`,
		);
		expect(getTopScreen(state).state).toMatchObject({kind: 'release', tab: 'drift', comparison: {server: false}});
	});
});

describe('ctrl-c', () => {
	it('cancels reads first and quits on the second press', () => {
		const reading = sendEvent(createLoadedState(), {use: 'list-releases', report: {kind: 'started'}}).state;
		const first = press(reading, 'stop');
		expect(first.commands).toMatchObject([{kind: 'stop', owner: null}]);
		expect(press(first.state, 'stop').commands).toEqual([{kind: 'quit'}]);
	});

	it('quits on the second press even if another read has started, but not after another key', () => {
		const started = {use: 'list-releases', report: {kind: 'started'}} as const;
		const canceled = press(sendEvent(createLoadedState(), started).state, 'stop').state;
		const reading = sendEvent(canceled, started).state;
		expect(press(reading, 'stop').commands).toEqual([{kind: 'quit'}]);
		expect(press(press(reading, 'down').state, 'stop').commands).toMatchObject([{kind: 'stop'}]);
	});

	it('quits while a modal is open', () => {
		expect(press(press(createLoadedState(), 'filter').state, 'stop').commands).toEqual([{kind: 'quit'}]);
	});
});

describe('status message', () => {
	it('clears a notice after five seconds and an error on the next key', () => {
		const withNotice = press(createLoadedState(), 'back').state;
		expect(updateRoot(withNotice, {kind: 'passed', now: withNotice.now + 4999}).state.flash).not.toBeNull();
		expect(updateRoot(withNotice, {kind: 'passed', now: withNotice.now + 5000}).state.flash).toBeNull();
		const withError: RootState = {...withNotice, flash: {tone: 'wrong', text: 'It failed.', at: withNotice.now}};
		expect(updateRoot(withError, {kind: 'passed', now: withNotice.now + 60_000}).state.flash).not.toBeNull();
		expect(press(withError, 'down').state.flash).toBeNull();
	});
});

describe('files with a single release record', () => {
	it('open directly on the Record tab', () => {
		const {state} = sendEvent(createState({backend: 'folder'}), {
			use: 'list-releases',
			report: {kind: 'ended', result: ok(createReleaseList([createReleaseRow('api')]))},
		});
		expect(getTopScreen(state).state).toMatchObject({kind: 'release', tab: 'record'});
		expect(getScreenKinds(press(state, 'back').state)).toEqual(['releases']);
	});
});

describe('updateRoot', () => {
	it('does not mutate its input', () => {
		const freeze = <T>(value: T): T => {
			if (typeof value === 'object' && value !== null && !Object.isFrozen(value)) {
				Object.freeze(value);
				for (const part of Object.values(value)) {
					freeze(part);
				}
			}

			return value;
		};

		const verbs: readonly KeyCommand[] = [
			'down',
			'sort',
			'filter',
			'open',
			'help',
			'back',
			'palette',
			'back',
			'open',
			'tab-history',
			'machine',
			'back',
			'tab-record',
			'wrap',
			'back',
			'rollback',
			'back',
			'reload',
		];
		let state = freeze(createLoadedState());
		for (const verb of verbs) {
			state = freeze(press(state, verb).state);
		}

		expect(getScreenKinds(state)).toEqual(['releases']);
	});
});
