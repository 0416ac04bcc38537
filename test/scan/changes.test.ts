import {describe, expect, it} from 'vitest';
import {createRedactor} from '../../source/redact/redactor.ts';
import type {FleetChanges} from '../../source/report/changes.ts';
import {cli} from '../cli/command-line.ts';
import {at, buildStored, type RecordInput} from '../support/builders/record.ts';
import {buildSession} from '../support/builders/session.ts';
import {demoSession} from '../support/ui/demo-session.ts';

const fleet: readonly RecordInput[] = [
	{name: 'db', revision: 1, status: 'superseded', created: 0},
	{
		name: 'db',
		revision: 2,
		status: 'superseded',
		created: 100,
		chartVersion: '1.0.0',
		config: {size: 1, password: 'old-pin'},
	},
	{
		name: 'db',
		revision: 3,
		created: 7000,
		chartVersion: '2.0.0',
		config: {size: 2, password: 'new-pin'},
		manager: 'helm-controller',
	},
	{revision: 1, created: 0},
	{revision: 2, status: 'failed', created: 7100, written: 7400},
	{revision: 3, status: 'failed', created: 9000},
	{name: 'quiet', revision: 1, created: 0},
	{name: 'gone', revision: 1, status: 'uninstalled', created: 0, written: 9100},
	{name: 'broken', revision: 1, created: 9200, payload: 'AAAA'},
];

const createFleet = () => {
	const {session, seen} = buildSession(
		fleet.map(input => buildStored(input)),
		{now: 10_000},
	);
	return {seen, session: {...session, redactor: createRedactor(new Uint8Array(32))}};
};

const list = async (backend: Parameters<typeof cli>[1], ...flags: string[]) => {
	const {stdout} = await cli(['changes', '-o', 'json', ...flags], backend);
	return JSON.parse(stdout) as FleetChanges;
};

describe('changes', () => {
	it('lists the window newest first, and decodes only matches and their predecessors', async () => {
		const backend = createFleet();
		const {revisions} = await list(backend);
		expect(revisions).toMatchObject([
			{name: 'broken', outcome: 'unreadable'},
			{name: 'gone', outcome: 'uninstalled', time: at(9100)},
			{name: 'web', revision: 3, outcome: 'failed'},
			{name: 'web', revision: 2, outcome: 'failed'},
			{name: 'db', revision: 3, outcome: 'succeeded', writer: 'helm-controller', time: at(7000)},
		]);
		expect(backend.seen.reads.filter(name => /quiet|db\.v1/v.test(name))).toEqual([]);
	});

	it('prints chart and value changes without secrets', async () => {
		const {stdout} = await cli(['changes'], createFleet());
		expect(stdout).toMatch(/shop\/db +3 +deployed +helm-controller\n {2}chart 1\.0\.0 → 2\.0\.0, .*size 1 → 2/v);
		expect(stdout).not.toContain('-pin');
	});

	it('ends --around at the first failure, not at a retry', async () => {
		expect(await list(createFleet(), '--around', 'web')).toMatchObject({
			to: at(7400),
			anchor: 'revision 2 of shop/web failed',
			revisions: [{name: 'web', revision: 2}, {name: 'db'}],
		});
	});

	it('uses the pods when a deployed release broke', async () => {
		const {anchor} = await list(await demoSession({}, undefined, 'not-ready-helm4'), '--around', 'payments/api');
		expect(anchor).toMatchInlineSnapshot(`"payments/api was first seen to fail (failing pod created)"`);
	});

	it('lists the manual edits of the --around release, and only then', async () => {
		const backend = await demoSession({}, undefined, 'scaled-by-hand-helm4');
		const {events} = await list(backend, '--around', 'payments/api');
		expect(events).toContainEqual(expect.objectContaining({source: 'edit'}));
		expect(events).not.toContainEqual(expect.objectContaining({source: 'revision'}));
		expect(await list(backend)).toHaveProperty('events', []);
	});

	it.each([
		['--since=1s', 0],
		['--since=0', 2],
		['--since=soon', 2],
		['--around=nope', 4],
		['web', 2],
	])('%s exits %i', async (argument, code) => {
		expect(await cli(['changes', argument], createFleet())).toMatchObject({code});
	});
});
