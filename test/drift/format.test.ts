import {describe, expect, it} from 'vitest';
import {
	buildDriftSection,
	buildHealthSection,
	formatDriftCounts,
	formatDriftReport,
	formatDriftSummary,
	formatReadyCount,
	getHealthRank,
	sortSectionsByAttention,
} from '../../source/drift/format.ts';
import {summarizeDrift} from '../../source/drift/object-state.ts';
import type {DriftReport, ObjectDrift} from '../../source/drift/types.ts';
import {createRedactor} from '../../source/redact/redactor.ts';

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
			stored: 3,
			live: 6,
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
			change: 'extra',
			stored: null,
			live: 10,
			code: 'api-default',
			reason: 'the API fills it in',
		},
	],
	extras: [
		{
			path: ['metadata', 'labels', 'team'],
			live: 'blue',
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
	changes: [{...edited.changes[0]!, path: [], change: 'missing', blame: null}],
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

describe('formatDriftReport', () => {
	it('shows the field, its manager and the effect of an upgrade or rollback', () => {
		expect(texts(formatDriftReport(buildReport([object, edited]), redactor, false))).toEqual([
			'Deployment.apps/shop/web  differs',
			'  - spec.replicas: 3',
			'  + spec.replicas: 6',
			'      kubectl scale, field manager kubectl, Update, subresource scale',
			'      next upgrade: reverted. Because.',
			'      rollback: unknown. There is none.',
		]);
	});

	it('shows ignored differences and fields added by others on request', () => {
		expect(texts(formatDriftReport(buildReport([edited]), redactor, true)).slice(-4)).toEqual([
			'  + spec.revisionHistoryLimit: 10',
			'      ignored: the API fills it in',
			'  + metadata.labels.team: blue',
			'      added by painter, Update',
		]);
	});

	it('shows missing resources and what could not be checked', () => {
		expect(
			texts(
				formatDriftReport(
					buildReport([missing], [{what: 'Secrets: permission denied', verb: 'list Secret'}]),
					redactor,
					false,
				),
			),
		).toEqual([
			'Service/shop/web  missing',
			'  The resource is not in the cluster.',
			'      next upgrade: reverted. Because.',
			'      rollback: unknown. There is none.',
			'',
			'Not checked',
			'  Secrets: permission denied (list Secret)',
		]);
	});

	it('marks the first line of each difference', () => {
		expect(
			formatDriftReport(buildReport([edited, missing]), redactor, false).flatMap(({change, text}) =>
				change ? [text] : [],
			),
		).toEqual(['  - spec.replicas: 3', 'Service/shop/web  missing']);
	});

	it('omits resources without drift', () => {
		expect(formatDriftReport(buildReport([object]), redactor, false)).toEqual([]);
	});

	it('summarizes resource and difference counts', () => {
		const {summary} = buildReport([object, edited, missing]);
		expect(formatDriftSummary(summary)).toBe(
			'3 resources: 1 equal, 1 differs, 1 missing; 2 differences; 1 ignored; 1 added by others',
		);
		expect(formatDriftCounts(summary)).toBe('2 differences, 1 ignored, 1 added by others');
		expect(formatDriftCounts(buildReport([object]).summary)).toBe('no drift');
	});
});

describe('buildDriftSection', () => {
	it('counts differences and collapses ignored and added fields', () => {
		const section = buildDriftSection(edited, redactor, true);
		expect(section).toMatchObject({
			address: 'Deployment.apps/shop/web',
			label: 'differs',
			counts: '1 field, 1 ignored, 1 added by others',
			change: false,
		});
		expect(texts(section.hidden)).toEqual([
			'  + spec.revisionHistoryLimit: 10',
			'      ignored: the API fills it in',
			'  + metadata.labels.team: blue',
			'      added by painter, Update',
		]);
	});

	it('sorts drifted resources first', () => {
		const sections = [object, missing, {...object, address: 'ConfigMap/shop/b'}, edited].map(one =>
			buildDriftSection(one, redactor, false),
		);
		expect(sortSectionsByAttention(sections).map(({address}) => address)).toEqual([
			'Service/shop/web',
			'Deployment.apps/shop/web',
			'Deployment.apps/shop/web',
			'ConfigMap/shop/b',
		]);
		expect(sortSectionsByAttention(sections).map(({counts}) => counts)).toEqual([
			'',
			'1 field, 1 ignored, 1 added by others',
			'',
			'',
		]);
	});
});

describe('buildHealthSection', () => {
	const health = {
		status: 'failed',
		reason: 'its pods crash',
		podCount: 1,
		events: [{object: 'Pod/web-1', reason: 'BackOff', message: 'restarting', count: 2, time: null}],
		log: ['bye'],
		logOf: null,
		pods: [],
	} as const;

	it('sorts the least healthy resources first', () => {
		const objects = [
			{
				...object,
				address: 'ConfigMap/shop/a',
				health: {...health, status: 'ready', reason: null, events: [], log: []},
			} as const,
			{...object, health},
			missing,
		].toSorted((one, other) => getHealthRank(one) - getHealthRank(other));
		expect(
			objects
				.map(one => buildHealthSection(one))
				.map(({address, label, body}) => [`${address} ${label}`, ...texts(body)]),
		).toEqual([
			['Service/shop/web missing', '  The resource is not in the cluster.'],
			[
				'Deployment.apps/shop/web failed',
				'  its pods crash',
				'    event BackOff on Pod/web-1, 2 times: restarting',
				'    | bye',
			],
			['ConfigMap/shop/a ready'],
		]);
	});

	it('hides and counts ready pods', () => {
		const pod = {
			name: 'web-1',
			namespace: 'shop',
			phase: 'Running',
			status: 'ready',
			ready: true,
			restarts: 0,
			reason: null,
			container: null,
			started: true,
			previous: false,
		} as const;
		const {counts, body, hidden} = buildHealthSection({
			...object,
			health: {
				...health,
				podCount: 4,
				events: [],
				log: [],
				pods: [
					{
						...pod,
						name: 'web-0',
						status: 'failed',
						restarts: 2,
						reason: 'container web crashes (2 restarts)',
					},
					{...pod, restarts: 1},
				],
			},
		});
		expect(counts).toBe('1 pod not ready, 3 other pods hidden');
		expect(texts(body)).toEqual(['  its pods crash', '    pod web-0: container web crashes (2 restarts)']);
		expect(texts(hidden)).toEqual(['    pod web-1: ready, 1 restart', '    and 2 more pods (not checked)']);
	});

	it('counts ready and missing resources', () => {
		expect(formatReadyCount(buildReport([{...object, health: {...health, status: 'ready'}}, missing]))).toBe(
			'1 of 2 resources ready, 1 missing',
		);
	});
});
