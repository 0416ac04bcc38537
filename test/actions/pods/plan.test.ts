import {describe, expect, it} from 'vitest';
import type {ActionRequest} from '../../../source/actions/action.ts';
import {buildPlanOverview, condensePlanChanges} from '../../../source/actions/plan/overview.ts';
import {diffPlans} from '../../../source/actions/plan/staleness.ts';
import type {Plan} from '../../../source/actions/plan/types.ts';
import {planPodDeletions, planRestarts} from '../../../source/actions/pods/plan.ts';
import {planAction} from '../../../source/actions/registry.ts';
import type {Session} from '../../../source/session/types.ts';
import type {Mapping} from '../../../source/shared/json.ts';
import {drainSteps} from '../../../source/shared/progress.ts';
import {fail, ok} from '../../../source/shared/result.ts';
import {firstDeployedMs, ownershipAnnotations} from '../plan/release.ts';
import {createActionFixture} from '../rollback/setup.ts';
import {wording} from '../../support/wording.ts';

type Resource = Mapping & {apiVersion: string; kind: string; metadata: Mapping & {name: string}};

const statefulSet = (container: Mapping, spec: Mapping = {}): Resource => ({
	apiVersion: 'apps/v1',
	kind: 'StatefulSet',
	metadata: {name: 'db'},
	spec: {
		replicas: 2,
		...spec,
		template: {
			spec: {
				containers: [{name: 'db', image: 'db:1', ...container}],
				volumes: [{name: 'files', configMap: {name: 'settings'}}],
			},
		},
	},
});

const pod = (name: string, isReady: boolean, startMinute = 30): Resource => ({
	apiVersion: 'v1',
	kind: 'Pod',
	metadata: {name, ownerReferences: [{kind: 'StatefulSet', name: 'db'}]},
	status: {
		conditions: [{type: 'Ready', status: isReady ? 'True' : 'False'}],
		containerStatuses: [
			{state: {running: {startedAt: new Date(firstDeployedMs + startMinute * 60_000).toISOString()}}},
		],
	},
});

const configMap = (mode: string, name = 'settings', labels = {}): Resource => ({
	apiVersion: 'v1',
	kind: 'ConfigMap',
	metadata: {name, labels},
	data: {mode, other: 'same'},
});

const createSession = (first: Resource[], second: Resource[], pods: Resource[] = []): Session =>
	createActionFixture(
		[first, second].map((objects, index) => ({
			revision: index + 1,
			status: index === 0 ? 'superseded' : 'deployed',
			manifest: objects.map(object => `---\n${JSON.stringify(object)}\n`).join(''),
		})),
		{
			live: [...second, ...pods].map(({apiVersion, kind, metadata, ...rest}) => ({
				apiVersion,
				kind,
				name: metadata.name,
				rest,
				metadata: {
					...metadata,
					annotations: ownershipAnnotations,
					labels: {...(metadata['labels'] as Mapping), 'app.kubernetes.io/managed-by': 'Helm'},
				},
			})),
		},
	).session;

const rollback = {kind: 'rollback', to: 1};

const plan = async (session: Session, request: ActionRequest = rollback): Promise<Plan> => {
	const result = await drainSteps(
		planAction(session, request, {namespace: 'shop', name: 'web', acknowledge: []}, new AbortController().signal),
	);
	if (!result.ok) {
		throw new Error(result.problem.message);
	}

	return result.value;
};

const listWrites = ({steps}: Plan): string[] => steps.flatMap(({patch}) => (patch === null ? [] : [patch.object]));

describe('pods in a rollback plan', () => {
	const createStuckSession = (spec: Mapping = {}): Session =>
		createSession(
			[statefulSet({}, spec)],
			[statefulSet({image: 'db:2'}, spec)],
			[pod('db-0', false), pod('db-1', true)],
		);

	it('deletes only the unready pod and says so first', async () => {
		const rows = buildPlanOverview(await plan(createStuckSession()));
		expect(rows.map(({label, text}) => `${label}: ${text}`)).toEqual([
			wording('StatefulSet/db', 'db-0'),
			wording('Replaces', '2 pods', 'StatefulSet/db'),
			'Deletes: Pod/db-0',
			'Chart: web 1.0.2 → web 1.0.1',
		]);
	});

	it('avoids the watcher while a StatefulSet pod crashes, and blocks if a flag demands it', async () => {
		const crashing = {...pod('db-0', false), status: {phase: 'Running'}};
		const session = createSession([statefulSet({})], [statefulSet({image: 'db:2'})], [crashing]);
		const adapted = await plan(session);
		expect(adapted.steps[1]?.command).toContain('--wait=legacy');
		const demanded = await plan(session, {...rollback, flags: {wait: 'watcher'}});
		expect(demanded.reasons.map(({code}) => code)).toContain('pod-stuck');
	});

	it('names the claims of a scale-down and binds the digest to them', async () => {
		const spec = {
			persistentVolumeClaimRetentionPolicy: {whenScaled: 'Delete'},
			volumeClaimTemplates: [{metadata: {name: 'data'}}],
		};
		const planWith = async (...names: string[]): Promise<Plan> =>
			plan(
				createSession(
					[statefulSet({}, {...spec, replicas: 1})],
					[statefulSet({}, {...spec, replicas: 3})],
					names.map(name => ({apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: {name}})),
				),
			);
		const planned = await planWith('data-db-0', 'data-db-1');
		expect(planned.reasons.map(({acknowledge}) => acknowledge)).toContain('loses-claim');
		expect(buildPlanOverview(planned)).toContainEqual({label: 'Deletes', text: 'PersistentVolumeClaim/data-db-1'});
		expect(diffPlans(planned, await planWith('data-db-1', 'data-db-2'))).toMatchInlineSnapshot(`
			[
			  "PersistentVolumeClaim/shop/data-db-2 would now be deleted.",
			]
		`);
	});

	it('leaves pods below the partition alone', async () => {
		const planned = await plan(createStuckSession({updateStrategy: {rollingUpdate: {partition: 1}}}));
		expect(listWrites(planned)).toEqual([]);
		expect(planned.warnings).toEqual([expect.stringContaining('partition 1')]);
	});

	const denyPodDeletion = (session: Session, denied = 'delete'): Session => ({
		...session,
		cluster: {
			...session.cluster!,
			discover: async () =>
				ok({unavailableGroups: [], kinds: [{apiVersion: 'v1', kind: 'Pod', plural: 'pods', namespaced: true}]}),
			checkAccess: async queries => ok(queries.map(({resource, verb}) => resource !== 'pods' || verb !== denied)),
		},
	});

	it.each([
		['Helm does not wait', {}, {wait: 'hookOnly'}],
		['the update strategy is OnDelete', {updateStrategy: {type: 'OnDelete'}}, {}],
	])('only warns about a pod that the user may not delete if %s', async (_, spec, flags) => {
		const request = {...rollback, flags};
		const planned = await plan(denyPodDeletion(createStuckSession(spec)), request);
		expect(planned.reasons.map(({code}) => code)).not.toContain('pod-stuck');
		expect(planned.warnings).toEqual(wording());
		expect(listWrites(planned)).toEqual([]);
	});

	it.each(['get', 'delete'])('blocks if the user may not %s the stuck pod', async verb => {
		const planned = await plan(denyPodDeletion(createStuckSession(), verb));
		expect(planned.reasons.map(({code}) => code)).toContain('pod-stuck');
		expect(listWrites(planned)).toEqual([]);
	});

	it('says when pods could not be checked', async () => {
		const session = createStuckSession();
		const {warnings} = await plan({
			...session,
			cluster: {...session.cluster!, list: async () => fail('forbidden', 'Denied.')},
		});
		expect(warnings).toEqual([expect.stringContaining('Not checked')]);
	});

	const readKey = (key: string): Mapping => ({
		env: [{name: 'A', valueFrom: {configMapKeyRef: {name: 'settings', key}}}],
	});

	it.each<[string, Mapping, number, number, number]>([
		['restarts pods that read the changed key', readKey('mode'), 30, 1, 1],
		[
			'restarts pods with a subPath mount',
			{volumeMounts: [{name: 'files', mountPath: '/a', subPath: 'mode'}]},
			30,
			1,
			1,
		],
		['only warns about a refreshed mount', {volumeMounts: [{name: 'files', mountPath: '/a'}]}, 30, 0, 1],
		['ignores pods that read another key', readKey('other'), 30, 0, 0],
		['ignores pods that started before the change', readKey('mode'), 1, 0, 0],
	])('%s', async (...[, container, startMinute, writes, warnings]) => {
		const workload = statefulSet(container);
		const planned = await plan(
			createSession(
				[workload, configMap('blue')],
				[workload, configMap('green')],
				[pod('db-0', true, startMinute)],
			),
		);
		expect(listWrites(planned)).toHaveLength(writes);
		expect(planned.warnings).toHaveLength(warnings);
	});
});

describe('delete-pod and restart', () => {
	const listWorkloads = (isFirstReady: boolean) => [
		{live: statefulSet({}), pods: [pod('db-0', isFirstReady), pod('db-1', true)]},
	];

	it.each([
		['allows deleting an unready pod', false, ['pod/db-0'], []],
		['allows deleting one ready pod', true, ['db-1', 'Pod/db-1'], []],
		['blocks deleting two ready pods', true, ['db-0', 'db-1'], [{code: 'reduces-availability'}]],
		['blocks deleting a ready pod while another is down', false, ['db-1'], [{code: 'reduces-availability'}]],
	])('%s', (_, isFirstReady, names, blockers) => {
		expect(planPodDeletions(listWorkloads(isFirstReady), names)).toMatchObject({value: {blockers}});
	});

	it("rejects a pod that is not the release's", () => {
		expect(planPodDeletions(listWorkloads(true), ['other-0'])).toMatchObject({
			problem: {code: 'not-found', hint: wording('Pod/db-0', 'Pod/db-1')},
		});
	});

	it('blocks a restart that would wait for an unready pod', () => {
		expect(planRestarts(listWorkloads(false), ['sts/db'], 0)).toMatchObject({
			value: {blockers: [{code: 'pods-not-replaced'}]},
		});
	});

	it('keeps the digest of a restart as time passes', async () => {
		const session = createSession([], [statefulSet({})]);
		const request = {kind: 'restart', targets: ['db']};
		const {digest} = await plan(session, request);
		await session.clock.sleep(5000, new AbortController().signal);
		expect(await plan(session, request)).toMatchObject({digest, verdict: 'go'});
	});
});

describe('plan text', () => {
	it('shows a repeated label once and only the changed part of a long value', async () => {
		const render = (version: string): Resource[] =>
			['a', 'b', 'c'].map(name =>
				configMap(name === 'a' ? `${'panel '.repeat(500)}${version}` : 'same', name, {version}),
			);
		const session = createSession(render('v1'), render('v2'));
		const {resources, repeated} = condensePlanChanges(await plan(session), session.redactor);
		expect(resources.map(({address, lines}) => [address, lines.length, lines.at(-1)!.text])).toEqual([
			['ConfigMap/shop/a', 4, '- v2\n+ v1'],
		]);
		expect(repeated).toMatchObject([{count: 3, lines: [{text: '    metadata.labels.version: v2 → v1'}]}]);
	});

	it('lists a checksum annotation after the fields that explain it', async () => {
		const render = (version: string): Resource[] => [
			{
				apiVersion: 'v1',
				kind: 'ConfigMap',
				metadata: {name: 'a', namespace: 'shop', annotations: {'checksum/config': version, team: version}},
				data: {mode: version},
			},
		];
		const session = createSession(render('v1'), render('v2'));
		expect(
			condensePlanChanges(await plan(session), session.redactor).resources[0]!.lines.map(({text}) => text),
		).toEqual(['    data.mode: v2 → v1', expect.stringContaining('team'), expect.stringContaining('checksum')]);
	});

	it('gives the --watch-for duration in the watch step', async () => {
		const {session} = createActionFixture(
			[
				{revision: 1, status: 'deployed'},
				{revision: 2, status: 'pending-upgrade'},
			],
			{session: {watchFor: 10}},
		);
		const {steps} = await plan(session);
		expect(steps.at(-1)?.title).toMatchInlineSnapshot(`"watch the release records for 10 s"`);
	});

	it('names only the Job among the hooks that ran', async () => {
		const hooks = ['ServiceAccount', 'Role', 'RoleBinding', 'Job'].map(kind => ({
			kind,
			name: 'migrate',
			events: ['pre-install', 'pre-upgrade'],
			last_run: {phase: 'Succeeded'},
		}));
		const {risk} = await plan(
			createActionFixture([
				{revision: 1, status: 'superseded'},
				{revision: 2, status: 'deployed', hooks},
			]).session,
		);
		expect(risk?.reasons.find(({code}) => code === 'hooks-ran')?.message).toMatch(
			/^Job\/migrate \(revision 2\) may/v,
		);
	});
});
