import fc from 'fast-check';
import {describe, expect, it} from 'vitest';
import {groupByTemplate, parseLogEntries} from '../../source/health/logs/entries.ts';
import {explainExit} from '../../source/health/logs/errors.ts';
import {continuesTrend, findErrorTrend} from '../../source/health/logs/trends.ts';

const parse = (lines: readonly string[], intervalMs = 1000) =>
	parseLogEntries(lines.map((text, index) => ({text, time: index * intervalMs})));
const times = (count: number, ...lines: string[]): string[] => Array.from({length: count}, () => lines).flat();
const request = (status: number, path = '/cart'): string => `10.0.0.1 - - "GET ${path} HTTP/1.1" ${status} 512`;

describe('log entries', () => {
	it('counts entries that differ only in numbers and IDs as one template', () => {
		const log = parse(['order 17 failed after 3ms', 'cache miss', 'order 9f3a-b2 failed after 120ms']);
		expect(groupByTemplate(log).map(({length}) => length)).toEqual([2, 1]);
	});

	it.each([
		request(503),
		'[GIN] 2026/01/02 - 03:04:05 | 503 | 1.2ms | 10.0.0.1 | GET "/cart"',
		'GET /cart 503 4.1 ms - 20',
		'INFO GET /cart -> 503',
		'{"level":30,"req":{"url":"/cart"},"res":{"statusCode":503}}',
		'method=GET path=/cart status=503',
		'INFO request done method=GET path=/cart status=503',
	])('finds the request in %s', line => {
		expect(parse([line])[0]?.request).toEqual({path: '/cart', status: 503});
	});

	it('drops the frames of a stack trace whose start was cut off', () => {
		expect(parse(['    raise error', '  File "/app.py", line 1', 'KeyError: 1'])).toMatchObject([
			{message: 'KeyError: 1'},
		]);
	});

	it('keeps the order of lines and puts none in two entries', () => {
		const prefix = fc.constantFrom(
			'',
			'  at ',
			'Traceback (most recent call last):',
			'{"msg":',
			'a="',
			'DETAIL: ',
			'ERROR ',
		);
		const logs = fc
			.array(fc.tuple(prefix, fc.string()))
			.map(parts => parts.map(([start, text], index) => `${start}x${text} line ${index}`));
		fc.assert(
			fc.property(logs, lines => {
				expect(parse(['first', ...lines]).flatMap(entry => entry.lines)).toEqual(['first', ...lines]);
			}),
			{seed: 1},
		);
	});
});

describe('the reason for an exit', () => {
	const traceback = ['Traceback (most recent call last):', '  File "/app.py", line 1, in main'];

	it.each([
		[
			'java.net.UnknownHostException: db',
			[
				'2026-01-02 03:04:05.678 ERROR 1 --- [main] App : Application run failed',
				'org.example.BeanException: no pool',
				'  at org.example.Pool.open(Pool.java:1)',
				'Caused by: java.net.UnknownHostException: db',
				'  ... 12 more',
			],
		],
		[
			'Port 8080 was already in use',
			[
				'********',
				'APPLICATION FAILED TO START',
				'********',
				'Description:',
				'',
				'Port 8080 was already in use.',
			],
		],
		[
			'nil map',
			[
				'ERROR cache is cold',
				'panic: assignment to entry in nil map',
				'',
				'goroutine 1 [running]:',
				'main.main()',
				'  /app/main.go:9 +0x1d',
				'exit status 2',
			],
		],
		[
			'QUEUE_URL',
			[
				"thread 'main' panicked at src/main.rs:4:9:",
				'QUEUE_URL: NotPresent',
				'note: run with `RUST_BACKTRACE=1`',
			],
		],
		[
			'key not found: "HOST"',
			['app.rb:3:in `fetch\': key not found: "HOST" (KeyError)', "  from app.rb:3:in `<main>'"],
		],
		[
			'Login failed',
			[
				'fail: Shop.Store[0]',
				'      Login failed for user shop',
				'info: Hosting[0]',
				'      Application is shutting down...',
			],
		],
		[
			'bucket is gone',
			[
				'E0102 03:04:05.000001       1 store.go:9] bucket is gone',
				'F0102 03:04:05.000002       1 main.go:1] Aborting',
			],
		],
		[
			'column total',
			[
				'ERROR no connection',
				'INFO connected',
				'ERROR column total is unknown',
				'ERROR migration 7 was rolled back',
			],
		],
		['licence has expired', ['ERROR tracing is unavailable, continuing', 'FATAL licence has expired']],
		[
			'Set RELAY first',
			['sh: no job control in this shell', 'Loading settings', 'Set RELAY first', '=======', 'Exiting'],
		],
		['lock is taken', ['WARN cannot open the store: lock is taken', 'ERROR Startup failed']],
		[
			'not defined: -old',
			['flag provided but not defined: -old', 'Usage of /app:', '  -strict', '      fail on errors'],
		],
		[
			'store format 9',
			['ERROR telemetry is unreachable', 'INFO opening the store', 'FATAL store format 9 is unsupported'],
		],
		[
			'cannot lock',
			[
				'[ERROR] InnoDB: cannot lock ibdata1',
				'[Note] Plugin FEEDBACK is disabled',
				'[ERROR] Unknown engine InnoDB',
				'[ERROR] Aborting',
			],
		],
		['Missing API_KEY', ['> node index.js', 'Missing API_KEY', 'npm ERR! code ELIFECYCLE']],
		[
			'database_url Field required',
			[...traceback, 'ValidationError: 1 validation error for Settings', 'database_url', '  Field required'],
		],
		[
			'No module',
			[
				'[ERROR] Exception in worker',
				...traceback,
				'ImportError: No module',
				'[INFO] Worker exiting',
				...traceback,
				'HaltServer: 3',
			],
		],
		[
			"KeyError: 'URL'",
			[
				...traceback,
				"KeyError: 'URL'",
				'During handling of the above exception, another exception occurred:',
				...traceback,
				'RuntimeError: failed',
			],
		],
		[
			'ENOTFOUND cahce',
			['Error: fetch failed', '    at x (/a.js:1:1) {', '  [cause]: Error: getaddrinfo ENOTFOUND cahce', '}'],
		],
		['no such kind', ['ERROR  setup  no such kind', 'main.main', '  /app/main.go:80']],
		[
			'Format 9',
			['Format 9 is newer than this program.', 'Upgrade, or', 'bring back a copy.', 'The handbook has both.'],
		],
		['REGION', ['{"level":"fatal","msg":"missing setting","name":"REGION"}']],
	])('is %s', (expected, lines) => {
		expect(explainExit(parse(lines, 1))?.entry.message).toContain(expected);
	});

	it('is not an error that the program outlived', () => {
		const exit = explainExit(parse(['ERROR slow disk', ...times(20, 'INFO job done'), 'INFO queue is empty']));
		expect(exit).toMatchObject({isError: false, entry: {message: 'INFO queue is empty'}});
	});
});

describe('errors of a running container', () => {
	const error = 'ERROR basket lost';
	const success = 'INFO basket saved';
	const findTrend = (lines: readonly string[], silence = 0) =>
		findErrorTrend(parse(lines), {now: (lines.length - 1 + silence) * 1000, startedAt: 0});

	it.each([
		['every call fails', times(15, error), 0],
		['one entry in three is an error', times(8, error, success, success), 0],
		['they have just begun', [error, ...times(200, success), ...times(12, error)], 0],
		['only probes succeed', [request(200), ...times(3, request(500)), ...times(30, request(200, '/healthz'))], 60],
		['a third of the requests fail', times(8, request(502), request(200), request(200)), 0],
	])('are sustained if %s', (_title, lines, silence) => {
		expect(findTrend(lines, silence)?.isSustained).toBe(true);
	});

	it.each([
		['the container has just started', times(7, error), 0],
		['a retry succeeded', [...times(30, error), 'INFO connected'], 0],
		['they ended silently', times(30, error), 15],
		[
			'a request succeeded after them',
			[error, ...times(5, request(200)), ...times(12, error, request(500)), request(200)],
			0,
		],
		['they are rare', times(10, ...times(19, success), error), 0],
		['requests succeed again', [...times(30, request(502)), request(200)], 0],
	])('are not sustained if %s', (_title, lines, silence) => {
		expect(findTrend(lines, silence)?.isSustained).toBe(false);
	});

	it('are sustained at a low rate only if an earlier log had none', () => {
		const log = parse(times(10, ...times(9, success), error));
		const trends = [times(100, success), times(10, success), [error, ...times(100, success)]].map(lines =>
			findErrorTrend(log, {now: 100_000, startedAt: 0, earlier: parse(lines)}),
		);
		expect(trends.map(trend => trend?.isSustained)).toEqual([true, false, false]);
	});

	it('are ignored after 15 minutes', () => {
		expect(findTrend(times(30, request(500)), 1000)).toBeNull();
	});

	it.each([
		['the same errors', times(20, success, error), true],
		['other errors', times(20, success, 'ERROR no telemetry'), false],
		['errors only at its start', [...times(20, error), ...times(20, success)], false],
		['errors only at its end', [...times(200, success), ...times(10, success, error)], false],
	])('are compared with an earlier log that has %s', (_title, earlier, expected) => {
		expect(continuesTrend(findTrend(times(20, success, error))!, parse(earlier))).toBe(expected);
	});
});
