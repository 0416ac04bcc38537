/** Without Helm, values are found by their name and content. `test/cluster/keep-edits.test.ts` covers renders. */
import {expect, it} from 'vitest';
import type {Release} from '../../source/helm/types.ts';
import {triage} from '../../source/triage/evaluate.ts';
import {resource} from '../support/builders/manifests.ts';
import {wording} from '../support/wording.ts';
import {collectFacts} from './causes/situation.ts';

async function diagnoseEdit(before: object, after: object, config: Release['config'], kind = 'ConfigMap') {
	const facts = await collectFacts({
		stored: [resource('v1', kind, 'settings', {data: before})],
		live: [resource('v1', kind, 'settings', {data: after})],
		revisions: [{config, template: '{{ toYaml .Values }}'}],
	});
	const {findings} = triage({...facts, target: {context: null, namespace: 'shop', flags: []}, connectionFlags: []});
	return findings.find(({row}) => row === 'drift')!;
}

it.each([
	[{port: 80}, "--set='port=8080'"],
	[{port: '80'}, "--set-string='port=8080'"],
])('keeps the type of %j', async (config, flag) => {
	const {options, recommended} = await diagnoseEdit({port: '80'}, {port: '8080'}, config);
	expect(recommended).toBe('upgrade');
	expect(options.map(({title}) => title)).toEqual([
		wording('ConfigMap/settings', 'port=8080'),
		wording('ConfigMap/settings'),
	]);
	expect(options[0].command).toContain(flag);
});

it.each([
	['only the same content', {workers: 80}, wording('workers=8080')],
	['only the same name', {port: 81}, wording('data.port')],
	['a twin', {api: {port: 80}, admin: {port: 80}}, wording('render')],
])('gives no command for a value that has %s', async (_, config, advice) => {
	const {options, recommended} = await diagnoseEdit({port: '80'}, {port: '8080'}, config);
	expect(recommended).toBeNull();
	expect(options[0]).toMatchObject({command: null, effect: advice});
});

it('gives no command if two edits need different contents of one value', async () => {
	const {options} = await diagnoseEdit(
		{'log.level': 'a', 'log-level': 'a'},
		{'log.level': 'b', 'log-level': 'c'},
		{logLevel: 'a'},
	);
	expect(options[0]).toMatchObject({title: wording('ConfigMap/settings'), command: null});
});

it('names the fields that it did not search, and gives no command', async () => {
	const fill = (value: string) => Object.fromEntries(Array.from({length: 9}, (_, index) => [`color${index}`, value]));
	const {options, recommended} = await diagnoseEdit(fill('red'), fill('blue'), fill('red'));
	expect(recommended).toBeNull();
	expect(options[0].command).toBeNull();
	expect(options[0].effect).toEqual(wording('data.color8'));
});

it('names the value of an edited password without its content', async () => {
	const finding = await diagnoseEdit({password: 'first'}, {password: 'typed-by-hand'}, {password: 'first'});
	expect(finding.options[0]).toMatchObject({command: null, effect: wording()});
	expect(JSON.stringify(finding)).not.toContain('typed-by-hand');
});

it('never puts the content of a Secret in a command', async () => {
	const [before, after] = [btoa('blue'), btoa('green')];
	const finding = await diagnoseEdit({mode: before}, {mode: after}, {mode: before}, 'Secret');
	expect(finding.options[0].effect).toEqual(wording());
	expect(JSON.stringify(finding)).not.toContain(after);
});
