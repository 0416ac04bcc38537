import {describe, expect, it} from 'vitest';
import type {JsonValue} from '../../../source/shared/json.ts';
import {formatLostValue} from '../../../source/triage/detect/values/values-lost.ts';

const formatChange = (path: readonly string[], before: JsonValue, after: JsonValue | undefined): string =>
	formatLostValue({path, before, after: after === undefined ? null : {value: after}}, 3, 4);

describe('formatLostValue', () => {
	it.each<[readonly string[], JsonValue, JsonValue | undefined, string]>([
		[['replicas'], 3, 1, 'replicas: 3 in revision 3; not set in revision 4, so the chart default (1) applies'],
		[
			['image', 'tag'],
			'1.8.0',
			'latest',
			'image.tag: 1.8.0 in revision 3; not set in revision 4, so the chart default (latest) applies',
		],
		[['on'], true, false, 'on: true in revision 3; not set in revision 4, so the chart default (false) applies'],
		[
			['name'],
			'two words',
			'',
			'name: "two words" in revision 3; not set in revision 4, so the chart default ("") applies',
		],
		[
			['hosts'],
			['a', 'b'],
			[],
			'hosts: a list of 2 items in revision 3; not set in revision 4, so the chart default (an empty list) applies',
		],
		[
			['labels'],
			{a: '1'},
			{},
			'labels: a map with 1 key in revision 3; not set in revision 4, so the chart default (an empty map) applies',
		],
		[['extra'], 'x', undefined, 'extra: x in revision 3; not set in revision 4, and the chart has no default'],
		[['gone'], null, 5, 'gone: null in revision 3; not set in revision 4, so the chart default (5) applies'],
		[
			['script'],
			'line\nline',
			'x'.repeat(100),
			'script: set in revision 3; not set in revision 4, so the chart default applies',
		],
		[
			['podAnnotations', 'a.b/c'],
			'd',
			undefined,
			'podAnnotations["a.b/c"]: d in revision 3; not set in revision 4, and the chart has no default',
		],
	])('formats the old value and chart default of %j', (path, before, after, expected) => {
		expect(formatChange(path, before, after)).toBe(expected);
	});

	it.each([['password'], ['auth', 'token'], ['database', 'dsn'], ['credentials', 'user'], ['apiKey'], ['webhook']])(
		'omits the value of a sensitive key: %s %s',
		(...path) => {
			expect(
				formatChange(
					path.filter(key => key !== undefined),
					'hunter2',
					'changeme',
				),
			).not.toMatch(/hunter2|changeme/v);
			expect(
				formatChange(
					path.filter(key => key !== undefined),
					4711,
					undefined,
				),
			).not.toContain('4711');
		},
	);
});
