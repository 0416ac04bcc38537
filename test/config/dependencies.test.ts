import {describe, expect, it} from 'vitest';
import {parseConfig} from '../../source/config/parse.ts';
import {wording} from '../support/wording.ts';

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
		['dependencies: [shop/api]', [wording('1:15')]],
		['dependencies:\n  api: [shop/db]', [wording('NAMESPACE/NAME', 'shop/api')]],
		['dependencies: {shop/api: shop/db}', [wording('1:26', 'dependencies.shop/api')]],
		['dependencies: {shop/api: }', [wording('1:16', 'dependencies.shop/api')]],
		[
			'dependencies: {shop/api: [db, shop/db/x, Shop/db, shop/DB, /db, shop/, shop/db@3]}',
			[
				wording('1:27', 'dependencies.shop/api[0]', 'NAMESPACE/NAME'),
				wording('1:31', 'dependencies.shop/api[1]', 'shop/db/x', 'NAMESPACE/NAME'),
				wording('1:42', 'dependencies.shop/api[2]', 'Shop/db', 'NAMESPACE/NAME'),
				wording('1:51', 'dependencies.shop/api[3]', 'shop/DB', 'NAMESPACE/NAME'),
				wording('1:60', 'dependencies.shop/api[4]', 'NAMESPACE/NAME'),
				wording('1:65', 'dependencies.shop/api[5]', 'NAMESPACE/NAME'),
				wording('1:72', 'dependencies.shop/api[6]', 'shop/db@3', 'NAMESPACE/NAME'),
			],
		],
		[
			'dependencies: {shop/api: [3, null]}',
			[wording('1:27', 'dependencies.shop/api[0]'), wording('1:30', 'dependencies.shop/api[1]')],
		],
		['dependencies: {shop/api: [shop/db, shop/db]}', [wording('1:36', 'dependencies.shop/api[1]', 'shop/db')]],
		['dependencies:\n  shop/api: []\n  shop/api: [shop/db]', [wording('shop/api')]],
		['dependencies: {shop/api: [shop/api]}', [wording('1:27', 'shop/api')]],
		[
			'dependencies:\n  shop/api: [shop/db]\n  shop/db: [shop/disk]\n  shop/disk: [shop/x, shop/api]',
			[wording('4:23', 'shop/api', 'shop/db', 'shop/disk')],
		],
		['dependencies:\n  a/b: [a/a]\n  a/a: [a/b, a/c]\n  a/c: [a/c]', [wording('a/b', 'a/a'), wording('a/c')]],
	])('rejects %j', (text, errors) => {
		expect(getErrors(text)).toEqual(errors);
	});

	it('handles a chain or cycle of 1,500 releases', () => {
		const createChain = (length: number, last: number): string =>
			`dependencies:\n${Array.from({length}, (_, index) => `  a/n${index}: [a/n${index === length - 1 ? last : index + 1}]`).join('\n')}`;
		expect(getErrors(createChain(1500, 1500))).toEqual([]);
		expect(getErrors(createChain(1500, 0))).toEqual([wording('a/n0', 'a/n2', 'a/n3', 'a/n1499')]);
	});

	it('rejects dependencies below the top level', () => {
		expect(getErrors('drift: {dependencies: {}}')).toMatchInlineSnapshot(`
			[
			  "1:9: unknown key "dependencies" in drift; allowed keys: ignore. It is valid in the top level of the file",
			]
		`);
	});
});
