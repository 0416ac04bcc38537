/** The routine changes that accompany a mutation. Several of them resemble common causes. */
import {lookupField} from '../../source/shared/field-path.ts';
import type {Random} from './random.ts';
import {listFields, overlaps, type Edit, type Resource} from './resources.ts';

const container = ['spec', 'template', 'spec', 'containers', 0];

const tunedLines: Readonly<Record<string, string>> = {
	'keepalive_timeout 30;': 'keepalive_timeout 45;',
	'page_size = 20': 'page_size = 50',
	'tcp-keepalive 300': 'tcp-keepalive 120',
	'"keepSeconds": 60,': '"keepSeconds": 90,',
	'timeout client 60s': 'timeout client 90s',
	'"lame_duck_duration": "30s",': '"lame_duck_duration": "45s",',
};

function listPodChanges(workload: Resource, resource: number, {pick}: Random): readonly Edit[] {
	const image = lookupField(workload, [...container, 'image'])!.value as string;
	const variables = (lookupField(workload, [...container, 'env'])?.value ?? []) as ReadonlyArray<{name: string}>;
	const hasBuild = variables[0]?.name === 'BUILD';
	const variable = pick([
		{name: 'LOG_LEVEL', value: 'debug'},
		{name: 'TZ', value: 'UTC'},
		{name: 'FEATURE_FLAGS', value: 'search,export'},
		{name: 'SHUTDOWN_TIMEOUT', value: '20'},
	]);
	return [
		{path: [...container, 'image'], value: image.replace(/:1$/v, ':2')},
		...(hasBuild ? [{path: [...container, 'env', 0, 'value'], value: 'b2041'}] : []),
		{path: [...container, 'env', variables.length], value: variable},
		{path: [...container, 'resources', 'limits', 'memory'], value: pick(['60Mi', '128Mi'])},
		{path: [...container, 'resources', 'requests', 'cpu'], value: '8m'},
		{path: [...container, 'securityContext', 'allowPrivilegeEscalation'], value: false},
		{path: ['spec', 'template', 'metadata', 'labels', 'version'], value: 'v2'},
	].map(edit => ({...edit, resource}));
}

const listFileChanges = (manifest: readonly Resource[]): readonly Edit[] =>
	listFields(manifest).flatMap(({value, ...field}) =>
		(typeof value === 'string' ? value.split('\n') : []).flatMap((text, line) => {
			const tuned = tunedLines[text.trim()];
			return tuned === undefined ? [] : [{...field, line, value: text.replace(text.trim(), tuned)}];
		}),
	);

/** Three changes go to one workload, the mutated one if there is one, and one to a configuration file. */
export function drawHarmlessChanges(
	manifest: readonly Resource[],
	mutation: readonly Edit[],
	random: Random,
): readonly Edit[] {
	const workloads = [...manifest.keys()].filter(index => /^(?:Deployment|StatefulSet)$/v.test(manifest[index]!.kind));
	const workload = workloads.find(index => index === mutation[0]?.resource) ?? random.pick(workloads);
	const draw = (edits: readonly Edit[], count: number): readonly Edit[] =>
		random.sample(
			edits.filter(edit => !mutation.some(other => overlaps(edit, other))),
			count,
		);
	const annotations = manifest.map((_, resource) => ({
		resource,
		path: ['metadata', 'annotations', 'example.test/team'],
		value: 'payments',
	}));
	return [
		...draw(listPodChanges(manifest[workload]!, workload, random), 3),
		...draw(listFileChanges(manifest), 1),
		...draw(annotations, 1),
	];
}
