import {describe, expect, it} from 'vitest';
import {parseReleaseJson} from '../../../source/release/record/decode-payload.ts';
import {releaseJson, releaseValue, releaseWith} from './make.ts';

describe('parseReleaseJson', () => {
	it('parses every release field', () => {
		expect(parseReleaseJson(releaseJson)).toEqual({
			name: 'web',
			namespace: 'shop',
			version: 3,
			status: 'deployed',
			description: 'Upgrade complete',
			firstDeployed: '2026-11-01T08:00:00.123456789+01:00',
			lastDeployed: '2026-11-30T02:00:00Z',
			deleted: null,
			rollbackRevision: null,
			applyMethod: null,
			hasInfo: true,
			sequenced: false,
			chart: {name: 'web', version: '1.2.3', appVersion: '4.5.6'},
			manifest: releaseValue.manifest,
			notes: 'Enjoy.',
			hooks: [
				{
					name: 'migrate',
					kind: 'Job',
					path: 'web/templates/migrate.yaml',
					manifest: 'kind: Job\n',
					events: ['pre-upgrade', 'post-install'],
					weight: -5,
					deletePolicies: ['before-hook-creation'],
					lastRun: {startedAt: '2026-11-30T02:00:01Z', completedAt: null, phase: 'Running'},
				},
			],
			config: {replicas: 2},
			chartValues: {replicas: 1},
			json: releaseJson,
		});
	});

	it('parses fields added in Helm 4', () => {
		const {info} = releaseValue;
		expect(
			parseReleaseJson(
				releaseWith({apply_method: 'ssa', info: {...info, rollback_revision: 2}, sequenced: true}),
			),
		).toMatchObject({applyMethod: 'ssa', rollbackRevision: 2, sequenced: true});
		expect(parseReleaseJson(releaseWith({sequencing_info: {enabled: true}}))).toMatchObject({sequenced: true});
	});

	it('uses null or empty values for missing fields', () => {
		expect(parseReleaseJson('{"manifest":"a"}')).toEqual({
			name: null,
			namespace: null,
			version: null,
			status: null,
			description: null,
			firstDeployed: null,
			lastDeployed: null,
			deleted: null,
			rollbackRevision: null,
			applyMethod: null,
			hasInfo: false,
			sequenced: false,
			chart: {name: null, version: null, appVersion: null},
			manifest: 'a',
			notes: null,
			hooks: [],
			config: {},
			chartValues: {},
			json: '{"manifest":"a"}',
		});
	});

	it.each(['[]', '"a"', '1', 'true', '{', ''])('returns null for %j', json => {
		expect(parseReleaseJson(json)).toBeNull();
	});

	it('returns an empty release for null, like Go', () => {
		expect(parseReleaseJson('null')).toMatchObject({name: null, hasInfo: false, config: {}});
	});
});

// Verified against the decoders of Helm 3.22.0 and 4.3.1.
describe('Go-compatible key matching', () => {
	const status = (info: string): string | null => parseReleaseJson(`{"info":{${info}}}`)!.status;

	it.each([
		['"STATUS":"failed"', 'failed'],
		['"status":"a","Status":"b"', 'b'],
		['"Status":"a","status":"b"', 'b'],
		['"status":"a","status":"b"', 'b'],
		[String.raw`"\u0073tatus":"failed"`, 'failed'],
		['"\u{17F}tatus":"failed"', 'failed'],
		['"status":"a","Status":null', 'a'],
		['"status ":"failed"', null],
		['"sta\u{307}tus":"failed"', null],
	])('reads %s as status %s', (info, expected) => {
		expect(status(info)).toBe(expected);
	});

	it('merges objects with duplicate keys', () => {
		expect(parseReleaseJson('{"info":{"status":"a","notes":"n"},"Info":{"status":"b"}}')).toMatchObject({
			status: 'b',
			notes: 'n',
		});
		expect(parseReleaseJson('{"info":{"status":"a","notes":"n"},"info":null}')).toMatchObject({
			status: null,
			notes: null,
			hasInfo: false,
		});
		expect(parseReleaseJson('{"config":{"a":1,"b":{"c":1}},"CONFIG":{"b":{"d":2}}}')).toMatchObject({
			config: {a: 1, b: {d: 2}},
		});
	});

	it('keeps keys in values case-sensitive', () => {
		expect(parseReleaseJson('{"config":{"Status":1,"status":2}}')!.config).toEqual({Status: 1, status: 2});
	});

	it('prevents prototype pollution', () => {
		const release = parseReleaseJson(
			'{"__proto__":{"manifest":"x"},"config":{"__proto__":{"polluted":true}},"info":{"constructor":1,"status":"deployed"}}',
		)!;
		expect(release.manifest).toBe('');
		expect(Object.keys(release.config)).toEqual(['__proto__']);
		expect('polluted' in {}).toBe(false);
		expect(release.status).toBe('deployed');
	});

	it('matches hook keys case-insensitively', () => {
		expect(
			parseReleaseJson('{"hooks":[{"Name":"a","KIND":"Job","Last_Run":{"Phase":"Failed"}},null,{"name":"b"}]}')!
				.hooks,
		).toMatchObject([{name: 'a', kind: 'Job', lastRun: {phase: 'Failed'}}, {name: 'b'}]);
	});
});

it('truncates values nested more than 500 levels deep', () => {
	const deep = `${'{"a":'.repeat(5000)}1${'}'.repeat(5000)}`;
	const release = parseReleaseJson(`{"config":${deep}}`)!;
	expect(JSON.stringify(release.config)).toBe(`${'{"a":'.repeat(500)}null${'}'.repeat(500)}`);
	expect(release.json).toContain(deep);
});
