/**
 * Starts the cluster processes requested on stdin. When stdin closes, stops them and any registered clients, so that
 * nothing is left behind even if the test process is killed. Runs detached, so that Ctrl-C reaches the tests first.
 */
import {spawn, type ChildProcess} from 'node:child_process';
import {openSync} from 'node:fs';
import {rm} from 'node:fs/promises';
import process from 'node:process';
import {createInterface} from 'node:readline';
import {listClientPids} from './clients.ts';

type StartRequest = {
	readonly name: string;
	readonly file: string;
	readonly arguments: readonly string[];
	readonly log: string;
};

const clusterFolder = process.argv[2]!;
const children: ChildProcess[] = [];

const isAlive = (child: ChildProcess): boolean => child.exitCode === null && child.signalCode === null;

/** Kills a Helm or kubectl process that outlived the tests. */
const killClient = (pid: number): void => {
	try {
		process.kill(pid, 'SIGKILL');
	} catch {
		// The process has already exited.
	}
};

const shutDown = async (): Promise<never> => {
	// Stop in reverse order: controllers, then the API server, then etcd.
	for (const child of children.toReversed()) {
		child.kill('SIGTERM');
	}

	const deadline = Date.now() + 2000;
	while (children.some(isAlive) && Date.now() < deadline) {
		await new Promise(resolve => {
			setTimeout(resolve, 20);
		});
	}

	for (const child of children) {
		child.kill('SIGKILL');
	}

	for (const client of await listClientPids(clusterFolder)) {
		killClient(client);
	}

	await rm(clusterFolder, {recursive: true, force: true, maxRetries: 3});
	// eslint-disable-next-line unicorn/no-process-exit -- this is a program of its own
	process.exit(0);
};

for (const signal of ['SIGTERM', 'SIGINT', 'SIGHUP'] as const) {
	process.on(signal, () => {
		void shutDown();
	});
}

// Writing fails once the test process has died, which must not abort the cleanup.
process.stdout.on('error', () => undefined);

const requests = createInterface({input: process.stdin});
requests.on('line', line => {
	const request = JSON.parse(line) as StartRequest | {readonly kill: string};
	if ('kill' in request) {
		children.findLast(({spawnfile}) => spawnfile === request.kill)?.kill('SIGKILL');
		return;
	}

	const {name, file, arguments: arguments_, log} = request;
	const output = openSync(log, 'w', 0o600);
	const child = spawn(file, arguments_, {cwd: clusterFolder, stdio: ['ignore', output, output]});
	children.push(child);
	child.on('exit', (code, signal) => {
		process.stdout.write(`${JSON.stringify({name, code, signal})}\n`);
	});
});
requests.on('close', () => {
	void shutDown();
});
