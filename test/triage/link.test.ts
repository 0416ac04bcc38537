import {describe, expect, it} from 'vitest';
import type {RuleId} from '../../source/explain/types.ts';
import {createCause, createReleaseCause} from '../../source/triage/causes/cause.ts';
import type {Cause} from '../../source/triage/causes/types.ts';
import {linkCauses} from '../../source/triage/link/link.ts';
import type {Impact} from '../../source/triage/types.ts';
import {buildFacts} from '../support/builders/facts.ts';
import {buildHistory} from '../support/builders/record.ts';

const facts = buildFacts(buildHistory({revision: 1}));
const deployment = (name: string) => ({kind: 'Deployment', namespace: 'shop', name});
const failure = (name: string, level: Impact['level'], details: Partial<Cause> = {}): Cause =>
	createCause({
		code: 'crash-loop',
		rule: 'not-ready',
		resource: deployment(name),
		summary: name,
		impact: {level, summary: name},
		...details,
	});
const state = (rule: RuleId, details: Partial<Cause> = {}): Cause =>
	createReleaseCause(facts, {rule, summary: rule, meaning: rule, evidence: [], ...details});
const link = (...causes: readonly Cause[]) =>
	linkCauses(facts, causes, () => false).map(problem => ({
		...problem,
		names: [problem.root, ...problem.effects].map(({summary}) => summary),
	}));

describe('linkCauses', () => {
	it('reduces a chain to its root, which takes on the worst impact', () => {
		expect(
			link(
				failure('web', 'outage'),
				failure('api', 'degraded', {explains: [deployment('web')]}),
				failure('db', 'blocked', {explains: [deployment('api')]}),
			),
		).toMatchObject([{names: ['db', 'api', 'web'], severity: 'critical'}]);
	});

	it('still reports causes that explain each other', () => {
		expect(
			link(
				failure('a', 'outage', {explains: [deployment('b')]}),
				failure('b', 'outage', {explains: [deployment('c')]}),
				failure('c', 'outage', {explains: [deployment('a')]}),
			),
		).toMatchObject([{names: ['a', 'b', 'c']}]);
	});

	it('does not hide an outage behind information', () => {
		expect(link(failure('db', 'info', {explains: [deployment('web')]}), failure('web', 'outage'))).toMatchObject([
			{names: ['web']},
			{names: ['db']},
		]);
	});

	it('gives a release state to the worst cause that explains it', () => {
		const symptoms = ['wait-timed-out'] as const;
		expect(
			link(state('wait-timed-out'), failure('api', 'degraded', {symptoms}), failure('web', 'outage', {symptoms})),
		).toMatchObject([
			{names: ['web'], rule: 'wait-timed-out'},
			{names: ['api'], rule: 'not-ready'},
		]);
	});

	it('keeps one of two release states that explain each other', () => {
		expect(
			link(
				state('drift', {symptoms: ['values-lost']}),
				state('values-lost', {symptoms: ['drift', 'values-lost']}),
			),
		).toHaveLength(1);
	});
});
