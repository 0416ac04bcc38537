/** Incidents from public issue trackers, rebuilt with the programs of the test image. The answers are model-labelled. */
import {image, workload} from './harness/applications.ts';

export type PublicReport = {
	readonly name: string;
	readonly source: string;
	/** The chart's resources before and after the upgrade. */
	readonly resources: (isBroken: boolean) => object[];
	/** Appears in the logs once the incident is reproduced. */
	readonly logged: RegExp;
	readonly headline: RegExp;
	/** The first blamed change, or null if no change may be blamed. */
	readonly change: RegExp | null;
};

type Options = Omit<Parameters<typeof workload>[1], 'container'> & {
	readonly container?: object;
	readonly env?: object[];
};

/** Every upgrade also changes the image tag, the log level and a CPU request, which are harmless. */
const application = (
	name: string,
	isUpgraded: boolean,
	command: string[],
	{env = [], container, ...options}: Options = {},
) =>
	workload(name, {
		...options,
		container: {
			image: isUpgraded ? image.replace(':1', ':2') : image,
			command,
			env: [{name: 'LOG_LEVEL', value: isUpgraded ? 'debug' : 'info'}, ...env],
			resources: {requests: {cpu: isUpgraded ? '12m' : '10m'}},
			...(options.port !== undefined && {readinessProbe: {tcpSocket: {port: options.port}, periodSeconds: 3}}),
			...container,
		},
	});

const configMap = (data: object) => ({apiVersion: 'v1', kind: 'ConfigMap', metadata: {name: 'config'}, data});
const mountsConfig = {
	container: {volumeMounts: [{name: 'config', mountPath: '/config'}]},
	pod: {volumes: [{name: 'config', configMap: {name: 'config'}}]},
};
const redis = ['redis-server', '--protected-mode', 'no'];
const python = (code: string) => ['python3', '-uc', code];
const nginx = ['nginx', '-e', 'stderr', '-c', '/config/nginx.conf'];
const nginxConfig = (location: string) =>
	configMap({
		'nginx.conf': `daemon off;\npid /tmp/pid;\nevents {}\nhttp {\naccess_log off;\n${['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map(name => `${name}_temp_path /tmp/${name};\n`).join('')}server {\nlisten 80;\nlocation / {\n${location};\n}\n}\n}\n`,
	});
const password = {name: 'REDIS_PASSWORD', valueFrom: {secretKeyRef: {name: 'cache', key: 'password'}}};

export const publicReports: readonly PublicReport[] = [
	{
		name: 'unknown-directive',
		source: 'CloudPirates-io/helm-charts#1404',
		resources: isBroken => [
			configMap({
				'redis.conf': `port 6379\ntimeout ${isBroken ? 60 : 30}\n${isBroken ? 'sentinel_link_buffer_size 32768\n' : ''}`,
			}),
			...application('cache', isBroken, ['redis-server', '/config/redis.conf'], {
				kind: 'StatefulSet',
				port: 6379,
				...mountsConfig,
			}),
		],
		logged: /Bad directive/v,
		headline: /sentinel_link_buffer_size|Bad directive/v,
		change: /sentinel_link_buffer_size/v,
	},
	{
		name: 'privileged-port',
		source: 'helm/charts#15994',
		resources: isBroken => [
			nginxConfig('return 200'),
			...application('proxy', isBroken, nginx, {
				port: 80,
				...mountsConfig,
				pod: {...mountsConfig.pod, securityContext: {runAsUser: isBroken ? 33 : 0}},
			}),
		],
		logged: /Permission denied/v,
		headline: /bind.*Permission denied/v,
		change: /runAsUser/v,
	},
	{
		name: 'unknown-upstream',
		source: 'Zhoneym/DifyAI-Kubernetes#2',
		resources: isBroken => [
			nginxConfig('proxy_pass http://agent-api:5001'),
			...application(isBroken ? 'shop-api' : 'agent-api', isBroken, ['httpd', '-fp', '5001'], {port: 5001}),
			...application('proxy', isBroken, ['sh', '-c', `sleep 8; exec ${nginx.join(' ')}`], {
				port: 80,
				...mountsConfig,
			}),
		],
		logged: /host not found/v,
		headline: /agent-api/v,
		change: /agent-api/v,
	},
	{
		name: 'password-only-in-client',
		source: 'Glimpse/StickerApp#65',
		resources: isBroken => [
			{
				apiVersion: 'v1',
				kind: 'Secret',
				metadata: {name: 'cache'},
				data: {password: '{{ randAlphaNum 16 | b64enc }}'},
			},
			...application('cache', false, [...redis, '--requirepass', '$(REDIS_PASSWORD)'], {
				port: 6379,
				env: [password],
			}),
			...application(
				'worker',
				isBroken,
				python(`import logging, os, redis, time
while True:
    time.sleep(2)
    try: redis.Redis("cache", password=os.environ["REDIS_PASSWORD"]).incr("jobs")
    except Exception: logging.exception("could not update the counter")`),
				{env: [password]},
			),
		],
		logged: /invalid username-password/v,
		headline: /password|Secret/v,
		change: /Secret|password/v,
	},
	{
		name: 'locked-data-directory',
		source: 'helm/charts#22737',
		resources: isBroken => [
			{
				apiVersion: 'v1',
				kind: 'PersistentVolumeClaim',
				metadata: {name: 'data'},
				spec: {accessModes: ['ReadWriteOnce'], resources: {requests: {storage: '1Gi'}}},
			},
			...application(
				'server',
				isBroken,
				['prometheus', '--config.file=/dev/null', '--storage.tsdb.path=/data', '--storage.tsdb.use-lockfile'],
				{
					port: 9090,
					container: {
						volumeMounts: [{name: 'data', mountPath: '/data'}],
						readinessProbe: {httpGet: {path: '/-/ready', port: 9090}, periodSeconds: 3},
					},
					pod: {volumes: [{name: 'data', persistentVolumeClaim: {claimName: 'data'}}]},
				},
			),
		],
		logged: /lock DB directory/v,
		headline: /lock|old pod/v,
		change: null,
	},
	{
		name: 'service-link-variable',
		source: 'permitio/opal-helm-chart#30',
		resources: isBroken =>
			application(
				isBroken ? 'opal-server' : 'server',
				isBroken,
				python(
					'import os, socket, time\nserver = socket.create_server(("", int(os.environ.get("OPAL_SERVER_PORT", 7002))))\nwhile True: server.accept()',
				),
				{port: 7002},
			),
		logged: /invalid literal/v,
		headline: /tcp:\/\/|OPAL_SERVER_PORT/v,
		change: /opal-server/v,
	},
	{
		name: 'heap-limit',
		source: 'Sefaria/Sefaria-Project#3722',
		resources: isBroken =>
			application(
				'web',
				isBroken,
				[
					'node',
					'-e',
					'globalThis.pages = Array.from({length: 60}, () => Array(1e5).fill(0)); http.createServer().listen(3000)',
				],
				{port: 3000, env: [{name: 'NODE_OPTIONS', value: `--max-old-space-size=${isBroken ? 16 : 300}`}]},
			),
		logged: /heap out of memory/v,
		headline: /heap/v,
		change: /max-old-space-size/v,
	},
	{
		name: 'waits-for-renamed-service',
		source: 'clearml/clearml-helm-charts#177',
		resources: isBroken => [
			...application('store', false, redis),
			{
				apiVersion: 'v1',
				kind: 'Service',
				metadata: {name: isBroken ? 'shop-store-headless' : 'shop-store'},
				spec: {selector: {app: 'store'}, ports: [{port: 6379}]},
			},
			...application('api', isBroken, ['httpd', '-fp', '8008'], {
				port: 8008,
				pod: {
					initContainers: [
						{
							name: 'init',
							image,
							command: [
								'sh',
								'-c',
								'sleep 8; until redis-cli -u redis://shop-store:6379 ping >/dev/null 2>&1; do echo waiting for the database; sleep 5; done',
							],
						},
					],
				},
			}),
		],
		logged: /waiting for the database/v,
		headline: /shop-store/v,
		change: /shop-store(?!-)/v,
	},
	{
		name: 'no-temporary-directory',
		source: 'grafana/helm-charts#3936',
		resources: isBroken =>
			application('sidecar', isBroken, python('import tempfile, time\ntempfile.mkstemp()\ntime.sleep(1e6)'), {
				container: {securityContext: {readOnlyRootFilesystem: isBroken}},
			}),
		logged: /No usable temporary/v,
		headline: /No usable temporary directory/v,
		change: /readOnlyRootFilesystem/v,
	},
	{
		name: 'flags-in-one-argument',
		source: 'bitnami/charts#926',
		resources: isBroken =>
			application('cache', isBroken, redis, {
				port: 6379,
				container: {args: isBroken ? ['--maxmemory 256mb --maxmemory-samples 5'] : ['--maxmemory', '256mb']},
			}),
		logged: /wrong number of arguments/v,
		headline: /maxmemory|wrong number of arguments/v,
		change: /maxmemory-samples/v,
	},
];
