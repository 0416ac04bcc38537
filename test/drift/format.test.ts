import {describe, expect, it} from 'vitest';
import {formatDrift} from '../../source/drift/format.ts';
import {summarizeDrift} from '../../source/drift/object-state.ts';
import type {DriftReport, ObjectDrift} from '../../source/drift/types.ts';
import {createRedactor} from '../../source/redact/redactor.ts';
import {wording} from '../support/wording.ts';

const redactor = createRedactor(new Uint8Array(32));

const object: ObjectDrift = {
	address: 'Deployment.apps/shop/web',
	apiVersion: 'apps/v1',
	kind: 'Deployment',
	namespace: 'shop',
	name: 'web',
	state: 'equal',
	why: null,
	changes: [],
	folded: [],
	extras: [],
	warnings: [],
	method: 'local',
	health: null,
	document: null,
	live: null,
};

const blame = {manager: 'kubectl', operation: 'Update', subresource: 'scale', time: null, label: 'kubectl scale'};

const edited: ObjectDrift = {
	...object,
	state: 'differs',
	changes: [
		{
			path: ['spec', 'replicas'],
			change: 'changed',
			before: 3,
			after: 6,
			blame,
			next: {
				upgrade: {outcome: 'restored', reason: 'Because.'},
				rollback: {outcome: 'unknown', reason: 'There is none.'},
			},
		},
	],
	folded: [
		{
			path: ['spec', 'revisionHistoryLimit'],
			change: 'added',
			before: null,
			after: 10,
			code: 'api-default',
			reason: 'the API fills it in',
		},
	],
	extras: [
		{
			path: ['metadata', 'labels', 'team'],
			change: 'added',
			before: null,
			after: 'blue',
			blame: {...blame, subresource: null, label: null, manager: 'painter'},
		},
	],
};

const missing: ObjectDrift = {
	...object,
	address: 'Service/shop/web',
	kind: 'Service',
	state: 'missing',
	why: 'The resource is not in the cluster.',
	changes: [{...edited.changes[0]!, path: [], change: 'removed', blame: null}],
};

const buildReport = (objects: readonly ObjectDrift[], unknown: DriftReport['unknown'] = []): DriftReport => ({
	rulesFile: null,
	rules: [],
	release: {namespace: 'shop', name: 'web', revision: 3, driver: 'secret'},
	method: 'local',
	objects,
	summary: summarizeDrift(objects),
	unknown,
});

const texts = (lines: ReadonlyArray<{readonly text: string}>): string[] => lines.map(({text}) => text);

const format = (objects: readonly ObjectDrift[], unknown: DriftReport['unknown'] = []) =>
	formatDrift(buildReport(objects, unknown), redactor, {withHarmless: true, allRules: false});

describe('formatDrift', () => {
	it('shows who changed a field and the effect of an upgrade or rollback', () => {
		const [section] = format([edited]).sections;
		expect(texts(section!.body)).toMatchInlineSnapshot(`
			[
			  "  Changed by kubectl scale",
			  "    spec.replicas: 3 → 6",
			  "  Next upgrade: reverts it. Because.",
			  "  Rollback: unknown. There is none.",
			]
		`);
		expect(texts(section!.body.filter(({change}) => change))).toEqual(['    spec.replicas: 3 → 6']);
	});

	it('lists ignored differences and fields added by others separately', () => {
		expect(texts(format([edited]).sections[0]!.hidden)).toEqual([
			wording(),
			'  + spec.revisionHistoryLimit: 10',
			wording('painter'),
			'  + metadata.labels.team: blue',
		]);
	});

	it('counts resources and puts the drifted ones first', () => {
		const text = format([object, edited, missing]);
		expect(text).toMatchObject({
			headline: wording(),
			counts: '3 resources: 1 unchanged, 1 changed, 1 missing',
			harmless: 2,
			sections: [
				{label: 'changed', isNotable: true},
				{label: 'missing', isNotable: true},
				{label: 'unchanged', isNotable: false},
			],
		});
		expect(texts(text.outlook)).toMatchInlineSnapshot(`
			[
			  "The next upgrade will revert the changes. A rollback cannot be fully predicted.",
			]
		`);
	});

	it('does not claim that there is no drift if something could not be read', () => {
		const {headline, footer} = format([object], [{what: 'Secrets: permission denied', verb: 'list Secret'}]);
		expect(headline).toMatchInlineSnapshot(`"No drift in what could be checked"`);
		expect(texts(footer)).toEqual(['Not checked', wording()]);
	});

	it('predicts a failure that is caused by an ignored difference', () => {
		const conflicting = {...object, warnings: [{code: 'upgrade-fails', message: 'Conflict.'}]};
		expect(texts(format([conflicting]).outlook)).toMatchInlineSnapshot(`
			[
			  "The next upgrade will fail.",
			]
		`);
		expect(format([edited, conflicting]).outlook[0]!.text).toEqual(wording());
	});

	it('does not count a resource that helm-triage adopted as drift', () => {
		const fieldsV1 = {'f:metadata': {'f:annotations': {'f:meta.helm.sh/release-name': {}}}};
		const ownedBy = (manager: string): ObjectDrift => ({
			...missing,
			state: 'unlisted',
			live: {
				metadata: {
					annotations: {'meta.helm.sh/release-name': 'web'},
					managedFields: [{manager, operation: 'Update', fieldsType: 'FieldsV1', fieldsV1}],
				},
			},
		});
		expect(format([ownedBy('helm-triage')])).toMatchObject({
			headline: 'No drift',
			outlook: [],
			sections: [{label: 'adopted'}],
		});
		expect(format([ownedBy('helm')]).headline).toMatchInlineSnapshot(`"Drift in 1 resource"`);
	});

	it('mentions an unhealthy resource without drift in one line', () => {
		const health = {
			status: 'failed',
			reason: 'its pods crash; pod web-1: exit code 1',
			headline: 'its pods crash',
			podCount: 1,
			events: [],
			log: ['bye'],
			logOf: null,
			pods: [],
		} as const;
		const {headline, sections, footer} = format([{...object, health}]);
		expect([headline, sections[0]!.isNotable, ...texts(footer)]).toEqual([
			'No drift',
			false,
			wording('Deployment/web'),
		]);
	});
});
