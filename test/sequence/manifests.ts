import {sequencingKeys} from '../../source/sequence/annotations.ts';
import type {Mapping} from '../../source/shared/json.ts';
import {printYaml} from '../../source/shared/print-yaml.ts';
import {buildRevisionRecord, type RevisionSpec} from '../actions/plan/release.ts';
import {demoSession, type DemoSession} from '../support/ui/demo-session.ts';

export const inGroup = (group: string, ...dependencies: string[]): Mapping => ({
	[sequencingKeys.group]: group,
	...(dependencies.length > 0 && {[sequencingKeys.groupDependencies]: JSON.stringify(dependencies)}),
});

export const readyWhen = (success: readonly string[], failure: readonly string[] = []): Mapping => ({
	[sequencingKeys.success]: JSON.stringify(success),
	[sequencingKeys.failure]: JSON.stringify(failure),
});

/** Renders a ConfigMap, unless `fields` says otherwise. */
export const render = (name: string, annotations: Mapping = {}, fields: Mapping = {}, chart = 'web'): string =>
	`---\n# Source: ${chart}/templates/${name}.yaml\n` +
	printYaml({apiVersion: 'v1', kind: 'ConfigMap', metadata: {name, annotations}, ...fields});

/** Renders one ConfigMap for each group, named after it. */
export const renderGroups = (graph: Readonly<Record<string, readonly string[]>>): string =>
	Object.entries(graph)
		.map(([name, dependencies]) => render(name, inGroup(name, ...dependencies)))
		.join('');

export const createLive = (name: string, annotations: Mapping = {}, fields: Mapping = {}) => {
	const value = {
		apiVersion: 'v1',
		kind: 'ConfigMap',
		metadata: {
			name,
			namespace: 'shop',
			uid: `uid-${name}`,
			resourceVersion: '1',
			labels: {'app.kubernetes.io/managed-by': 'Helm'},
			annotations: {...annotations, 'meta.helm.sh/release-name': 'web', 'meta.helm.sh/release-namespace': 'shop'},
		},
		...fields,
	};
	return {apiVersion: value.apiVersion, kind: value.kind, namespace: 'shop', name, value};
};

/** Opens an in-memory cluster with the release shop/web. */
export const openCluster = async (
	revisions: readonly RevisionSpec[],
	objects: ReadonlyArray<ReturnType<typeof createLive>>,
): Promise<DemoSession> =>
	demoSession({}, scenario => ({...scenario, records: revisions.map(spec => buildRevisionRecord(spec)), objects}));

const readiness = readyWhen(['{.phase} == Up'], ['{.phase} == Broken']);

/** The groups db and api are applied, and front is not. `phase` decides whether api is ready. */
export const openStuckRelease = async (spec: Partial<RevisionSpec> = {}, phase = 'Starting'): Promise<DemoSession> =>
	openCluster(
		[
			{
				revision: 1,
				status: 'failed',
				body: {sequenced: true},
				manifest:
					renderGroups({db: [], front: ['api']}) + render('api', {...inGroup('api', 'db'), ...readiness}),
				...spec,
			},
		],
		[createLive('db', inGroup('db')), createLive('api', {...inGroup('api'), ...readiness}, {status: {phase}})],
	);
