import {describe, expect, it} from 'vitest';
import {triage} from '../../source/triage/evaluate.ts';
import {describeChanges, describeChecks, getHealthVerdict} from '../../source/triage/render/view.ts';
import type {Change} from '../../source/triage/types.ts';
import {buildTestHistory} from '../actions/plan/release.ts';
import {buildFacts} from '../support/builders/facts.ts';
import {workload} from '../support/builders/manifests.ts';
import {runCli} from '../cli/host.ts';
import {wording} from '../support/wording.ts';
import {diagnose, run, waiting} from './causes/situation.ts';

describe('the healthy verdict', () => {
	it('is definite once pods, events and logs were read', async () => {
		const {stdout} = await runCli(['triage', 'shop/catalog', '--from=fixtures/demo/recording']);
		expect(stdout).toEqual(wording());
	});

	it('says what was checked and what was not', async () => {
		const result = await diagnose({live: run(workload())});
		expect(result.unknown.map(({what}) => what).join(', ')).toContain('warning events');
		expect(getHealthVerdict(result)).toMatchInlineSnapshot(`"No problem found so far"`);
		expect(describeChecks(result)).toEqual(wording());
	});

	it('is tentative while a resource cannot be read', async () => {
		const result = await diagnose({
			live: [...run(workload()), ...run(workload({kind: 'StatefulSet', name: 'db'}))],
			denied: 'StatefulSet',
		});
		expect(getHealthVerdict(result)).toMatchInlineSnapshot(`"No problem found so far"`);
		expect(describeChecks(result)).toEqual(wording());
	});

	it.each(['failed', 'forbidden', 'not-asked'] as const)('is tentative if the live read is %s', why => {
		const history = buildTestHistory({revision: 1, status: 'deployed'});
		const facts = buildFacts(history, {drift: {known: false, why}, health: {known: false, why}});
		expect(getHealthVerdict(triage(facts))).toEqual(wording());
	});
});

describe('describeChanges', () => {
	it('gives the reason for a likely change, marks candidates and counts the rest', async () => {
		const {findings} = await diagnose({
			before: [workload()],
			live: run(workload({tag: '2'}), waiting('ErrImagePull')),
		});
		const changes = ['a', 'a', 'b', 'c', 'd'].map((description): Change => ({
			...findings[0]!.changes![0]!,
			description,
			confidence: description === 'a' ? 'likely' : 'cannot-tell',
			reason: 'the error mentions it',
		}));
		expect(describeChanges({...findings[0]!, changes})).toMatchInlineSnapshot(`
			[
			  "Revision 2: a (the error mentions it)",
			  "Revision 2: b (only a candidate)",
			  "2 more changes",
			]
		`);
	});
});
