import {connect, createServer, type AddressInfo} from 'node:net';

export type CountingProxy = {
	readonly port: number;
	/** Returns the number of bytes that the server has sent since the last call. */
	readonly take: () => number;
	readonly close: () => void;
};

/** Starts a loopback TCP proxy that counts response bytes, including TLS overhead. */
export const startCountingProxy = async (serverPort: number): Promise<CountingProxy> => {
	let received = 0;
	const proxy = createServer({noDelay: true}, client => {
		const server = connect({port: serverPort, host: '127.0.0.1', noDelay: true});
		server.on('data', (chunk: Uint8Array) => {
			received += chunk.length;
		});
		client.pipe(server).pipe(client);
		for (const socket of [client, server]) {
			socket.on('error', () => {
				client.destroy();
				server.destroy();
			});
		}
	});
	await new Promise<void>(resolve => {
		proxy.listen(0, '127.0.0.1', resolve);
	});
	return {
		port: (proxy.address() as AddressInfo).port,
		take() {
			const bytes = received;
			received = 0;
			return bytes;
		},
		close() {
			proxy.close();
		},
	};
};
