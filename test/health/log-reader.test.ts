import {Buffer} from 'node:buffer';
import {readdirSync, readFileSync} from 'node:fs';
import path from 'node:path';
import {describe, expect, it} from 'vitest';
import {logLimits, LogReader} from '../../source/health/logs/reader.ts';
import type {Cluster} from '../../source/kubernetes/types.ts';
import {createRedactor} from '../../source/redact/redactor.ts';
import {fail, ok} from '../../source/shared/result.ts';

const {signal} = new AbortController();
const query = {namespace: 'shop', pod: 'web-0', container: 'web', previous: false, ...logLimits};

function openReader(lines: readonly string[], deniedKind?: string) {
	const pod = {
		kind: 'Pod',
		metadata: {namespace: 'shop', name: 'web-0', uid: 'first'},
		spec: {volumes: [{name: 'login', secret: {secretName: 'login'}}]},
	};
	const secret = {value: 'otter lamp desk', reads: 0};
	const read: Cluster['read'] = async targets =>
		targets.map(({kind}) => {
			secret.reads += Number(kind === 'Secret');
			const data = {phrase: Buffer.from(secret.value).toString('base64')};
			return kind === deniedKind
				? fail('forbidden', 'Denied.')
				: ok({found: 'here', value: kind === 'Pod' ? pod : {apiVersion: 'v1', kind, data}});
		});
	const log: Cluster['log'] = async () => ok(lines);
	const redactor = createRedactor(new Uint8Array(32));
	const cluster: Partial<Cluster> = {read, log};
	return {reader: new LogReader({cluster: cluster as Cluster, redactor}), redactor, pod, secret};
}

describe('log reader', () => {
	it("hides the pod's Secrets, and a password that only another line names", async () => {
		const {reader, redactor} = openReader(['password=maple-4471', 'rejected maple-4471 and otter lamp desk']);
		const [password, phrase] = ['maple-4471', 'otter lamp desk'].map(text => redactor.fingerprint(text));
		expect(await reader.read(query, signal)).toEqual(
			ok({lines: [`password=${password}`, `rejected ${password} and ${phrase}`], unreadSecrets: []}),
		);
	});

	it.each([
		{volumes: [{projected: {sources: [{secret: {name: 'login'}}]}}]},
		{containers: [{envFrom: [{secretRef: {name: 'login'}}]}]},
		{initContainers: [{env: [{valueFrom: {secretKeyRef: {name: 'login', key: 'phrase'}}}]}]},
		{ephemeralContainers: [{envFrom: [{secretRef: {name: 'login'}}]}]},
		{ephemeralContainers: [{env: [{valueFrom: {secretKeyRef: {name: 'login', key: 'phrase'}}}]}]},
	])('hides a Secret that the pod reads through %j', async spec => {
		const {reader, redactor, pod} = openReader(['otter lamp desk']);
		Object.assign(pod, {spec});
		expect(await reader.read(query, signal)).toMatchObject(ok({lines: [redactor.fingerprint('otter lamp desk')]}));
	});

	it('teaches the redactor even if the lines are returned unredacted', async () => {
		const {reader, redactor} = openReader(['password=maple-4471']);
		expect(await reader.readUnredacted(query, signal)).toMatchObject(ok({lines: ['password=maple-4471']}));
		expect(redactor.text('maple-4471, otter lamp desk')).not.toMatch(/maple|otter/v);
	});

	it.each([
		['Secret', 'get secrets'],
		['Pod', 'get pods'],
	])('warns if the %s cannot be read', async (kind, verb) => {
		const {reader} = openReader(['started'], kind);
		expect(await reader.read(query, signal)).toMatchObject(ok({lines: ['started'], unreadSecrets: [{verb}]}));
	});

	it('reads a Secret again only for a new pod', async () => {
		const {reader, pod, secret} = openReader(['rejected heron desk lamp']);
		await reader.read(query, signal);
		await reader.read(query, signal);
		expect(secret.reads).toBe(1);
		pod.metadata.uid = 'second';
		secret.value = 'heron desk lamp';
		expect(JSON.stringify(await reader.read(query, signal))).toContain('rejected ⟨#');
	});

	it('is the only caller of Cluster.log, apart from clusters that wrap another', () => {
		const root = path.join(import.meta.dirname, '../../source');
		const callers = readdirSync(root, {recursive: true, encoding: 'utf8'})
			.filter(file => /\.tsx?$/v.test(file))
			.filter(file => {
				const code = readFileSync(path.join(root, file), 'utf8');
				const count = (pattern: RegExp): number => code.match(pattern)?.length ?? 0;
				return count(/(?<!console|Math)\.log\(/gv) > count(/\blog: async \(|\basync log\(/gv);
			});
		expect(callers).toEqual([path.join('health', 'logs', 'reader.ts')]);
	});
});
