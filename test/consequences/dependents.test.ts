import {expect, it} from 'vitest';
import {predictConsequences} from '../../source/consequences/predict.ts';

const cronJob = {apiVersion: 'batch/v1', kind: 'CronJob', metadata: {name: 'backup', namespace: 'shop', uid: 'c'}};
const ownerReferences = [{apiVersion: 'batch/v1', kind: 'CronJob', name: 'backup', uid: 'c', controller: true}];
const toJob = (name: string, status: object) => ({
	apiVersion: 'batch/v1',
	kind: 'Job',
	metadata: {name, namespace: 'shop', uid: name, ownerReferences},
	status,
});

it('does not know whether the finalizer of a recreated resource is removed', () => {
	const before = {
		apiVersion: 'v1',
		kind: 'Service',
		metadata: {name: 'web', namespace: 'shop', finalizers: ['a.test/b']},
	};
	const consequences = predictConsequences([{before, after: null, isRecreated: true}], () => []);
	expect(consequences.map(({impact}) => impact)).toEqual(['unknown', 'note']);
});

it('names the running Jobs that are deleted with their CronJob', () => {
	const objects = [cronJob, toJob('running', {active: 1}), toJob('finished', {succeeded: 1})];
	const consequences = predictConsequences([{before: cronJob, after: null}], ({kind}) =>
		objects.filter(object => object.kind === kind),
	);
	expect(consequences).toMatchObject([
		{resource: {kind: 'Job', namespace: 'shop', name: 'running'}, isDeleted: true},
	]);
});
