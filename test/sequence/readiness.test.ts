import fc from 'fast-check';
import {expect, it} from 'vitest';
import {evaluateReadiness, parseReadiness} from '../../source/sequence/readiness.ts';
import type {Mapping} from '../../source/shared/json.ts';
import {readyWhen} from './manifests.ts';

const status = {
	count: 10,
	phase: 'Up',
	done: true,
	'a.b/c-d': 1,
	conditions: [
		{type: 'Ready', status: 'True', load: 2},
		{type: 'a.b}', status: 'False', load: 1},
	],
};
const toDocument = (annotations: Mapping) => ({value: {metadata: {annotations}}});
const evaluate = (annotations: Mapping, live?: Mapping) =>
	evaluateReadiness(toDocument(annotations), live ?? {status}, value => value);

it.each([
	'{.count} == 10.0',
	'{.count} != 9',
	'{.count} > 9',
	'{.count}>=10',
	'{.count} < 11',
	'{.count} <= "10"',
	'{.status.phase} == Up',
	`{['phase']} == 'Up'`,
	'{.done} == true',
	'{.done} != false',
	String.raw`{.a\.b/c-d} == 1`,
	'{.conditions[?(@.type=="Ready")].status} == True',
	'{.conditions[?(@.type=="a.b}")].status} == False',
	'{.conditions[?(@.load>1.5)].type} == Ready',
	'{.conditions[*].status} == True False',
	'{.conditions[-1].load} == 1',
	'{..load} == 2 1',
])('meets %s', expression => {
	expect(evaluate(readyWhen([expression]))?.state).toBe('ready');
});

it.each([
	'{.count} > 10',
	'{.count} < 10',
	'{.count} == 0xa',
	'{.phase} == up',
	'{.absent} != 1',
	'{.constructor} != 1',
	'{.conditions.length} == 2',
	'{.count} == 5 + 5',
])('does not meet %s', expression => {
	expect(evaluate(readyWhen([expression]))?.state).toBe('progressing');
});

it.each(['{.phase} > A', '{.done} >= true'])('warns that %s is not numeric', expression => {
	expect(evaluate(readyWhen([expression]))?.conditions).toMatchObject([
		{met: false, warning: expect.stringContaining('only numbers') as string},
	]);
});

it('needs any one condition, and lets failure win', () => {
	const either = ['{.count} == 0', '{.phase} == Up'];
	expect(evaluate(readyWhen(either))).toMatchObject({state: 'ready', conditions: [{value: '10'}, {value: 'Up'}]});
	expect(evaluate(readyWhen(either, either))?.state).toBe('failed');
});

it('is pending without a status', () => {
	expect(evaluate(readyWhen(['{.a} != 1'], ['{.a} != 2']), {})?.state).toBe('progressing');
});

it.each(['helm.sh/readiness-success', 'helm.sh/readiness-failure'])('uses the default checks if %s is blank', key => {
	const annotations = {...readyWhen(['{.a} == 1'], ['{.a} == 2']), [key]: ' '};
	expect(evaluate(annotations)).toBeNull();
	expect(parseReadiness(toDocument(annotations)).problems).toMatchObject([{code: 'incomplete-readiness'}]);
});

it.each([
	'',
	'.a == 1',
	'{a} == 1',
	'{.a} = 1',
	'{.a} === 1',
	'{.a} ==',
	'{.a[} == 1',
	'{.a[(1+1)]} == 1',
	'{.a[?(match(@.b,"c"))]} == 1',
	'{..*..*..*} == 1',
])('rejects "%s"', expression => {
	expect(parseReadiness(toDocument(readyWhen([expression]))).problems).toMatchObject([
		{code: 'malformed-expression'},
	]);
});

it('either evaluates a path or reports it', () => {
	const unit = fc.constantFrom(...String.raw`.[]*?()@'"\:,0`, '.conditions', '.type', '==', '[?(@.load', ')]');
	fc.assert(
		fc.property(fc.string({unit, maxLength: 6}), path => {
			const annotations = readyWhen([`{.conditions${path}} == 1`]);
			expect(parseReadiness(toDocument(annotations)).problems).toHaveLength(
				evaluate(annotations) === null ? 1 : 0,
			);
		}),
		{seed: 25, numRuns: 500},
	);
});
