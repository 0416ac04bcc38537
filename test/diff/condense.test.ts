import {expect, it} from 'vitest';
import {compareRevisions} from '../../source/diff/collect.ts';
import {formatRevisionDiff} from '../../source/diff/format.ts';
import {drainSteps} from '../../source/shared/progress.ts';
import {createActionFixture} from '../actions/rollback/setup.ts';
import {wording} from '../support/wording.ts';

const render = (version: string): string => {
	const resource = (apiVersion: string, kind: string, name: string, rest = {}): string =>
		`---\n${JSON.stringify({apiVersion, kind, metadata: {name, labels: {version}}, ...rest})}\n`;
	const names = Array.from({length: 40}, (_, index) => `item${index}`);
	const properties = Object.fromEntries(names.map(name => [name, {description: version}]));
	return [
		...names.map(name => resource('v1', 'ConfigMap', name)),
		resource('v1', 'ConfigMap', 'board', {data: {panels: `${'panel,'.repeat(500)}${version}`}}),
		resource('apiextensions.k8s.io/v1', 'CustomResourceDefinition', 'syncs.example.test', {
			spec: {versions: [{name: 'v1', schema: {openAPIV3Schema: {properties}}}]},
		}),
		resource('apps/v1', 'Deployment', 'web', {
			spec: {template: {spec: {containers: [{name: 'web', image: `web:${version}`}]}}},
		}),
	].join('');
};

it('leads with images and restarts, and collapses labels, schemas and long values', async () => {
	const {session} = createActionFixture([
		{revision: 1, status: 'superseded', manifest: render('v1')},
		{revision: 2, status: 'deployed', manifest: render('v2')},
	]);
	const diff = await drainSteps(
		compareRevisions(
			session,
			{namespace: 'shop', name: 'web', before: 1, after: 2, all: false, limit: Infinity},
			new AbortController().signal,
		),
	);
	const lines = diff.ok
		? formatRevisionDiff(diff.value, {redactor: session.redactor, isLate: () => false, condensed: true}).map(
				({text}) => text,
			)
		: [];
	expect(lines.slice(1, 3)).toEqual(['Images    web:v1 → web:v2', 'Restarts  Deployment/web']);
	expect(lines).toEqual(wording('43'));
	expect(lines).toContain('    … 40 schema changes');
	expect(lines.join('\n')).toEqual(wording('data.panels', 'v1', 'v2'));
	expect(lines.length).toBeLessThan(25);
});
