import {expect, it} from 'vitest';
import {compareRevisions} from '../../source/diff/collect.ts';
import {excerptLongLines} from '../../source/diff/condense.ts';
import {formatRevisionDiff} from '../../source/diff/format.ts';
import {createRedactor} from '../../source/redact/redactor.ts';
import {drainSteps} from '../../source/shared/progress.ts';
import {createStyledLine} from '../../source/shared/styled-line.ts';
import {createActionFixture} from '../actions/rollback/setup.ts';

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
	expect(lines).toContain('Same change in 43 resources');
	expect(lines).toContain('    … 40 schema changes');
	expect(lines).toContainEqual(expect.stringMatching(/^ {2}\+ data\.panels: .{1,100}panel,v2$/v));
	expect(lines.length).toBeLessThan(25);
});

it('redacts a secret before cutting the line that contains it', () => {
	const redactor = createRedactor(new Uint8Array(16));
	redactor.learn('horse-battery-staple');
	const lines = Array.from({length: 150}, (_, offset) =>
		createStyledLine(`${' '.repeat(offset)}horse-battery-staple${' x'.repeat(150)}`),
	);
	expect(JSON.stringify(excerptLongLines(lines, redactor))).not.toMatch(/horse|staple/v);
});
