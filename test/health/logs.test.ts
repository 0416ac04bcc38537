import {describe, expect, it} from 'vitest';
import {chooseFailureLogs, type LogCandidate} from '../../source/health/logs/collect.ts';
import {evaluatePod, type EvaluatedPod} from '../../source/health/pods.ts';
import {oneHourLater, pod, terminated, waiting, type ContainerInput} from './build.ts';

const createEvaluatedPod = (
	name: string,
	container: ContainerInput,
	rest: Partial<EvaluatedPod> = {},
): EvaluatedPod => ({...evaluatePod(pod({containers: [container], metadata: {name}}), [], oneHourLater), ...rest});
const crashing: ContainerInput = {state: waiting('CrashLoopBackOff'), lastState: terminated(1), restarts: 5};
const listChosenLogs = (candidates: readonly LogCandidate[]): readonly string[] =>
	chooseFailureLogs(candidates).map(
		({address, source: {pod: name, container, previous}}) =>
			`${address}: ${name} ${container}${previous ? ' before' : ''}`,
	);

describe('chooseFailureLogs', () => {
	it('selects previous logs for crashed containers and current logs for unready ones', () => {
		expect(
			listChosenLogs([
				{address: 'a', pods: [createEvaluatedPod('a-1', crashing)]},
				{address: 'b', pods: [createEvaluatedPod('b-1', {})]},
			]),
		).toEqual(['a: a-1 web before', 'b: b-1 web']);
	});

	it('selects one pod per resource, skipping containers that never started', () => {
		const pulling = createEvaluatedPod('a-1', {state: waiting('ImagePullBackOff')});
		expect(
			listChosenLogs([
				{
					address: 'a',
					pods: [pulling, createEvaluatedPod('a-2', crashing), createEvaluatedPod('a-3', crashing)],
				},
			]),
		).toEqual(['a: a-2 web before']);
		expect(
			listChosenLogs([
				{address: 'a', pods: [pulling]},
				{address: 'b', pods: []},
				{address: 'c', pods: [createEvaluatedPod('c-1', {ready: true})]},
			]),
		).toEqual([]);
	});

	it('skips evicted pods and pods of older revisions', () => {
		expect(
			listChosenLogs([
				{
					address: 'a',
					pods: [
						createEvaluatedPod('a-1', crashing, {leftOver: true}),
						createEvaluatedPod('a-2', crashing, {current: false}),
						createEvaluatedPod('a-3', {}),
					],
				},
			]),
		).toEqual(['a: a-3 web']);
	});

	it('selects the least healthy containers first', () => {
		const unready = {address: 'w', pods: [createEvaluatedPod('w-1', {})]};
		const crashes = ['a', 'b', 'c'].map(name => ({
			address: name,
			pods: [createEvaluatedPod(`${name}-1`, crashing)],
		}));
		expect(listChosenLogs([unready, ...crashes])).toEqual([
			'a: a-1 web before',
			'b: b-1 web before',
			'c: c-1 web before',
			'w: w-1 web',
		]);
	});
});
