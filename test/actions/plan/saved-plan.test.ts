import fc from 'fast-check';
import {describe, expect, it} from 'vitest';
import {
	parseSavedDiagnosis,
	serializeSavedDiagnosis,
	type SavedDiagnosis,
} from '../../../source/actions/plan/saved-plan.ts';
import {buildAuditEntries} from '../../../source/audit/entries.ts';
import {listFollowUpTasks} from '../../../source/report/report.ts';
import {wording} from '../../support/wording.ts';

const diagnosis: SavedDiagnosis = {
	time: '2026-11-02T03:00:00.000Z',
	verdict: 'stale',
	findings: [
		{
			row: 'stale-upgrade-lock',
			severity: 'critical',
			confidence: 'certain',
			title: 'Upgrade to revision 3 was interrupted.',
			meaning: 'Helm refuses the next one.',
			evidence: [{what: 'pending-upgrade', where: 'record 3', seen: true}],
		},
	],
	recommended: {title: 'Roll back to 2', command: 'helm rollback web 2', needs: null},
	target: {revision: 2, why: 'the newest that completed', passedOver: [{revision: 3, why: 'it never completed'}]},
};

describe('saved diagnosis', () => {
	it('round-trips through serialization', () => {
		expect(parseSavedDiagnosis(serializeSavedDiagnosis(diagnosis))).toEqual(diagnosis);
	});

	it.each([
		['', 'nothing'],
		['{', 'truncated JSON'],
		['[]', 'a list'],
		[JSON.stringify({...diagnosis, findings: null}), 'no findings'],
		[JSON.stringify({...diagnosis, findings: [{}]}), 'an empty finding'],
		[
			JSON.stringify({...diagnosis, findings: [{...diagnosis.findings[0], evidence: [{what: 'a', where: 'b'}]}]}),
			'evidence without the seen field',
		],
		[
			JSON.stringify({...diagnosis, target: {revision: '2', why: '', passedOver: []}}),
			'a non-numeric target revision',
		],
		[JSON.stringify({...diagnosis, recommended: {title: 'x', command: 1, needs: null}}), 'a non-string command'],
	])('rejects the malformed content %s (%s)', text => {
		expect(parseSavedDiagnosis(text)).toBeNull();
	});

	it('never throws on arbitrary JSON', () => {
		fc.assert(
			fc.property(fc.jsonValue(), value => {
				const read = parseSavedDiagnosis(JSON.stringify(value));
				expect(read === null || typeof read.time === 'string').toBe(true);
			}),
		);
	});
});

const unfinishedEntries = buildAuditEntries([
	{
		time: '2026-11-02T03:00:00.000Z',
		context: 'kind',
		server: null,
		person: null,
		release: 'shop/web',
		action: 'unlock',
		digest: 'd1',
		step: null,
		result: 'started',
		reason: null,
	},
]);

describe('listFollowUpTasks', () => {
	it('lists an unfinished action, then the recommendation, then resuming Flux', () => {
		expect(
			listFollowUpTasks(
				diagnosis,
				[{tool: 'flux', mark: 'helm.toolkit.fluxcd.io/name', where: 'record 3'}],
				unfinishedEntries,
			),
		).toEqual([
			{what: wording('2026-11-02T03:00:00.000Z'), command: null},
			{what: 'Roll back to 2', command: 'helm rollback web 2'},
			{what: wording('HelmRelease'), command: null},
		]);
	});

	it('omits an interrupted group run that was later resumed', () => {
		const [first] = unfinishedEntries;
		const group = {...first!, action: 'group-rollback'};
		const listTaskPrefixes = (entries: typeof unfinishedEntries): readonly string[] =>
			listFollowUpTasks({...diagnosis, recommended: null, findings: []}, [], entries).map(({what}) =>
				what.slice(0, 31),
			);
		expect(listTaskPrefixes([group])).toMatchInlineSnapshot(`
			[
			  "The group-rollback that started",
			]
		`);
		expect(listTaskPrefixes([group, {...group, digest: 'd2', ended: group.began, result: 'succeeded'}])).toEqual(
			[],
		);
		expect(listTaskPrefixes([group, {...first!, ended: first!.began, result: 'succeeded'}])).toMatchInlineSnapshot(`
			[
			  "The group-rollback that started",
			]
		`);
	});

	it('asks for a decision when there is no recommendation, ignoring info findings', () => {
		const [finding] = diagnosis.findings;
		expect(
			listFollowUpTasks(
				{
					...diagnosis,
					recommended: null,
					findings: [finding!, {...finding!, severity: 'info', title: 'It moves.'}],
				},
				[],
				[],
			),
		).toEqual([{what: wording('revision 3'), command: null}]);
	});

	it('does not suggest resuming a GitOps tool when no action was run', () => {
		expect(
			listFollowUpTasks(
				{...diagnosis, recommended: null, findings: []},
				[{tool: 'argocd', mark: 'x', where: 'y'}],
				[],
			),
		).toEqual([]);
	});
});
