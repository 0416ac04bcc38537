import {expect, it} from 'vitest';
import type {ReleaseState} from '../../../source/health/release-state.ts';
import {fail, ok} from '../../../source/shared/result.ts';
import {releasesScreen} from '../../../source/tui/screens/releases/model.ts';
import {initialReleases, type ReleasesState} from '../../../source/tui/screens/releases/state.ts';
import {updateReleases} from '../../../source/tui/screens/releases/update.ts';
import type {EffectEvent} from '../../../source/tui/state/effect.ts';
import type {ScreenContext} from '../../../source/tui/state/environment.ts';
import {createReleaseList, createReleaseRow} from '../root/rows.ts';

const context: ScreenContext = {
	backend: 'cluster',
	location: {context: 'prod-eu', server: null, namespace: 'payments', allNamespaces: true, mark: null, helmFlags: []},
	readOnly: false,
	staleAfter: 900,
	notes: new Map(),
	size: {columns: 80, rows: 24},
	height: 20,
	now: 0,
};

const send = (state: ReleasesState, event: EffectEvent): ReleasesState =>
	updateReleases(state, {kind: 'effect', event}, context).state;

const listVisible = ({rows, position: {top}}: ReleasesState): string[] =>
	rows.slice(top, top + 17).map(({name}) => name);

const working: ReleaseState = {name: 'working', problem: ''};

function openList(verb: 'first' | 'last'): ReleasesState {
	const rows = Array.from({length: 60}, (_, index) => createReleaseRow(`web-${100 + index}`));
	const listed = send(initialReleases, {
		use: 'list-releases',
		report: {kind: 'ended', result: ok(createReleaseList(rows))},
	});
	const {state} = updateReleases(listed, {kind: 'verb', verb}, context);
	return send(state, {use: 'watch-health', report: {kind: 'ended', result: fail('forbidden', 'No pods.')}});
}

/** Answers each request for a diagnosis, until the list stops asking. */
function triageAll(start: ReleasesState, diagnose: (name: string) => ReleaseState) {
	let state = start;
	const triaged: string[] = [];
	while (state.triaging !== null && triaged.length <= start.rows.length) {
		const name = state.triaging.key.split('/').at(-1)!;
		const diagnosis = {state: diagnose(name), requests: 10, isProvisional: false};
		triaged.push(name);
		state = send(state, {
			use: 'summarize-release',
			report: {kind: 'ended', result: ok({diagnosis, release: null})},
		});
	}

	return {state, triaged};
}

it.each(['first', 'last'] as const)('triages every release once, starting with the %s screen', verb => {
	const start = openList(verb);
	const visible = listVisible(start);
	const {state, triaged} = triageAll(start, () => working);
	expect(triaged.slice(0, visible.length)).toEqual(visible);
	expect(triaged.toSorted()).toEqual(start.rows.map(({name}) => name));
	expect(listVisible(state)).toEqual(visible);
});

it('moves a release that fails below the fold to the top, and counts those that remain', () => {
	const start = openList('first');
	expect(releasesScreen.select(start, context)).toMatchObject({summary: [], remaining: '60 to check'});
	const {state} = triageAll(start, name => (name === 'web-159' ? {name: 'down', problem: 'no endpoints'} : working));
	expect(listVisible(state)[0]).toBe('web-159');
	expect(releasesScreen.select(state, context)).toMatchObject({
		summary: [{text: '1 down'}, {text: '59 working'}],
		remaining: null,
	});
});

it('counts a release that could not be triaged as unknown', () => {
	const report = {kind: 'ended', result: fail('forbidden', 'Denied.')} as const;
	const state = send(openList('first'), {use: 'summarize-release', report});
	expect(releasesScreen.select(state, context)).toMatchObject({
		summary: [{text: '1 unknown'}],
		remaining: '59 to check',
	});
});
