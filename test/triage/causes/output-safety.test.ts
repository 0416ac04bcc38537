import {describe, expect, it} from 'vitest';
import {detectOutdatedCrds} from '../../../source/triage/detect/rollouts/crds.ts';
import {detectRolledBackUpgrade} from '../../../source/triage/detect/operations/rolled-back.ts';
import {formatNeeds} from '../../../source/triage/prerequisites.ts';
import type {Option} from '../../../source/triage/types.ts';
import {resource, widgetCrd, workload} from '../../support/builders/manifests.ts';
import {collectFacts, run} from './situation.ts';

describe('the reason for an automatic rollback', () => {
	it('is redacted before it is shortened', async () => {
		const password = 'correct-horse-battery-staple';
		const description = `Upgrade "web" failed: ${'bad '.repeat(15)}${password}${' bad'.repeat(40)}`;
		const facts = await collectFacts({
			live: run(workload()),
			revisions: [
				{},
				{status: 'failed', description, config: {password}, written: 3000},
				{description: 'Rollback to 1'},
			],
		});
		const [cause] = detectRolledBackUpgrade(facts);
		expect(cause?.summary).toContain('…');
		expect(facts.redactor.text(cause!.summary)).not.toContain('horse');
	});
});

describe('the command that updates a CRD', () => {
	const widget = (spec: object) => resource('example.test/v1', 'Widget', 'one', {spec});

	async function findFix(pruned: object, isCrdStored: boolean): Promise<Option> {
		const facts = await collectFacts({live: [widget({size: 1})], stored: [widget({size: 1, ...pruned})]});
		const crd = {
			name: 'widgets.example.test',
			live: widgetCrd('example.test', 'size'),
			stored: isCrdStored ? widgetCrd('example.test', 'size', ...Object.keys(pruned)) : null,
		};
		return detectOutdatedCrds({
			...facts,
			target: {context: 'staging', namespace: 'shop', flags: []},
			related: {...facts.related!, crds: [crd]},
		})[0]!.fixes[0]!;
	}

	it('names the context when the CRD comes from another chart', async () => {
		const {needs} = await findFix({shards: 3}, false);
		expect(formatNeeds(needs)).toMatch(/helm show crds CHART \| kubectl apply .*--context=staging/v);
	});

	it('restores a pruned field', async () => {
		const {command} = await findFix({shards: 3}, true);
		expect(command).toContain('/spec/shards');
	});

	it('leaves out a secret that only its field name identifies', async () => {
		const {command, effect} = await findFix({password: 'hunter2'}, true);
		expect(command).not.toContain('hunter2');
		expect(effect).toContain('kubectl edit');
	});
});
