import {Buffer} from 'node:buffer';
import {describe, expect, it} from 'vitest';
import {createRedactor} from '../../source/redact/redactor.ts';
import type {Redactor} from '../../source/redact/types.ts';

function learnSecret(key: string, value: string): Redactor {
	const redactor = createRedactor(new Uint8Array(32));
	redactor.learnJson({apiVersion: 'v1', kind: 'Secret', data: {[key]: Buffer.from(value).toString('base64')}});
	return redactor;
}

const manySettings = Array.from({length: 20}, (_, index) => `option${index}: round-robin\n`).join('');

describe('parts of a file in a Secret', () => {
	it.each([
		['a JSON leaf', '{"user":"app","phrase":"maple-tiger-4471"}', 'maple-tiger-4471'],
		['a passphrase', '{"login": {"phrase": "maple tiger castle"}}', 'maple tiger castle'],
		['an item of a JSON list', '["otter-lamp-desk", "heron-desk-lamp"]', 'heron-desk-lamp'],
		['a YAML leaf', 'upstream:\n  - name: billing\n    code: "Quince8saddle"\n', 'Quince8saddle'],
		['a line of a nested file', 'file: |\n  otter-lamp-9912\n  heron-desk-3305\n', 'heron-desk-3305'],
		['a line', 'otter-lamp-9912\r\nheron-desk-3305\r\n', 'otter-lamp-9912'],
		['a variable', '# production\nexport MAGIC="open sesame"\nMODE=fast\n', 'open sesame'],
		['an INI value', '[default]\nmagic = pepper-castle\n', 'pepper-castle'],
		['a column', 'db:5432:shop:app:Carrot8island', 'Carrot8island'],
		['a generated value among many settings', `${manySettings}magic: Quince8saddle\n`, 'Quince8saddle'],
		['a short password', '{"password":"tiger"}', 'tiger'],
	])('hides %s', (_title, file, part) => {
		const redactor = learnSecret('file', file);
		expect(redactor.text(`rejected ${part} twice`)).toBe(`rejected ${redactor.fingerprint(part)} twice`);
	});

	it.each([
		['{"server":"orders-db.shop.svc:5432","user":"inventory"}', 'orders-db.shop.svc:5432 rejected inventory'],
		['peer: http://store.shop:3100/push\nroot: /var/lib/store\n', 'http://store.shop:3100/push /var/lib/store'],
		['from: 2026-01-05\nbody: 10485760\n', '2026-01-05 10485760 bytes'],
		[manySettings, 'unknown policy round-robin'],
	])('keeps the settings of %j readable', (file, text) => {
		expect(learnSecret('file', file).text(text)).toBe(text);
	});
});

describe('short passwords', () => {
	it.each([
		['db-password', 'hunter2', 'hunter2'],
		['token', 'a.b+c', 'a.b+c'],
		['magic', 'x7Kq2z', 'x7Kq2z'],
		['url', 'postgres://app:tiger@db/shop', 'tiger'],
	])('hides the value of %s where it is a whole word', (key, value, password) => {
		const redactor = learnSecret(key, value);
		const fingerprint = redactor.fingerprint(password);
		expect(redactor.text(`rejected "${password}" for app/${password}.`)).toBe(
			`rejected "${fingerprint}" for app/${fingerprint}.`,
		);
		const longer = `${password}s my-${password} ${password}.conf`;
		expect(redactor.text(longer)).toBe(longer);
	});

	it.each([
		['username', 'tiger'],
		['port', '5432'],
		['password', 'admin'],
		['limit', '512Mi'],
	])('keeps the %s %s readable', (key, value) => {
		expect(learnSecret(key, value).text(`got ${value}`)).toBe(`got ${value}`);
	});

	it('passes them on to the redactor of another thread', () => {
		const other = createRedactor(new Uint8Array(32));
		other.sync.apply(learnSecret('password', 'tiger').sync.take());
		expect(other.text('rejected tiger')).not.toContain('tiger');
	});
});

describe('wrapped values', () => {
	const redactor = createRedactor(new Uint8Array(32));

	it.each([
		'Config { user: "shop", password: Some("%") }',
		String.raw`{"msg":"Config { password: Some(Secret(\"%\")) }"}`,
		'err="headers map[Accept:[*/*] X-Api-Key:[%]]"',
		'Login{password=Optional[%], user=shop}',
		'Login(password=Some(%))',
		'[{default_user,<<"shop">>},{default_pass,<<"%">>}]',
		'[{password, "%"}]',
		'#{<<"password">> => <<"%">>}',
		"Settings(api_key=SecretStr('%'))",
		"[(b'x-api-key', b'%')]",
		'http.Header{"X-Api-Key":[]string{"%"}}',
	])('hides only the value in %s', template => {
		const redacted = redactor.text(template.replace('%', 'Pepper1castle'));
		expect(redacted).toBe(template.replace('%', redactor.fingerprint('Pepper1castle')));
		expect(redactor.text(redacted)).toBe(redacted);
	});

	it.each([
		'got password: [FILTERED]',
		'check token: [expired]',
		'read("password", "username")',
		'got password: None',
	])('leaves %s alone', text => {
		expect(redactor.text(text)).toBe(text);
	});
});
