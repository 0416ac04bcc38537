import {describe, expect, it} from 'vitest';
import {findValuesForField} from '../../../source/triage/blame/describe.ts';
import {triage} from '../../../source/triage/evaluate.ts';
import {offerValueEdit} from '../../../source/triage/options/value-edits.ts';
import {formatArguments} from '../../../source/triage/request.ts';
import {listChangedFields} from '../../../source/values/fields.ts';
import {workload} from '../../support/builders/manifests.ts';
import type {RecordInput} from '../../support/builders/record.ts';
import {configMap} from '../../values/release.ts';
import {collectFacts, run, waiting} from '../causes/situation.ts';
import {wording} from '../../support/wording.ts';

const diagnose = async (...revisions: ReadonlyArray<Partial<RecordInput>>) => {
	const {findings} = triage(await collectFacts({live: [], revisions}));
	return findings.filter(({cause}) => /^(?:value|stale|list)-/v.test(cause?.code ?? ''));
};

describe('an ignored value', () => {
	const before = {
		template: '{{ .Values.host }}',
		chartValues: {host: ''},
		config: {host: 'shop'},
		manifest: configMap('shop'),
	};
	const renamed = {
		...before,
		chartVersion: '2.0.0',
		template: '{{ .Values.domain }}',
		chartValues: {domain: 'default'},
		manifest: configMap('default'),
	};

	it('is a warning with the changed field if it worked before', async () => {
		const [finding] = await diagnose(before, renamed);
		expect(finding).toMatchObject({severity: 'warning', title: wording('2.0.0', 'ConfigMap/web', 'data.setting')});
		expect(formatArguments(finding!.options.find(({id}) => id === finding!.recommended)!.request!)).toEqual([
			'--set=domain=shop',
			'--unset=host',
		]);
	});

	it('is information if it never worked, or if the new key is set too', async () => {
		expect(await diagnose(renamed)).toMatchObject([{severity: 'info'}]);
		expect(
			await diagnose(before, {...renamed, config: {host: 'shop', domain: 'new'}, manifest: configMap('new')}),
		).toMatchObject([{severity: 'info'}]);
	});

	it('is not inferred from the redacted templates of a snapshot', async () => {
		expect(await diagnose({...renamed, template: `${'a'.repeat(32)}-redacted`})).toEqual([]);
	});

	it('is still found after --reuse-values has copied it into the defaults', async () => {
		expect(await diagnose(renamed, {...renamed, chartValues: {domain: 'default', host: 'shop'}})).toMatchObject([
			{cause: {code: 'value-ignored'}},
		]);
	});

	it('is a warning if it was meant for the failing field', async () => {
		const revision = {
			template: '{{ .Values.image.tag }}',
			chartValues: {image: {tag: 'gone'}},
			config: {tag: 'v1'},
		};
		const {findings, recommended} = triage(
			await collectFacts({
				live: run(workload({tag: 'gone'}), waiting('ImagePullBackOff')),
				revisions: [revision],
			}),
		);
		expect(findings.find(({cause}) => cause?.code === 'value-ignored')?.severity).toBe('warning');
		expect(formatArguments(recommended!.request!)).toEqual(['--set=image.tag=v1', '--unset=tag']);
	});

	it('stays out of the command if the intended key is a secret', async () => {
		const findings = await diagnose({template: '{{ .Values.password }}', config: {psasword: 'otter'}});
		expect(findings[0]!.options[0]!.title).toMatchInlineSnapshot(`"Set password instead of psasword"`);
		expect(JSON.stringify(findings)).not.toContain('otter');
	});
});

describe('stale defaults', () => {
	const first = {
		appVersion: '1.12.0',
		chartValues: {tag: 'v1.12.0', size: 1},
		config: {size: 2},
		manifest: configMap('a\n  image: web:v1.12.0'),
	};
	const reused = {...first, chartVersion: '0.2.0', appVersion: '1.12.1', chartValues: {tag: 'v1.12.0', size: 2}};

	it('are named with the old image, also after further upgrades', async () => {
		const [finding] = await diagnose(first, reused, reused);
		expect(finding!.title).toMatchInlineSnapshot(
			`"The release lists app version 1.12.1 but deploys web:v1.12.0: --reuse-values kept the old tag."`,
		);
	});

	it('are information without an old image, and absent after a plain upgrade', async () => {
		expect(await diagnose(first, {...reused, appVersion: '1.12.0'})).toMatchObject([{severity: 'info'}]);
		expect(await diagnose(first, {...first, chartVersion: '0.2.0'})).toEqual([]);
	});
});

describe('wrong types', () => {
	it.each<[string, Partial<RecordInput>]>([
		['"false"', {template: '{{ if .Values.a }}{{ end }}', config: {a: 'false'}}],
		['exponent notation', {config: {a: 1_234_567}, manifest: configMap('"1.234567e+06"')}],
		['a map', {chartValues: {a: ''}, config: {a: {tag: 'b'}}, manifest: configMap('map[tag:b]')}],
		['an empty item', {chartValues: {a: ['x', 'y']}, config: {a: [null, 'z']}}],
	])('are reported: %s', async (_case, revision) => {
		expect(await diagnose(revision)).toHaveProperty('0.title', wording());
	});

	it.each<Partial<RecordInput>>([
		{template: '{{ quote .Values.a }}', config: {a: 'false'}},
		{config: {a: 1_234_567}, manifest: configMap('1.234567e+06')},
		{chartValues: {a: [{name: 'x', value: 'y'}]}, config: {a: [{name: 'z'}]}},
	])('are not reported for $config', async revision => {
		expect(await diagnose(revision)).toEqual([]);
	});
});

it('finds the value of a field by its render, whatever its name', async () => {
	const facts = await collectFacts({live: [], revisions: [{template: '', chartValues: {port: 80, check: 80}}]});
	const edit = {key: /port$/v, field: 'setting', from: '80', to: 81};
	expect(offerValueEdit(facts, 'web', edit)?.candidates).toEqual([
		[{kind: 'set', path: ['port'], value: 81}],
		[{kind: 'set', path: ['check'], value: 81}],
	]);

	const fields = listChangedFields(
		configMap('80').replace(/\bdata\b/v, 'spec'),
		configMap('81').replace(/\bdata\b/v, 'spec'),
		null,
	);
	const outcome = {fields, error: null, mayHideEffect: false};
	const trials = new Map([
		['--set=port=81', {...outcome, fields: []}],
		['--set=check=81', outcome],
	]);
	const rendered = {
		...facts,
		values: {ignored: [], notChecked: [], trials, fieldsByKey: new Map([['check', fields]])},
	};
	expect(formatArguments(offerValueEdit(rendered, 'web', edit)!.request!)).toEqual(['--set=check=81']);
	expect(
		['spec.setting', 'spec.settings'].map(path =>
			findValuesForField(rendered, {kind: 'ConfigMap', name: 'web'}, path),
		),
	).toEqual([['check'], []]);
});
