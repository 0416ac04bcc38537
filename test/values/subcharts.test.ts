import {describe, expect, it} from 'vitest';
import {checkSubchartValues} from '../../source/actions/upgrade/subcharts.ts';
import type {Mapping} from '../../source/shared/json.ts';
import {prepareForTemplate} from '../../source/values/chart.ts';
import {readStoredChart} from '../../source/values/subcharts.ts';
import {wording} from '../support/wording.ts';
import {buildRelease} from './release.ts';

const repository = 'https://charts.example.test';
const aliased = (alias: string, version = '*') => ({name: alias, alias, version, repository});
const lock = [
	{name: 'postgresql', version: '12.1.0', repository},
	{name: 'redis', version: '18.0.0', repository},
];

describe('aliased subcharts', () => {
	it.each([
		['order', [aliased('db'), aliased('cache')], ['postgresql', 'redis']],
		['version', [aliased('cache', '18.x.x')], ['redis']],
	])('are found in the lock file by their %s', (_name, dependencies, names) => {
		const {subcharts} = readStoredChart(buildRelease({dependencies, lock}));
		expect(subcharts.map(({dependency}) => dependency!['name'])).toEqual(names);
	});

	it('are not fetched if their name is unknown', () => {
		expect(readStoredChart(buildRelease({dependencies: [aliased('cache')], lock})).subcharts).toMatchObject([
			{repository: null},
		]);
	});
});

describe('changing the values of a stored chart', () => {
	const stored = buildRelease({
		template: '{{ .Values.redis.enabled }} {{ .Values.cache.enabled }} {{ .Values.size }}',
		defaults: {useRedis: false, cache: {enabled: false}},
		config: {redis: {enabled: false}},
		dependencies: [{name: 'crds', condition: 'installCrds'}],
		lock: [{name: 'crds'}, {name: 'redis'}],
	});
	const check = (values: Mapping) =>
		checkSubchartValues(stored, readStoredChart(stored).subcharts, {...stored.config, ...values});

	it.each<[Mapping, string]>([
		[{redis: {enabled: true}}, 'redis'],
		[{redis: {}}, 'redis'],
		[{useRedis: true}, 'redis'],
		[{tags: {backend: true}}, 'redis'],
		[{crds: {job: true}}, 'crds'],
		[{installCrds: false}, 'crds'],
		[{global: {registry: 'a'}}, 'crds'],
	])('is blocked for %j, which needs %s', (values, object) => {
		expect(check(values).blockers).toMatchObject([{code: 'subchart-missing', object}]);
	});

	it('warns without a lock file, unless the templates read the whole section', () => {
		const unlocked = buildRelease({
			template: '{{ .Values.grafana.enabled }} {{ .Values.ingress.enabled }} {{ .Values.ingress.host }}',
			defaults: {grafana: {enabled: false, replicas: 1}, ingress: {enabled: false, host: ''}},
		});
		const {warnings} = checkSubchartValues(unlocked, [], {grafana: {enabled: true}, ingress: {enabled: true}});
		expect(warnings).toEqual([wording('grafana.enabled')]);
	});

	it('warns only about a switch that may belong to an alias', () => {
		expect(check({cache: {enabled: true}})).toEqual({blockers: [], warnings: [expect.stringContaining('(redis)')]});
		expect(check({size: 2})).toEqual({blockers: [], warnings: []});
	});
});

it.each([
	['#/definitions/a', true],
	[`${repository}/schema.json`, false],
])('keeps a schema that refers to %s: %s', ($ref, isKept) => {
	const chart = {'values.schema.json': btoa(JSON.stringify({properties: {a: {$ref}}}))};
	expect('values.schema.json' in prepareForTemplate(chart, true)).toBe(isKept);
});
