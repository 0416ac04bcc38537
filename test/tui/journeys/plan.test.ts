import {describe, expect, it} from 'vitest';
import type {ScenarioResource} from '../../../source/offline/scenario.ts';
import type {JsonValue} from '../../../source/shared/json.ts';
import {
	buildManifestDocument,
	buildRevisionRecord,
	configMaps,
	ownershipAnnotations,
	type RevisionSpec,
} from '../../actions/plan/release.ts';
import {finishedRun, option, planVerdict, question, runningHelm} from '../../support/ui/conditions.ts';
import {demoSession, type DemoSession} from '../../support/ui/demo-session.ts';
import {lineWith, refusal, screenText} from '../../support/ui/messages.ts';
import {openInTest} from '../../support/ui/open-in-test.ts';

const deployment = (image: string): string =>
	buildManifestDocument(
		'apps/v1',
		'Deployment',
		'web',
		`spec:\n  replicas: 2\n  selector: {matchLabels: {app: web}}\n  template:\n    metadata: {labels: {app: web}}\n    spec: {containers: [{name: web, image: "registry.example.test/web:${image}"}]}\n`,
	);

const revisions: readonly RevisionSpec[] = [
	{revision: 1, status: 'superseded', manifest: deployment('1') + configMaps('gone')},
	{revision: 2, status: 'failed', manifest: deployment('2') + configMaps('new')},
];

type Parts = Readonly<Record<string, JsonValue>>;

const createLiveResource = (
	apiVersion: string,
	kind: string,
	name: string,
	{metadata = {}, ...rest}: Parts & {readonly metadata?: Parts} = {},
): ScenarioResource => ({
	apiVersion,
	kind,
	namespace: 'shop',
	name,
	value: {
		apiVersion,
		kind,
		metadata: {
			name,
			namespace: 'shop',
			uid: `uid-${name}`,
			labels: {'app.kubernetes.io/managed-by': 'Helm'},
			annotations: ownershipAnnotations,
			...metadata,
		},
		...rest,
	},
});

/** Revision 2 of web failed. An autoscaler then scaled it to six pods, and a user changed the image. */
const createAutoscaledSession = async (): Promise<DemoSession> =>
	demoSession({}, scenario => ({
		...scenario,
		records: revisions.map(one => buildRevisionRecord(one)),
		objects: [
			createLiveResource('v1', 'ConfigMap', 'new'),
			createLiveResource('apps/v1', 'Deployment', 'web', {
				metadata: {
					managedFields: [
						{
							manager: 'kube-controller-manager',
							operation: 'Update',
							subresource: 'scale',
							apiVersion: 'apps/v1',
							fieldsType: 'FieldsV1',
							fieldsV1: {'f:spec': {'f:replicas': {}}},
						},
						{
							manager: 'kubectl-set',
							operation: 'Update',
							apiVersion: 'apps/v1',
							time: '2026-11-02T03:02:30Z',
							fieldsType: 'FieldsV1',
							fieldsV1: {
								'f:spec': {
									'f:template': {
										'f:spec': {
											'f:containers': {
												'k:{"name":"web"}': {'.': {}, 'f:name': {}, 'f:image': {}},
											},
										},
									},
								},
							},
						},
					],
				},
				spec: {
					replicas: 6,
					selector: {matchLabels: {app: 'web'}},
					template: {
						metadata: {labels: {app: 'web'}},
						spec: {containers: [{name: 'web', image: 'registry.example.test/web:hotfix'}]},
					},
				},
			}),
		],
	}));

const createManagedFields = (manager: string, operation: 'Apply' | 'Update', fieldsV1: JsonValue): JsonValue => ({
	manager,
	operation,
	apiVersion: 'apps/v1',
	time: '2026-11-02T03:02:30Z',
	fieldsType: 'FieldsV1',
	fieldsV1,
});

const image = {
	'f:spec': {
		'f:template': {'f:spec': {'f:containers': {'k:{"name":"web"}': {'.': {}, 'f:name': {}, 'f:image': {}}}}},
	},
};

/** Both revisions use server-side apply. Revision 2 failed, and kubectl set now owns the image field. */
const createConflictSession = async (): Promise<DemoSession> =>
	demoSession({}, scenario => ({
		...scenario,
		records: revisions.map(one => buildRevisionRecord({...one, applyMethod: 'ssa'})),
		objects: [
			createLiveResource('v1', 'ConfigMap', 'new'),
			createLiveResource('v1', 'ConfigMap', 'gone'),
			createLiveResource('apps/v1', 'Deployment', 'web', {
				metadata: {
					managedFields: [
						createManagedFields('helm', 'Apply', {'f:spec': {'f:replicas': {}}}),
						createManagedFields('kubectl-set', 'Update', image),
					],
				},
				spec: {
					replicas: 2,
					selector: {matchLabels: {app: 'web'}},
					template: {
						metadata: {labels: {app: 'web'}},
						spec: {containers: [{name: 'web', image: 'registry.example.test/web:hotfix'}]},
					},
				},
			}),
		],
	}));

describe('blocked rollback plan', () => {
	it('lists changes with their field managers and runs once the blocker is acknowledged', async () => {
		const {session, clock} = await createAutoscaledSession();
		const ui = openInTest(session);
		await ui.see('shop/web');
		ui.press('open');
		await ui.see(option('rollback', 1));
		ui.press('rollback');
		await ui.see(planVerdict('stop', 1), '✖ Deployment/web', 'Blocker autoscaled', '6 replicas', screenText);
		ui.press('acknowledge');
		await ui.see(planVerdict('go', 1));
		await ui.see('Deletes   ConfigMap/new', 'web:hotfix →');
		ui.press('fold', ...Array.from({length: 11}, () => 'down' as const));
		await ui.see(
			'deleted ConfigMap/shop/new',
			'created ConfigMap/shop/gone',
			'changed Deployment.apps/shop/web',
			'spec.replicas: 6 → 2',
			'HorizontalPodAutoscaler',
		);
		ui.press('last');
		await ui.see(lineWith('client-side apply'));
		ui.press('run');
		await ui.see(question);
		ui.type('web\r');
		await ui.see(runningHelm, 'helm rollback');
		await clock.pass(10_000);
		await ui.see(finishedRun, 'revision 1', '3 deployed');
		expect(ui.terminal.rows()).toHaveLength(24);
	});

	it.each([
		[80, 24],
		[160, 50],
	])('forces field conflicts on request and still requires confirmation at %ix%i', async (columns, rows) => {
		const {session, clock, memory} = await createConflictSession();
		const ui = openInTest(session, {size: {columns, rows}});
		await ui.see('shop/web');
		ui.press('rollback');
		await ui.see(planVerdict('stop', 1), '✖ Deployment/web', 'Server-side apply', 'F force conflicts', screenText);
		await ui.see('image', 'kubectl-set');
		ui.press('run');
		await ui.see(refusal('run'));
		ui.press('force');
		await ui.see(planVerdict('go'), 'revision 1 (forced)', '--force-conflicts', lineWith('1 field'));
		ui.press('fold');
		await ui.see(lineWith('force', 'kubectl set'));
		ui.press('last');
		await ui.see(lineWith('--force-conflicts', '1 field'));
		// The toggle is reversible, because nothing has run yet.
		ui.press('force');
		await ui.see(planVerdict('stop', 1));
		ui.press('force');
		await ui.see(planVerdict('go'));
		ui.press('run');
		await ui.see(lineWith('1 field', 'kubectl set'), question);
		ui.type('web\r');
		await ui.see(runningHelm, 'helm rollback');
		await clock.pass(10_000);
		await ui.see(finishedRun, 'revision 1', '3 deployed');
		expect(
			JSON.stringify(
				memory.live.get({apiVersion: 'apps/v1', kind: 'Deployment', namespace: 'shop', name: 'web'}),
			),
		).toContain('registry.example.test/web:1');
	});
});
