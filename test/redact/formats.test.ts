import {Buffer} from 'node:buffer';
import fc from 'fast-check';
import {describe, expect, it} from 'vitest';
import {isPlaceholderOrReference} from '../../source/redact/plain-values.ts';
import {createRedactor} from '../../source/redact/redactor.ts';

/** Formats that can contain a password, each with its own escaping. */
const formats: Readonly<Record<string, (secret: string) => string>> = {
	'YAML in double quotes': secret => `a: b\npassword: ${JSON.stringify(secret)}\nc: d\n`,
	'YAML in single quotes': secret => `a: b\npassword: '${secret.replaceAll("'", "''")}'\nc: d\n`,
	'a YAML block scalar': secret => `a: b\npassword: |-\n  ${secret}\nc: d\n`,
	'a container env value': secret => `env:\n- name: DB_PASSWORD\n  value: ${JSON.stringify(secret)}\n`,
	JSON: secret => JSON.stringify({user: 'x', password: secret, z: 1}),
	'JSON in JSON': secret => JSON.stringify(JSON.stringify({user: 'x', password: secret, z: 1})),
	'JSON in JSON in JSON': secret =>
		JSON.stringify({a: JSON.stringify({b: JSON.stringify({password: secret, z: 1})})}),
	'a JSON name/value pair': secret => JSON.stringify([{name: 'DB_PASSWORD', value: secret}]),
	'a double-encoded JSON name/value pair': secret =>
		JSON.stringify(JSON.stringify([{name: 'DB_PASSWORD', value: secret}])),
	'a URL': secret => `see postgres://app:${encodeURIComponent(secret)}@db:5432/x there`,
	'a Secret quoted in an error': secret =>
		`kind Secret: Invalid value: ${JSON.stringify(JSON.stringify({data: {a: Buffer.from(secret).toString('base64')}, kind: 'Secret'}))}: x`,
	stringData: secret =>
		`kind: Secret\napiVersion: v1\nmetadata: {name: x}\nstringData:\n  a: ${JSON.stringify(secret)}\n`,
	data: secret =>
		`kind: Secret\napiVersion: v1\nmetadata: {name: x}\ndata:\n  a: ${Buffer.from(secret).toString('base64')}\n`,
};

const listEncodings = (secret: string): string[] => [
	secret,
	JSON.stringify(secret).slice(1, -1),
	JSON.stringify(JSON.stringify(secret)).slice(3, -3),
	encodeURIComponent(secret),
	Buffer.from(secret).toString('base64'),
];

describe('arbitrary printable secrets', () => {
	const secrets = fc
		.string({unit: 'grapheme-ascii', minLength: 6, maxLength: 24})
		.map(text => text.trim())
		.filter(text => text.length >= 6 && !isPlaceholderOrReference(text));

	it.each(Object.entries(formats))('redacts a secret in %s', (_format, write) => {
		fc.assert(
			fc.property(secrets, secret => {
				const text = write(secret);
				const redactor = createRedactor(new Uint8Array(32));
				for (const redacted of [redactor.text(text), redactor.yaml(text)]) {
					const templateLength = write('').length;
					expect(redacted.length).toBeLessThan(templateLength + 40);
					expect(listEncodings(secret).filter(form => redacted.includes(form))).toEqual([]);
				}
			}),
			{numRuns: 300},
		);
	});

	// A trailing comma may be punctuation, so the redactor classifies the value without it.
	const plainSecrets = secrets.filter(
		secret =>
			!isPlaceholderOrReference(secret.replace(/(?<!,),+$/v, '')) &&
			/^[\w!#%*+,\-.\/:@^~]+$/v.test(secret) &&
			!/^[,\-=]/v.test(secret) &&
			!/[,:=][\w\-.]*[:=]/v.test(secret),
	);

	it.each<readonly [string, (secret: string) => string]>([
		['properties', secret => `a=b\nspring.password=${secret}\nc=d\n`],
		['a --flag=value argument', secret => `args: ["--password=${secret}", "--x"]\n`],
		['the argument after a flag', secret => `args: ["--password", "${secret}", "--x"]\n`],
		['a multiline args list', secret => `args:\n- --password\n- "${secret}"\n`],
		['XML', secret => `<a><password>${secret}</password></a>`],
		['a shell export', secret => `export DB_PASSWORD='${secret}' && run`],
	])('redacts a secret in %s', (_format, write) => {
		fc.assert(
			fc.property(plainSecrets, secret => {
				const text = write(secret);
				const redactor = createRedactor(new Uint8Array(32));
				expect(redactor.text(text)).not.toContain(secret);
				expect(redactor.yaml(text)).not.toContain(secret);
			}),
			{numRuns: 300},
		);
	});
});
