import {describe, expect, it} from 'vitest';
import {defaultConfig} from '../../../source/config/types.ts';
import {createRedactor} from '../../../source/redact/redactor.ts';
import {ok} from '../../../source/shared/result.ts';
import {gatherFacts} from '../../../source/triage/pipeline.ts';
import {triage} from '../../../source/triage/evaluate.ts';
import type {TableRow} from '../../../source/tui/state/table.ts';
import {selectHistory} from '../../../source/tui/screens/release/history/model.ts';
import {selectRelease} from '../../../source/tui/screens/release/model.ts';
import {createReleaseState, getSelectedRevision, type ReleaseState} from '../../../source/tui/screens/release/state.ts';
import {updateRelease} from '../../../source/tui/screens/release/update.ts';
import type {ScreenContext} from '../../../source/tui/state/environment.ts';
import {drawStateDiagram, inferReleaseTransitions} from '../../../source/tui/state/state-machine.ts';
import {buildTestHistory, firstDeployedMs, type RevisionSpec} from '../../actions/plan/release.ts';

const screenContext: ScreenContext = {
	backend: 'cluster',
	location: {context: 'kind', server: null, namespace: 'shop', allNamespaces: true, mark: null, helmFlags: []},
	readOnly: false,
	staleAfter: 900,
	notes: new Map(),
	size: {columns: 80, rows: 24},
	height: 19,
	now: 5000,
};

/** Returns the state of a release loaded one hour after its first revision. */
const opened = async (...revisions: readonly RevisionSpec[]): Promise<ReleaseState> => {
	const history = buildTestHistory(...revisions);
	const loaded = {history, serverTime: firstDeployedMs + 3_600_000, serverTimeIsFloor: false};
	const facts = await gatherFacts(
		{
			helm: null,
			backend: 'cluster',
			location: screenContext.location,
			connectionFlags: [],
			staleAfter: 900,
			clientDead: null,
			config: defaultConfig,
			redactor: createRedactor(new Uint8Array(32)),
		},
		loaded,
		new AbortController().signal,
	);
	const state = createReleaseState({namespace: 'shop', name: 'web'}, null, 'history');
	return updateRelease(
		state,
		{
			kind: 'effect',
			event: {use: 'triage-release', report: {kind: 'ended', result: ok({...loaded, triage: triage(facts)})}},
		},
		screenContext,
	).state;
};

const rolledBack = [
	{revision: 4, status: 'superseded', at: 0},
	{revision: 7, status: 'superseded', at: 60},
	{revision: 8, status: 'pending-upgrade', at: 120},
	{revision: 9, status: 'deployed', description: 'Rollback to 7', at: 180},
] satisfies readonly RevisionSpec[];

const formatRow = ({note, cells}: TableRow): string =>
	note ??
	[0, 1, 2, 8]
		.map(index => cells[index]!.text)
		.filter(Boolean)
		.join(' | ');

describe('History tab', () => {
	it('marks rollbacks, missing revisions and abandoned pending revisions', async () => {
		const rows = selectHistory(await opened(...rolledBack), screenContext)!.table.rows.map(row => formatRow(row));
		expect(rows).toEqual([
			'9 | deployed | live resources not read | Rollback to 7',
			'8 | pending-upgrade | stuck until revision 9',
			'7 | superseded | Upgrade complete',
			'⋮ revisions 5 to 6: pruned or deleted',
			'4 | superseded | Upgrade complete',
			'⋮ revisions 1 to 3: pruned or deleted',
		]);
	});

	it("uses server time for ages and shows the selected revision's full description", async () => {
		const history = selectHistory(
			await opened({
				revision: 1,
				status: 'failed',
				description: 'Release "web" failed: 1 error occurred:\n\t* job x failed',
			}),
			screenContext,
		)!;
		expect(history.table.rows[0]!.cells.map(({text}) => text)).toEqual(
			expect.arrayContaining(['59m', '1 error occurred:\n\t* job x failed']),
		);
		expect(history.detail).toMatch(/^Revision 1 \(.+\): Release "web" failed: 1 error occurred/v);
	});

	it('renders only the rows near the cursor', async () => {
		const many = await opened(
			...Array.from({length: 200}, (_, index) => ({
				revision: index + 1,
				status: index === 199 ? 'deployed' : 'superseded',
				at: index,
			})),
		);
		const far = updateRelease(many, {kind: 'verb', verb: 'last'}, screenContext).state;
		const history = selectHistory(far, screenContext)!;
		expect(history.table.rows.length).toBeLessThan(50);
		expect(history.table.rows.find(({selected}) => selected)?.cells[0]?.text).toBe('1');
	});

	it('draws the path of the selected revision and the ways out with their keys', async () => {
		const state = await opened(...rolledBack);
		const {machine} = selectHistory({...state, history: {cursor: 2, top: 0}}, screenContext)!;
		expect(
			machine.map(row =>
				row
					.map(({text}) => text)
					.join('')
					.trim(),
			),
		).toEqual([
			expect.stringMatching(/^upgrade ─▸ pending-upgrade ─.*▸ deployed ─▸ \[superseded\]$/v),
			'├─ R roll back ─▸ revision 10, as 7',
			'├─ V upgrade ───▸ revision 10',
			'└─ D uninstall ─▸ removed',
		]);
	});
});

describe('state diagram', () => {
	it("highlights the current status and lists each revision's transitions", () => {
		const transitions = inferReleaseTransitions(buildTestHistory(...rolledBack));
		expect(transitions.present).toBe('deployed');
		expect(transitions.paths.map(({revision, steps}) => `${revision}: ${steps.join(' ')}`)).toEqual([
			'9: rollback pending-rollback deployed',
			'8: upgrade pending-upgrade',
			'7: upgrade pending-upgrade deployed superseded',
			'4: upgrade pending-upgrade deployed superseded',
		]);
		const drawn = drawStateDiagram(transitions).flat();
		expect(drawn.find(({text}) => text === '[deployed]')?.tone).toBe('accent');
		expect(drawn.find(({text}) => text === ' superseded ')?.tone).toBe('strong');
		expect(drawn.find(({text}) => text === ' uninstalled ')?.tone).toBe('quiet');
	});

	it('aligns its connectors and fits 80 columns', () => {
		const lines = drawStateDiagram({present: null, paths: []}).map(row => row.map(({text}) => text).join(''));
		const corner = lines[0]!.indexOf('┐');
		expect([lines[1]!.indexOf('┼'), lines[2]!.indexOf('┤'), lines[3]!.indexOf('└')]).toEqual([
			corner,
			corner,
			corner,
		]);
		expect(lines[2]!.indexOf('▴')).toBe(lines[3]!.indexOf('┘'));
		expect(
			lines[1]!
				.slice(lines[2]!.indexOf('▴') - 5)
				.trimStart()
				.startsWith('superseded'),
		).toBe(true);
		expect(Math.max(...lines.map(({length}) => length))).toBeLessThanOrEqual(78);
	});

	it('marks a corrupt record as unreadable', () => {
		expect(
			inferReleaseTransitions(buildTestHistory({revision: 2, status: 'deployed', broken: 'bm90IGEgcmVjb3Jk'}))
				.paths[0]?.steps,
		).toEqual(['unreadable']);
	});
});

describe('release tabs', () => {
	it('show a loading message until the records arrive', () => {
		expect(
			selectRelease(createReleaseState({namespace: 'shop', name: 'web'}, null, 'record'), screenContext),
		).toMatchObject({kind: 'said', title: 'Loading release web …'});
	});

	it('show the revision selected in History', async () => {
		const state = await opened(...rolledBack);
		const down = updateRelease(state, {kind: 'verb', verb: 'down'}, screenContext).state;
		const record = updateRelease(down, {kind: 'verb', verb: 'tab-record'}, screenContext).state;
		expect(record.record.request?.revision.revision).toBe(8);
	});

	it("never show one revision's content under another's title", async () => {
		const state = await opened(...rolledBack);
		const values = updateRelease(state, {kind: 'verb', verb: 'tab-record'}, screenContext);
		expect(values.effects).toMatchObject([{use: 'read-part', input: {part: 'values', revision: {revision: 9}}}]);
		const read = updateRelease(
			values.state,
			{
				kind: 'effect',
				event: {
					use: 'read-part',
					report: {kind: 'ended', result: ok({text: 'of: nine', tones: null, isRevealed: false})},
				},
			},
			screenContext,
		).state;
		expect(selectRelease(read, screenContext)).toMatchObject({
			body: {title: 'Values of revision 9 (latest): user-supplied', pane: {lines: ['of: nine']}},
		});
		const older = updateRelease(read, {kind: 'verb', verb: 'previous'}, screenContext);
		expect(older.effects).toHaveLength(1);
		expect(selectRelease(older.state, screenContext)).toMatchObject({body: {kind: 'said', title: 'Loading …'}});
	});
});

it('selects the revision named on the command line once the history has loaded', async () => {
	const {
		opened: {value},
		release,
	} = await opened(...rolledBack);
	const initial = {...createReleaseState(release, null, 'history'), requestedRevision: 7};
	const {state} = updateRelease(
		initial,
		{kind: 'effect', event: {use: 'triage-release', report: {kind: 'ended', result: ok(value!)}}},
		screenContext,
	);
	expect(getSelectedRevision(state)?.revision).toBe(7);
	expect(state.requestedRevision).toBeNull();
});
