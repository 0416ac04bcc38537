import {describe, expect, it} from 'vitest';
import type {LogGroup} from '../../../source/triage/types.ts';
import {workload} from '../../support/builders/manifests.ts';
import {at} from '../../support/builders/record.ts';
import {apiService, client, crash, now, observe, repeat, serve, timeout, toTime} from './scene.ts';

const request = (status: number): string =>
	`10.0.0.1 - - [30/Nov/2026:02:00:00 +0000] "GET /items HTTP/1.1" ${status} 12`;

async function groupLines(lines: readonly string[], live = serve(workload())): Promise<readonly LogGroup[]> {
	const {evidence} = await observe({live, logs: {'web-0': lines.toSorted()}});
	return evidence.log;
}

it('groups lines that differ only in numbers, with their count and times', async () => {
	expect(await groupLines([`${at(9990)} ERROR order 17 failed`, `${at(9995)} ERROR order 18 failed`])).toMatchObject([
		{message: 'order 18 failed', count: 2, firstTime: toTime(9990), lastTime: toTime(9995)},
	]);
});

it('orders errors, warnings, access lines and the rest, and drops none', async () => {
	const lines = ['INFO cache warmed', request(500), 'WARN pool is nearly full', 'ERROR cannot save'];
	const groups = await groupLines(lines.flatMap(line => repeat(line, 9900)));
	expect(groups.map(({level, isProminent}) => [level, isProminent])).toEqual([
		['error', true],
		['warning', true],
		['access', true],
		['info', false],
	]);
});

it('puts a new error before one that was always there', async () => {
	const groups = await groupLines([...repeat('ERROR no license', 9700), ...repeat('ERROR cannot save', 9900)]);
	expect(groups.map(({message, status}) => [message, status])).toEqual([
		['cannot save', 'new'],
		['no license', 'current'],
	]);
});

it('puts the deepest workload of the path first', async () => {
	const {evidence} = await observe({
		live: [...serve(client), apiService(), ...serve(workload({name: 'api'}))],
		logs: {'web-0': repeat(timeout, 9900), 'api-0': repeat('ERROR disk is full', 9900)},
	});
	expect(evidence.log.map(({resource}) => resource.name)).toEqual(['api', 'web']);
	expect(evidence.failing[0]?.path.map(({name}) => name)).toEqual(['web', 'api']);
});

it('puts the line that explains a crash first', async () => {
	const lines = [`${at(9980)} ERROR no license, continuing`, `${at(9981)} FATAL cannot open the database`];
	const [first] = await groupLines(lines, [...crash(workload())]);
	expect(first).toMatchObject({message: 'cannot open the database', status: 'last-before-exit'});
});

it('notices recurring work that has stopped', async () => {
	expect(await groupLines(repeat('INFO processed a batch', 9000, 9500))).toMatchObject([{status: 'stopped'}]);
});

it('keeps the error behind failed requests in view after clients have given up', async () => {
	const groups = await groupLines([...repeat('ERROR cannot save', 9700, 9800), ...repeat(request(500), 9700, 9800)]);
	expect(groups[0]).toMatchObject({level: 'error', status: 'past', isProminent: true});
});

it.each([
	['are past in a container that is older than it', 2000, 'past', []],
	['are current in a container that it started', now - 20, 'current', ['errors']],
])('errors that ended while the latest revision was deployed %s', async (_title, started, status, failures) => {
	const {evidence} = await observe({
		revisions: [{}, {created: now - 20}],
		live: serve(workload(), {started}),
		logs: {'web-0': [19, 18, 17].map(age => `${at(now - age)} ${request(500)}`)},
	});
	expect(evidence.log).toMatchObject([{status}]);
	expect(evidence.failing.map(({type}) => type)).toEqual(failures);
});

describe('a server that rejects every request', () => {
	const upgraded = {revisions: [{}, {created: 9790}], live: serve(workload(), {started: 9795})};
	const rejections = repeat(request(403), 9800);

	it('fails after a change', async () => {
		const {observed} = await observe({...upgraded, logs: {'web-0': rejections}});
		expect(observed.status).toBe('failing');
	});

	it.each([
		['nothing has changed', {revisions: [{created: 2000}], live: serve(workload()), logs: {'web-0': rejections}}],
		[
			'some requests succeed',
			{...upgraded, logs: {'web-0': [...rejections, ...repeat(request(200), 9802)].toSorted()}},
		],
		[
			'the client is a monitor',
			{...upgraded, logs: {'web-0': repeat(`${request(403)} "-" "Blackbox Exporter"`, 9800)}},
		],
	])('does not fail if %s', async (_title, situation) => {
		const {observed} = await observe(situation);
		expect(observed.status).not.toBe('failing');
	});
});

it('calls errors past once the server is ready again and the client works', async () => {
	const conditions = [{type: 'Ready', status: 'True', lastTransitionTime: at(9970)}];
	const {evidence} = await observe({
		live: serve(client),
		outside: [apiService(), ...serve(workload({name: 'api'}), {status: {conditions}})],
		logs: {
			'web-0': [...repeat('INFO done', 9800, 9895), ...repeat(timeout, 9900, 9970), ...repeat('INFO done', 9975)],
		},
	});
	expect(evidence.log.filter(({level}) => level === 'error')).toMatchObject([{status: 'past'}]);
});

it.each([
	['has always rejected', 401, 0],
	['used to accept', 200, 1],
])(
	'judges rejected requests that a server %s alike in the evidence and the findings',
	async (_title, status, count) => {
		const lines = [...repeat(request(status), 9700, 9795), ...repeat(request(401), 9800)];
		const {evidence, findings} = await observe({live: serve(workload()), revisions: [{}], logs: {'web-0': lines}});
		expect([evidence.failing.length, findings.length]).toEqual([count, count]);
	},
);

it.each([
	[200, 413, ['degraded']],
	[413, 413, []],
	[200, 404, []],
])('gives one path that went from HTTP %i to %i the impacts %j', async (before, after, impacts) => {
	const upload = (status: number): string => request(status).replace('/items', '/upload');
	const lines = [
		...repeat(request(200), 9800),
		...repeat(upload(before), 9801, 9896),
		...repeat(upload(after), 9901),
	];
	const {findings} = await observe({live: serve(workload()), logs: {'web-0': lines.toSorted()}});
	expect(findings.filter(({row}) => row === 'log-errors').map(({impact}) => impact.level)).toEqual(impacts);
});
