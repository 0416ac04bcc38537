/** Loopback proxies that record their requests. */
import http, {type IncomingMessage} from 'node:http';
import https from 'node:https';
import net, {type AddressInfo, type Socket} from 'node:net';

export type TestProxy = {
	readonly host: string;
	/** The requests received, such as `CONNECT 127.0.0.1:6443` or `GET http://…`. */
	readonly asked: readonly string[];
	readonly close: () => void;
};

const listen = async (
	server: net.Server,
	asked: readonly string[],
	sockets: ReadonlySet<Socket>,
): Promise<TestProxy> => {
	await new Promise<void>(resolve => {
		server.listen(0, '127.0.0.1', resolve);
	});
	return {
		host: `127.0.0.1:${(server.address() as AddressInfo).port}`,
		asked,
		close() {
			for (const socket of sockets) {
				socket.destroy();
			}

			server.close();
		},
	};
};

const pipeBothWays = (one: Socket, other: Socket): void => {
	for (const [from, to] of [
		[one, other],
		[other, one],
	] as const) {
		from.on('error', () => {
			to.destroy();
		});
		from.pipe(to);
	}
};

type ProxyOptions = {
	readonly refusal?: number | null;
	readonly credentials?: string | null;
	readonly silent?: boolean;
	readonly tls?: https.ServerOptions;
};

/** Starts an HTTP proxy. `refusal` is a status to reject CONNECT with; `credentials` requires basic auth. */
export const startHttpProxy = async ({
	refusal = null,
	credentials = null,
	silent = false,
	tls,
}: ProxyOptions = {}): Promise<TestProxy> => {
	const asked: string[] = [];
	const sockets = new Set<Socket>();
	const isAuthorized = ({headers}: IncomingMessage): boolean =>
		credentials === null ||
		headers['proxy-authorization'] === `Basic ${Buffer.from(credentials).toString('base64')}`;
	const server = tls === undefined ? http.createServer() : https.createServer(tls);
	server.on('request', (request: IncomingMessage, response: http.ServerResponse) => {
		asked.push(`${request.method} ${request.url}`);
		if (!isAuthorized(request)) {
			response.writeHead(407).end();
			return;
		}

		request.pipe(
			http.request(request.url!, {method: request.method, headers: request.headers}, upstream => {
				response.writeHead(upstream.statusCode!, upstream.headers);
				upstream.pipe(response);
			}),
		);
	});
	server.on('connection', (socket: Socket) => {
		sockets.add(socket);
	});
	server.on('connect', (request: IncomingMessage, client: Socket) => {
		asked.push(`CONNECT ${request.url}`);
		client.on('error', () => undefined);
		if (silent) {
			return;
		}

		const status = isAuthorized(request) ? refusal : 407;
		if (status !== null) {
			client.end(`HTTP/1.1 ${status} Refused\r\ncontent-length: 0\r\n\r\n`);
			return;
		}

		const [host, port] = request.url!.split(':');
		const target = net.connect(Number(port), host, () => {
			client.write('HTTP/1.1 200 Connection established\r\n\r\n');
			pipeBothWays(client, target);
		});
		sockets.add(target);
	});
	return listen(server, asked, sockets);
};

/** Starts an unauthenticated SOCKS5 proxy (RFC 1928) that resolves every host to the loopback address. */
export const startSocksProxy = async (): Promise<TestProxy> => {
	const asked: string[] = [];
	const sockets = new Set<Socket>();
	const server = net.createServer(client => {
		sockets.add(client);
		client.on('error', () => undefined);
		client.once('data', () => {
			client.write(Buffer.from([5, 0]));
			client.once('data', request => {
				const isName = request[3] === 3;
				const host = isName
					? request.subarray(5, 5 + request[4]!).toString()
					: [...request.subarray(4, 8)].join('.');
				const port = request.readUInt16BE(isName ? 5 + request[4]! : 8);
				asked.push(`${isName ? 'name' : 'address'} ${host}:${port}`);
				const target = net.connect(port, '127.0.0.1', () => {
					client.write(Buffer.from([5, 0, 0, 1, 127, 0, 0, 1, 0, 0]));
					pipeBothWays(client, target);
				});
				sockets.add(target);
			});
		});
	});
	return listen(server, asked, sockets);
};
