import fc from 'fast-check';
import {describe, expect, it} from 'vitest';
import {listValueChanges, restoreMaskedValues} from '../../../source/actions/upgrade/values.ts';
import {createRedactor} from '../../../source/redact/redactor.ts';
import {applyValueChanges, parseAssignments} from '../../../source/values/changes.ts';
import {formatValuePath, readStoredValues} from '../../../source/values/paths.ts';
import {maskQuotedSecrets} from '../../../source/values/secrets.ts';
import {wording} from '../../support/wording.ts';

describe('value changes', () => {
	it.each([
		['a.b=1,c=TRUE,d=null,e=', {a: {b: 1}, c: true, d: null, e: ''}],
		['a=007,b=1.10,c=x=y,d=-3', {a: '007', b: '1.10', c: 'x=y', d: -3}],
		[String.raw`a\.b=x\,y`, {'a.b': 'x,y'}],
		['a={x,2},b[1].c=d', {a: ['x', 2], b: [null, {c: 'd'}]}],
		['id=9007199254740993', {id: '9007199254740993'}],
	])('parses --set %s', (text, value) => {
		expect(applyValueChanges({}, {set: [text]})).toEqual({ok: true, value});
	});

	it.each(['', 'hunter2', 'a=x,hunter2', '=hunter2', 'a..b=hunter2', 'a[x]=hunter2', 'a[99999]=1', 'a={hunter2'])(
		'rejects --set %s without quoting it',
		text => {
			expect(parseAssignments({set: [text]})).toHaveProperty('problem.message', wording('--set', 'KEY=VALUE'));
		},
	);

	it('parses every key that it prints', () => {
		const key = fc.string({minLength: 1});
		fc.assert(
			fc.property(key, fc.array(fc.oneof(key, fc.nat(9))), (first, rest) => {
				const path = [first, ...rest];
				expect(parseAssignments({set: [`${formatValuePath(path)}=1`]})).toEqual({
					ok: true,
					value: [{path, value: 1}],
				});
			}),
			{seed: 1},
		);
	});

	it('applies restored values, --unset, files, --set and --set-string in order', () => {
		expect(
			applyValueChanges(
				{image: {tag: 'new'}, limits: {cpu: 1}, args: ['a', 'b']},
				{
					restored: {image: {tag: 'old', registry: 'ours'}},
					unset: ['limits.cpu'],
					files: [{x: 1, y: 1}],
					set: ['y=2,z=2,args[1]=c'],
					setString: ['z=3'],
				},
			),
		).toEqual({ok: true, value: {image: {tag: 'new', registry: 'ours'}, args: ['a', 'c'], x: 1, y: 2, z: '3'}});
	});

	it.each([
		[['a[0]', 'a[1]'], {a: [3], b: {c: 1}}],
		[['a[0]', 'a[0]'], {a: [2, 3], b: {c: 1}}],
		[['a', 'a[1]', 'b.c', 'b'], {}],
	])('resolves every key of --unset %j against the original values', (unset, value) => {
		expect(applyValueChanges({a: [1, 2, 3], b: {c: 1}}, {unset})).toEqual({ok: true, value});
	});

	it('keeps the digits of stored integers', () => {
		const json = '{"config":{"ids":[1234567890123456789,1234567890123456800,1e+21,7]}}';
		expect(readStoredValues({...(JSON.parse(json) as {config: {ids: number[]}}), json})).toEqual({
			ids: ['1234567890123456789', 1_234_567_890_123_456_800, 1e21, 7],
		});
	});

	it('suggests a key when --unset has a typo', () => {
		expect(applyValueChanges({memory: 1}, {unset: ['memroy']})).toHaveProperty('problem.hint', wording('memory'));
	});
});

describe('secrets', () => {
	const redactor = createRedactor(new Uint8Array(32));
	const original = {password: 'correct-horse', env: [{name: 'API_TOKEN', value: 'battery-staple'}]};
	const masked = redactor.json(original, ['config']) as typeof original;

	it('masks them in the list of changes', () => {
		const changes = listValueChanges({}, original, redactor);
		expect(changes.map(({path}) => path)).toEqual(['password', 'env']);
		expect(JSON.stringify(changes)).not.toMatch(/horse|staple/v);
	});

	it('restores them after an edit that shifts a list', () => {
		expect(restoreMaskedValues({...masked, env: [{name: 'A'}, ...masked.env]}, masked, original)).toEqual({
			ok: true,
			value: {...original, env: [{name: 'A'}, ...original.env]},
		});
	});

	it.each(['hunter2', 'swordfish', 'shop'])('masks %s in an error and keeps the location', password => {
		const error = (value: string) => `shop/templates/a.yaml:3: '${value}' is too weak for mode strict`;
		expect(maskQuotedSecrets(error(password), redactor, {password, mode: 'strict'})).toBe(
			error(redactor.fingerprint(password)),
		);
	});

	it('never deploys a mask', () => {
		expect(restoreMaskedValues({renamed: masked.password}, masked, original)).toHaveProperty(
			'problem.message',
			wording('renamed'),
		);
	});
});
