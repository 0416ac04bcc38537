import {Buffer} from 'node:buffer';
import {readFileSync} from 'node:fs';
import path from 'node:path';
import {afterAll, describe, expect, it} from 'vitest';
import {stringify} from 'yaml';
import {findLeaks} from '../../support/secrets/leaks.ts';
import {plantedReleaseJson} from '../../support/secrets/release.ts';
import {plantedSecrets} from '../../support/secrets/values.ts';
import {createFolder} from '../folder.ts';
import {runCli} from '../host.ts';
import {createReleaseSecret, releaseText} from '../records.ts';
import {wording} from '../../support/wording.ts';

const scenarios = path.join(import.meta.dirname, '../../../fixtures/scenarios');

const {file, remove} = createFolder();
afterAll(remove);

type Change = {readonly path: string; readonly change: string; readonly before: unknown; readonly after: unknown};
type FieldSummary = {
	readonly address: string | null;
	readonly path: string;
	readonly before: unknown;
	readonly after: unknown;
};
type Report = {
	readonly before: number;
	readonly after: number;
	readonly chart: Readonly<Record<'before' | 'after', Readonly<Record<string, string | null>>>>;
	readonly images: readonly FieldSummary[];
	readonly replicas: readonly FieldSummary[];
	readonly values: {readonly computed: boolean; readonly changes: readonly Change[]};
	readonly objects: ReadonlyArray<{
		readonly address: string | null;
		readonly hook: boolean;
		readonly state: string;
		readonly changes: readonly Change[];
	}>;
	readonly faults: readonly unknown[];
	readonly summary: Readonly<Record<string, unknown>>;
};

const report = async (source: string, ...line: readonly string[]) => {
	const {code, stdout, stderr} = await runCli(['diff', ...line, '--from', source, '-o', 'json']);
	return {code, stderr, report: JSON.parse(stdout) as Report};
};

const diffScenario = async (scenario: string, ...more: readonly string[]) =>
	report(path.join(scenarios, scenario), 'payments/api', ...more);

/** Writes a dump with one revision per set of overrides and returns its path. */
const writeDump = (name: string, ...revisions: ReadonlyArray<Readonly<Record<string, unknown>>>): string =>
	file(
		name,
		revisions
			.map((changes, index) =>
				stringify(
					createReleaseSecret(releaseText({version: index + 1, ...changes}), {
						version: index + 1,
						status: index + 1 === revisions.length ? 'deployed' : 'superseded',
					}),
				),
			)
			.join('---\n'),
	);

const imagePath = 'spec.template.spec.containers[name=web].image';

describe('recorded releases', () => {
	it('reports an image change in the summary, the values and the resources', async () => {
		const {
			code,
			report: {images, replicas, values, objects, summary},
		} = await diffScenario('image-changed-helm4', '1', '2');
		expect(images).toEqual([
			{
				address: 'Deployment.apps/payments/api',
				path: imagePath,
				before: 'registry.example.test/web:1.8.0',
				after: 'registry.example.test/web:gone',
			},
		]);
		expect(replicas).toEqual([]);
		expect(values.changes.map(({path: at, change}) => `${change} ${at}`)).toEqual(['added fate', 'added image']);
		expect(
			objects
				.filter(({state}) => state !== 'equal')
				.map(({address, changes}) => [address, changes.map(({path: at}) => at)]),
		).toEqual([
			[
				'Deployment.apps/payments/api',
				[
					'spec.template.metadata.annotations["checksum/config"]',
					'spec.template.metadata.annotations.fate',
					imagePath,
				],
			],
		]);
		expect(summary).toEqual({
			objects: 4,
			equal: 3,
			differs: 1,
			added: 0,
			removed: 0,
			changes: 3,
			values: 2,
			faulty: 0,
			complete: true,
		});
		expect(code).toBe(3);
	});

	it('reports a chart version change', async () => {
		const {
			code,
			report: {chart},
		} = await diffScenario('chart-changed-helm4');
		expect(chart).toEqual({
			before: {name: 'web', version: '1.0.0', appVersion: '1.8.0'},
			after: {name: 'web', version: '1.1.0', appVersion: '1.8.0'},
		});
		expect(code).toBe(3);
	});

	it('reports values dropped by an upgrade and redacts secret ones', async () => {
		const {
			report: {values, replicas, objects},
		} = await diffScenario('values-lost-helm4', '1', '2');
		expect(values.changes).toMatchObject([
			{path: 'mode', change: 'removed', before: 'green', after: null},
			{path: 'password', change: 'removed', before: expect.stringMatching(/^⟨#[\da-f]{4}⟩$/v) as string},
			{path: 'replicas', change: 'removed', before: 4},
			{path: 'image', change: 'added'},
		]);
		expect(replicas).toEqual([
			{address: 'Deployment.apps/payments/api', path: 'spec.replicas', before: 4, after: 2},
		]);
		const secret = objects.find(({address}) => address === 'Secret/payments/api-auth');
		expect(secret?.changes).toMatchObject([
			{
				path: 'stringData.password',
				before: values.changes[1]!.before,
				after: expect.stringMatching(/^⟨#[\da-f]{4}⟩$/v) as string,
			},
		]);
	});

	it('includes chart defaults with --all', async () => {
		const {
			report: {values},
		} = await diffScenario('values-lost-helm4', '1', '2', '--all');
		expect(values.computed).toBe(true);
		expect(values.changes).toMatchObject([
			{path: 'image', change: 'changed', before: 'registry.example.test/web:1.8.0'},
			{path: 'mode', change: 'changed', after: 'blue'},
			{path: 'password'},
			{path: 'replicas', before: 4, after: 2},
		]);
	});

	it('reports a resource dropped by an upgrade as removed', async () => {
		const {
			report: {objects},
		} = await diffScenario('object-dropped-helm3');
		expect(objects.filter(({state}) => state === 'removed')).toMatchObject([
			{
				address: 'PodDisruptionBudget.policy/payments/api',
				changes: [{path: '', change: 'removed', before: {kind: 'PodDisruptionBudget'}, after: null}],
			},
		]);
	});

	it('compares hooks', async () => {
		const {
			report: {objects},
		} = await diffScenario('healthy-hooks-helm4', '1', '2');
		expect(objects.filter(({hook}) => hook).length).toBeGreaterThan(0);
	});

	it('finds no differences between a revision and itself', async () => {
		const {
			code,
			report: {summary, values, images},
		} = await diffScenario('healthy-family-helm3', '2', '2');
		expect(summary).toMatchObject({objects: 2, equal: 2, changes: 0, values: 0});
		expect(values.changes).toEqual([]);
		expect(images).toEqual([]);
		expect(code).toBe(0);
	});
});

it('prints every documented JSON key', async () => {
	const listKeySets = (values: readonly unknown[]): readonly string[] => [
		...new Set(values.map(value => Object.keys(value as object).join(','))),
	];
	const dump = writeDump(
		'keys.yaml',
		{manifest: '---\nkind: [a\n'},
		{manifest: '---\nkind: [b\n---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n', config: {}},
	);
	const {report: found} = await report(dump, 'api');
	expect(listKeySets([found])).toEqual(['release,before,after,chart,images,replicas,values,objects,faults,summary']);
	expect(listKeySets([found.values])).toEqual(['computed,why,changes']);
	expect(listKeySets(found.objects)).toEqual(['address,hook,source,state,why,changes,faults']);
	expect(listKeySets([...found.values.changes, ...found.objects.flatMap(({changes}) => changes)])).toEqual([
		'path,change,before,after',
	]);
	expect(
		listKeySets(found.objects.flatMap(object => (object as unknown as {faults: readonly unknown[]}).faults)),
	).toEqual(['side,code,message,line,column']);
	expect(listKeySets([found.summary])).toEqual([
		'objects,equal,differs,added,removed,changes,values,faulty,complete',
	]);
});

describe('revision arguments', () => {
	const dump = writeDump('three.yaml', {config: {a: 1}}, {config: {a: 2}}, {config: {a: 3}});

	it.each([
		['compares the last two revisions by default', ['api'], 2, 3],
		['compares a single revision with the latest', ['api', '1'], 1, 3],
		['compares NAME@REVISION with the latest', ['payments/api@2'], 2, 3],
		['compares two revisions in the given order', ['payments/api', '3', '1'], 3, 1],
	])('%s', async (_, line, before, after) => {
		const {code, report: found} = await report(dump, ...line);
		expect([found.before, found.after]).toEqual([before, after]);
		expect(found.values.changes).toEqual([{path: 'a', change: 'changed', before, after}]);
		expect(code).toBe(3);
	});

	const single = createReleaseSecret(releaseText({name: 'single', version: 1}), {version: 1});
	const both = file(
		'both.yaml',
		`${readFileSync(dump, 'utf8')}---\n${stringify({...single, metadata: {...single.metadata, name: 'sh.helm.release.v1.single.v1', uid: 'single', labels: {...single.metadata.labels, name: 'single'}}})}`,
	);

	it.each([
		['an unknown revision', ['api', '1', '9'], 4, wording('revision 9')],
		['a release with only one revision', ['single'], 4, wording('revision 1')],
		['an unknown release', ['none', '1'], 4, wording()],
		['a non-numeric revision', ['api', 'x'], 2, wording()],
		['three revisions', ['api@1', '2', '3'], 2, wording()],
		['an extra argument', ['api', '1', '2', '3'], 2, wording()],
		['a missing release name', [], 2, wording()],
	])('rejects %s', async (_, line, code, message) => {
		const result = await runCli(['diff', ...line, '--from', both]);
		expect(result).toMatchObject({code, stdout: '', stderr: message});
	});

	it('exits 8 if a compared record is corrupt', async () => {
		const corrupt = file(
			'torn.yaml',
			[
				stringify(createReleaseSecret(releaseText({version: 1}), {version: 1})),
				stringify({...createReleaseSecret('', {version: 2}), data: {release: 'AAAA'}}),
			].join('---\n'),
		);
		for (const line of [['api', '1', '2'], ['api']]) {
			expect(await runCli(['diff', ...line, '--from', corrupt])).toMatchObject({
				code: 8,
				stdout: '',
				stderr: expect.stringContaining('api revision 2') as string,
			});
		}
	});

	it('works with --demo', async () => {
		const {stdout} = await runCli(['list', '--demo', '-o', 'json']);
		const {releases} = JSON.parse(stdout) as {
			releases: ReadonlyArray<{namespace: string; name: string; revision: number}>;
		};
		const codes = [];
		const several = releases.filter(({revision}) => revision > 1);
		for (const {namespace, name, revision} of several) {
			const {code} = await runCli(['diff', `${namespace}/${name}`, `${revision}`, `${revision}`, '--demo']);
			codes.push(code);
		}

		expect(codes.length).toBeGreaterThan(3);
		expect(codes.filter(code => code !== 0 && code !== 8)).toEqual([]);
	});
});

describe('text output', () => {
	const configMap = (data: string): string =>
		`---\napiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: api\ndata:\n  app.conf: |\n${data
			.split('\n')
			.map(line => `    ${line}\n`)
			.join('')}`;
	const numbers = Array.from({length: 30}, (_, index) => `line ${index + 1}`);

	it('prints old and new values', async () => {
		const {stdout, code} = await runCli([
			'diff',
			'payments/api',
			'1',
			'2',
			'--full',
			'--from',
			path.join(scenarios, 'image-changed-helm4'),
		]);
		expect(stdout.split('\n').slice(0, 10)).toEqual([
			'payments/api, revision 1 → 2',
			wording(),
			'',
			'Images    web:1.8.0 → web:gone',
			'Restarts  Deployment/api',
			'',
			'User-supplied values',
			'  + fate: pull',
			'  + image: registry.example.test/web:gone',
			'',
		]);
		expect(code).toBe(3);
	});

	it('prints a line diff of multi-line values and keeps indentation', async () => {
		const dump = writeDump(
			'lines.yaml',
			{manifest: configMap(numbers.join('\n'))},
			{manifest: configMap(numbers.with(14, '  line  fifteen').join('\n'))},
		);
		const {stdout} = await runCli(['diff', 'api', '--from', dump]);
		expect(stdout).toContain(
			[
				'    data["app.conf"]:',
				...[12, 13, 14].map(number => `    ${number} │ line ${number}`),
				'  - 15 │ line 15',
				'  + 15 │   line  fifteen',
				...[16, 17, 18].map(number => `    ${number} │ line ${number}`),
				'',
			].join('\n'),
		);
	});

	it('shows the start of a rewritten file', async () => {
		const long = (word: string): string => Array.from({length: 3000}, (_, index) => `${word} ${index}`).join('\n');
		const dump = writeDump(
			'different.yaml',
			{manifest: configMap(long('one'))},
			{manifest: configMap(long('other'))},
		);
		const {stdout} = await runCli(['diff', 'api', '--from', dump]);
		expect(stdout).toMatch(/- +1 │ one 0\n +\+ +1 │ other 0\n/v);
		expect(stdout.split('\n').length).toBeLessThan(200);
	});

	it('reports invalid YAML documents and the revision they belong to', async () => {
		const dump = writeDump('faulty.yaml', {manifest: '---\nkind: [a\n'}, {manifest: '---\nkind: [b\n'});
		const {stdout, code} = await runCli(['diff', 'api', '--from', dump]);
		expect(stdout).toEqual(wording());
		expect(code).toBe(3);
	});

	it('exits 0 for identical revisions', async () => {
		const {stdout, code} = await runCli(['diff', 'api', '--from', writeDump('same.yaml', {}, {})]);
		expect(stdout).toBe('payments/api, revision 1 → 2\n1 resource: 1 unchanged\n');
		expect(code).toBe(0);
	});
});

describe('redaction', () => {
	const base64 = (text: string): string => Buffer.from(text).toString('base64');
	const record = (text: string, version: number) =>
		stringify({
			...createReleaseSecret(text, {version}),
			metadata: {
				name: `sh.helm.release.v1.planted.v${version}`,
				namespace: 'payments',
				labels: {name: 'planted', owner: 'helm', status: 'deployed', version: String(version)},
			},
		});
	const [first, second] = [1, 2].map(version => plantedReleaseJson({version}));
	const empty = JSON.stringify({
		...(JSON.parse(plantedReleaseJson({version: 3})) as object),
		manifest: '',
		hooks: [],
		config: {},
	});
	const shifted = second!
		.replaceAll('registry.example.com/team', 'registry.example.com/other')
		.replaceAll('debug', 'info')
		.replaceAll('name: LOG_LEVEL', 'name: LOUDNESS');
	/** Appends a letter to every secret, so that each one appears in the diff. */
	let longer = plantedReleaseJson({version: 4});
	for (const {secret} of plantedSecrets) {
		const plain = JSON.stringify(secret).slice(1, -1);
		longer = longer.replaceAll(plain, () => `${plain}x`).replaceAll(base64(secret), () => base64(`${secret}x`));
	}

	const dump = file(
		'planted.yaml',
		[record(first!, 1), record(shifted, 2), record(empty, 3), record(longer, 4)].join('---\n'),
	);

	it.each([
		'planted 1 2',
		'planted 1 4',
		'planted 4 1',
		'planted 1 4 --all',
		'planted 2 3',
		'planted 3 2',
		'planted 1 3 --all',
		'planted 3 1 --all',
	])('leaks no secret in diff %s', async line => {
		expect(plantedSecrets.length).toBeGreaterThan(40);
		for (const flags of [[], ['-o', 'json']]) {
			const {stdout, stderr, code} = await runCli(['diff', ...line.split(' '), ...flags, '--from', dump]);
			expect(code).toBe(3);
			expect(findLeaks(`${stdout}\n${stderr}`)).toEqual([]);
		}
	});

	it('redacts a short secret by its variable name, even if the name is duplicated', async () => {
		const env = (value: string) => ({
			extra: [
				{name: 'DB_PASSWORD', value},
				{name: 'DB_PASSWORD', value: 'old'},
			],
		});
		const both = writeDump('short.yaml', {config: env('hunter2')}, {config: env('hunter3')});
		const {stdout} = await runCli(['diff', 'api', '--from', both]);
		expect(stdout).toMatch(/extra\[0\]\.value: ⟨#[\da-f]{4}⟩ → ⟨#[\da-f]{4}⟩/v);
		expect(stdout).not.toContain('hunter');
	});
});
