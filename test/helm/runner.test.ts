/** Tests the Helm runner against small shell scripts that stand in for the binary. */
import {spawn} from 'node:child_process';
import {
	chmodSync,
	existsSync,
	mkdirSync,
	mkdtempSync,
	readdirSync,
	readFileSync,
	rmSync,
	statSync,
	writeFileSync,
} from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import process from 'node:process';
import {afterEach, beforeEach, describe, expect, it, vi} from 'vitest';
import {isSupportedHelmVersion, locateHelm, parseHelmVersion} from '../../source/helm/binary.ts';
import {createHelmRunner, type HelmRunnerOptions} from '../../source/helm/runner.ts';
import type {HelmExit} from '../../source/helm/types.ts';
import type {Result} from '../../source/shared/result.ts';
import {getFileMode} from '../support/file-mode.ts';
import {wording} from '../support/wording.ts';

let folder = '';
const neverAborted = new AbortController().signal;

beforeEach(() => {
	const prefix = path.join(os.tmpdir(), 'helm-runner-');
	folder = mkdtempSync(prefix);
});

afterEach(() => {
	rmSync(folder, {recursive: true, force: true});
});

const writeScript = (text: string, name = 'helm'): string => {
	const file = path.join(folder, name);
	mkdirSync(path.dirname(file), {recursive: true});
	writeFileSync(file, `#!/bin/sh\n${text}\n`);
	chmodSync(file, 0o755);
	return file;
};

const defaultOptions = (): HelmRunnerOptions => ({
	helm: null,
	environment: {PATH: `${folder}:${process.env['PATH'] ?? ''}`},
	helmEnvironment: {PATH: process.env['PATH'] ?? '', HELM_DRIVER: 'secret'},
	kubeconfig: async () => ({ok: true, value: {text: 'kind: Config'}}),
	outputFolder: path.join(folder, 'state', 'runs'),
	redact: text => text.replaceAll('hunter2secret', '⟨#3fa9⟩'),
});

const outputs = (): string[] =>
	readdirSync(defaultOptions().outputFolder).filter(name => !name.endsWith('.kubeconfig'));
const kubeconfigs = (): string[] =>
	readdirSync(defaultOptions().outputFolder).filter(name => name.endsWith('.kubeconfig'));

type RunOptions = {
	readonly options?: HelmRunnerOptions;
	readonly arguments_?: readonly string[];
	readonly signal?: AbortSignal;
	/** Called with each line as it comes. */
	readonly seen?: (line: string) => void;
};

const run = async ({
	options = defaultOptions(),
	arguments_ = [],
	signal = neverAborted,
	seen,
}: RunOptions = {}): Promise<{lines: string[]; result: Result<HelmExit>}> => {
	const lines: string[] = [];
	const steps = createHelmRunner(options).run(arguments_, signal);
	for (;;) {
		const step = await steps.next();
		if (step.done) {
			return {lines, result: step.value};
		}

		lines.push(step.value);
		seen?.(step.value);
	}
};

const find = async (
	options: HelmRunnerOptions = defaultOptions(),
	signal: AbortSignal = neverAborted,
): Promise<unknown> => createHelmRunner(options).find(signal);

const unwrapExit = (result: Result<HelmExit>): HelmExit => {
	expect(result.ok).toBe(true);
	return (result as {value: HelmExit}).value;
};

const waitUntil = async (condition: () => boolean): Promise<void> =>
	vi.waitFor(
		() => {
			expect(condition()).toBe(true);
		},
		{timeout: 10_000, interval: 10},
	);

const hasExited = (pid: number): boolean => {
	try {
		process.kill(pid, 0);
		// An orphaned process stays a zombie until its new parent reaps it.
		return /^State:\s+Z/mv.test(readFileSync(`/proc/${pid}/status`, 'utf8'));
	} catch {
		return true;
	}
};

describe('finding Helm', () => {
	it('finds helm in PATH', async () => {
		writeScript('printf v3.22.0+g1a2b3c4');
		expect(await find()).toEqual({
			ok: true,
			value: {path: 'helm', version: 'v3.22.0+g1a2b3c4', major: 3, minor: 22, supported: true},
		});
	});

	it('prefers the path or name given by --helm', async () => {
		writeScript('printf v3.22.0');
		const file = writeScript('printf v4.3.1', 'other/helm');
		writeScript('printf v4.0.5', 'helm4');
		expect(await find({...defaultOptions(), helm: file})).toMatchObject({
			value: {path: file, version: 'v4.3.1', supported: true},
		});
		expect(await find({...defaultOptions(), helm: 'helm4'})).toMatchObject({
			value: {path: 'helm4', supported: true},
		});
	});

	it('does not fall back to PATH when --helm is invalid', async () => {
		writeScript('printf v3.22.0');
		expect(await find({...defaultOptions(), helm: path.join(folder, 'none')})).toMatchObject({
			ok: false,
			problem: {code: 'helm-missing'},
		});
		expect(await find({...defaultOptions(), helm: folder})).toMatchObject({
			ok: false,
			problem: {code: 'helm-missing'},
		});
	});

	it('uses HELM_BIN and falls back to PATH when it does not exist', async () => {
		writeScript('printf v3.22.0');
		const file = writeScript('printf v4.3.1', 'other/helm');
		const versionWith = async (bin: string): Promise<unknown> =>
			find({...defaultOptions(), environment: {...defaultOptions().environment, HELM_BIN: bin}});
		const relative = path.relative(process.cwd(), file);
		expect(await versionWith(relative)).toMatchObject({value: {path: file, version: 'v4.3.1'}});
		expect(await versionWith('helm')).toMatchObject({value: {version: 'v3.22.0'}});
		expect(await versionWith('/gone/helm')).toMatchObject({value: {version: 'v3.22.0'}});
	});

	it('reports a missing Helm binary', async () => {
		const result = await find({...defaultOptions(), environment: {PATH: folder}});
		expect(result).toMatchObject({ok: false, problem: {code: 'helm-missing', message: wording()}});
	});

	it('checks the version without HELM_DRIVER, plugins or inherited environment variables', async () => {
		writeScript(
			String.raw`! env | grep -q "^HELM_DRIVER=\|^VITEST=" && [ "$HELM_NO_PLUGINS" = 1 ] && [ "$*" = "version --template {{.Version}}" ] && printf v4.3.1`,
		);
		expect(await find()).toMatchObject({ok: true});
	});

	it.each([
		['echo nonsense', wording()],
		['exit 3', wording()],
		['printf "Error: v3"; exit 1', wording()],
	])('rejects a binary whose version command runs %j', async (text, words) => {
		writeScript(text);
		const result = await find();
		expect(result).toMatchObject({ok: false, problem: {code: 'helm-unsupported'}});
		expect((result as {problem: {message: string}}).problem.message).toEqual(words);
	});

	it('caches the version check', async () => {
		writeScript(`echo >> ${folder}/asked; printf v3.22.0`);
		const runner = createHelmRunner(defaultOptions());
		const first = await runner.find(neverAborted);
		expect(await runner.find(neverAborted)).toBe(first);
		expect(readFileSync(path.join(folder, 'asked'), 'utf8')).toBe('\n');
	});

	it('cancels the version check when interrupted', async () => {
		writeScript('echo > $0.started; exec sleep 600');
		const controller = new AbortController();
		const pendingLookup = find(defaultOptions(), controller.signal);
		await waitUntil(() => readdirSync(folder).includes('helm.started'));
		controller.abort();
		expect(await pendingLookup).toMatchObject({ok: false, problem: {code: 'interrupted'}});
	});
});

describe('Helm versions', () => {
	it('parses every version format that Helm prints', () => {
		expect(
			[
				'v4.2.4',
				'v4.2+unreleased',
				'version.BuildInfo{Version:"v3.17.3", GitCommit:"e4da4", GoVersion:"go1.26.8"}',
				'v10.0.0',
			].map(text => parseHelmVersion(text)),
		).toEqual([
			{version: 'v4.2.4', major: 4, minor: 2},
			{version: 'v4.2+unreleased', major: 4, minor: 2},
			{version: 'v3.17.3', major: 3, minor: 17},
			{version: 'v10.0.0', major: 10, minor: 0},
		]);
		expect(['', 'vast', 'v4', '3.22.0'].map(text => parseHelmVersion(text))).toEqual([null, null, null, null]);
	});

	it('supports Helm 3.14 or later and Helm 4', () => {
		expect(
			['v3.13.3', 'v3.14.0', 'v4.0.0', 'v4.1.0', 'v2.17.0', 'v5.0.0'].map(text =>
				isSupportedHelmVersion(parseHelmVersion(text)!),
			),
		).toEqual([false, true, true, true, false, false]);
	});
});

describe('running Helm', () => {
	it('streams stdout and stderr line by line and returns the exit code', async () => {
		writeScript(String.raw`echo one; echo two >&2; printf "three\r\nlast without end"; exit 7`);
		const {lines, result} = await run({arguments_: ['rollback', 'web', '3']});
		expect(lines).toEqual(['one', 'two', 'three', 'last without end']);
		expect(unwrapExit(result)).toMatchObject({
			exitCode: 7,
			signal: null,
			output: 'one\ntwo\nthree\nlast without end\n',
		});
	});

	it('passes arguments verbatim and only the configured environment', async () => {
		writeScript(
			String.raw`for word in "$@"; do echo "<$word>"; done; echo "$HELM_DRIVER"; env | grep "^VITEST=\|^HOME="`,
		);
		const {lines} = await run({arguments_: ['rollback', '--namespace=a b', '$(id)']});
		expect(lines).toEqual([
			'<rollback>',
			'<--namespace=a b>',
			'<$(id)>',
			expect.stringMatching(/^<--kubeconfig=/v),
			'secret',
		]);
	});

	it('gives Helm no standard input', async () => {
		writeScript('read word || echo "no input"');
		const {lines} = await run();
		expect(lines).toEqual(['no input']);
	});

	it('stores output with mode 0600 and redacts it after Helm exits', async () => {
		writeScript(`echo "password hunter2secret"; while [ ! -e ${folder}/go ]; do sleep 0.01; done`);
		const options = defaultOptions();
		const {lines, result} = await run({
			options,
			seen() {
				const [raw] = outputs();
				expect(raw).toMatch(/\.raw$/v);
				expect(getFileMode(path.join(options.outputFolder, raw!))).toBe('600');
				expect(getFileMode(options.outputFolder)).toBe('700');
				writeFileSync(path.join(folder, 'go'), '');
			},
		});
		const {outputFile} = unwrapExit(result);
		expect(lines).toEqual(['password hunter2secret']);
		expect(readdirSync(options.outputFolder)).toEqual([path.basename(outputFile!)]);
		expect(readFileSync(outputFile!, 'utf8')).toBe('password ⟨#3fa9⟩\n');
		expect(getFileMode(outputFile!)).toBe('600');
	});

	it('limits buffered output and splits very long lines', async () => {
		writeScript(
			String.raw`i=0; while [ $i -lt 20 ]; do head -c 200000 /dev/zero | tr "\0" x; i=$((i+1)); done; echo; yes hunter2secret | head -n 200000`,
		);
		const {lines, result} = await run();
		expect(lines.filter(line => line.length > 64 * 1024)).toHaveLength(0);
		expect(lines.filter(line => line === 'hunter2secret')).toHaveLength(200_000);
		expect(lines.filter(line => line.startsWith('x')).join('')).toHaveLength(4_000_000);
		const {output, outputFile} = unwrapExit(result);
		expect(output.length).toBeLessThanOrEqual(64 * 1024);
		const kept = readFileSync(outputFile!, 'utf8');
		expect(kept).not.toContain('hunter2secret');
		expect(kept.match(/⟨#3fa9⟩/gv)).toHaveLength(200_000);
	});

	it('decodes UTF-8 characters split across reads', async () => {
		writeScript(
			String.raw`i=0; while [ $i -lt 40 ]; do printf "\342\202"; sleep 0.01; printf "\254"; i=$((i+1)); done`,
		);
		const {lines} = await run();
		expect(lines).toEqual(['€'.repeat(40)]);
	});

	it('sends SIGINT first when interrupted', async () => {
		writeScript('trap "echo interrupted; exit 130" INT; echo ready; while :; do sleep 0.01; done');
		const controller = new AbortController();
		const interrupted = await run({
			signal: controller.signal,
			seen() {
				controller.abort();
			},
		});
		expect(interrupted.lines).toEqual(['ready', 'interrupted']);
		expect(unwrapExit(interrupted.result)).toMatchObject({exitCode: 130, signal: null});
	});

	it.each([
		['INT', 'SIGTERM'],
		['INT TERM', 'SIGKILL'],
	])('ends a process group that ignores %s with %s', async (ignored, signal) => {
		writeScript(`trap "" ${ignored}; echo ready; sh -c 'echo child $$; while :; do sleep 0.01; done'`);
		const controller = new AbortController();
		const {lines, result} = await run({
			options: {...defaultOptions(), signalGracePeriodMs: 50},
			signal: controller.signal,
			seen(line) {
				if (line.startsWith('child')) {
					controller.abort();
				}
			},
		});
		expect(unwrapExit(result)).toMatchObject({exitCode: null, signal});
		const child = Number(lines.at(-1)!.split(' ')[1]);
		await waitUntil(() => hasExited(child));
	});

	it('interrupts Helm immediately when the signal is already aborted', async () => {
		writeScript('trap "exit 130" INT; while :; do sleep 0.01; done');
		const {result} = await run({signal: AbortSignal.abort()});
		const {exitCode, signal} = unwrapExit(result);
		// The signal may come before the program has set its trap.
		expect(['130', 'SIGINT']).toContain(String(exitCode ?? signal));
	});

	it('leaves Helm running when the reader stops and redacts its output at the next start', async () => {
		writeScript(
			`[ "$1" = version ] && { printf v4.3.1; exit; }; echo "started $$ hunter2secret"; while [ ! -e ${folder}/go ]; do sleep 0.01; done; echo ended > ${folder}/ended`,
		);
		const options = defaultOptions();
		const steps = createHelmRunner(options).run([], neverAborted);
		const first = await steps.next();
		const pid = Number((first.value as string).split(' ')[1]);
		await steps.return(undefined as never);
		expect(() => process.kill(pid, 0)).not.toThrow();
		await find(options);
		expect(outputs()[0]).toMatch(/\.raw$/v);
		const [left, ...others] = await createHelmRunner(options).running();
		expect(left).toEqual({
			pid,
			parentPid: process.pid,
			started: expect.any(Number) as number,
			lastLine: `started ${pid} hunter2secret`,
		});
		expect(Math.abs(left!.started - Date.now())).toBeLessThan(60_000);
		expect(others).toEqual([]);
		writeFileSync(path.join(folder, 'go'), '');
		await waitUntil(() => readdirSync(folder).includes('ended'));
		await waitUntil(() => hasExited(pid));
		// On a busy machine the process can remain visible briefly after it exits, so retry.
		for (let start = 0; start < 100 && outputs()[0]!.endsWith('.raw'); start++) {
			await find(options);
		}

		expect(await createHelmRunner(options).running()).toEqual([]);
		const [file] = readdirSync(options.outputFolder);
		expect(file).toMatch(/\.log$/v);
		expect(readFileSync(path.join(options.outputFolder, file!), 'utf8')).toBe(`started ${pid} ⟨#3fa9⟩\n`);
	});

	it('keeps the output of an unfinished run when another session of the same process starts', async () => {
		writeScript('[ "$1" = version ] && { printf v4.3.1; exit; }; echo "$$ hunter2secret"');
		const steps = createHelmRunner(defaultOptions()).run([], neverAborted);
		const first = await steps.next();
		const pid = Number((first.value as string).split(' ')[0]);
		await waitUntil(() => hasExited(pid));
		// The other session does not know this release's secrets.
		await find({...defaultOptions(), redact: text => text});
		const last = await steps.next();
		const {exitCode, outputFile} = unwrapExit(last.value as Result<HelmExit>);
		expect(exitCode).toBe(0);
		expect(readFileSync(outputFile!, 'utf8')).toBe(`${pid} ⟨#3fa9⟩\n`);
	});

	it('keeps Helm running when its parent is killed and still removes the kubeconfig', async () => {
		writeScript(
			`echo begin; while [ ! -e ${folder}/go ]; do sleep 0.01; done; echo end; echo end >&2; echo done > ${folder}/done`,
		);
		const script = path.join(folder, 'parent.mts');
		const source = JSON.stringify(path.join(import.meta.dirname, '../../source/helm/runner.ts'));
		const options = JSON.stringify({...defaultOptions(), redact: undefined});
		writeFileSync(
			script,
			String.raw`import {createHelmRunner} from ${source};
for await (const line of createHelmRunner({...${options}, redact: text => text, kubeconfig: async () => ({ok: true, value: {text: 'kind: Config'}})}).run([], new AbortController().signal)) {
	process.stdout.write(line + '\n');
}
`,
		);
		const parent = spawn(process.execPath, ['--disable-warning=ExperimentalWarning', script], {
			stdio: ['ignore', 'pipe', 'inherit'],
		});
		await new Promise(resolve => {
			parent.stdout.once('data', resolve);
		});
		parent.kill('SIGKILL');
		await new Promise(resolve => {
			parent.once('exit', resolve);
		});
		expect(kubeconfigs()).toHaveLength(1);
		writeFileSync(path.join(folder, 'go'), '');
		await waitUntil(() => readdirSync(folder).includes('done') && kubeconfigs().length === 0);
		const {outputFolder} = defaultOptions();
		const [file] = readdirSync(outputFolder);
		expect(readFileSync(path.join(outputFolder, file!), 'utf8')).toBe('begin\nend\nend\n');
	});

	it('fails when Helm cannot be started or its output cannot be stored', async () => {
		const {result: missing} = await run({options: {...defaultOptions(), environment: {PATH: folder}}});
		expect(missing).toMatchObject({ok: false, problem: {code: 'helm-missing'}});
		const file = writeScript('exit 0');
		writeFileSync(file, '#!/no/such/interpreter\n');
		const {result: unstarted} = await run();
		expect(unstarted).toMatchObject({ok: false, problem: {code: 'helm-missing'}});
		writeScript('exit 0');
		writeFileSync(path.join(folder, 'taken'), 'a file where the folder should be');
		const {result: unwritable} = await run({
			options: {...defaultOptions(), outputFolder: path.join(folder, 'taken', 'runs')},
		});
		expect(unwritable).toMatchObject({ok: false, problem: {code: 'state-unwritable'}});
	});
});

describe('the private kubeconfig', () => {
	it('replaces the connection flags, has mode 0600 and is removed afterwards', async () => {
		writeScript('echo "$@"; echo "$KUBECONFIG"; ls -l "$KUBECONFIG"; cat "$KUBECONFIG"');
		const {lines} = await run({
			arguments_: ['uninstall', '--kubeconfig=/users', '--kube-ca-file=/ca', '--kube-context=a', '--', 'web'],
		});
		expect(lines).toEqual([
			`uninstall --kube-context=a --kubeconfig=${lines[1]} -- web`,
			expect.stringContaining(defaultOptions().outputFolder),
			expect.stringMatching(/^-rw-{7}/v),
			'kind: Config',
		]);
		expect(kubeconfigs()).toEqual([]);
	});

	it('removes a kubeconfig left behind by a power failure', async () => {
		writeScript('echo v4.3.1');
		mkdirSync(defaultOptions().outputFolder, {recursive: true});
		writeFileSync(path.join(defaultOptions().outputFolder, '20260101T000000Z-0-abc.kubeconfig'), '');
		await find();
		expect(kubeconfigs()).toEqual([]);
	});
});

describe('on Windows', () => {
	it('finds helm.exe in Path', () => {
		const file = writeScript('', 'helm.exe');
		expect(locateHelm(null, {Path: folder}, 'win32')).toEqual({ok: true, value: {file, shown: 'helm'}});
	});
});

describe('chart and values files', () => {
	const command = ['upgrade', 'web', 'CHART', '--values=VALUES'];
	const inputs = {chart: {'Chart.yaml': btoa('name: web\n')}, values: {password: 'hunter2secret'}};

	it('keeps them private, and until Helm exits even if nobody waits for it', async () => {
		writeScript(
			`echo "$@"; until [ -e ${folder}/go ]; do sleep 0.05; done; cat "$3/Chart.yaml" "\${4#*=}" > ${folder}/read`,
		);
		const steps = createHelmRunner(defaultOptions()).run(command, neverAborted, inputs);
		const {value: line} = await steps.next();
		const file = /--values=(?<file>\S+)/v.exec(line as string)![1]!;
		await steps.return(undefined as never);
		const mode = statSync(file).mode.toString(8);
		writeFileSync(path.join(folder, 'go'), '');
		expect(line).not.toContain('hunter2');
		expect(mode).toBe('100600');
		await expect.poll(() => existsSync(path.dirname(file)), {timeout: 20_000}).toBe(false);
		expect(readFileSync(path.join(folder, 'read'), 'utf8')).toBe('name: web\npassword: hunter2secret\n');
	});

	it('rejects a file name outside the chart', async () => {
		writeScript('true');
		const steps = createHelmRunner(defaultOptions()).run(command, neverAborted, {...inputs, chart: {'../x': ''}});
		expect(await steps.next()).toHaveProperty('value.problem.message', wording());
	});
});
