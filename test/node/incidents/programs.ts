/** Small applications on real servers. Each takes its image tag, build number and log level from the chart's values. */
import {workload} from '../harness/applications.ts';

type Options = Parameters<typeof workload>[1] & {readonly env?: readonly object[]};

export const routineValues = {tag: '1', build: 'b101', logLevel: 'info'};
export const routineChanges = '--set-string=tag=2,build=b102,logLevel=debug';

export const application = (name: string, {env = [], container, ...options}: Options): object[] =>
	workload(name, {
		...options,
		container: {
			image: 'registry.test/apps:{{ .Values.tag }}',
			env: [
				{name: 'LOG_LEVEL', value: '{{ .Values.logLevel }}'},
				{name: 'BUILD', value: '{{ .Values.build }}'},
				...env,
			],
			...(options.port !== undefined && {readinessProbe: {tcpSocket: {port: options.port}, periodSeconds: 2}}),
			...container,
		},
	});

export const configMap = (name: string, data: object): object => ({
	apiVersion: 'v1',
	kind: 'ConfigMap',
	metadata: {name},
	data,
});

export const mountConfig = (command: readonly string[], mountPath = '/config'): Pick<Options, 'container' | 'pod'> => ({
	container: {command, volumeMounts: [{name: 'config', mountPath}]},
	pod: {volumes: [{name: 'config', configMap: {name: 'config'}}]},
});

export const recreate = {strategy: {type: 'Recreate'}};
export const claimSpec = {accessModes: ['ReadWriteOnce'], resources: {requests: {storage: '1Gi'}}};

/** Runs `setup`, then answers every request with `answer`. Both are Python. */
export const serve = (setup = '', answer = '"teapot"'): readonly string[] => [
	'python3',
	'-uc',
	`import os
from wsgiref.simple_server import make_server
${setup}
def app(environment, respond):
    body = str(${answer}).encode()
    respond("200 OK", [])
    return [body]
make_server("", 8080, app).serve_forever()`,
];

export const redis = (port = 6379, ...flags: readonly string[]): Options => ({
	port,
	container: {command: ['redis-server', '--protected-mode', 'no', '--port', String(port), ...flags]},
});

export const passwordVariable = {name: 'PGPASSWORD', valueFrom: {secretKeyRef: {name: 'db', key: 'password'}}};

const startPostgres = `
if [ ! -d /data/pg ]; then
  initdb -N -D /data/pg -U shop -A md5 --pwfile=<(echo "$PGPASSWORD")
  echo 'host all all all md5' >>/data/pg/pg_hba.conf
  echo "CREATE TABLE items AS SELECT 'teapot' AS v1" | postgres --single -D /data/pg postgres
fi
exec postgres -D /data/pg -h 0.0.0.0 -k /tmp`;

export function postgres(securityContext: object = {}): object[] {
	const volumeMounts = [{name: 'data', mountPath: '/data'}];
	return [
		{
			apiVersion: 'v1',
			kind: 'Secret',
			metadata: {name: 'db'},
			data: {password: '{{ .Values.dbPassword | b64enc }}'},
		},
		...workload('db', {
			kind: 'StatefulSet',
			port: 5432,
			container: {
				command: ['bash', '-ec', startPostgres],
				env: [passwordVariable],
				securityContext: {runAsUser: 999, runAsGroup: 999},
				readinessProbe: {tcpSocket: {port: 5432}, periodSeconds: 2},
				volumeMounts,
			},
			pod: {
				securityContext,
				initContainers: [
					{name: 'owner', image: 'registry.test/apps:1', command: ['chown', '999', '/data'], volumeMounts},
				],
			},
			spec: {volumeClaimTemplates: [{metadata: {name: 'data'}, spec: claimSpec}]},
		}),
	];
}

/** Reads a row at startup and for every request. */
export const postgresClient = (column = 'v1'): object[] =>
	application('web', {
		port: 8080,
		spec: recreate,
		env: [passwordVariable],
		container: {
			command: serve(
				`import psycopg2
def read():
    cursor = psycopg2.connect(host="db", user="shop", dbname="postgres", connect_timeout=5).cursor()
    cursor.execute("SELECT ${column} FROM items")
    return cursor.fetchone()[0]
read()`,
				'read()',
			),
		},
	});

export const hook = (name: string, events: string, container: object): object => ({
	apiVersion: 'batch/v1',
	kind: 'Job',
	metadata: {name, annotations: {'helm.sh/hook': events}},
	spec: {
		backoffLimit: 0,
		template: {spec: {restartPolicy: 'Never', containers: [{name, image: 'registry.test/apps:1', ...container}]}},
	},
});
