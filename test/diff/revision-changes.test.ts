import {describe, expect, it} from 'vitest';
import {describeRevisionChanges} from '../../source/diff/revision-changes.ts';
import {createRedactor} from '../../source/redact/redactor.ts';
import {wording} from '../support/wording.ts';

type Content = Partial<Parameters<typeof describeRevisionChanges>[0]>;

const chart = {name: 'web', version: '2.3.1', appVersion: null};
const base = {chart, config: {}, manifest: '', hooks: []};
const compare = (before: Content, after: Content) =>
	describeRevisionChanges({...base, ...before}, {...base, ...after}, createRedactor(new Uint8Array(32))).map(
		({text}) => text,
	);
const resource = (kind: string, body: object) => ({
	manifest: `---\n${JSON.stringify({apiVersion: 'v1', kind, metadata: {name: 'web'}, ...body})}\n`,
});
const pod = (images: Record<string, string>) =>
	resource('Pod', {spec: {containers: Object.entries(images).map(([name, image]) => ({name, image}))}});

describe('describeRevisionChanges', () => {
	it.each<[string, Content, Content, string[]]>([
		['identical revisions', {}, {config: {}}, []],
		['a chart version', {}, {chart: {...chart, version: '2.4.0'}}, ['chart 2.3.1 → 2.4.0']],
		['another chart', {}, {chart: {...chart, name: 'api'}}, ['chart web 2.3.1 → api 2.3.1']],
		[
			'an image tag once',
			{...pod({web: 'host:5000/web:1.8.3'}), config: {image: {tag: '1.8.3'}}},
			{...pod({web: 'host:5000/web:1.9.0'}), config: {image: {tag: '1.9.0'}}},
			['image 1.8.3 → 1.9.0'],
		],
		['another repository', pod({web: 'a:1'}), pod({web: 'b:1'}), ['image a:1 → b:1']],
		['a new sidecar', pod({web: 'a:1'}), pod({proxy: 'b:1', web: 'a:1'}), ['1 resource changed']],
		[
			'a Secret without quoting it',
			resource('Secret', {stringData: {image: 'a'}}),
			resource('Secret', {stringData: {image: 'b'}}),
			['1 resource changed'],
		],
		['lost values', {config: {a: {b: 1, c: 2}, d: 3}}, {}, ['3 values removed']],
		['a new value', {}, {config: {limits: {memory: '64Mi'}}}, [wording('limits.memory', '64Mi')]],
		['a changed type', {config: {port: 80}}, {config: {port: '80'}}, ['port 80 → "80"']],
		['a long value', {config: {motd: 'hi'}}, {config: {motd: 'hello '.repeat(20)}}, ['motd changed']],
	])('describes %s', (_, before, after, expected) => {
		expect(compare(before, after)).toEqual(expected);
	});

	it('redacts short secrets', () => {
		expect(compare({}, {config: {db: {password: 'hunter2'}}}).join(',')).toEqual(wording('db.password'));
	});
});
