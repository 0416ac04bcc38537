/** The bundled entry point of the key press benchmark. */
import process from 'node:process';
import {Readable, Writable} from 'node:stream';
import {pathToFileURL} from 'node:url';
import type {StoredRecord} from '../../source/kubernetes/object-metadata.ts';
import {encodeRelease} from '../../source/release/record/encode.ts';
import {runTui} from '../../source/tui/run.tsx';
import {startWorker} from '../../source/tui/runtime/worker-thread.ts';
import type {TerminalSize} from '../../source/tui/state/environment.ts';
import {demoSession} from '../../test/support/ui/demo-session.ts';

const [releases = 0, columns = 0, rows = 0] = process.argv.slice(2).map(Number);
const frameBudgetMs = 16;

const pickReleaseStatus = (release: number): string =>
	release % 50 === 7 ? 'failed' : release % 100 === 13 ? 'pending-upgrade' : 'deployed';

const buildLatestRecord = (release: number): StoredRecord => {
	const [name, namespace, status, version] = [
		`release-${release}`,
		`team-${release % 40}`,
		pickReleaseStatus(release),
		1 + (release % 30),
	];
	const time = new Date(Date.UTC(2026, 9, 1) + release * 60_000).toISOString();
	const encoded = encodeRelease(
		JSON.stringify({
			name,
			info: {
				first_deployed: time,
				last_deployed: time,
				description:
					status === 'failed'
						? `Upgrade "${name}" failed: timed out waiting for the condition`
						: 'Upgrade complete',
				status,
			},
			chart: {
				metadata: {name: 'web', version: `1.4.${version}`, apiVersion: 'v2', appVersion: '1.27'},
				templates: [],
				values: {},
			},
			config: {},
			manifest: '',
			version,
			namespace,
		}),
	);
	return {
		object: {
			driver: 'secret',
			kind: 'Secret',
			namespace,
			name: `sh.helm.release.v1.${name}.v${version}`,
			uid: `uid-${release}`,
			resourceVersion: String(release),
			type: 'helm.sh/release.v1',
			labels: {owner: 'helm', name, status, version: String(version), modifiedAt: '1790000000'},
			annotations: {},
			createdAt: time.replace('.000Z', 'Z'),
			writers: [{manager: 'helm', operation: 'Update', subresource: null, time: null}],
			origin: null,
		},
		payload: encoded.ok ? Buffer.from(encoded.payload).toString('base64') : null,
		raw: '{}',
	};
};

type BenchmarkScreen = {
	readonly press: (key: string) => Promise<{readonly cpu: number; readonly wall: number}>;
	readonly close: () => Promise<void>;
	readonly shows: (text: string) => Promise<void>;
};

/** Uses thread CPU time because wall time depends on other processes. */
const readCpuMs = (): number => {
	const {user, system} = process.threadCpuUsage();
	return (user + system) / 1000;
};

const noop = (): void => {
	// The fake stdin has no underlying handle to control.
};

const yieldToEventLoop = async (): Promise<void> =>
	new Promise(resolve => {
		setImmediate(resolve);
	});

const openScreen = async (size: TerminalSize, records: readonly StoredRecord[]): Promise<BenchmarkScreen> => {
	const {session, clock} = await demoSession({}, scenario => ({
		...scenario,
		records: [...scenario.records, ...records],
	}));
	let written = '';
	let isLoaded = false;
	const drawn = {frames: 0};
	const stdout = Object.assign(
		new Writable({
			decodeStrings: false,
			write(data: string, _encoding, done) {
				written = isLoaded ? '' : written + data;
				drawn.frames++;
				done();
			},
		}),
		{isTTY: true, ...size},
	);
	const stdin = Object.assign(new Readable({read: noop}), {isTTY: true, setRawMode: noop, ref: noop, unref: noop});
	const environment = {LANG: 'en_US.UTF-8', TERM: 'xterm-256color'};
	const exited = runTui(
		session,
		{
			stdout: stdout as unknown as NodeJS.WriteStream,
			stdin: stdin as unknown as NodeJS.ReadStream,
			environment,
			maxFps: 1000,
		},
		startWorker(session, pathToFileURL('distribution/worker.js')),
		{release: null, contexts: undefined, error: null},
	);

	/** Waits until rendering has stopped. */
	const waitForIdle = async (): Promise<void> => {
		for (let idleChecks = 0, before = drawn.frames; idleChecks < 6; idleChecks++) {
			await yieldToEventLoop();
			await new Promise(resolve => {
				setTimeout(resolve, 1);
			});
			idleChecks = drawn.frames === before ? idleChecks : 0;
			before = drawn.frames;
		}
	};

	await waitForIdle();
	return {
		async press(key) {
			const [cpu, wall] = [readCpuMs(), performance.now()];
			const before = drawn.frames;
			stdin.push(key);
			while (drawn.frames === before) {
				await yieldToEventLoop();
			}

			const cost = {cpu: readCpuMs() - cpu, wall: performance.now() - wall};
			await waitForIdle();
			return cost;
		},
		async shows(text) {
			while (!written.includes(text)) {
				await clock.pass(0);
				await waitForIdle();
			}

			isLoaded = true;
		},
		async close() {
			while ((await Promise.race([exited, waitForIdle().then(() => false)])) === false) {
				stdin.push('\u{3}');
			}
		},
	};
};

const getPercentile = (sorted: readonly number[], fraction: number): number =>
	sorted[Math.min(Math.floor(sorted.length * fraction), sorted.length - 1)]!;

const printLatencies = (name: string, costs: ReadonlyArray<{readonly cpu: number; readonly wall: number}>): void => {
	const [cpu, wall] = (['cpu', 'wall'] as const).map(key =>
		costs.map(cost => cost[key]).toSorted((a, b) => a - b),
	) as [number[], number[]];
	const format = (times: readonly number[]): string =>
		[0.5, 0.99]
			.map(fraction => `p${fraction * 100} ${getPercentile(times, fraction).toFixed(1).padStart(5)}`)
			.join('  ');
	const verdict = getPercentile(wall, 0.99) < frameBudgetMs ? 'reached' : 'MISSED ';
	process.stdout.write(`  ${verdict}  ${name.padEnd(26)} wall ms ${format(wall)}    CPU ms ${format(cpu)}\n`);
};

const pressRepeatedly = async (
	screen: BenchmarkScreen,
	keys: string,
	times: number,
): Promise<ReadonlyArray<{readonly cpu: number; readonly wall: number}>> => {
	const costs: Array<{readonly cpu: number; readonly wall: number}> = [];
	for (let index = 0; index < times; index++) {
		costs.push(await screen.press(keys[index % keys.length]!));
	}

	return costs;
};

process.stdout.write(`key to frame with ${releases} releases; target: under ${frameBudgetMs} ms at p99\n`);
const fleet = Array.from({length: releases}, (_, index) => buildLatestRecord(index));
const screen = await openScreen({columns, rows}, fleet);
await screen.shows('● live');
const name = `${columns}×${rows}`;
// A key at the end of the list would draw no frame.
const pages = Math.ceil(releases / rows / 2);
// Warm up the JIT compiler.
await pressRepeatedly(screen, 'jk', 100);
printLatencies(`${name} down and up`, await pressRepeatedly(screen, 'jk', 200));
printLatencies(`${name} down, scrolling`, await pressRepeatedly(screen, 'j', Math.min(300, releases / 4)));
printLatencies(`${name} paging`, await pressRepeatedly(screen, '\u{4}'.repeat(pages) + '\u{15}'.repeat(pages), 200));
printLatencies(`${name} bottom and top`, await pressRepeatedly(screen, 'Gg', 100));
const filter = 'release-9 status:failed';
await screen.press('/');
printLatencies(`${name} typing a filter`, await pressRepeatedly(screen, filter + '\u{7F}'.repeat(filter.length), 200));
process.stdout.write(
	`  peak memory ${(process.resourceUsage().maxRSS / 1024).toFixed(0)} MiB, with the in-memory cluster\n`,
);
await screen.close();
