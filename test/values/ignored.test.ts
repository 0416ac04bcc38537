import {describe, expect, it} from 'vitest';
import {createRedactor} from '../../source/redact/redactor.ts';
import type {Mapping} from '../../source/shared/json.ts';
import {fail} from '../../source/shared/result.ts';
import {checkValues} from '../../source/values/collect.ts';
import {findSuspects} from '../../source/values/ignored.ts';
import {formatValuePath} from '../../source/values/paths.ts';
import {wording} from '../support/wording.ts';
import {buildRelease} from './release.ts';

const chart = {
	template: `{{ .Values.replicaCount }} {{ .Values.image.tag }} {{ toYaml .Values.server.resources }} {{ tpl .Values.text . }}
		{{ if .Values.ingress.enabled }}{{ range .Values.ingress.rules }}{{ .host }}{{ end }}{{ end }}`,
	defaults: {
		replicaCount: 1,
		image: {tag: 'a'},
		server: {resources: {}},
		ingress: {enabled: false},
		db: {auth: {database: 'app'}, labels: {}},
	},
	dependencies: [{name: 'db', condition: 'useDb'}],
	lock: [{name: 'db'}, {name: 'cache'}],
};

const checkWithoutHelm = async (config: Mapping, signal = new AbortController().signal) => {
	let renders = 0;
	const template = async () => {
		renders++;
		return fail('helm-missing', 'Helm is not installed.');
	};

	const subject = {release: buildRelease({...chart, config}), previous: null, defaults: chart.defaults};
	const check = await checkValues({helm: {template}, redactor: createRedactor(new Uint8Array(32))}, subject, signal);
	return {...check, renders};
};

describe('the static check', () => {
	it.each<[Mapping, string]>([
		[{replicas: 2}, 'misspelled replicaCount'],
		[{imgae: {tag: 'b'}}, 'misspelled image.tag'],
		[{'image.tag': 'b'}, 'misspelled image.tag'],
		[{ingress: {enable: true}}, 'misspelled ingress.enabled'],
		[{ingress: {rules: [{hots: 'a'}]}}, 'misspelled ingress.rules[0].host'],
		[{resources: {limits: {cpu: 1}}}, 'wrong-level server.resources.limits.cpu'],
		[{web: {image: {tag: 'b'}}}, 'wrong-level image.tag'],
		[{auth: {database: 'shop'}}, 'missing-subchart-prefix db.auth.database'],
	])('reports %j as %s', async (config, expected) => {
		const {ignored, notChecked} = await checkWithoutHelm(config);
		expect(ignored.map(({intended}) => `${intended?.mistake} ${formatValuePath(intended!.path)}`)).toEqual([
			expected,
		]);
		expect(ignored[0]!.confidence).toBe('likely');
		expect(notChecked).toEqual([wording()]);
	});

	it.each<[string, Mapping]>([
		['a disabled feature', {ingress: {rules: [{host: 'a'}]}}],
		['a map that is copied', {server: {resources: {anything: 1}}}],
		['a template in a value', {text: '{{ .Values.mine }}', mine: 1}],
		['a condition', {useDb: true}],
		['a subchart', {db: {labels: {a: 'b'}, undocumented: 1}, global: {registry: 'a'}}],
		['a disabled subchart', {cache: {replicaCount: 2}}],
	])('accepts values for %s without a render', async (_name, config) => {
		expect(await checkWithoutHelm(config)).toMatchObject({ignored: [], renders: 0});
	});

	it('only mentions a key that a missing subchart may read', async () => {
		expect(await checkWithoutHelm({db: {auth: {databse: 'shop'}}})).toMatchObject({
			ignored: [],
			notChecked: wording('db.auth.database'),
		});
	});

	it('stands in for the renders once their time is up', async () => {
		expect(await checkWithoutHelm({replicas: 2}, AbortSignal.abort())).toMatchObject({
			ignored: [{confidence: 'likely'}],
			notChecked: [wording()],
			renders: 0,
		});
	});
});

it('reports every ignored value of a huge chart, but guesses the intended key only for the first', () => {
	const buildValues = (prefix: string, length: number) =>
		Object.fromEntries(Array.from({length}, (_, index) => [`${prefix}${index}`, 'x']));
	const defaults = {replicaCount: 1, unused: {deeply: {nested: buildValues('default', 499_999)}}};
	const release = buildRelease({
		template: '{{ .Values.replicaCount }}',
		defaults: {replicaCount: 1},
		config: {replicas: 2, replicaCont: 2, replica: 2},
	});
	expect(findSuspects({release, previous: null, defaults}).map(({intended}) => intended?.path)).toEqual([
		['replicaCount'],
		['replicaCount'],
		undefined,
	]);
});
