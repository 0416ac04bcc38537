import {once} from 'node:events';
import {createServer, type ServerResponse} from 'node:http';
import type {AddressInfo} from 'node:net';
import {expect, it, onTestFinished} from 'vitest';
import {createListWatcher} from '../../source/kubernetes/watch.ts';
import {getRecordResource} from '../../source/release/storage/reader.ts';
import {runReflector} from '../../source/session/reflector.ts';
import {ok} from '../../source/shared/result.ts';
import {connectToServer} from '../kubernetes/connect.ts';
import {wording} from '../support/wording.ts';

type Reply = (response: ServerResponse) => unknown;

const event = (type: string, resourceVersion: string): string =>
	`${JSON.stringify({type, object: {metadata: {resourceVersion}}})}\n`;
const reply =
	(status: number, body = ''): Reply =>
	response =>
		response.writeHead(status).end(body);

/** Answers watch requests in order, and returns everything that happened until the replies ran out. */
async function reflect(...replies: Reply[]): Promise<string[]> {
	const log: string[] = [];
	const controller = new AbortController();
	const server = createServer((request, response) => {
		log.push(`watch from ${new URLSearchParams(request.url).get('resourceVersion')}`);
		if (replies.length === 0) {
			controller.abort();
		}

		replies.shift()?.(response);
	}).listen(0, '127.0.0.1');
	await once(server, 'listening');
	const connection = connectToServer(`http://127.0.0.1:${(server.address() as AddressInfo).port}`);
	onTestFinished(() => {
		connection.close();
		server.close();
	});
	let now = 0;
	let lists = 0;
	const clock = {
		now: () => now,
		async sleep(milliseconds: number) {
			now += milliseconds;
			if (!controller.signal.aborted) {
				log.push(`wait ${milliseconds}`);
			}
		},
	};
	await runReflector(
		{clock, backend: 'cluster', watcher: createListWatcher(connection)},
		{
			async list() {
				log.push('list');
				lists++;
				return ok({
					query: {...getRecordResource('Secret', null), labelSelector: ''},
					resourceVersion: `${lists}00`,
				});
			},
			onEvent(_, isDeleted) {
				log.push(isDeleted ? 'deleted' : 'changed');
			},
			onStatus(status) {
				log.push(status.kind === 'offline' ? `offline since ${status.since}` : status.kind);
			},
		},
		controller.signal,
	);
	return log;
}

it('resumes from the last bookmark without listing again', async () => {
	const log = await reflect(reply(200, event('ADDED', '101') + event('DELETED', '102') + event('BOOKMARK', '150')));
	expect(log).toEqual(['list', 'watch from 100', 'live', 'changed', 'deleted', 'wait 500', 'watch from 150']);
});

it('resumes from the last complete event after a broken connection', async () => {
	const log = await reflect(response =>
		response.write(`${event('ADDED', '101')}{"type":"MOD`, () => {
			response.socket!.end();
		}),
	);
	expect(log.slice(2)).toEqual(['live', 'changed', wording(), 'wait 500', 'watch from 101']);
});

it.each([
	['status', reply(410)],
	['event', reply(200, '{"type":"ERROR","object":{"code":410}}\n')],
])('lists again after a 410 %s', async (_, gone) => {
	const log = await reflect(gone);
	expect(log.slice(-2)).toEqual(['list', 'watch from 200']);
});

it('backs off, keeps the time of the first failure, and recovers', async () => {
	const log = await reflect(...Array.from({length: 6}, () => reply(503)), reply(200, event('ADDED', '101')));
	expect(log.filter(line => line.startsWith('wait'))).toEqual(
		[500, 1000, 2000, 4000, 8000, 8000, 500].map(delay => `wait ${delay}`),
	);
	expect([...new Set(log.filter(line => /offline|live/v.test(line)))]).toEqual([wording(), 'live']);
});

it.each([
	['is forbidden', reply(403)],
	['is answered with a list', reply(200, '{"items":[]}')],
])('polls if the watch %s, and tries it again after a minute', async (_, answer) => {
	const log = await reflect(answer);
	expect(log.join(', ')).toMatch(/polling, (?:wait 5000, list, ){12}watch from 1300$/v);
});
