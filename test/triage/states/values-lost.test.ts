import {describe, expect, it} from 'vitest';
import type {JsonValue} from '../../../source/shared/json.ts';
import {formatLostValue} from '../../../source/triage/detect/values/values-lost.ts';
import {wording} from '../../support/wording.ts';

const formatChange = (path: readonly string[], before: JsonValue, after: JsonValue | undefined): string =>
	formatLostValue({path, before, after: after === undefined ? null : {value: after}}, 3, 4);

describe('formatLostValue', () => {
	it.each<[readonly string[], JsonValue, JsonValue | undefined, string]>([
		[['replicas'], 3, 1, wording('revision 3', 'revision 4')],
		[['image', 'tag'], '1.8.0', 'latest', wording('revision 3', 'revision 4', 'image.tag', '1.8.0')],
		[['on'], true, false, wording('revision 3', 'revision 4')],
		[['name'], 'two words', '', wording('revision 3', 'revision 4')],
		[['hosts'], ['a', 'b'], [], wording('revision 3', 'revision 4')],
		[['labels'], {a: '1'}, {}, wording('revision 3', 'revision 4')],
		[['extra'], 'x', undefined, wording('revision 3', 'revision 4')],
		[['gone'], null, 5, wording('revision 3', 'revision 4')],
		[['script'], 'line\nline', 'x'.repeat(100), wording('revision 3', 'revision 4')],
		[['podAnnotations', 'a.b/c'], 'd', undefined, wording('revision 3', 'revision 4')],
	])('formats the old value and chart default of %j', (path, before, after, expected) => {
		expect(formatChange(path, before, after)).toEqual(expected);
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
