import {expect, it, onTestFinished} from 'vitest';
import {startApiServer} from '../../support/contracts/api-server.ts';
import {connectToServer} from '../connect.ts';

it('opens a new connection after a watch goes silent', async () => {
	const {signal} = new AbortController();
	const server = await startApiServer({
		before: async ({path}) => (path === '/silent' ? Promise.withResolvers<null>().promise : null),
	});
	const connection = connectToServer(server.url);
	onTestFinished(server.close);
	const get = async () => connection.get('/api', 'application/json', signal, null);
	await Promise.all([get(), get(), get()]);
	const opened = server.connections();

	const watch = await connection.get('/silent', 'application/json', signal, {
		onHeaders: expect.unreachable,
		onText: expect.unreachable,
		watchIdleMs: 1,
	});
	expect(watch).toMatchObject({problem: {code: 'timed-out'}});
	await get();
	expect(server.connections()).toBe(opened + 1);
});
