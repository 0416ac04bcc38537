import {describe, expect, it} from 'vitest';
import {decideReleaseState} from '../../../source/health/release-state.ts';
import type {RowWithHealth} from '../../../source/health/releases/rows.ts';
import type {ReleaseRow} from '../../../source/release/history/types.ts';
import {filterReleaseRows} from '../../../source/tui/screens/releases/filter.ts';
import {describeReleaseRow} from '../../../source/tui/screens/releases/row-status.ts';
import {sortReleaseRows} from '../../../source/tui/screens/releases/state.ts';
import {createReleaseRow} from '../root/rows.ts';
import {wording} from '../../support/wording.ts';

/** One hour after the rows were written. */
const clock = {now: Date.parse('2026-11-30T02:00:00Z'), nowIsFloor: false, staleAfter: 900};

const row = (changes: Partial<RowWithHealth>): RowWithHealth => ({...createReleaseRow('api'), ...changes});

describe('release list status', () => {
	it.each([
		[
			{status: 'deployed', description: 'Upgrade complete'},
			{kind: 'ready', glyph: null, what: wording()},
		],
		[
			{status: 'deployed', description: 'Rollback to 9'},
			{kind: 'ready', what: wording()},
		],
		[
			{status: 'failed', description: 'Upgrade "api" failed: timed out'},
			{kind: 'needs', glyph: 'broken', what: 'timed out'},
		],
		[
			{status: 'failed', lastGood: 12},
			{kind: 'needs', what: wording()},
		],
		[
			{status: 'failed', description: 'Upgrade "api" failed: pre-upgrade hooks failed: timed out'},
			{what: wording()},
		],
		[
			{status: 'pending-upgrade', lastGood: 12},
			{kind: 'needs', glyph: 'broken', what: wording('12')},
		],
		[
			{status: 'pending-upgrade', created: '2026-11-30T01:58:00Z'},
			{kind: 'running', glyph: 'progress', what: wording('13m', '0s')},
		],
		[{status: 'uninstalling'}, {kind: 'needs', glyph: 'broken', what: wording()}],
		[{status: 'uninstalled'}, {kind: 'gone', glyph: 'gone', what: wording()}],
		[{status: 'superseded'}, {kind: 'needs', glyph: 'attention', what: wording()}],
		[
			{status: 'deployed', errors: [{code: 'several-deployed', message: 'revisions 1 and 2 say deployed'}]},
			{kind: 'needs', glyph: 'attention', what: 'revisions 1 and 2 say deployed'},
		],
		[
			{status: 'DEPLOYED', errors: [{code: 'helm2', message: 'a record of Helm 2'}]},
			{kind: 'helm2', glyph: 'unreadable', status: 'deployed'},
		],
	] satisfies ReadonlyArray<readonly [Partial<ReleaseRow>, object]>)(
		'summarizes a release with %j',
		(changes, expected) => {
			expect(describeReleaseRow(row(changes), clock)).toMatchObject(expected);
			expect(decideReleaseState(row(changes), clock)).toBe(describeReleaseRow(row(changes), clock).kind);
		},
	);

	it.each([
		['deployed', 'unknown', null, {kind: 'unchecked', glyph: null}],
		['deployed', 'none', null, {kind: 'empty', glyph: null}],
		['deployed', 'progressing', 'rollout in progress', {kind: 'running', glyph: 'progress'}],
		['deployed', 'degraded', 'OOMKilled', {kind: 'needs', glyph: 'broken', what: 'OOMKilled'}],
		['pending-upgrade', 'degraded', 'OOMKilled', {what: 'stuck'}],
		['pending-upgrade', 'down', 'OOMKilled', {what: 'OOMKilled'}],
	] as const)('summarizes a %s release whose health is %s', (status, health, problem, expected) => {
		const release = row({status, health: {...row({}).health, status: health, problem}});
		expect(describeReleaseRow(release, clock)).toMatchObject(expected);
		expect(decideReleaseState(release, clock)).toBe(describeReleaseRow(release, clock).kind);
	});

	it('does not assume a pending release is stuck when its age is unknown', () => {
		const pending = row({status: 'pending-upgrade', created: '2026-11-30T01:58:00Z', lastGood: 3});
		expect(describeReleaseRow(pending, {...clock, nowIsFloor: true})).toMatchObject({
			glyph: 'attention',
			what: wording(),
		});
	});
});

describe('sorting and filtering releases', () => {
	const web = row({name: 'web', status: 'deployed', created: '2026-11-30T01:30:00Z'});
	const api = row({name: 'api', status: 'failed', created: '2026-11-30T01:10:00Z'});
	const old = row({name: 'old', status: 'deployed', updated: null, created: null});
	const names = (rows: readonly ReleaseRow[]): string[] => rows.map(({name}) => name);

	it('sorts by severity, update time or name', () => {
		expect(names(sortReleaseRows([web, old, api], 'worst first', clock))).toEqual(['api', 'old', 'web']);
		expect(names(sortReleaseRows([old, api, web], 'newest first', clock))).toEqual(['web', 'api', 'old']);
		expect(names(sortReleaseRows([web, old, api], 'by name', clock))).toEqual(['api', 'old', 'web']);
	});

	it('keeps the releases that match every filter term', () => {
		expect(names(filterReleaseRows([web, old, api], 'PAYMENTS fail'))).toEqual(['api']);
		expect(names(filterReleaseRows([web, old, api], '  '))).toEqual(['web', 'old', 'api']);
	});
});
