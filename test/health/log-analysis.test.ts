import fc from 'fast-check';
import {describe, expect, it} from 'vitest';
import {groupByTemplate, parseLogEntries} from '../../source/health/logs/entries.ts';
import {explainExit} from '../../source/health/logs/errors.ts';
import {findSupport} from '../../source/health/logs/support.ts';
import {continuesTrend, findErrorTrend} from '../../source/health/logs/trends.ts';
import {wording} from '../support/wording.ts';

const parse = (lines: readonly string[], intervalMs = 1000) =>
	parseLogEntries(
		lines.map((text, index) => `${new Date(index * intervalMs).toISOString().replace('Z', '000000Z')} ${text}`),
	);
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
		'{"LogLevel":"Information","Message":"Request finished HTTP/1.1 GET http://shop/cart - 503 0 - 1.2ms"}',
		'INFO request done method=GET path=/cart status=503',
	])('finds the request in %s', line => {
		expect(parse([line])[0]?.request).toEqual({path: '/cart', status: 503});
	});

	it.each([
		['error', '2026-01-02T03:04:05.678Z ERROR 1 --- [           main] o.h.e.jdbc.SqlHelper   : %'],
		['error', '2026-01-02 03:04:05,678 ERROR [org.shop.Handler] (main) ERROR: %'],
		['error', '03:04:05.678 [worker-1] ERROR com.shop.Store - %'],
		['error', '2026-01-02 03:04:05,678 - shop.store - ERROR - %'],
		['error', '2026-01-02 03:04:05.678 | ERROR    | shop.store:open:7 - %'],
		['error', 'ERROR:shop.store:%'],
		['error', '[2026-01-02 03:04:05 +0000] [7] [ERROR] %'],
		['error', '[2026-01-02 03:04:05,678: ERROR/MainProcess] %'],
		['error', '[03:04:05 ERR] %'],
		['error', '2026/01/02 03:04:05 [error] 9#9: *80 %'],
		['error', '2026-01-02T03:04:05Z  ERROR  setup  app/main.go:14  %'],
		['error', '2026-01-02T03:04:05Z ERROR shop::store: %'],
		['error', 'shop 03:04:05.12 ERROR ==> %'],
		['error', 'E0102 03:04:05.000001       1 store.go:9] %'],
		['fatal', 'F, [2026-01-02T03:04:05.678 #27] FATAL -- worker: %'],
		['fatal', '2026-01-02 03:04:05.678000 C | %'],
		['fatal', '3:04AM FTL app/main.go:16 > %'],
		['warning', '2026-01-02 03:04:05.678+00:00 [warning] <0.153.0> %'],
		[null, "/gems/shop-1.0/lib/store.rb:5:in `open': %"],
		[null, '  0     0    0     0    0     0      0      0 --:--:-- --:--:-- --:--:--     0%'],
	])('finds the level %s and the message in %s', (level, template) => {
		expect(parse([template.replace('%', 'the store is locked')])).toMatchObject([
			{level, message: 'the store is locked'},
		]);
	});

	it.each(['[Errno 2] No such file', 'Query returned ERROR 5 twice', 'config.yaml: no such file'])(
		'keeps all of the message %s',
		message => {
			expect(parse([`2026-01-02 03:04:05 ERROR ${message}`, message]).map(entry => entry.message)).toEqual([
				message,
				message,
			]);
		},
	);

	it.each([
		String.raw`{"level":"ERROR","message":"no start","stack_trace":"a.OuterException: x\n\tat a.B.c(B.java:1)${String.raw`\n\tat a.B.d(B.java:2)`.repeat(300)}\nCaused by: disk full\n\t... 57 common frames omitted"}`,
		'{"s":"F","msg":"no start","attr":{"error":{"code":30,"errmsg":"disk full"}}}',
		'{"level":50,"msg":"no start","err":{"message":"fetch failed","cause":{"message":"disk full"}}}',
		'E0102 03:04:05.000001 1 run.go:9] "no start" err="disk full" logger="setup"',
		'2026-01-02T03:04:05Z ERROR no start {"controller": "basket", "error": "disk full"}',
	])('takes the innermost error from the fields of line %#', line => {
		expect(parse([line])[0]?.message).toBe('no start: disk full');
	});

	it('does not take a request that the pod sent through its mesh sidecar for one that it answered', () => {
		const line = (cluster: string) =>
			`[2026-01-02T03:04:05.000Z] "POST /pay HTTP/1.1" 503 UH "-" ${cluster} - default`;
		expect(parse([line('outbound|80||bank.shop'), line('inbound|8080||')])).toMatchObject([
			{request: null, level: 'error', message: wording('bank.shop:80/pay', '503')},
			{request: {status: 503}},
		]);
	});

	it('reads an Erlang crash report as one error', () => {
		const lines = [
			'=CRASH REPORT==== 2-Jan-2026::03:04:05.678 ===',
			'  crasher:',
			'    exception exit: nxdomain',
			'    links: []',
		];
		expect(parse(lines)).toMatchObject([{level: 'error', message: 'nxdomain'}]);
	});

	it('pairs the lines of interleaved Rails requests', () => {
		const [first, second] = ['a', 'b'].map(digit => `[${digit.repeat(32)}]`);
		const log = parse([
			`${first} Started GET "/cart" for 10.0.0.1`,
			`${second} Started GET "/up" for 10.0.0.1`,
			`${first} Completed 500 Internal Server Error in 7ms`,
			`${second} Completed 200 OK in 1ms`,
		]);
		expect(log.flatMap(entry => entry.request ?? [])).toEqual([
			{path: '/cart', status: 500},
			{path: '/up', status: 200},
		]);
	});

	it('reads JSON in which the redactor has cut an escape sequence', () => {
		expect(parse([String.raw`{"level":"error","msg":"no start","type":"\u003C\⟨#f188⟩"}`])).toMatchObject([
			{level: 'error', message: 'no start type=<⟨#f188⟩'},
		]);
	});

	it('drops the frames of a stack trace whose start was cut off', () => {
		expect(parse(['    raise error', '  File "/app.py", line 1', 'KeyError: 1'])).toMatchObject([
			{message: 'KeyError: 1'},
		]);
	});

	it('finds a message in any JSON entry', () => {
		const key = fc.constantFrom('msg', 'err', 'stack', 'message', 'level', 'status', 'path');
		const piece = fc.constantFrom(
			'\n',
			'#1 ',
			'  at a',
			'Caused by: ',
			'Traceback (most recent call last):',
			'x',
			':',
		);
		const text = fc.array(piece).map(pieces => pieces.join(''));
		const entry = fc.dictionary(key, fc.oneof(text, fc.dictionary(key, text), fc.jsonValue()), {minKeys: 1});
		fc.assert(
			fc.property(entry, fields => {
				expect(parse([JSON.stringify(fields)])[0]?.message).toMatch(/\S/v);
			}),
			{seed: 1, numRuns: 1000},
		);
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
		['P3005 The schema is not empty', ['Error: P3005', '', 'The schema is not empty']],
		[
			'Key material not provided',
			['ERROR Failed to start server in (production) mode', 'ERROR Key material not provided'],
		],
		[
			'permissions are too open',
			[
				'INFO Reading the keyfile failed: permissions are too open',
				'INFO stop requested',
				'FATAL Unable to acquire the keyfile',
			],
		],
		[
			'refused (Connection to db:5432 refused)',
			[
				'a.SqlException: Connection to db:5432 refused. Check it.',
				'  at a.B.c(B.java:1)',
				'Caused by: a.ConnectException: Connection refused',
			],
		],
		[
			'Connection refused',
			[
				"app.rb:2:in `main': Boot failed (RuntimeError)",
				"  from app.rb:2:in `main'",
				"app.rb:1:in `open': Connection refused (Errno::ECONNREFUSED)",
			],
		],
		['SyntaxError', ['  File "/app.py", line 1', '    def f(:', '          ^', 'SyntaxError: invalid syntax']],
		[
			'KeyError: 7',
			[
				'ERROR:    Traceback (most recent call last):',
				traceback[1]!,
				'KeyError: 7',
				'ERROR:    Application startup failed.',
			],
		],
		[
			'PermissionError',
			[
				'  + Exception Group Traceback (most recent call last):',
				`  | ${traceback[1]}`,
				'  | ExceptionGroup: unhandled errors',
				'  +-+------ 1 ------',
				...[...traceback, 'PermissionError: /data'].map(line => `    | ${line}`),
			],
		],
		[
			'bad_cookie',
			['crasher:', '  initial call: app:init/3', '  exception exit: {shutdown,', '     bad_cookie}'].map(
				line => `2026-01-02 03:04:05.678 [error] <0.1.0>   ${line}`,
			),
		],
		['REGION', ['{"level":"fatal","msg":"missing setting","name":"REGION"}']],
	])('is %s', (expected, lines) => {
		expect(explainExit(parse(lines, 1))?.entry.message).toContain(expected);
	});

	it('is not an error that the program outlived', () => {
		const exit = explainExit(parse(['ERROR slow disk', ...times(20, 'INFO job done'), 'INFO queue is empty']));
		expect(exit).toMatchObject({isError: false, entry: {message: 'queue is empty'}});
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
		['they return after a recovery', [...times(12, error), ...times(5, success), ...times(6, error)], 0],
		['they come in bursts', times(4, ...times(8, error), ...times(12, success)), 0],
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
		['one more follows a recovery', [...times(20, error), ...times(5, success), error], 0],
		[
			'only others of a rare kind continue',
			[...times(15, 'ERROR store is down'), ...times(5, ...times(8, 'INFO listed items'), error)],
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

	it.each([
		['requests-fail', times(8, request(500)), []],
		[
			'requests-fail',
			times(8, 'ERROR Request processing failed', 'a.CartException: no price', '  at a.B.c(B.java:1)', success),
			[],
		],
		['new', times(8, error, success), times(50, success)],
		['new', [...times(50, success), ...times(8, error, success)], []],
		['calls-fail', times(15, 'WARN will retry: dial tcp 10.0.0.9:80: no route to host'), []],
		['calls-fail', times(8, 'ERROR relation "baskets" does not exist', success), []],
		['nothing-succeeds', times(8, 'INFO taking a job', 'ERROR job failed: no price'), []],
		[null, times(15, 'ERROR traces export: connection refused'), []],
		['new', times(15, 'ERROR traces export: connection refused'), times(50, success)],
		[null, times(15, 'ERROR failed to read the greeting: EOF'), []],
		[null, times(15, 'WARN NoMethodError: undefined method total'), []],
		[
			null,
			['INFO a done', 'INFO b done', 'INFO c done', 'INFO d done', ...times(15, 'ERROR no platform name')],
			[],
		],
		[null, times(8, error, success), []],
		[null, times(8, error, success), [success]],
		[null, times(15, 'ERROR platform name is empty'), []],
		[null, times(8, 'ERROR cache: connection refused', request(200)), []],
	])('have the support %s in log %#', (support, lines, earlier) => {
		const log = parse(lines);
		const trend = findErrorTrend(log, {now: lines.length * 1000, startedAt: 0})!;
		expect(trend.isSustained).toBe(true);
		expect(findSupport(trend, log, [parse(earlier)])).toBe(support);
	});

	it.each(['context canceled', 'the object has been modified'])('are routine if they say %s', text => {
		expect(findTrend(times(20, `ERROR ${text}`))?.isSustained).toBe(false);
	});

	it('are sustained if a few long stack traces fill the sample', () => {
		expect(findTrend(times(3, error, ...times(60, '  at a.B.c(B.java:1)')))?.isSustained).toBe(true);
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
