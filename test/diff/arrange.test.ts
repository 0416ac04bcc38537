import {expect, it} from 'vitest';
import type {Mapping} from '../../source/shared/json.ts';
import {createActionFixture} from '../actions/rollback/setup.ts';
import {cli} from '../cli/command-line.ts';
import {wording} from '../support/wording.ts';

const resource = (apiVersion: string, kind: string, name: string, rest: Mapping): string =>
	`---\n${JSON.stringify({apiVersion, kind, metadata: {name}, ...rest})}\n`;

const deployment = (name: string, image: string): string =>
	resource('apps/v1', 'Deployment', name, {spec: {template: {spec: {containers: [{name: 'app', image}]}}}});

async function diff(before: readonly string[], after: readonly string[], ...flags: string[]): Promise<string> {
	const {session} = createActionFixture([
		{revision: 1, status: 'superseded', manifest: before.join('')},
		{revision: 2, status: 'deployed', manifest: after.join('')},
	]);
	const {stdout} = await cli(['diff', 'shop/web', ...flags], {session});
	return stdout;
}

it('puts workloads and configuration first, and names the resources that share a change', async () => {
	const render = (version: string): readonly string[] => [
		resource('v1', 'Service', 'web', {spec: {externalName: version}}),
		resource('v1', 'ConfigMap', 'web', {data: {mode: version}}),
		...['a', 'b', 'c'].map(name => deployment(name, `app:${version}`)),
	];
	const text = await diff(render('v1'), render('v2'));
	expect(text).toMatch(/Deployment\/a, Deployment\/b, Deployment\/c.*ConfigMap\/web.*Service\/web/sv);
	expect(text).toEqual(wording());
});

it('shows a renamed resource once, but a renamed claim as removed', async () => {
	const render = (name: string): readonly string[] => [
		deployment(name, 'app:v1'),
		resource('v1', 'PersistentVolumeClaim', name, {spec: {storageClassName: 'fast'}}),
	];
	const text = await diff(render('web'), render('shop-web'));
	expect(text).toEqual(wording('Deployment/web → Deployment/shop-web', 'PersistentVolumeClaim/web  removed'));
	expect(text).not.toContain('app:v1');
	expect(await diff(render('web'), render('shop-web'), '--full')).toContain('Deployment.apps/shop/web  removed');
});
