import {createHash} from 'node:crypto';
import {existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import path from 'node:path';
import {gunzipSync, gzipSync} from 'node:zlib';
import {execa} from 'execa';
import {afterAll, describe, expect, it} from 'vitest';
import {explainLog} from '../../source/explain/explain-log.ts';
import type {StoredRecord} from '../../source/kubernetes/object-metadata.ts';
import {getLiveObjectName} from '../../source/kubernetes/resource-name.ts';
import {splitManifest} from '../../source/manifest/split.ts';
import {packSnapshot, type Snapshot} from '../../source/report/snapshot/archive.ts';
import {takeSnapshot} from '../../source/report/snapshot/collect.ts';
import {placeholderPattern} from '../../source/report/snapshot/redact.ts';
import {listReleases} from '../../source/session/list-releases.ts';
import type {Session} from '../../source/session/types.ts';
import type {JsonValue, Mapping} from '../../source/shared/json.ts';
import {printYaml} from '../../source/shared/print-yaml.ts';
import {fail, ok} from '../../source/shared/result.ts';
import {openScenario} from '../../source/startup/session.ts';
import {triageRelease, type TriageQuery} from '../../source/triage/pipeline.ts';
import {unwrapResult} from '../actions/writes/setup.ts';
import {runCli} from '../cli/host.ts';
import {issueCertificate} from '../kubernetes/http/certificates.ts';
import {valueOf} from '../scenarios/value-of.ts';
import {at, buildStored} from '../support/builders/record.ts';
import {getRecordingPath} from '../support/builders/recording.ts';
import {createRealSession, sessionOptions} from '../support/builders/session-options.ts';
import {stoppedClock} from '../support/contracts/stopped-clock.ts';
import {findLeaks} from '../support/secrets/leaks.ts';
import {plantedHooks, plantedManifest, plantedOutput} from '../support/secrets/manifest.ts';
import {plantedReleaseJson} from '../support/secrets/release.ts';
import {demoSession} from '../support/ui/demo-session.ts';
import {wording} from '../support/wording.ts';

const {signal} = new AbortController();
const folder = mkdtempSync(path.join(tmpdir(), 'helm-triage-'));
const file = path.join(folder, 'snapshot.tar.gz');
const formatOne = path.join(import.meta.dirname, '../../fixtures/snapshots/format-1.tar.gz');
const web = {namespace: 'shop', name: 'web'};

afterAll(() => {
	rmSync(folder, {recursive: true});
});

const run = async (...line: string[]) => runCli(line, {environment: {HOME: folder}});
const base64 = (data: string | Uint8Array) => Buffer.from(data).toString('base64');

const reopen = async (snapshot: Snapshot): Promise<Session> => {
	writeFileSync(file, unwrapResult(packSnapshot(snapshot)));
	return createRealSession({from: file});
};

/** Leaves out commands, which need a cluster, and the digits of fingerprints, which differ in every run. */
const diagnose = async (session: Session, query: TriageQuery) => {
	const {triage} = await valueOf(triageRelease(session, {...query, live: true}, signal));
	return JSON.parse(JSON.stringify(triage), (key, value: unknown) => {
		if (key === 'command' || key === 'helmCommand' || key === 'needs') {
			return undefined;
		}

		return typeof value === 'string' ? session.redactor.text(value).replaceAll(/⟨#\w+⟩/gv, '⟨#⟩') : value;
	}) as typeof triage;
};

const createCluster = async (records: readonly StoredRecord[], objects: readonly JsonValue[]): Promise<Session> => {
	const {session} = await demoSession({}, scenario => ({
		...scenario,
		serverTime: Date.parse(at(7200)),
		records,
		objects: objects.map(value => ({...getLiveObjectName(value), namespace: 'shop', value})),
	}));
	return session;
};

describe('replay', () => {
	it.each(readdirSync(getRecordingPath('')))('%s gives the same findings', async name => {
		const recording = getRecordingPath(name);
		const {session} = unwrapResult(await openScenario(recording, sessionOptions(), stoppedClock(0)));
		const expectedFile = path.join(recording, 'expected.json');
		const {release: releaseName, refused = []} = JSON.parse(
			existsSync(expectedFile) ? readFileSync(expectedFile, 'utf8') : '{}',
		) as {release?: string; refused?: Array<{stderr: string}>};
		const namespace = name.startsWith('record-moved') ? 'payments-copy' : 'payments';
		const only = releaseName === undefined ? null : {namespace, name: releaseName};
		const log = refused.length === 0 ? null : {name: 'deploy.log', findings: explainLog(refused.at(-1)!.stderr)};
		const snapshot = await valueOf(takeSnapshot(session, only && {...only, log}, signal));
		const replay = await reopen(snapshot);
		expect(snapshot.warnings).toEqual([]);
		expect(snapshot.releases).not.toEqual([]);
		for (const release of snapshot.releases) {
			expect(await diagnose(replay, {...release, log})).toEqual(await diagnose(session, {...release, log}));
		}
	});

	it.each(readdirSync(getRecordingPath('../real')))(
		'%s gives the same causes from a snapshot of one release',
		async name => {
			const {session} = unwrapResult(
				await openScenario(getRecordingPath(`../real/${name}`), sessionOptions(), stoppedClock(0)),
			);
			const {rows} = await valueOf(listReleases(session, {namespace: 'payments', check: false}, signal));
			const release = {namespace: 'payments', name: (rows.find(row => row.name === 'shop') ?? rows[0]!).name};
			const replay = await reopen(await valueOf(takeSnapshot(session, release, signal)));
			const {findings} = await diagnose(session, release);
			expect(await diagnose(replay, release)).toHaveProperty('findings', findings);
		},
	);

	it('does not diagnose a neighboring release that was not saved', async () => {
		expect(await run('triage', 'payments/fraud', '--from', formatOne)).toMatchObject({
			code: 4,
			stderr: wording('fraud'),
		});
	});

	it.each(['scan', 'changes'])('does not let %s pass a namespace that was not saved', async command => {
		expect(await run(command, '-n', 'payments', '--from', formatOne)).not.toHaveProperty('code', 4);
		expect(await run(command, '-n', 'shop', '--from', formatOne)).toMatchObject({code: 4, stderr: wording()});
	});

	it('keeps a denied read denied', async () => {
		const {session} = await demoSession();
		const cluster = session.cluster!;
		const denied: Session = {
			...session,
			cluster: {
				...cluster,
				list: async query => (query.kind === 'Pod' ? fail('forbidden', 'No.') : cluster.list(query, signal)),
			},
		};
		const release = {namespace: 'payments', name: 'api'};
		const snapshot = await valueOf(takeSnapshot(denied, release, signal));
		expect(snapshot.warnings).toMatchInlineSnapshot(`
			[
			  "The snapshot was taken without permission to list pods.",
			]
		`);
		expect(await diagnose(await reopen(snapshot), release)).toEqual(await diagnose(denied, release));
	});
});

/** Appends whatever can be decoded from base64 and gzip, at any depth. */
const decodeAll = (text: string): string =>
	[
		text,
		...(text.match(/[\w+\/]{8,}/gv) ?? []).map(token => {
			const bytes = Buffer.from(token, 'base64');
			return decodeAll((token.startsWith('H4sI') ? gunzipSync(bytes, {finishFlush: 2}) : bytes).toString());
		}),
	].join('\n');

describe('redaction', () => {
	const secret = (content: Mapping, annotations: Mapping = {}): Mapping => ({
		apiVersion: 'v1',
		kind: 'Secret',
		metadata: {
			name: 'db',
			namespace: 'shop',
			labels: {'app.kubernetes.io/managed-by': 'Helm'},
			annotations: {'meta.helm.sh/release-name': 'web', 'meta.helm.sh/release-namespace': 'shop', ...annotations},
		},
		...content,
	});

	it('leaves no planted secret, even after decoding', async () => {
		const release = JSON.parse(plantedReleaseJson(web)) as {chart: Mapping};
		const chart = {
			...release.chart,
			templates: [{name: 'templates/all.yaml', data: base64(`{{- if true }}${plantedManifest}`)}],
			files: [
				{name: 'files/keys.gz', data: base64(gzipSync(plantedManifest))},
				{name: 'crds/all.yaml', data: base64(plantedManifest)},
			],
			schema: base64(plantedManifest),
		};
		const payload = base64(base64(gzipSync(JSON.stringify({...release, chart}))));
		const latest = buildStored({revision: 3, status: 'failed', payload});
		const lastApplied = 'kubectl.kubernetes.io/last-applied-configuration';
		const live = [plantedManifest, ...plantedHooks]
			.flatMap(text => splitManifest(text))
			.map(({value}) => value as Mapping);
		const session = await createCluster(
			[
				buildStored({revision: 1, status: 'superseded', payload: payload.slice(0, -40)}),
				buildStored({
					revision: 2,
					payload: base64(
						base64(JSON.stringify({version: 2, hooks: plantedManifest, MANIFEST: plantedManifest})),
					),
				}),
				{
					...latest,
					object: {
						...latest.object,
						annotations: {[lastApplied]: JSON.stringify(secret({data: {release: payload}}))},
					},
				},
			],
			[
				...live.map(value => ({
					...value,
					metadata: {
						...(value['metadata'] as Mapping),
						namespace: 'shop',
						uid: getLiveObjectName(value).name,
						annotations: {
							[lastApplied]: JSON.stringify(value),
							'example.test/id': base64(gzipSync(JSON.stringify(value))),
						},
					},
				})),
				{
					apiVersion: 'v1',
					kind: 'Pod',
					metadata: {
						name: 'migrate-1',
						namespace: 'shop',
						ownerReferences: [
							{kind: 'Job', name: 'planted-migrate', uid: 'planted-migrate', controller: true},
						],
					},
					status: {phase: 'Failed', containerStatuses: [{name: 'migrate', ready: false, restartCount: 1}]},
				},
				{
					apiVersion: 'v1',
					kind: 'Event',
					metadata: {name: 'failed'},
					message: [plantedOutput].flat().join('\n'),
				},
			],
		);
		const cluster = {...session.cluster!, log: async () => ok([plantedOutput].flat())};
		const snapshot = await valueOf(takeSnapshot({...session, cluster}, web, signal));
		expect(snapshot).toMatchObject({warnings: [], records: {length: 3}, logs: {length: 2}});
		expect(snapshot.objects.length).toBeGreaterThan(live.length);
		expect(findLeaks(decodeAll(payload)).length).toBeGreaterThan(50);
		expect(findLeaks(decodeAll(gunzipSync(unwrapResult(packSnapshot(snapshot))).toString()))).toEqual([]);
	});

	it.each([
		['equal data', {data: {key: base64('hunter2-hunter2')}}, 'hunter2-hunter2', 0],
		['equal stringData', {stringData: {key: 'pin'}}, 'pin', 0],
		['an equal file', {stringData: {key: 'a: 1\nb: 2\n'}}, 'a: 1\nb: 2\n', 0],
		[
			'equal stringData that is itself base64',
			{stringData: {key: base64('hunter2-hunter2')}},
			base64('hunter2-hunter2'),
			0,
		],
		['another value', {stringData: {key: 'pin'}}, 'pim', 1],
		['a trailing newline', {data: {key: base64('hunter2-hunter2')}}, 'hunter2-hunter2\n', 1],
		['an extra base64 layer', {data: {key: base64('hunter2-hunter2')}}, base64('hunter2-hunter2'), 1],
	])('preserves the comparison with %s', async (_title, stored, live, differs) => {
		const session = await createCluster(
			[buildStored({revision: 1, manifest: printYaml(secret(stored))})],
			[secret({data: {key: base64(live)}})],
		);
		const replay = await reopen(await valueOf(takeSnapshot(session, web, signal)));
		expect(await diagnose(replay, web)).toMatchObject({live: {objects: 1, differs}});
	});

	it.each([
		['secret-regenerated', {}],
		['config-not-reloaded', {password: 'Zy8Xw6Vu4T'}],
	])('still finds %s, which depends on the shape and origin of a password', async (code, config) => {
		const template = {
			metadata: {labels: {app: 'web'}},
			spec: {containers: [{name: 'main', image: 'web:1', envFrom: [{secretRef: {name: 'db'}}]}]},
		};
		const metadata = {
			...(secret({})['metadata'] as Mapping),
			managedFields: [{manager: 'helm', operation: 'Update', time: at(3600)}],
		};
		const deployment = {
			apiVersion: 'apps/v1',
			kind: 'Deployment',
			metadata: {name: 'db'},
			spec: {selector: {matchLabels: {app: 'web'}}, template},
		};
		const [before, after] = ['aB3dE5gH7j', 'Zy8Xw6Vu4T'].map(password =>
			secret({data: {password: base64(password)}}),
		);
		const render = (login: Mapping) => `${printYaml(login)}---\n${printYaml(deployment)}`;
		const session = await createCluster(
			[
				buildStored({revision: 1, status: 'superseded', manifest: render(before!)}),
				buildStored({revision: 2, created: 3600, config, manifest: render(after!)}),
			],
			[
				{...after, metadata},
				{
					...deployment,
					metadata,
					status: {
						replicas: 1,
						updatedReplicas: 1,
						readyReplicas: 1,
						availableReplicas: 1,
						conditions: [{type: 'Available', status: 'True'}],
					},
				},
				{
					apiVersion: 'v1',
					kind: 'Pod',
					metadata: {...template.metadata, name: 'db-a', namespace: 'shop', creationTimestamp: at(0)},
					spec: template.spec,
					status: {
						phase: 'Running',
						conditions: [{type: 'Ready', status: 'True'}],
						containerStatuses: [{name: 'main', ready: true, state: {running: {startedAt: at(10)}}}],
					},
				},
			],
		);
		const {findings} = await diagnose(await reopen(await valueOf(takeSnapshot(session, web, signal))), web);
		expect(findings.map(({cause}) => cause?.code)).toContain(code);
	});

	it.each([
		['in the release', true],
		['outside the release', false],
	])('keeps the dates of an expired certificate %s, and nothing else of it', async (_title, isStored) => {
		const hoursFromNow = (Date.parse(at(7200)) - Date.now()) / 3_600_000;
		const {cert, key} = issueCertificate({
			name: 'shop.example.test',
			from: hoursFromNow - 900,
			to: hoursFromNow - 1,
		});
		const tls = secret({
			type: 'kubernetes.io/tls',
			data: {'tls.crt': base64(cert), 'tls.key': base64(key)},
			...(!isStored && {metadata: {name: 'db', namespace: 'shop'}}),
		});
		const ingress = {
			...secret({spec: {tls: [{secretName: 'db'}]}}),
			apiVersion: 'networking.k8s.io/v1',
			kind: 'Ingress',
		};
		const manifest = [ingress, ...(isStored ? [tls] : [])].map(item => printYaml(item)).join('---\n');
		const session = await createCluster([buildStored({revision: 1, manifest})], [ingress, tls]);
		const snapshot = await valueOf(takeSnapshot(session, web, signal));
		const {findings, evidence} = await diagnose(session, web);
		expect(findings.map(({cause}) => cause?.code)).toContain('certificate-expired');
		expect(await diagnose(await reopen(snapshot), web)).toMatchObject({findings, evidence, live: {differs: 0}});
		const saved = decodeAll(gunzipSync(unwrapResult(packSnapshot(snapshot))).toString());
		const material = `${cert}\n${key}`.split('\n').filter(line => line.length > 16);
		expect(material.filter(line => saved.includes(line))).toEqual([]);
	});

	it('replaces checksums of secrets, and redacts the items of a SecretList', async () => {
		const checksum = createHash('sha256').update('zK7q').digest('hex');
		const object = secret({}, {'checksum/secret': checksum});
		const list = {
			apiVersion: 'v1',
			kind: 'SecretList',
			items: [{metadata: {name: 'other'}, data: {a: base64('zK7q')}}],
		};
		const session = await createCluster(
			[buildStored({revision: 1, manifest: `${printYaml(object)}---\n${printYaml(list)}`})],
			[object],
		);
		const snapshot = await valueOf(takeSnapshot(session, web, signal));
		expect(JSON.stringify(snapshot)).not.toContain(checksum);
		expect(findLeaks(JSON.stringify(snapshot))).toEqual([]);
		expect(await diagnose(await reopen(snapshot), web)).toEqual(await diagnose(session, web));
	});

	it('uses other placeholders in every run', async () => {
		const session = await createCluster([buildStored({revision: 1, config: {password: 'hunter2'}})], []);
		const take = async () => {
			const {redactor} = await createRealSession({from: formatOne});
			return JSON.stringify(await valueOf(takeSnapshot({...session, redactor}, web, signal))).match(
				placeholderPattern,
			);
		};

		expect(await take()).not.toEqual(await take());
	});
});

// Never regenerate this archive: it stands for the files that users have saved.
describe('a format 1 archive', () => {
	it.each([
		['list', 0, 'pending-upgrade'],
		['triage api --full', 3, 'stale-upgrade-lock'],
		['scan', 3, 'payments/api'],
		['changes --since 24h', 0, 'payments/api'],
		['history api', 0, 'pending-upgrade'],
		['diff api', 3, 'Deployment'],
		['drift api', 3, 'Deployment'],
		['show api manifest --redacted', 0, '⟨#'],
		['decode sh.helm.release.v1.api.v1', 0, 'deployed'],
		['report api', 0, '## Failing'],
	])('opens in %s', async (line, code, text) => {
		const result = await run(...line.split(' '), '--from', formatOne);
		expect(result).toMatchObject({code, stdout: expect.stringContaining(text) as string});
		expect(result.stdout.match(placeholderPattern)).toBeNull();
	});

	it.each([
		['show', 'api', 'values', '--reveal'],
		['show', 'api', 'values', '--recover', path.join(folder, 'values.yaml')],
		['decode', 'sh.helm.release.v1.api.v1', '--extract', path.join(folder, 'chart')],
	])('exports nothing with %s %s %s', async (...line) => {
		expect(await run(...line, '--from', formatOne)).toMatchObject({code: 2, stdout: '', stderr: wording()});
	});

	it('has no payload and no writer', async () => {
		const session = await createRealSession({from: formatOne});
		const {objects} = await valueOf(session.store.list({namespace: null, name: null}, signal));
		expect(await session.store.read(objects[0]!, signal)).toMatchObject({value: {payload: null, raw: ''}});
		expect(session).toMatchObject({readOnly: true, writer: null, objects: null});
		expect(await run('rollback', 'api', '--from', formatOne)).toMatchObject({code: 5});
	});

	const edit = (from: string, to: string) => (bytes: Buffer) =>
		gzipSync(gunzipSync(bytes).toString().replace(from, to));

	it.each([
		['truncated', (bytes: Buffer) => bytes.subarray(0, -200), wording()],
		['corrupt at its start', (bytes: Buffer) => bytes.fill(255, 10, 40), wording()],
		['edited', edit('payments', 'paymentz'), wording()],
		['newer', edit('snapshot/v1', 'snapshot/v2'), wording()],
		['missing a section', () => unwrapResult(packSnapshot({serverTime: 0} as Snapshot)), wording()],
	])('is rejected if it is %s', async (_title, damage, message) => {
		writeFileSync(file, damage(readFileSync(formatOne)));
		expect(await run('list', '--from', file)).toMatchObject({code: 2, stderr: message});
	});

	it('is not mistaken for a dump', async () => {
		const {stderr} = await run('decode', formatOne);
		expect(stderr).toContain('--from FILE.tar.gz');
	});
});

describe('snapshot', () => {
	it('writes a private archive that tar can list, and does not overwrite it', async () => {
		const target = path.join(folder, 'new.tar.gz');
		const line = ['snapshot', 'payments/api', '--demo', '--file', target];
		expect(await run(...line)).toMatchObject({code: 0, stderr: ''});
		expect(statSync(target).mode % 0o1000).toBe(0o600);
		expect(await execa('tar', ['-tzf', target])).toMatchObject({stdout: 'helm-triage-snapshot.json\nSHA256SUMS'});
		expect(await run(...line)).toMatchObject({code: 2});
	});

	it.each([
		[['--demo'], 2],
		[['--from', formatOne, '--file', file], 2],
		[['--demo', 'nope', '--file', file], 4],
		[['--demo', '-n', 'empty', '--file', file], 4],
	])('rejects bad arguments (%#)', async (line, code) => {
		expect(await run('snapshot', ...line)).toMatchObject({code, stdout: ''});
	});
});
