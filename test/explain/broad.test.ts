import {readFileSync} from 'node:fs';
import {afterAll, describe, expect, it} from 'vitest';
import {getRule} from '../../source/explain/catalog/runbook.ts';
import {describeFinding} from '../../source/explain/causes.ts';
import {extractInnermostError} from '../../source/explain/error-text.ts';
import {explainLog} from '../../source/explain/explain-log.ts';
import {errorSignatures} from '../../source/explain/patterns/registry.ts';
import {createFolder} from '../cli/folder.ts';
import {runCli} from '../cli/host.ts';
import {listExplanations, recordedErrorsFile, type RecordedErrors} from './explanations.ts';
import {messages} from './messages.ts';

const {file, remove} = createFolder();
afterAll(remove);

const destructiveAdvice = /\b(?:delete|recreate|prune|reinstall|adopt|uninstall it)\b|--force|--take-ownership/iv;
const unknownError = 'the flux capacitor ran out of plutonium';

const wrap = (literal: string): string =>
	`Error: UPGRADE FAILED: cannot patch "web" with kind Deployment: ${literal}: ${unknownError}`;

describe('a broad match', () => {
	const logs = errorSignatures.filter(({isBroad}) => isBroad).flatMap(({find}) => find.map(literal => wrap(literal)));
	const findings = logs.flatMap(log => explainLog(log)).filter(({isBroad}) => isBroad);

	it('is what a broad signature gives unless a cause explains the message', () => {
		const unexplained = logs
			.flatMap(log => explainLog(log))
			.filter(finding => describeFinding(finding, String) === null);
		expect(
			unexplained.filter(({row}) =>
				errorSignatures.every(signature => signature.row !== row || signature.isBroad),
			),
		).toEqual([]);
		expect(new Set(findings.map(({row}) => row)).size).toBeGreaterThan(4);
	});

	it('is never certain', () => {
		expect(findings.filter(({confidence}) => confidence === 'certain')).toEqual([]);
	});

	it('names the resource, quotes the innermost error and suggests nothing destructive', async () => {
		for (const {text} of findings) {
			const {stdout} = await runCli(['explain', file('broad.log', text)]);
			expect(stdout.replaceAll(/\s+/gv, ' ')).toContain(
				`Unrecognized error for Deployment.apps/web: ${unknownError} (`,
			);
			expect(stdout.slice(stdout.indexOf('\nMitigation'))).not.toMatch(destructiveAdvice);
		}
	});

	it('does not become certain when it repeats', () => {
		const log = wrap('failed calling webhook "a.example.test"');
		expect(explainLog(`${log}\n${log}`)).toMatchObject([{isBroad: true, confidence: 'likely'}]);
	});

	it('redacts the quoted error', async () => {
		const log =
			'Error: cannot patch "web" with kind Deployment: bad password: correct-horse-battery-staple-0123456789';
		const {stdout} = await runCli(['explain', file('secret.log', log)]);
		expect(stdout).toContain('Unrecognized error');
		expect(stdout).not.toContain('correct-horse');
	});
});

it('gives the destructive advice of a rule only for a certain match, or for a failed hook', () => {
	const uncertain = errorSignatures.filter(({isBroad, confidence}) => !isBroad && confidence !== 'certain');
	const rules = new Set(uncertain.map(({row}) => row).filter(row => destructiveAdvice.test(getRule(row).page.safe)));
	expect([...rules]).toEqual(['hook-failed']);
});

it('explains all but the bare decoding errors among the sample messages', () => {
	expect(messages.filter(({text}) => explainLog(text)[0]!.isBroad).map(({row}) => row)).toEqual([
		'corrupt-record',
		'corrupt-record',
	]);
});

it.each([
	['a: b: the innermost error of this message', 'the innermost error of this message'],
	['failed to apply: reading the body of the response: EOF', 'reading the body of the response: EOF'],
	[
		'failed: an error on the server ("upstream: the pool is exhausted by now")',
		'an error on the server ("upstream: the pool is exhausted by now")',
	],
	['failed: 1 error occurred:\n\t* no room', 'no room'],
])('finds the innermost error of %j', (text, error) => {
	expect(extractInnermostError(text)).toBe(error);
});

const recorded = JSON.parse(readFileSync(recordedErrorsFile, 'utf8')) as RecordedErrors;

it.each(Object.entries(recorded))('explains the recorded error: %s', (_, {expected, text}) => {
	expect(listExplanations(text)).toEqual([expected]);
});

it.each([
	['revision-exists', 'Error: UPGRADE FAILED: release: already exists'],
	['server-side-unsupported', 'Error: server-side apply not available on the server: 415: Unsupported Media Type'],
	['resource-vanished', 'Error: UPGRADE FAILED: services "web" not found'],
	[
		'immutable-field',
		'Error: UPGRADE FAILED: Db.example.test "a" is invalid: spec.region: Invalid value: "string": region is immutable',
	],
	[
		'resource-version-required',
		'Error: UPGRADE FAILED: dbs.example.test "a" is invalid: metadata.resourceVersion: Invalid value: 0: must be specified for an update',
	],
	['kind-not-served', 'Error: the server could not find the requested resource (post dbs.example.test)'],
	[
		'chart-repository-unreachable',
		'Error: Head "https://registry.example.test/v2/web/manifests/1": x509: certificate has expired',
	],
	['chart-unavailable', 'Error: INSTALLATION FAILED: registry.example.test/web:1.0.0: not found'],
	['chart-too-large', 'Error: chart file "a.tgz" is larger than the maximum file size 5242880'],
	['plugin-missing', 'Error: unknown command "diff" for "helm"'],
	['operation-canceled', 'Error: UPGRADE FAILED: context canceled'],
	['resource-not-in-manifest', 'Error: original object Secret with the name "db" not found'],
	[
		'values-not-decrypted',
		'Error loading file metadata: sops metadata not found\nError: plugin "secrets" exited with error',
	],
	[
		'helmfile-invalid',
		'in ./helmfile.yaml: error during helmfile.yaml.part.0 parsing: template: stringTemplate:1:2: unclosed action',
	],
	[
		'argo-diff-failed',
		'Failed to compare desired state to live state: error building typed results: .status: field not declared in schema',
	],
])('reports %s for %j', (code, log) => {
	expect(listExplanations(log)).toEqual([code]);
});

it('names the variable whose value is not a string', () => {
	const log = `Error: cannot patch "web" with kind Deployment: v1.EnvVar.Value: ReadString: expects " or n, but found 8, error found in #10 byte of ...|,"value":80}]|..., bigger context ...|me":"PORT","value":80}]|...`;
	expect(describeFinding(explainLog(log)[0]!, String)?.title).toMatch(/must be a string.*: PORT$/v);
});
