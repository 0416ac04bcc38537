import {expect, it} from 'vitest';
import {triage} from '../../source/triage/evaluate.ts';
import {formatNeeds} from '../../source/triage/prerequisites.ts';
import {buildFacts} from '../support/builders/facts.ts';
import {buildHistory, type RecordInput} from '../support/builders/record.ts';
import {wording} from '../support/wording.ts';

const diagnose = (...records: readonly RecordInput[]) => triage(buildFacts(buildHistory(...records)));
const diagnoseFailure = (error: string) =>
	diagnose({revision: 1}, {revision: 2, status: 'failed', description: `Upgrade "web" failed: ${error}`});

it('puts the rejected field and the reason in the headline', () => {
	const {findings} = diagnoseFailure(
		'1 error occurred:\n\t* Service "web" is invalid: spec.ports[0].port: Invalid value: 0: must be positive',
	);
	expect(findings[0]?.title).toEqual(wording('spec.ports[0].port'));
});

it.each([
	['kubectl-edit', 'fix'],
	['keda', 'upgrade'],
	['helm', 'upgrade'],
])('answers a conflict with %s by recommending %s', (manager, id) => {
	expect(
		diagnoseFailure(`Apply failed with 1 conflict: conflict with "${manager}" using apps/v1: .spec.replicas`)
			.recommended?.id,
	).toBe(id);
});

it('says that an identical manifest rules out a rollback target', () => {
	expect(
		diagnose({revision: 1, status: 'superseded', manifest: ''}, {revision: 2, manifest: ''}).target.why,
	).toContain('same manifest');
});

it('recommends repairing a label whose correct value is known', () => {
	expect(
		diagnose({revision: 1, status: 'superseded', labels: {status: 'old'}}, {revision: 2}).recommended?.command,
	).toContain('--fix=labels');
});

it('does not report a reverted value as lost', () => {
	expect(
		diagnose(
			{revision: 1, status: 'superseded', config: {}},
			{revision: 2, status: 'superseded', config: {tag: 'bad'}},
			{revision: 3, config: {}},
		).findings,
	).toEqual([]);
});

it('treats 25 small revisions as information', () => {
	const records = Array.from({length: 24}, (_, index) => ({revision: index + 1, status: 'superseded'}));
	expect(diagnose(...records, {revision: 25}).findings).toMatchObject([{row: 'huge-ledger', severity: 'info'}]);
});

it('offers no upgrade command, which would have to be planned, for a history that a repair can prune', () => {
	const records = Array.from({length: 24}, (_, index) => ({revision: index + 1, status: 'superseded'}));
	const [repair, upgrade] = diagnose(...records, {revision: 25}).findings[0].options;
	expect(repair.request).toMatchObject({action: 'repair', fix: 'prune'});
	expect(formatNeeds(upgrade.needs)).toContain('--history-max=10');
	expect(upgrade.request).toBeUndefined();
});

it('does not infer completion from a same-second write across an unreadable record', () => {
	expect(
		diagnose(
			{revision: 1, status: 'superseded', created: 0, written: 60},
			{revision: 2, created: 60, payload: 'broken'},
			{revision: 3, status: 'pending-upgrade', created: 60},
		).verdict,
	).toBe('stale');
});
