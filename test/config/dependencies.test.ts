import {describe, expect, it} from 'vitest';
import {parseConfig} from '../../source/config/parse.ts';

const read = (text: string) => parseConfig(text, {file: 'config.yaml', rows: []});

const getErrors = (text: string): readonly string[] => {
	const result = read(text);
	return result.ok ? [] : result.errors.map(({line, column, message}) => `${line}:${column}: ${message}`);
};

describe('dependencies', () => {
	it('parses the dependencies of each release', () => {
		const config = read(
			'dependencies:\n  shop/api: [shop/db, "shop/cache"]\n  shop/web:\n    - shop/api\n  shop/db: []\n',
		);
		expect(config.ok && [...config.value.dependencies]).toEqual([
			['shop/api', ['shop/db', 'shop/cache']],
			['shop/web', ['shop/api']],
			['shop/db', []],
		]);
	});

	it('defaults to no dependencies', () => {
		const config = read('drift: {}');
		expect(config.ok && [...config.value.dependencies]).toEqual([]);
	});

	it.each([
		['dependencies: [shop/api]', ['1:15: dependencies is a list; expected a mapping']],
		[
			'dependencies:\n  api: [shop/db]',
			[
				'2:3: dependencies has the key "api", which is not a valid release reference; use NAMESPACE/NAME, such as shop/api',
			],
		],
		['dependencies: {shop/api: shop/db}', ['1:26: dependencies.shop/api is a string; expected a list']],
		[
			'dependencies: {shop/api: }',
			['1:16: dependencies.shop/api has no value; set it to a list, or remove the key'],
		],
		[
			'dependencies: {shop/api: [db, shop/db/x, Shop/db, shop/DB, /db, shop/, shop/db@3]}',
			[
				'1:27: dependencies.shop/api[0] is "db", which is not a valid release reference; use NAMESPACE/NAME, such as shop/api',
				'1:31: dependencies.shop/api[1] is "shop/db/x", which is not a valid release reference; use NAMESPACE/NAME, such as shop/api',
				'1:42: dependencies.shop/api[2] is "Shop/db", which is not a valid release reference; use NAMESPACE/NAME, such as shop/api',
				'1:51: dependencies.shop/api[3] is "shop/DB", which is not a valid release reference; use NAMESPACE/NAME, such as shop/api',
				'1:60: dependencies.shop/api[4] is "/db", which is not a valid release reference; use NAMESPACE/NAME, such as shop/api',
				'1:65: dependencies.shop/api[5] is "shop/", which is not a valid release reference; use NAMESPACE/NAME, such as shop/api',
				'1:72: dependencies.shop/api[6] is "shop/db@3", which is not a valid release reference; use NAMESPACE/NAME, such as shop/api',
			],
		],
		[
			'dependencies: {shop/api: [3, null]}',
			[
				'1:27: dependencies.shop/api[0] is the number 3; expected a string, so put it in quotes',
				'1:30: dependencies.shop/api[1] has no value; set it to a string, or remove the key',
			],
		],
		['dependencies: {shop/api: [shop/db, shop/db]}', ['1:36: dependencies.shop/api[1] is a duplicate of shop/db']],
		[
			'dependencies:\n  shop/api: []\n  shop/api: [shop/db]',
			['3:3: duplicate key shop/api in dependencies; first defined on line 2'],
		],
		['dependencies: {shop/api: [shop/api]}', ['1:27: dependency cycle: shop/api depends on shop/api']],
		[
			'dependencies:\n  shop/api: [shop/db]\n  shop/db: [shop/disk]\n  shop/disk: [shop/x, shop/api]',
			[
				'4:23: dependency cycle: shop/api depends on shop/db, which depends on shop/disk, which depends on shop/api',
			],
		],
		[
			'dependencies:\n  a/b: [a/a]\n  a/a: [a/b, a/c]\n  a/c: [a/c]',
			[
				'3:9: dependency cycle: a/b depends on a/a, which depends on a/b',
				'4:9: dependency cycle: a/c depends on a/c',
			],
		],
	])('rejects %j', (text, errors) => {
		expect(getErrors(text)).toEqual(errors);
	});

	it('handles a chain or cycle of 1,500 releases', () => {
		const createChain = (length: number, last: number): string =>
			`dependencies:\n${Array.from({length}, (_, index) => `  a/n${index}: [a/n${index === length - 1 ? last : index + 1}]`).join('\n')}`;
		expect(getErrors(createChain(1500, 1500))).toEqual([]);
		expect(getErrors(createChain(1500, 0))).toEqual([
			expect.stringContaining(
				'a/n0 depends on a/n1, which depends on a/n2, which depends on a/n3, which depends on …, which depends on a/n1499, which depends on a/n0',
			),
		]);
	});

	it('rejects dependencies below the top level', () => {
		expect(getErrors('drift: {dependencies: {}}')).toEqual([
			'1:9: unknown key "dependencies" in drift; allowed keys: ignore. It is valid in the top level of the file',
		]);
	});
});
