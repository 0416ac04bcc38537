import {describe, expect, it} from 'vitest';
import {chooseLogs, type LogCandidate} from '../../source/health/logs.ts';
import {evaluatePod, type EvaluatedPod} from '../../source/health/pods.ts';
import {later, pod, terminated, waiting, type ContainerInput} from './build.ts';

const podOf = (name: string, container: ContainerInput, rest: Partial<EvaluatedPod> = {}): EvaluatedPod => ({
	...evaluatePod(pod({containers: [container], metadata: {name}}), [], later),
	...rest,
});
const crashing: ContainerInput = {state: waiting('CrashLoopBackOff'), lastState: terminated(1), restarts: 5};
const chosen = (candidates: readonly LogCandidate[], most = 3): readonly string[] =>
	chooseLogs(candidates, most).map(
		({address, source: {pod: name, container, previous}}) =>
			`${address}: ${name} ${container}${previous ? ' before' : ''}`,
	);

describe('chooseLogs', () => {
	it('selects previous logs for crashed containers and current logs for unready ones', () => {
		expect(
			chosen([
				{address: 'a', pods: [podOf('a-1', crashing)]},
				{address: 'b', pods: [podOf('b-1', {})]},
			]),
		).toEqual(['a: a-1 web before', 'b: b-1 web']);
	});

	it('selects one pod per resource, skipping containers that never started', () => {
		const pulling = podOf('a-1', {state: waiting('ImagePullBackOff')});
		expect(chosen([{address: 'a', pods: [pulling, podOf('a-2', crashing), podOf('a-3', crashing)]}])).toEqual([
			'a: a-2 web before',
		]);
		expect(
			chosen([
				{address: 'a', pods: [pulling]},
				{address: 'b', pods: []},
				{address: 'c', pods: [podOf('c-1', {ready: true})]},
			]),
		).toEqual([]);
	});

	it('skips evicted pods and pods of older revisions', () => {
		expect(
			chosen([
				{
					address: 'a',
					pods: [
						podOf('a-1', crashing, {leftOver: true}),
						podOf('a-2', crashing, {current: false}),
						podOf('a-3', {}),
					],
				},
			]),
		).toEqual(['a: a-3 web']);
	});

	it('selects the least healthy containers up to the limit, without duplicates', () => {
		const waits = {address: 'w', pods: [podOf('w-1', {})]};
		const crashes = ['a', 'b', 'c', 'd'].map(name => ({address: name, pods: [podOf(`${name}-1`, crashing)]}));
		expect(chosen([waits, ...crashes])).toEqual(['a: a-1 web before', 'b: b-1 web before', 'c: c-1 web before']);
		expect(chosen([crashes[0]!, {...crashes[0]!, address: 'its owner'}, waits])).toEqual([
			'a: a-1 web before',
			'w: w-1 web',
		]);
		expect(chosen(crashes, 0)).toEqual([]);
	});
});
