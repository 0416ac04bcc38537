import {expect, it} from 'vitest';
import {findPodRevision} from '../../source/drift/resource-tree.ts';

const createPod = (image: string, extra: object = {}) => ({spec: {containers: [{name: 'web', image, ...extra}]}});
const debug = {env: [{name: 'DEBUG', value: '1'}]};
const templates = [
	{revision: 4, template: createPod('web:2', {resources: {limits: {cpu: 0.5}}})},
	{revision: 3, template: createPod('web:2', {resources: {limits: {cpu: 0.5}}, ...debug})},
	{revision: 2, template: createPod('web:1')},
	{revision: 1, template: createPod('web:1')},
];

it.each([
	['a normalized quantity', createPod('web:2', {resources: {limits: {cpu: '500m'}}}), 4],
	['a variable that a later revision removed', createPod('web:2', debug), 3],
	['a template that two revisions share', createPod('web:1'), 2],
	['a rewritten registry', createPod('mirror.example.test/web:1'), 2],
	['an image that was set by hand', createPod('web:hotfix'), null],
])('finds the revision of a pod with %s', (_, pod, revision) => {
	expect(findPodRevision(pod, templates)).toBe(revision);
});
