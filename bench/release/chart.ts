/** Generates charts shaped like argo-cd: a few large CRDs, and components whose labels change with every revision. */
import {createHash} from 'node:crypto';
import {mkdirSync, writeFileSync} from 'node:fs';
import path from 'node:path';
import {stringify} from 'yaml';

/** A component is a ConfigMap, a Service and a Deployment. A CRD is about 0.65 MB. */
export type ChartShape = {readonly components: number; readonly crds: number; readonly replicas?: number};

const words = 'source target path revision selector template values server project secretRef options policy'.split(' ');

const pickWords = (seed: string, count: number): string =>
	Array.from(createHash('sha256').update(seed).digest().subarray(0, count), byte => words[byte % words.length]).join(
		' ',
	);

const buildSchema = (seed: string, [width, ...widths]: readonly number[]): object =>
	width === undefined
		? {...(seed.endsWith('0') && {description: `Sets the ${pickWords(seed, 12)}.`}), type: 'string'}
		: {
				properties: Object.fromEntries(
					words.slice(0, width).map((word, index) => [word, buildSchema(`${seed}${index}`, widths)]),
				),
				required: [words[0]],
				type: 'object',
			};

const buildCrd = (release: string, index: number): object => ({
	apiVersion: 'apiextensions.k8s.io/v1',
	kind: 'CustomResourceDefinition',
	metadata: {name: `widgets.${release}${index}.example.test`},
	spec: {
		group: `${release}${index}.example.test`,
		names: {kind: 'Widget', plural: 'widgets'},
		scope: 'Namespaced',
		versions: [
			{
				name: 'v1',
				served: true,
				storage: true,
				schema: {openAPIV3Schema: buildSchema(String(index), [3, 4, 5, 10, 10])},
			},
		],
	},
});

const buildComponent = (name: string, replicas: number): object[] => {
	const metadata = {name, labels: {app: name, 'app.kubernetes.io/version': 'v1.0.{{ .Release.Revision }}'}};
	const env = words.map(key => ({name: key.toUpperCase(), valueFrom: {configMapKeyRef: {name, key}}}));
	const containers = [{name: 'app', image: 'registry.example.test/app:1.0.{{ .Release.Revision }}', env}];
	return [
		{apiVersion: 'v1', kind: 'ConfigMap', metadata, data: Object.fromEntries(words.map(key => [key, name]))},
		{
			apiVersion: 'v1',
			kind: 'Service',
			metadata,
			spec: {clusterIP: 'None', selector: {app: name}, ports: [{port: 80}]},
		},
		{
			apiVersion: 'apps/v1',
			kind: 'Deployment',
			metadata,
			spec: {
				replicas,
				selector: {matchLabels: {app: name}},
				template: {metadata: {labels: metadata.labels}, spec: {containers}},
			},
		},
	];
};

export const writeChart = (folder: string, name: string, {components, crds, replicas = 0}: ChartShape): void => {
	const secret = {
		apiVersion: 'v1',
		kind: 'Secret',
		metadata: {name},
		data: {password: '{{ .Values.password | b64enc }}'},
	};
	const resources = [
		...Array.from({length: crds}, (_, index) => buildCrd(name, index)),
		...Array.from({length: components}, (_, index) => buildComponent(`app-${index}`, replicas)).flat(),
		...(components > 1 ? [secret] : []),
	];
	mkdirSync(path.join(folder, 'templates'), {recursive: true});
	writeFileSync(path.join(folder, 'Chart.yaml'), stringify({apiVersion: 'v2', name, version: '1.0.0'}));
	for (const [index, resource] of resources.entries()) {
		writeFileSync(
			path.join(folder, 'templates', `${index}.yaml`),
			stringify(resource, {aliasDuplicateObjects: false, indentSeq: false, lineWidth: 0}),
		);
	}
};
