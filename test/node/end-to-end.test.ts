/** The main use case, with the installed package, a real terminal and a real database. */
import {mkdtemp, rm} from 'node:fs/promises';
import {tmpdir} from 'node:os';
import path from 'node:path';
import {afterAll, beforeAll, expect, it} from 'vitest';
import {helmHistory} from '../cluster/harness/helm-history.ts';
import {installWorkingTree} from '../cluster/harness/package.ts';
import {inTrial} from '../cluster/harness/start-trial.ts';
import {openTerminal} from '../cluster/harness/terminal.ts';
import {majors} from '../cluster/harness/trial.ts';
import {eventually, request, waitForRestarts, workload, writeChart} from './harness/applications.ts';

const startDatabase = `
if [ ! -d /data/pg ]; then
  initdb -N -D /data/pg -U shop -A trust
  echo 'host all all all trust' >>/data/pg/pg_hba.conf
fi
exec postgres -D /data/pg -h 0.0.0.0 -k /tmp "$@"
`;

const serveOrders = `
import contextlib, psycopg2
from wsgiref.simple_server import make_server
def app(environment, respond):
    with contextlib.closing(psycopg2.connect(host="db", user="shop", dbname="postgres", connect_timeout=3)) as db:
        cursor = db.cursor()
        cursor.execute("SELECT item FROM orders")
        respond("200 OK", [])
        return [cursor.fetchone()[0].encode()]
make_server("", 8080, app).serve_forever()
`;

const resources = [
	...workload('db', {
		kind: 'StatefulSet',
		port: 5432,
		container: {
			command: ['bash', '-ec', startDatabase, 'start'],
			args: ['--shared_buffers={{ .Values.sharedBuffers }}'],
			readinessProbe: {tcpSocket: {port: 5432}, periodSeconds: 2},
			volumeMounts: [{name: 'data', mountPath: '/data'}],
		},
		pod: {securityContext: {runAsUser: 999, fsGroup: 999, fsGroupChangePolicy: 'OnRootMismatch'}},
		spec: {
			volumeClaimTemplates: [
				{
					metadata: {name: 'data'},
					spec: {accessModes: ['ReadWriteOnce'], resources: {requests: {storage: '1Gi'}}},
				},
			],
		},
	}),
	...workload('web', {port: 8080, container: {command: ['python3', '-c', serveOrders]}}),
];

let folder: string;
let command: string;

beforeAll(async () => {
	folder = await mkdtemp(path.join(tmpdir(), 'helm-triage-end-to-end-'));
	command = await installWorkingTree(folder);
});

afterAll(async () => {
	await rm(folder, {recursive: true});
});

it.concurrent.each(majors)('rolls back a crashing PostgreSQL and keeps its data with Helm %i', async major =>
	inTrial(async trial => {
		const chart = await writeChart(trial, resources, {values: {sharedBuffers: '16MB'}});
		const servesOrder = async () => (await request(trial, 'web:8080')) === 'teapot';
		await trial.helm(major, ['install', 'shop', chart, '--wait']);
		await trial.kubectl([
			'exec',
			'db-0',
			'--',
			'psql',
			'-h/tmp',
			'postgres',
			'shop',
			"-cCREATE TABLE orders AS SELECT 'teapot' AS item",
		]);
		await eventually('the order', servesOrder);

		await trial.helm(major, ['upgrade', 'shop', chart, '--set=sharedBuffers=32Mi']);
		await waitForRestarts(trial, 'db');
		expect(await servesOrder()).toBe(false);

		const {press, waitFor} = await openTerminal(trial, [
			command,
			`--kubeconfig=${trial.kubeconfig}`,
			`--namespace=${trial.namespace}`,
			`--helm=${trial.program(major)}`,
		]);
		await waitFor(/shop +deployed/v);
		await press('Enter');
		const diagnosis = await waitFor('Roll back to revision 1 (recommended)');
		expect(diagnosis).toMatch(/invalid\s+value\s+for\s+parameter\s+"shared_buffers"/v);
		expect(diagnosis).toMatch(/16MB.*32Mi/sv);
		await press('Enter');
		await waitFor('Preflight passed');
		await press('r');
		await waitFor('Type the release name');
		await press('shop', 'Enter');
		await eventually('the order written before the incident', servesOrder);
		await waitFor('Recovered');

		expect(await helmHistory(trial, major, 'shop')).toMatchObject([
			{status: 'superseded'},
			{status: 'superseded'},
			{status: 'deployed', description: 'Rollback to 1'},
		]);
	})(),
);
