import {readFileSync} from 'node:fs';
import path from 'node:path';
import {describe, expect, it} from 'vitest';
import {listConfigSections} from '../../source/config/report-issues.ts';
import {parseConfigBytes} from '../../source/startup/parse-config.ts';

const page = readFileSync(path.join(import.meta.dirname, '../../docs/reference/configuration.md'), 'utf8');
const example = /```yaml\n(?<yaml>.+?)```/sv.exec(page)!.groups!['yaml']!;

describe('example config in the docs', () => {
	it('parses without errors', () => {
		const config = parseConfigBytes(new TextEncoder().encode(example), 'config.yaml');
		expect(config).toMatchObject({
			ok: true,
			value: {
				ignore: {rules: [{number: 1, reason: "The platform team's scaler sets these."}, {number: 2}]},
				policies: {
					defaults: {
						wide: {timeout: {value: 600}, noHooks: {value: false}, historyMax: {value: 20}},
						rollback: {cleanupOnFail: {value: true}},
						uninstall: {timeout: {value: 120}},
						upgrade: {onFailure: {value: 'rollback'}},
					},
					entries: [{number: 1, policies: ['batch'], tree: {rollback: {noHooks: {value: true}}}}],
				},
				protection: {
					also: {contexts: [{text: 'acme-*'}], namespaces: [{text: 'payments'}]},
					except: {contexts: [{text: 'live-demo'}]},
				},
			},
		});
		expect(config.ok && config.value.runbook.get('stale-upgrade-lock')).toMatchObject({
			links: ['https://wiki.example.com/helm-locks'],
		});
	});

	it('documents every config key', () => {
		const keys = new Set([...listConfigSections().values()].flat());
		expect([...keys].filter(key => !page.includes(key))).toEqual([]);
	});
});
