/** Incidents on real containers, with model-labelled answers. The unit tests check the same answers on recordings. */
import type {Major, Trial} from '../../cluster/harness/trial.ts';
import {image, workload} from '../harness/applications.ts';
import {
	application,
	claimSpec,
	configMap,
	hook,
	mountConfig,
	passwordVariable,
	postgres,
	postgresClient,
	recreate,
	redis,
	serve,
} from './programs.ts';

export type Steps = {
	readonly trial: Trial;
	readonly major: Major;
	/** Runs `helm upgrade --install`. */
	readonly deploy: (release: string, resources: readonly object[], ...flags: readonly string[]) => Promise<void>;
	/** Deploys release `shop`, and waits until Service `web` answers. */
	readonly install: (resources: readonly object[], ...flags: readonly string[]) => Promise<void>;
	/** Upgrades release `shop`, with three routine changes on top. */
	readonly upgrade: (resources: readonly object[], ...flags: readonly string[]) => Promise<void>;
	readonly waitUntilServing: () => Promise<void>;
	/** Waits until a workload has logged `text` and restarted twice. */
	readonly waitForCrashes: (text: string, name?: string) => Promise<void>;
	readonly waitForFailedRequests: () => Promise<void>;
};

export type Incident = {
	readonly reproduce: (steps: Steps) => Promise<void>;
	readonly headline: RegExp;
	/** The first blamed change, or null if none may be blamed. */
	readonly change: RegExp | null;
	/** The title of the recommended option, or null if none may be recommended. */
	readonly fix: RegExp | null;
	/** Nothing in the error points at the change, so it is only the first candidate. */
	readonly isCandidate?: boolean;
	/** No command can restore the service, so no rollback may look safe. */
	readonly needsManualFix?: true;
};

const connect = 'psycopg2.connect(host="db", user="shop", dbname="postgres", connect_timeout=5)';
const rollBack = /^Roll back to revision 1$/v;
const web = (command = serve(), env: readonly object[] = []): object[] =>
	application('web', {port: 8080, env, container: {command}});
const setEnv = (name: string, value: string): readonly object[] => [{name, value}];

const proxy = (...lines: readonly string[]): object[] => [
	configMap('config', {
		'haproxy.cfg': [
			'global',
			'  maxconn 100',
			'defaults',
			'  mode http',
			'frontend main',
			'  bind :8080',
			...lines,
			'',
		].join('\n'),
	}),
	...application('web', {
		kind: 'StatefulSet',
		port: 8080,
		...mountConfig(['haproxy', '-db', '-f', '/config/haproxy.cfg']),
	}),
];

/** Exits as soon as Redis stops answering. */
const cacheClient = (host: string): object[] =>
	web(
		serve(`import redis, threading, time, traceback
def ping():
    redis.from_url(os.environ["REDIS_URL"], socket_connect_timeout=2).ping()
def watch():
    try:
        while True: ping(); time.sleep(1)
    except Exception:
        traceback.print_exc(); os._exit(1)
ping()
threading.Thread(target=watch).start()`),
		setEnv('REDIS_URL', `redis://${host}:6379`),
	);

const changeCache =
	(changed: readonly object[], text: string): Incident['reproduce'] =>
	async ({deploy, install, upgrade, waitForCrashes}) => {
		await deploy('cache', workload('cache', redis()), '--wait');
		await install(cacheClient('cache'));
		await upgrade(cacheClient('cache'), '--wait');
		await deploy('cache', changed);
		await waitForCrashes(text);
	};

const renameColumn = hook('migrate', 'pre-upgrade', {
	command: ['psql', '-hdb', 'postgres', 'shop', '-cALTER TABLE items RENAME v1 TO v2'],
	env: [passwordVariable],
});

export const incidents: Readonly<Record<string, Incident>> = {
	'config-typo': {
		async reproduce({install, upgrade, waitForCrashes}) {
			const respond = '  http-request return status 200 content-type text/plain string teapot';
			await install(proxy(respond));
			await upgrade(proxy('  maxconn 50', respond, '  http-reponse set-header X-Frame-Options DENY'));
			await waitForCrashes('unknown keyword');
		},
		headline: /unknown keyword 'http-reponse'/v,
		change: /haproxy\.cfg.* line 9 added: http-reponse/v,
		fix: rollBack,
	},
	'missing-driver': {
		async reproduce({install, upgrade, waitForCrashes}) {
			const script =
				'require(process.env.DRIVER); http.createServer((_, response) => response.end("teapot")).listen(8080)';
			const resources = web(['node', '-e', script], setEnv('DRIVER', '{{ .Values.database.type }}'));
			await install(resources, '--set=database.type=fs');
			await upgrade(resources, '--set=database.type=postgresql');
			await waitForCrashes('Cannot find module');
		},
		headline: /Cannot find module 'postgresql'/v,
		change: /database\.type fs → postgresql/v,
		fix: rollBack,
	},
	'read-only-mount': {
		async reproduce({install, upgrade, waitForCrashes}) {
			const command = [
				'sh',
				'-ec',
				'cp /etc/hostname /etc/nginx/conf.d/site.conf; exec "$@"',
				'start',
				...serve(),
			];
			await install(web(command));
			await upgrade([
				configMap('config', {'gzip.conf': 'gzip on;'}),
				...application('web', {port: 8080, ...mountConfig(command, '/etc/nginx/conf.d')}),
			]);
			await waitForCrashes('Read-only');
		},
		headline: /Read-only file system/v,
		change: /volumeMounts.*conf\.d/v,
		fix: rollBack,
	},
	'sidecar-binary-missing': {
		async reproduce({install, upgrade, waitForCrashes}) {
			const main = {name: 'web', image: 'registry.test/apps:2', command: serve()};
			const containers = [main, {name: 'metrics', image, command: ['/usr/bin/exporter']}];
			await install(web(), '--set=metrics.enabled=false');
			await upgrade(
				application('web', {port: 8080, container: {}, pod: {containers}}),
				'--set=metrics.enabled=true',
			);
			await waitForCrashes('');
		},
		headline: /\/usr\/bin\/exporter/v,
		change: /metrics\.enabled false → true/v,
		fix: rollBack,
	},
	'password-changed': {
		async reproduce({install, upgrade, waitForCrashes}) {
			await install([...postgres(), ...postgresClient()]);
			await upgrade([...postgres(), ...postgresClient()], '--set=dbPassword=second-Pw-27y');
			await waitForCrashes('authentication failed');
		},
		headline: /password authentication failed/v,
		change: /dbPassword/v,
		fix: rollBack,
	},
	'misspelled-host': {
		async reproduce({install, upgrade, waitForFailedRequests}) {
			const command = serve('import redis', 'redis.Redis(os.environ["CACHE"]).echo("teapot").decode()');
			const resources = [
				...workload('cache', redis()),
				...web(command, setEnv('CACHE', '{{ .Values.cacheHost }}')),
			];
			await install(resources, '--set=cacheHost=cache');
			await upgrade(resources, '--set=cacheHost=cahce', '--wait');
			await waitForFailedRequests();
		},
		headline: /cahce/v,
		change: /cacheHost cache → cahce/v,
		fix: rollBack,
	},
	'backend-deleted': {
		async reproduce({trial, install, waitForFailedRequests}) {
			const server =
				'server { listen 8080; location / { proxy_connect_timeout 1s; proxy_pass http://backend:8080; } }';
			await install([
				configMap('config', {
					'nginx.conf': `daemon off; user root; error_log stderr; events {} http { access_log /dev/stdout; ${server} }`,
				}),
				...application('web', {port: 8080, ...mountConfig(['nginx', '-c', '/config/nginx.conf'])}),
				...application('backend', {port: 8080, container: {command: serve()}}),
			]);
			await trial.kubectl(['delete', 'deployment/backend']);
			await waitForFailedRequests();
		},
		headline: /Deployment\/backend was deleted/v,
		change: /Outside Helm.*backend deleted/v,
		fix: /applying revision 1 again/v,
	},
	'dependency-port-moved': {
		reproduce: changeCache(workload('cache', redis(6380)), 'redis.exceptions'),
		headline: /Service\/cache of release \S*cache has no port 6379, only 6380/v,
		change: /6379.*6380/v,
		fix: /^Roll back release \S*cache to revision 1$/v,
	},
	'dependency-requires-password': {
		reproduce: changeCache(workload('cache', redis(6379, '--requirepass', 'cache-Pw-51z')), 'Authentication'),
		headline: /Authentication required.*Release \S*cache/v,
		change: /requirepass/v,
		isCandidate: true,
		fix: /^Roll back release \S*cache to revision 1$/v,
	},
	'dependency-down': {
		async reproduce({trial, deploy, install, upgrade, waitForCrashes}) {
			const namespace = `${trial.namespace}-copy`;
			await deploy(`${namespace}/cache`, workload('cache', redis()), '--wait', '--create-namespace');
			await install(cacheClient(`cache.${namespace}`));
			await upgrade(cacheClient(`cache.${namespace}`), '--wait');
			await trial.kubectl(['scale', 'deployment/cache', '--replicas=0', `--namespace=${namespace}`]);
			await waitForCrashes('redis.exceptions');
		},
		headline: /Service\/cache.*release \S+-copy\/cache.*no ready endpoints/v,
		change: null,
		fix: null,
		needsManualFix: true,
	},
	'worker-never-reconnects': {
		async reproduce({install, upgrade, waitForFailedRequests}) {
			const setup = `import queue, redis, threading
client, results = redis.Redis("redis", socket_connect_timeout=3), queue.Queue()
client.ping()
def work():
    while True: results.put(client.blpop("jobs")[1].decode())
threading.Thread(target=work).start()`;
			const resources = [
				...application('redis', {...redis(), kind: 'StatefulSet'}),
				...workload('web', {
					port: 8080,
					container: {command: serve(setup, 'client.rpush("jobs", "teapot") and results.get(timeout=1)')},
				}),
			];
			await install(resources);
			await upgrade(resources, '--wait');
			await waitForFailedRequests();
		},
		headline: /lost its connection to Service\/redis/v,
		change: null,
		fix: /^Restart Deployment\/web$/v,
	},
	'claim-shared-in-rollout': {
		async reproduce({install, upgrade, waitForCrashes}) {
			const resources = [
				{apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: {name: 'metrics'}, spec: claimSpec},
				...web(),
				...application('metrics', {
					port: 9090,
					container: {
						command: [
							'prometheus',
							'--config.file=/dev/null',
							'--storage.tsdb.path=/data',
							'--storage.tsdb.use-lockfile',
						],
						readinessProbe: {httpGet: {path: '/-/ready', port: 9090}, periodSeconds: 2},
						volumeMounts: [{name: 'data', mountPath: '/data'}],
					},
					pod: {volumes: [{name: 'data', persistentVolumeClaim: {claimName: 'metrics'}}]},
				}),
			];
			await install(resources);
			await upgrade(resources);
			await waitForCrashes('lock DB', 'metrics');
		},
		headline: /lock on PersistentVolumeClaim\/metrics/v,
		change: null,
		fix: /stop an old pod first/v,
	},
	'claim-older-than-release': {
		async reproduce({trial, major, install, deploy, waitForCrashes}) {
			await install([...postgres(), ...postgresClient()]);
			await trial.helm(major, ['uninstall', 'shop', '--wait', '--cascade=foreground']);
			// Helm 4 can stop waiting early. The next install would then adopt workloads that are being deleted.
			await trial.kubectl(['wait', '--for=delete', 'deployment/web', 'statefulset/db', '--timeout=2m']);
			await deploy('shop', [...postgres(), ...postgresClient()], '--set=dbPassword=second-Pw-27y');
			await waitForCrashes('authentication failed');
		},
		headline: /authentication failed.*data-db-0 is older than the release/v,
		change: null,
		fix: /credentials/v,
		needsManualFix: true,
	},
	'data-directory-permissions': {
		async reproduce({install, upgrade, waitForCrashes}) {
			await install([...postgres(), ...postgresClient()]);
			await upgrade([...postgres({fsGroup: 999}), ...postgresClient()]);
			await waitForCrashes('invalid permissions', 'db');
		},
		headline: /StatefulSet\/db.*invalid permissions/v,
		change: /fsGroup/v,
		fix: /chmod/v,
		needsManualFix: true,
	},
	'rollback-after-migration': {
		async reproduce({trial, major, install, upgrade, waitForCrashes}) {
			await install([...postgres(), ...postgresClient()]);
			await upgrade([...postgres(), ...postgresClient('v2'), renameColumn], '--wait');
			await trial.helm(major, ['rollback', 'shop', '1']);
			await waitForCrashes('UndefinedColumn');
		},
		headline: /column "v1" does not exist/v,
		change: /^Revision 3/v,
		isCandidate: true,
		fix: /to revision 2$/v,
	},
	'crash-after-migration': {
		async reproduce({install, upgrade, waitForCrashes}) {
			await install([...postgres(), ...postgresClient()]);
			await upgrade([...postgres(), ...postgresClient(), renameColumn]);
			await waitForCrashes('UndefinedColumn');
		},
		headline: /column "v1" does not exist/v,
		isCandidate: true,
		change: /tag 1 → 2/v,
		fix: null,
		needsManualFix: true,
	},
	'migration-job-fails': {
		async reproduce({trial, install, upgrade, waitForFailedRequests}) {
			const client = (column: string): object[] =>
				web(
					serve(
						'import psycopg2',
						`(cursor := ${connect}.cursor()).execute("SELECT ${column} FROM items") or cursor.fetchone()[0]`,
					),
					[passwordVariable],
				);
			const migration = `import psycopg2\nprint("applying migrations")\n${connect}.cursor().execute("ALTER TABLE items ADD v2 text NOT NULL")`;
			const container = {
				image: 'registry.test/apps:2',
				command: ['python3', '-uc', migration],
				env: [passwordVariable],
			};
			await install([...postgres(), ...client('v1')]);
			await upgrade([
				...postgres(),
				...client('v2'),
				{...hook('migrate', '', container), metadata: {name: 'migrate'}},
			]);
			await trial.kubectl(['wait', 'job/migrate', '--for=condition=Failed', '--timeout=3m']);
			await trial.kubectl(['rollout', 'status', 'deployment/web']);
			await waitForFailedRequests();
		},
		headline: /^Job\/migrate failed.*NotNullViolation/v,
		change: /Job\/migrate added/v,
		fix: rollBack,
	},
	'upgrade-empties-config': {
		async reproduce({trial, major, deploy, upgrade, waitUntilServing, waitForCrashes}) {
			const command = serve('import json\nproduct = json.load(open("/config/app.json"))', 'product');
			const resources = [
				configMap('config', {'app.json': ''}),
				...application('web', {port: 8080, spec: recreate, ...mountConfig(command)}),
			];
			await deploy('shop', resources);
			await trial.kubectl([
				'patch',
				'configmap/config',
				`--patch=${JSON.stringify({data: {'app.json': '"teapot"'}})}`,
			]);
			await trial.kubectl(['delete', 'pod', '--selector=app=web']);
			await waitUntilServing();
			await upgrade(resources, ...(major === 4 ? ['--force-conflicts'] : []));
			await waitForCrashes('JSONDecodeError');
		},
		headline: /app\.json.*empty/v,
		change: null,
		fix: /app\.json/v,
		needsManualFix: true,
	},
	'post-install-hook-fails': {
		async reproduce({deploy}) {
			await deploy('shop', [...web(), hook('seed', 'post-install', {command: ['cat', '/seed/items.sql']})]);
		},
		headline: /Job\/seed.*No such file/v,
		change: null,
		fix: null,
		needsManualFix: true,
	},
	'pre-delete-hook-refuses': {
		async reproduce({trial, major, install}) {
			const command = ['sh', '-c', 'echo "Cannot uninstall: confirmDeletion is not set"; exit 1'];
			await install([...web(), hook('guard', 'pre-delete', {command})]);
			await trial.helm(major, ['uninstall', 'shop'], {mayFail: true});
		},
		headline: /Job\/guard.*confirmDeletion/v,
		change: null,
		fix: null,
		needsManualFix: true,
	},
};
