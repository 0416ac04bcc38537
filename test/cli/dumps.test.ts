/** Dumps as users save them: with fields stripped, kinds omitted or records duplicated. */
import {readFileSync} from 'node:fs';
import path from 'node:path';
import {gzipSync} from 'node:zlib';
import {afterEach, beforeEach, describe, expect, it} from 'vitest';
import {parseAllDocuments, stringify} from 'yaml';
import {getRecordingPath} from '../support/builders/recording.ts';
import {wording} from '../support/wording.ts';
import {createFolder} from './folder.ts';
import {runCli} from './host.ts';

type DumpedResource = {readonly kind: string; readonly metadata: Readonly<Record<string, unknown>>};

let folder: ReturnType<typeof createFolder>;
beforeEach(() => {
	folder = createFolder();
});

afterEach(() => {
	folder.remove();
});

const readResources = (recording: string, file: string): readonly DumpedResource[] =>
	parseAllDocuments(readFileSync(path.join(getRecordingPath(recording), file), 'utf8')).map(
		document => document.toJS() as DumpedResource,
	);

const records = readResources('hand-edited-helm3', 'records.yaml');
const objects = readResources('hand-edited-helm3', 'objects.yaml');

const save = (name: string, items: readonly DumpedResource[]): void => {
	folder.file(name, stringify({apiVersion: 'v1', kind: 'List', items}));
};

const run = async (line: string) => {
	const {code, stdout, stderr} = await runCli([...line.split(' '), '--from', folder.folder, '-o', 'json']);
	return {code, stderr, json: stdout === '' ? null : (JSON.parse(stdout) as unknown)};
};

type TriageJson = {readonly release: unknown; readonly findings: ReadonlyArray<{readonly row: string}>};

const getRuleIds = async (release: string): Promise<readonly string[]> => {
	const {json} = await run(`triage ${release}`);
	return (json as TriageJson).findings.map(({row}) => row);
};

describe('a dump without namespaces', () => {
	beforeEach(() => {
		save(
			'all.yaml',
			[...records, ...objects].map(({metadata: {namespace, ...metadata}, ...object}) => ({...object, metadata})),
		);
	});

	it.each(['api', 'payments/api'])('takes the namespace from the release records for %s', async release => {
		expect(await getRuleIds(release)).toEqual(['drift']);
		const {json} = await run(`drift ${release}`);
		const {objects: compared} = json as {
			readonly objects: ReadonlyArray<{readonly address: string; readonly state: string}>;
		};
		expect(compared.map(({address, state}) => `${address} ${state}`)).toEqual([
			'Secret/payments/api-auth equal',
			'ConfigMap/payments/api-config differs',
			'Service/payments/api equal',
			'Deployment.apps/payments/api differs',
		]);
	});

	it('does not match another namespace', async () => {
		expect(await run('history other/api')).toEqual({code: 4, json: null, stderr: wording()});
	});
});

describe('a dump of several files', () => {
	it('deduplicates a record that appears in two files', async () => {
		save('all.yaml', [...records, ...objects]);
		save('secrets.yaml', records);
		expect(await getRuleIds('payments/api')).toEqual(['drift']);
		const {json} = await run('history payments/api');
		expect(json).toMatchObject({anomalies: [], revisions: [{revision: 1}]});
	});

	it('uses the copy with the higher resourceVersion', async () => {
		const label = (status: string, resourceVersion: string): readonly DumpedResource[] =>
			records.map(record => ({
				...record,
				metadata: {
					...record.metadata,
					resourceVersion,
					labels: {...(record.metadata['labels'] as object), status},
				},
			}));
		save('monday.yaml', label('deployed', '99999'));
		save('tuesday.yaml', label('failed', '100000'));
		const {json} = await run('list --no-health');
		expect(json).toMatchObject({releases: [{revision: 1, status: 'failed'}]});
	});

	it('keeps both copies if neither has a resourceVersion', async () => {
		const stripped = records.map(({metadata: {resourceVersion, ...metadata}, ...record}) => ({
			...record,
			metadata,
		}));
		save('monday.yaml', stripped);
		save('tuesday.yaml', stripped);
		const {json} = await run('history payments/api');
		expect((json as {readonly revisions: readonly unknown[]}).revisions).toHaveLength(2);
	});
});

describe('a dump without records', () => {
	it('explains how to export the records if the dump has no Secrets', async () => {
		save(
			'all.yaml',
			objects.filter(({kind}) => kind !== 'Secret' && kind !== 'ConfigMap'),
		);
		expect(await run('triage payments/api')).toEqual({
			code: 4,
			json: null,
			stderr: expect.stringContaining('kubectl get secrets -l owner=helm -n payments -o yaml') as string,
		});
	});

	it('reports deleted records if the dump has other Secrets from the namespace', async () => {
		save('all.yaml', objects);
		expect(await getRuleIds('payments/api')).toEqual(['history-hole']);
	});

	it("reports deleted records if the dump has another release's records", async () => {
		save('all.yaml', [
			...objects.filter(({kind}) => kind !== 'Secret'),
			...records.map(record => ({
				...record,
				metadata: {
					...record.metadata,
					name: 'sh.helm.release.v1.web.v1',
					labels: {owner: 'helm', name: 'web', status: 'deployed', version: '1'},
				},
			})),
		]);
		expect(await getRuleIds('payments/api')).toEqual(['history-hole']);
	});
});

describe('a dump with only some kinds', () => {
	it('lists resources of the other kinds as not checked', async () => {
		save('all.yaml', [...records, ...objects.filter(({kind}) => kind !== 'Deployment' && kind !== 'Service')]);
		const {json} = await run('triage payments/api');
		expect(json).toMatchObject({
			findings: [{row: 'drift', confidence: 'likely'}],
			unknown: expect.arrayContaining([{what: wording('Service/api', 'Deployment/api'), verb: null}]) as unknown,
		});
	});
});

describe('a partly unreadable dump', () => {
	it('names the unreadable file that may contain the release', async () => {
		folder.file('api.yaml', stringify(records[0]));
		folder.file('all.yaml.gz', gzipSync(stringify(records[0])).subarray(0, 20));
		const {code, stderr} = await run('history payments/web');
		expect(code).toBe(4);
		expect(stderr).toEqual(wording('all.yaml.gz'));
	});

	it('suggests NAME@REVISION when the records have no labels', async () => {
		save('all.yaml', [
			...records.map(({metadata: {labels, ...metadata}, ...record}) => ({...record, metadata})),
			...objects,
		]);
		const {code, stderr} = await run('drift payments/api');
		expect(code).toBe(8);
		expect(stderr).toContain('helm-triage drift api@1');
		expect(await run('drift payments/api@1')).toMatchObject({code: 3, json: {summary: {}}});
	});
});

describe('a dump with a terminating Deployment', () => {
	it('reports it as not ready although its pods are ready', async () => {
		save('all.yaml', [
			...readResources('healthy-web-helm4', 'records.yaml'),
			...readResources('healthy-web-helm4', 'objects.yaml').map(object =>
				object.kind === 'Deployment'
					? {
							...object,
							metadata: {
								...object.metadata,
								deletionTimestamp: '2026-11-02T02:40:00Z',
								finalizers: ['foregroundDeletion'],
							},
						}
					: object,
			),
		]);
		const {json} = await run('triage payments/api');
		expect(json).toMatchObject({
			findings: [
				{
					row: 'not-ready',
					title: wording('revision 2', 'Deployment/api'),
					evidence: expect.arrayContaining([
						expect.objectContaining({what: wording('foregroundDeletion')}),
					]) as unknown,
				},
				{row: 'values-changed-alone'},
			],
		});
	});
});
