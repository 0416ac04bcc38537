import {describe, expect, it} from 'vitest';
import {triage} from '../../source/triage/evaluate.ts';
import {formatNeeds} from '../../source/triage/prerequisites.ts';
import {wording} from '../support/wording.ts';
import {upgradeCases} from './states/upgrade-cases.ts';

const triageCase = (ruleId: string, index = 0) => triage(upgradeCases[ruleId]!.fires[index]![1]);

describe('upgrade changes', () => {
	it('reports lost values with their defaults and a recovery command', () => {
		const {findings, recommended} = triageCase('values-lost');
		const [finding] = findings;
		expect(finding?.row).toBe('values-lost');
		expect(finding?.evidence.map(({what}) => what)).toEqual(wording('revision 1', 'revision 2'));
		expect(recommended).toMatchObject({id: 'upgrade', command: null});
		expect(formatNeeds(recommended?.needs)).toContain(
			'helm-triage upgrade web --values-from=1 --chart=CHART --context=eu --namespace=shop',
		);
		expect(formatNeeds(recommended?.needs)).toEqual(wording());
	});

	it('reports that a lost value has no default', () => {
		expect(triageCase('values-lost', 3).findings[0]?.evidence.map(({what}) => what)).toEqual(
			wording('revision 1', 'revision 2'),
		);
	});

	it('lists removed resources with their keep policy and revisions', () => {
		const evidence = (index: number): readonly string[] =>
			triageCase('objects-deleted-by-upgrade', index).findings[0]!.evidence.map(({what}) => what);
		expect(evidence(0)).toEqual(wording('revision 2', 'Service/shop/web'));
		expect(evidence(2)).toEqual(wording('revision 2', 'Service/shop/web', 'helm.sh/resource-policy'));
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
