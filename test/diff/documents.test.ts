import {describe, expect, it} from 'vitest';
import {
	compareDocuments,
	compareDocumentsAsText,
	pairDocuments,
	resolveDocumentAddresses,
	type DocumentPair,
} from '../../source/diff/documents.ts';
import {findImageChanges, findReplicaChanges} from '../../source/diff/summary.ts';
import type {ObjectDiff} from '../../source/diff/types.ts';
import {splitManifest} from '../../source/manifest/split.ts';
import {formatFieldPath} from '../../source/shared/field-path.ts';
import {wording} from '../support/wording.ts';

type Texts = {readonly manifest: string; readonly hooks?: string};

const parseDocuments = ({manifest, hooks = ''}: Texts) =>
	resolveDocumentAddresses({manifest: splitManifest(manifest), hooks: splitManifest(hooks), namespace: 'shop'}, []);

const pairManifests = (before: Texts, after: Texts): readonly DocumentPair[] =>
	pairDocuments(parseDocuments(before), parseDocuments(after));

const diff = (before: string | Texts, after: string | Texts): readonly ObjectDiff[] =>
	pairManifests(
		typeof before === 'string' ? {manifest: before} : before,
		typeof after === 'string' ? {manifest: after} : after,
	).map(pair => compareDocuments(pair));

const summarize = (objects: readonly ObjectDiff[]) =>
	objects.map(({address, hook, state, changes}) => [
		`${address ?? 'none'}${hook ? ' hook' : ''}`,
		state,
		changes.map(({change, path}) => `${change} ${formatFieldPath(path)}`),
	]);

const config = (name: string, data: string): string =>
	`---\n# Source: web/templates/${name}.yaml\napiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: ${name}\ndata:\n  key: ${data}\n`;

describe('comparing manifests', () => {
	it('pairs resources by address in the order of the new manifest', () => {
		expect(
			summarize(
				diff(
					config('a', '1') + config('b', '1') + config('c', '1'),
					config('c', '1') + config('d', '1') + config('b', '2'),
				),
			),
		).toEqual([
			['ConfigMap/shop/c', 'equal', []],
			['ConfigMap/shop/d', 'added', ['added ']],
			['ConfigMap/shop/b', 'differs', ['changed data.key']],
			['ConfigMap/shop/a', 'removed', ['removed ']],
		]);
	});

	it('ignores comments, whitespace, quoting and key order', () => {
		const other =
			'---\n# Source: web/templates/moved.yaml\nkind: "ConfigMap"\n\napiVersion:   v1 # what\ndata: {key: "x"}\nmetadata: {name: a}\n';
		expect(summarize(diff(config('a', 'x'), other))).toEqual([['ConfigMap/shop/a', 'equal', []]]);
	});

	it('pairs a resource across API versions', () => {
		const budget = (version: string): string =>
			`apiVersion: policy/${version}\nkind: PodDisruptionBudget\nmetadata: {name: a}\n`;
		expect(summarize(diff(budget('v1beta1'), budget('v1')))).toEqual([
			['PodDisruptionBudget.policy/shop/a', 'differs', ['changed apiVersion']],
		]);
	});

	it('pairs duplicate resources in order', () => {
		expect(summarize(diff(config('a', '1') + config('a', '2'), config('a', '1') + config('a', '3')))).toEqual([
			['ConfigMap/shop/a', 'equal', []],
			['ConfigMap/shop/a', 'differs', ['changed data.key']],
		]);
	});

	it('pairs unnamed resources by text, then by kind and template', () => {
		const job = (image: string): string =>
			`---\n# Source: web/templates/job.yaml\napiVersion: batch/v1\nkind: Job\nmetadata: {generateName: a-}\nspec: {image: ${image}}\n`;
		expect(summarize(diff(job('one') + job('two'), job('two') + job('three')))).toEqual([
			['none', 'equal', []],
			['none', 'differs', ['changed spec.image']],
		]);
	});

	it('ignores comment-only documents', () => {
		expect(summarize(diff('---\n# nothing\n', '---\n# something\n---\n'))).toEqual([]);
	});
});

describe('hooks', () => {
	it('compares hooks separately from manifest resources', () => {
		const manifest = config('a', '1');
		expect(summarize(diff({manifest, hooks: config('h', '1')}, {manifest, hooks: config('h', '2')}))).toEqual([
			['ConfigMap/shop/a', 'equal', []],
			['ConfigMap/shop/h hook', 'differs', ['changed data.key']],
		]);
		expect(summarize(diff({manifest}, {manifest: '', hooks: manifest}))).toEqual([
			['ConfigMap/shop/a hook', 'added', ['added ']],
			['ConfigMap/shop/a', 'removed', ['removed ']],
		]);
	});
});

describe('invalid documents', () => {
	const broken = (text: string): string => `---\n# Source: web/templates/broken.yaml\nkind: [${text}\n`;

	it('compares unparsable documents as text', () => {
		expect(diff(broken('a'), broken('a'))).toMatchObject([
			{
				state: 'equal',
				why: null,
				changes: [],
				errors: [
					{side: 'before', code: 'not-yaml'},
					{side: 'after', code: 'not-yaml'},
				],
			},
		]);
		expect(diff(broken('a'), broken('b'))).toMatchObject([{state: 'differs', why: wording(), changes: []}]);
		expect(diff('', broken('b'))).toMatchObject([{state: 'added', why: wording(), changes: []}]);
	});

	it('compares fields despite invalid metadata', () => {
		const labelled = (label: string): string =>
			`apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a, labels: {x: ${label}}}\n`;
		expect(diff(labelled('one'), labelled('1'))).toMatchObject([
			{
				address: 'ConfigMap/shop/a',
				state: 'differs',
				changes: [{before: 'one', after: 1}],
				errors: [{side: 'after', code: 'bad-metadata'}],
			},
		]);
	});

	it('detects a change that number rounding would hide', () => {
		expect(diff(config('a', '9007199254740993'), config('a', '9007199254740992'))).toMatchObject([
			{state: 'differs', changes: [], why: wording()},
		]);
	});
});

describe('compareDocumentsAsText', () => {
	it('detects changed and added resources without comparing fields', () => {
		const pairs = pairManifests(
			{manifest: config('a', '1') + config('b', '1')},
			{manifest: config('a', '1') + config('b', '2') + config('c', '1')},
		);
		expect(pairs.map(pair => compareDocumentsAsText(pair, 'No time.'))).toMatchObject([
			{state: 'equal', why: null},
			{state: 'differs', why: 'No time.', changes: []},
			{state: 'added', changes: [{change: 'added'}]},
		]);
	});
});

describe('image and replica summaries', () => {
	const workload = (image: string, rest = ''): string =>
		`---\napiVersion: apps/v1\nkind: Deployment\nmetadata: {name: a, annotations: {image: "${image}"}}\nspec:\n  replicas: ${image.length}\n  template:\n    spec:\n      containers:\n      - {name: web, image: "${image}"}\n${rest}`;
	const listImageAndReplicaChanges = (objects: readonly ObjectDiff[]) =>
		[findImageChanges(objects), findReplicaChanges(objects)]
			.flat()
			.map(({address, path, before, after}) => [address, formatFieldPath(path), before, after]);
	const web = 'spec.template.spec.containers[name=web].image';

	it('reports each change once', () => {
		expect(listImageAndReplicaChanges(diff(workload('a:1'), workload('a:1.2')))).toEqual([
			['Deployment.apps/shop/a', web, 'a:1', 'a:1.2'],
			['Deployment.apps/shop/a', 'spec.replicas', 3, 5],
		]);
		expect(listImageAndReplicaChanges(diff(workload('a:1'), workload('a:1')))).toEqual([]);
	});

	it('includes added containers and removed resources', () => {
		expect(
			listImageAndReplicaChanges(diff(workload('a:1'), workload('a:1', '      - {name: side, image: side:1}\n'))),
		).toEqual([['Deployment.apps/shop/a', web.replace('web', 'side'), null, 'side:1']]);
		expect(listImageAndReplicaChanges(diff(workload('a:1'), ''))).toEqual([
			['Deployment.apps/shop/a', web, 'a:1', null],
			['Deployment.apps/shop/a', 'spec.replicas', 3, null],
		]);
	});

	it('ignores reordered containers', () => {
		const createPod = (...names: readonly string[]): string =>
			`apiVersion: v1\nkind: Pod\nmetadata: {name: a}\nspec:\n  containers:\n${names.map(name => `  - {name: ${name}, image: "${name}:1"}\n`).join('')}`;
		expect(listImageAndReplicaChanges(diff(createPod('x', 'y'), createPod('y', 'x')))).toEqual([]);
	});

	it('ignores ConfigMap keys named image or replicas', () => {
		const text = (value: string): string =>
			`apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata: {image: "${value}", replicas: "${value}"}\n`;
		expect(listImageAndReplicaChanges(diff(text('1'), text('2')))).toEqual([]);
	});
});
