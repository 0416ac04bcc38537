import {describe, expect, it} from 'vitest';
import {triage} from '../../source/triage/evaluate.ts';
import {formatNeeds} from '../../source/triage/prerequisites.ts';
import {upgradeCases} from './states/upgrade-cases.ts';

const triageCase = (ruleId: string, index = 0) => triage(upgradeCases[ruleId]!.fires[index]![1]);

describe('upgrade changes', () => {
	it('reports lost values with their defaults and a recovery command', () => {
		const {findings, recommended} = triageCase('values-lost');
		const [finding] = findings;
		expect(finding?.row).toBe('values-lost');
		expect(finding?.evidence.map(({what}) => what)).toContain(
			'replicas: 3 in revision 1; not set in revision 2, so the chart default (1) applies',
		);
		expect(recommended).toMatchObject({id: 'upgrade', command: null});
		expect(formatNeeds(recommended?.needs)).toContain(
			'helm-triage upgrade web --values-from=1 --chart=CHART --context=eu --namespace=shop',
		);
		expect(formatNeeds(recommended?.needs)).toContain('the release record has no templates');
	});

	it('reports that a lost value has no default', () => {
		expect(triageCase('values-lost', 3).findings[0]?.evidence.map(({what}) => what)).toContain(
			'extra: x in revision 1; not set in revision 2, and the chart has no default',
		);
	});

	it('lists removed resources with their keep policy and revisions', () => {
		const evidence = (index: number): readonly string[] =>
			triageCase('objects-deleted-by-upgrade', index).findings[0]!.evidence.map(({what}) => what);
		expect(evidence(0)).toContain(
			'Service/shop/web: not in revision 2; deleted (no keep policy); revisions that have it: 1',
		);
		expect(evidence(2)).toContain(
			'Service/shop/web: not in revision 2; kept by helm.sh/resource-policy: keep; revisions that have it: 1',
		);
	});

	it.each(['image-changed-alone', 'values-changed-alone', 'chart-changed-alone'])(
		'omits %s when nothing else is wrong',
		ruleId => {
			expect(triageCase(ruleId).findings).toEqual([]);
		},
	);

	it('never includes changed passwords in findings', () => {
		const given = Object.values(upgradeCases).flatMap(({fires}) => fires.map(([, facts]) => facts));
		expect(JSON.stringify(given.map(facts => triage(facts).findings))).not.toMatch(/hunter/v);
	});
});
