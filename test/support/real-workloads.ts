/** Real programs and the right answer for each (model-labelled). The node suite runs them, and unit tests replay them. */
import {expect} from 'vitest';

export type RealWorkload = {
	readonly name: string;
	readonly script: string;
	readonly container?: object;
	readonly pod?: object;
};

type FailingWorkload = RealWorkload & {readonly headline: RegExp};

const python = (code: string): string => `cat >/tmp/app.py <<'EOF'\n${code}\nEOF\nexec python3 -u /tmp/app.py`;
const node = (code: string): string => `cat >/tmp/app.js <<'EOF'\n${code}\nEOF\nexec node /tmp/app.js`;

const nginx = (server: string): string =>
	`echo 'daemon off; user root; pid /tmp/pid; error_log stderr notice; events {}
http { access_log /dev/stdout; server { listen 8080; ${server} } }' >/tmp/nginx.conf; exec nginx -c /tmp/nginx.conf`;

const haproxy = (frontend: string): string =>
	`echo 'global
  maxconn 20
  log stdout format raw local0
defaults
  mode http
  log global
  option httplog
frontend main
  bind :8080
  ${frontend}' >/tmp/haproxy.cfg; exec haproxy -W -db -f /tmp/haproxy.cfg`;

/** A web server whose `handle` function gets the number of the request. */
const serve = (handle: string): string =>
	python(`import itertools
from wsgiref.simple_server import make_server
count = itertools.count(1)
def app(environment, respond):
    (${handle})(next(count))
    respond("200 OK", [])
    return [b"ok"]
make_server("", 8080, app).serve_forever()`);

const repeat = (command: string): string => `while sleep 1; do ${command}; done`;
const withClient = (client: string, server: string): string => `(${repeat(client)}) >/dev/null 2>&1 &\n${server}`;
const withRequests = (path: string, server: string): string =>
	withClient(`busybox wget -qO- 127.0.0.1:8080${path}`, server);
const httpProbe = (port: number, path = '/', settings: object = {}): object => ({
	httpGet: {port, path},
	periodSeconds: 2,
	timeoutSeconds: 2,
	...settings,
});

const initDatabase = 'initdb -N -D /tmp/pg -U shop -A trust';
const asPostgres = {securityContext: {runAsUser: 999}};
const idle = 'exec sleep 3600';
const stateVolume = {volumes: [{name: 'state', emptyDir: {}}]};
const stateMount = {volumeMounts: [{name: 'state', mountPath: '/state'}]};
const crashTwice = 'echo >>/state/runs; [ $(wc -l </state/runs) -gt 2 ] || exec redis-cli ping';

export const noisyWorkloads: readonly RealWorkload[] = [
	{name: 'nginx-404', script: withRequests('/favicon.ico', nginx('root /tmp;'))},
	{name: 'python-404', script: withRequests('/wp-login.php', 'exec python3 -um http.server 8080')},
	{name: 'haproxy-denials', script: withRequests('/admin', haproxy('http-request deny'))},
	{name: 'redis-warnings', script: 'exec redis-server --save ""'},
	{name: 'prometheus', script: 'exec prometheus --config.file=/dev/null --storage.tsdb.path=/tmp/data'},
	{
		name: 'postgres-probed',
		script: withClient('pg_isready -h /tmp -U root', `${initDatabase}; exec postgres -D /tmp/pg -k /tmp`),
		pod: asPostgres,
	},
	{
		name: 'startup-retries',
		script: `(sleep 12; exec redis-server >/dev/null) & until redis-cli ping; do sleep 1; done; ${idle}`,
	},
	{name: 'startup-crashes', script: `${crashTwice}; ${idle}`, container: stateMount, pod: stateVolume},
	{name: 'rare-500', script: withRequests('/orders', serve('lambda n: 1 / (n % 12)'))},
	{name: 'json-warnings', script: repeat(`echo '{"level":"warn","msg":"slow query","error":"timed out"}'`)},
	{name: 'error-counters', script: repeat('echo "synced 40 items, 0 failed, errors=0"')},
	{
		name: 'slow-start',
		script: 'echo "Loading the model"; sleep 900; exec httpd -f -p 8080',
		container: {startupProbe: httpProbe(8080, '/', {failureThreshold: 600})},
	},
];

/** These run once, as Jobs. */
export const exitingPrograms: readonly FailingWorkload[] = [
	{name: 'nginx', script: nginx('gzipp on;'), headline: /unknown directive "gzipp"/v},
	{name: 'haproxy', script: haproxy('http-reponse deny'), headline: /unknown keyword 'http-reponse'/v},
	{name: 'redis', script: 'exec redis-server --maxmemory 1Gi', headline: /maxmemory.*must be a memory value/v},
	{
		name: 'redis-data',
		script: 'cd /tmp; printf REDIS0099 >dump.rdb; exec redis-server',
		headline: /RDB format version 99/v,
	},
	{
		name: 'postgres',
		script: `${initDatabase}; chmod 777 /tmp/pg; exec postgres -D /tmp/pg`,
		pod: asPostgres,
		headline: /invalid permissions.*should be u=rwx/v,
	},
	{
		name: 'postgres-setting',
		script: `${initDatabase}; echo 'wal_keep_segments = 8' >>/tmp/pg/postgresql.conf; exec postgres -D /tmp/pg`,
		pod: asPostgres,
		headline: /unrecognized configuration parameter "wal_keep_segments"/v,
	},
	{
		name: 'mariadb',
		script: 'mkdir /tmp/db; exec mariadbd --no-defaults --user=root --datadir=/tmp/db --skip-grant-tables --innodb-log-file-size=4M --cache-sise=1',
		headline: /unknown variable 'cache-sise=1'/v,
	},
	{
		name: 'prometheus',
		script: 'echo "scrape_config: []" >/tmp/c.yml; exec prometheus --config.file=/tmp/c.yml',
		headline: /field scrape_config not found/v,
	},
	{
		name: 'prometheus-panic',
		script: 'exec prometheus --config.file=/dev/null --storage.tsdb.path=/usr/data',
		pod: asPostgres,
		headline: /\/usr\/data.*no such file/v,
	},
	{
		name: 'python',
		script: python('import redis\nredis.Redis("127.0.0.1", 6380).ping()'),
		headline: /ConnectionError.*127\.0\.0\.1:6380/v,
	},
	{
		name: 'python-usage',
		script: 'exec python3 -m http.server --workers=2',
		headline: /unrecognized arguments: --workers=2/v,
	},
	{name: 'node', script: node('require("./drivers/oracle")'), headline: /Cannot find module '.\/drivers\/oracle'/v},
	{
		name: 'node-event',
		script: node('require("net").connect(5433, "127.0.0.1")'),
		headline: /ECONNREFUSED 127\.0\.0\.1:5433/v,
	},
	{
		name: 'shell',
		script: 'set -ex; echo Starting; /app/migrate',
		headline: /\/app\/migrate: (?:not found|No such file)/v,
	},
	{
		name: 'prose',
		script: 'echo Starting; echo "Format 9 is newer than this program."; echo "See the handbook."; exit 1',
		headline: /logging: Format 9/v,
	},
];

const crashTwiceThenHang = `${crashTwice}; ${repeat('echo Connecting')}`;

/** Each container exits immediately on its first two runs. The third keeps running, but never becomes ready. */
export const unreadyAfterCrashes: readonly FailingWorkload[] = [
	{name: 'readiness-probe', container: {...stateMount, readinessProbe: httpProbe(8080)}},
	{name: 'startup-probe', container: {...stateMount, startupProbe: httpProbe(8080, '/', {failureThreshold: 600})}},
	{
		name: 'init-container',
		script: idle,
		pod: {
			...stateVolume,
			initContainers: [
				{name: 'wait', image: 'registry.test/apps:1', command: ['sh', '-c', crashTwiceThenHang], ...stateMount},
			],
		},
	},
].map(workload => ({script: crashTwiceThenHang, pod: stateVolume, headline: /keeps crashing.*Redis/v, ...workload}));

export const failingWorkloads: readonly FailingWorkload[] = [
	{
		name: 'between-crashes',
		script: python('import time\ntime.sleep(45)\nint("10k")'),
		headline: /keeps crashing.*'10k'/v,
	},
	{
		name: 'liveness',
		script: nginx('return 200;'),
		container: {livenessProbe: httpProbe(80, '/alive')},
		headline: /liveness probe on port 80, path \/alive \(connection refused\)/v,
	},
	{
		name: 'readiness',
		script: 'exec httpd -f -p 8080 -h /tmp',
		container: {readinessProbe: httpProbe(8080, '/pulse')},
		headline: /fails its readiness probe on port 8080, path \/pulse \(HTTP 404\)/v,
	},
	{name: 'selector', script: idle, pod: {nodeSelector: {pool: 'quartz'}}, headline: /node selector.*pool=quartz/v},
	{
		name: 'worker',
		script: repeat('echo Polling; redis-cli -p 6380 ping'),
		headline: /is ready but keeps logging errors.*6380/v,
	},
	{
		name: 'gateway',
		script: withRequests('/', nginx('location / { proxy_pass http://127.0.0.1:9000; }')),
		headline: /is ready but answers HTTP 502.*Connection refused/v,
	},
	{
		name: 'balancer',
		script: withRequests('/cart', haproxy('')),
		headline: /is ready but answers HTTP 503 on \/cart/v,
	},
	{
		name: 'half-failing',
		script: withRequests('/', serve('lambda n: 1 / (n % 2)')),
		headline: /is ready but answers HTTP 500: ZeroDivisionError/v,
	},
	{
		name: 'leaky',
		script: 'echo "Could not sign in with $PHRASE today" | tee /dev/termination-log; exit 1',
		container: {env: [{name: 'PHRASE', valueFrom: {secretKeyRef: {name: 'external', key: 'phrase'}}}]},
		headline: /Could not sign in with ⟨#\w+⟩ today/v,
	},
];

/** The value of a Secret that is not part of the release. */
export const externalSecret = 'plum-orchard-lantern';

/** Maps each resource to the first headline about it in the output of `triage -o json`. */
export function getHeadlines(json: string): Record<string, string> {
	const {findings} = JSON.parse(json) as {
		findings: Array<{title: string; cause?: {resource: {name: string}} | null}>;
	};
	return Object.fromEntries(findings.toReversed().map(({cause, title}) => [cause?.resource.name ?? '', title]));
}

export const toHeadlineMatchers = (workloads: readonly FailingWorkload[]): object =>
	Object.fromEntries(workloads.map(({name, headline}) => [name, expect.stringMatching(headline)]));
