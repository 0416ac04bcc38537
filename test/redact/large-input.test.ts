import {describe, expect, it} from 'vitest';
import {createRedactor} from '../../source/redact/redactor.ts';
import type {Redactor} from '../../source/redact/types.ts';
import {parseReleaseJson} from '../../source/release/record/decode-payload.ts';

const newRedactor = (): Redactor => createRedactor(new Uint8Array(32));

const settings = Array.from({length: 400}, (_, index) => [`KEY_${index}`, `value ${index}`] as const);
const password = 'c0rrect-Horse-9';
const manifest = `---
apiVersion: v1
kind: ConfigMap
metadata: {name: big}
data:
${settings.map(([key, value]) => `  ${key}: ${value}`).join('\n')}
  DB_PASSWORD: ${password}
---
apiVersion: v1
kind: Secret
metadata: {name: s}
stringData: {token: ${password}}
`;
const value = {kind: 'ConfigMap', apiVersion: 'v1', data: {...Object.fromEntries(settings), DB_PASSWORD: password}};
const release = parseReleaseJson(JSON.stringify({name: 'big', manifest, hooks: [], config: value.data}))!;

describe('redaction of large inputs', () => {
	it('hides a password in the manifest and wherever it is repeated', () => {
		const redactor = newRedactor();
		redactor.learnRelease(release);
		expect(redactor.yaml(manifest)).not.toContain(password);
		expect(redactor.text(`it is ${password} here`)).not.toContain(password);
	});

	it('finds a token in the middle of a long text', () => {
		const token = 'x9Zq3Lm7Rt5Kp1Vw8Bn2';
		for (let before = 65_500; before < 65_560; before += 3) {
			const text = `${'words '.repeat(before / 6)}${'-'.repeat(before % 6)} ${token} ${'words '.repeat(20_000)}`;
			expect(JSON.stringify(newRedactor().json({text}))).not.toContain(token);
		}
	});

	it('hides the data of a Secret that does not parse', () => {
		const broken = `kind: Secret\ndata:\n${Array.from({length: 5000}, (_, index) => `  key-${index}: dmFsdWUgb2YgYSBrZXk=`).join('\n')}\n  : [\n`;
		expect(newRedactor().yaml(broken)).not.toContain('dmFsdWUgb2YgYSBrZXk=');
	});

	it('caches a redacted value until a new secret is learned', () => {
		const redactor = newRedactor();
		const redacted = redactor.json(value);
		expect(redactor.json(value)).toBe(redacted);
		redactor.learn('another-secret-5');
		expect(redactor.json(value)).not.toBe(redacted);
		expect(redactor.json(value)).toEqual(redacted);
	});
});
