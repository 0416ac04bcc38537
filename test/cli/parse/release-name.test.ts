import {describe, expect, it} from 'vitest';
import {parseReleaseArgument} from '../../../source/cli/parse/arguments.ts';
import {fail, ok} from '../../../source/shared/result.ts';
import {wording} from '../../support/wording.ts';

const parse = (argument: string, namespace: string | null = null, revisions = true) =>
	parseReleaseArgument(argument, {namespace, revisions});

describe('parseReleaseArgument', () => {
	it.each([
		['api', null, {namespace: null, name: 'api', revision: null}],
		['payments/api', null, {namespace: 'payments', name: 'api', revision: null}],
		['api@12', null, {namespace: null, name: 'api', revision: 12}],
		['payments/api@12', 'payments', {namespace: 'payments', name: 'api', revision: 12}],
		['api', 'payments', {namespace: 'payments', name: 'api', revision: null}],
	])('parses %s with -n %s', (argument, namespace, release) => {
		expect(parse(argument, namespace)).toEqual(ok(release));
	});

	it('keeps @ in the name for commands that take no revision', () => {
		expect(parse('api@12', null, false)).toEqual(ok({namespace: null, name: 'api@12', revision: null}));
	});

	it.each(['', '/api', 'payments/', 'a/b/c', '@3'])('rejects the release name %j', argument => {
		expect(parse(argument)).toEqual(fail('usage', wording(`"${argument}"`), wording('NAMESPACE/NAME')));
	});

	it.each(['api@', 'api@0', 'api@x', 'api@-1', 'api@1.5', 'api@99999999999'])(
		'rejects the revision in %s',
		argument => {
			expect(parse(argument)).toMatchObject({ok: false, problem: {code: 'usage', message: wording()}});
		},
	);

	it('rejects a namespace that conflicts with --namespace', () => {
		expect(parse('payments/api', 'shop')).toEqual(
			fail('usage', wording('payments/api', '--namespace shop'), wording()),
		);
	});
});
