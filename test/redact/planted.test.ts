import {beforeAll, describe, expect, it} from 'vitest';
import {createRedactor} from '../../source/redact/redactor.ts';
import {parseReleaseJson} from '../../source/release/record/decode-payload.ts';
import type {JsonValue} from '../../source/shared/json.ts';
import {findLeaks} from '../support/secrets/leaks.ts';
import {plantedOutput} from '../support/secrets/manifest.ts';
import {plantedRelease, plantedReleaseJson} from '../support/secrets/release.ts';
import {plantedSecrets} from '../support/secrets/values.ts';

const redactor = createRedactor(new Uint8Array(32));
const {manifest, hooks, notes, description, config, chartValues, json} = plantedRelease;
const asJson = (value: unknown, name: string): string => JSON.stringify(redactor.json(value as JsonValue, [name]));

describe('a release full of secrets', () => {
	beforeAll(() => {
		redactor.learnRelease(plantedRelease);
	});

	it('exposes at least 50 secrets of 12 kinds without redaction', () => {
		expect(plantedSecrets.length).toBeGreaterThanOrEqual(50);
		expect(new Set(plantedSecrets.map(({kind}) => kind)).size).toBeGreaterThanOrEqual(12);
		const found = new Set(findLeaks(json + plantedOutput.join('\n')).map(leak => leak.split(':')[0]));
		expect(plantedSecrets.filter(({id}) => !found.has(id))).toEqual([]);
	});

	it('decodes the fixture record to the fixture release', () => {
		expect(parseReleaseJson(plantedReleaseJson())).toMatchObject({
			manifest,
			notes,
			description,
			config,
			chartValues,
			hooks,
		});
	});

	it.each([
		['the manifest', () => redactor.yaml(manifest)],
		['the manifest after YAML and text redaction', () => redactor.text(redactor.yaml(manifest))],
		['the manifest after text redaction only', () => redactor.text(manifest)],
		[
			'the manifest line by line',
			() =>
				redactor
					.yaml(manifest)
					.split('\n')
					.map(line => redactor.text(line))
					.join('\n'),
		],
		['hooks', () => hooks.map(hook => redactor.text(redactor.yaml(hook.manifest))).join('---\n')],
		["the user's values", () => asJson(config, 'config')],
		["the chart's values", () => asJson(chartValues, 'values')],
		['notes', () => redactor.text(notes ?? '')],
		['the description', () => redactor.text(description ?? '')],
		['the whole record', () => asJson(JSON.parse(json), 'record')],
		['the whole record as text', () => redactor.text(json)],
		["Helm's output", () => plantedOutput.map(line => redactor.text(line)).join('\n')],
	])('leaks no secret in %s', (_part, show) => {
		const redacted = show();
		expect(findLeaks(redacted)).toEqual([]);
		expect(redacted).toContain('⟨#');
		expect(redactor.text(redacted)).toBe(redacted.replaceAll('\t', '  '));
	});

	it('keeps keys and non-secret values readable', () => {
		const redacted = redactor.yaml(manifest);
		for (const line of manifest.split('\n')) {
			const key = /^[\s\-]*(?:[\w.][\w\-.]*|-):(?=\s|$)/v.exec(line)?.[0] ?? '';
			expect(redacted).toContain(key);
		}

		for (const readable of [
			'image: registry.example.com/team/api:2.4.0',
			'checksum/config: 32c3b8c2724a47a8cda8dbf71d0bcbd600f6dd6031dbe4eb92a4c4ffcb36bdb1',
			'secretKeyRef: {name: planted-db, key: postgres-password}',
			'LOG_LEVEL: debug',
			'spring.datasource.username=app',
			'{"cache": {"host": "redis", "auth": {"password": "⟨#',
			'@db.payments.svc:5432/app?sslmode=require',
			'--port=8080',
			'mode: "fast"',
		]) {
			expect(redacted).toContain(readable);
		}
	});
});
