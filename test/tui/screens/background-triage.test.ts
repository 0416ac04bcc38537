import {expect, it} from 'vitest';
import {fail, ok} from '../../../source/shared/result.ts';
import {releasesScreen} from '../../../source/tui/screens/releases/model.ts';
import {initialReleases, type ReleasesState} from '../../../source/tui/screens/releases/state.ts';
import {updateReleases} from '../../../source/tui/screens/releases/update.ts';
import type {Diagnosis} from '../../../source/tui/state/diagnosis.ts';
import type {EffectEvent} from '../../../source/tui/state/effect.ts';
import type {ScreenContext} from '../../../source/tui/state/environment.ts';
import {createReleaseList, createReleaseRow} from '../root/rows.ts';
import {wording} from '../../support/wording.ts';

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

const drifted: Diagnosis = {
	state: 'findings',
	problem: 'drift',
	title: 'drift',
	impact: [],
	revisions: [],
	option: null,
	avoid: null,
	requests: 10,
	isProvisional: false,
};

const send = (state: ReleasesState, event: EffectEvent): ReleasesState =>
	updateReleases(state, {kind: 'effect', event}, context).state;

const listVisible = ({rows, position: {top}}: ReleasesState): string[] =>
	rows.slice(top, top + 17).map(({name}) => name);

it.each(['first', 'last'] as const)('triages the %s screen once, and its rows stay in place', verb => {
	const rows = Array.from({length: 200}, (_, index) => createReleaseRow(`web-${100 + index}`));
	let state = send(initialReleases, {
		use: 'list-releases',
		report: {kind: 'ended', result: ok(createReleaseList(rows))},
	});
	({state} = updateReleases(state, {kind: 'verb', verb}, context));
	state = send(state, {use: 'watch-health', report: {kind: 'ended', result: fail('forbidden', 'No pods.')}});
	const visible = listVisible(state);
	const triaged: string[] = [];
	while (state.triaging !== null && triaged.length < rows.length) {
		triaged.push(state.triaging.name);
		state = send(state, {use: 'summarize-release', report: {kind: 'ended', result: ok(drifted)}});
	}

	expect(triaged).toEqual(visible);
	expect(listVisible(state)).toEqual(visible);
});

it('counts ready pods as not triaged, and unreadable health as unknown', () => {
	const row = createReleaseRow('web');
	const rows = [
		{...row, health: {...row.health, isVerified: false}},
		{...row, name: 'api', health: {...row.health, status: 'unknown' as const}},
	];
	const {summary} = releasesScreen.select(
		{...initialReleases, sorted: rows, rows, order: {...initialReleases.order}},
		context,
	);
	expect(summary.map(({text}) => text)).toEqual([wording(), '1 unknown']);
});
