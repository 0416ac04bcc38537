import {describe, expect, it} from 'vitest';
import {parseLogEntries} from '../../../source/health/logs/entries.ts';
import {createRedactor} from '../../../source/redact/redactor.ts';
import {explainFailure, quoteEntries} from '../../../source/triage/detect/pods/crash-output.ts';
import {getLogEntries} from '../../../source/triage/evidence/log-entries.ts';
import type {PodFailure} from '../../../source/triage/causes/types.ts';
import {wording} from '../../support/wording.ts';

const crash = {code: 'crash-loop', reason: null, message: 'crashes'};
const redactor = createRedactor(new Uint8Array(32));

const explainCrash = (failure: PodFailure, log: string): PodFailure =>
	explainFailure({redactor}, failure, parseLogEntries(log.split('\n'), redactor.text)).failure;

describe('the error behind a crash', () => {
	it.each([
		['failed parsing config: line 2: bad key', 'starting\nfailed parsing config:\n  line 2: bad key\n'],
		['panic: no database', 'panic: no database\nmain.failOnError(0x1)\n\t/app/errors.go:12 +0x1d'],
		["KeyError: 'URL'", "Traceback (most recent call last):\n  raise KeyError(key)\nKeyError: 'URL'"],
		['unknown flag: --old', 'unknown flag: --old\nOptions\n  --strict  fail on warnings'],
		['no start: bad port', '{"level":"error","ts":1,"msg":"no start","error":"bad port"}'],
		['mkdir /run: Read-only file system', 'mkdir /run: Read-only file system\nfatal: startup failed'],
		['API_URL must be set', 'API_URL must be set\nWARN cannot flush metrics'],
		['bad schema', 'error: connection refused\nfatal: bad schema'],
		['disk full', '2026-01-02T03:04:05Z FATAL disk full.\nINFO closed the error reporter'],
		[
			'ServiceAccount/web',
			'User "system:serviceaccount:shop:web" cannot list resource "pods"\nERROR failed to wait for caches to sync',
		],
	])('reports %s', (expected, log) => {
		expect(explainCrash(crash, log).message).toEqual(wording(expected));
	});

	it('quotes only well-known errors of a running container', () => {
		const unready = {...crash, code: 'readiness-probe', isApplicationError: true};
		expect(explainCrash(unready, 'lookup db: no such host').message).toContain('lookup db');
		expect(explainCrash(unready, 'error: slow query')).toEqual(unready);
	});

	it('quotes the last entry if the log has no error', () => {
		expect(explainCrash(crash, 'listening on port 80').message).toMatchInlineSnapshot(
			`"crashes after logging: listening on port 80"`,
		);
	});

	it('also quotes the best other entries, but no repetition, progress or farewell', () => {
		const lines = [
			'WARN no pool section, using an empty pool',
			...Array.from({length: 30}, (_, index) => `INFO route ${index}`),
			'ERROR cannot size the pool: division by zero',
			'ERROR error: cannot size the pool: division by zero!',
			'ERROR worker 3 lost its queue',
			'ERROR Aborting',
		];
		const source = {namespace: 'shop', pod: 'web-0', container: 'web', previous: true};
		const log = {source, purpose: 'failure', lines} as const;
		const {entries} = explainFailure({redactor}, crash, getLogEntries({redactor}, log));
		expect(quoteEntries({redactor}, log, entries).map(({what}) => what)).toMatchInlineSnapshot(`
			[
			  "log: cannot size the pool: division by zero",
			  "log: worker 3 lost its queue",
			  "log: no pool section, using an empty pool",
			]
		`);
	});

	it('does not blame the log for an OOM kill', () => {
		expect(explainCrash({...crash, code: 'oom-killed'}, 'error: slow query').message).toBe('crashes');
	});

	it('redacts a secret before shortening the line', () => {
		const secret = 'swordfish'.repeat(20);
		redactor.learn(secret);
		const {message} = explainCrash(crash, `error: login with ${secret}`);
		expect(message).toContain('login with');
		expect(message).not.toContain('swordfish');
	});
});
