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

it('names the running Jobs that are deleted with their CronJob', () => {
	const objects = [cronJob, toJob('running', {active: 1}), toJob('finished', {succeeded: 1})];
	const consequences = predictConsequences([{before: cronJob, after: null}], ({kind}) =>
		objects.filter(object => object.kind === kind),
	);
	expect(consequences).toMatchObject([{object: 'Job.batch/shop/running', isDeleted: true}]);
});
