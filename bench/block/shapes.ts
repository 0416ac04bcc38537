/** Generates large releases of different shapes. */
import {Buffer} from 'node:buffer';
import type {JsonValue} from '../../source/shared/json.ts';

/** The approximate manifest length in UTF-16 code units. */
const defaultManifestLength = 1_000_000;

/** The stored content of a revision and its live resources. */
export type GeneratedRevision = {
	readonly manifest: string;
	readonly live: JsonValue;
	readonly config: JsonValue;
	/** Chart fields other than metadata. */
	readonly chart?: Readonly<Record<string, JsonValue>>;
	readonly hooks?: JsonValue;
	readonly notes?: string;
};

const ownershipMetadata = {
	labels: {'app.kubernetes.io/managed-by': 'Helm'},
	annotations: {'meta.helm.sh/release-name': 'big', 'meta.helm.sh/release-namespace': 'default'},
};
const metadata = {name: 'big', namespace: 'default'};

const generateLines = (count: number, line: (index: number) => string): string =>
	Array.from({length: count}, (_, index) => line(index)).join('\n');

const formatDocumentHeader = (apiVersion: string, kind: string): string =>
	`---\n# Source: big/templates/all.yaml\napiVersion: ${apiVersion}\nkind: ${kind}\nmetadata:\n  name: big\n`;

/** A ConfigMap with one large file under a single key. */
const buildLargeTextRelease = (revision: number, size = defaultManifestLength): GeneratedRevision => {
	const text = `${generateLines(size / 50, index => `line ${index} of a long configuration, revision ${index % 400 === 7 ? revision : 0};`)}\n`;
	return {
		manifest: `${formatDocumentHeader('v1', 'ConfigMap')}data:\n  long.txt: |\n${text
			.trimEnd()
			.split('\n')
			.map(line => `    ${line}`)
			.join('\n')}\n`,
		live: {
			apiVersion: 'v1',
			kind: 'ConfigMap',
			metadata: {...metadata, ...ownershipMetadata},
			data: {'long.txt': `${text}and more\n`},
		},
		config: {text},
	};
};

/** A ConfigMap with 20,000 short settings. */
const buildManyKeysRelease = (revision: number, size = defaultManifestLength): GeneratedRevision => {
	const pairs = Array.from(
		{length: size / 50},
		(_, index) =>
			[`KEY_NUMBER_${index}`, `value ${index} of a setting, ${index % 400 === 7 ? revision : 0}`] as const,
	);
	return {
		manifest: `${formatDocumentHeader('v1', 'ConfigMap')}data:\n${pairs.map(([key, value]) => `  ${key}: ${value}`).join('\n')}\n`,
		live: {
			apiVersion: 'v1',
			kind: 'ConfigMap',
			metadata: {...metadata, ...ownershipMetadata},
			data: {...Object.fromEntries(pairs), KEY_NUMBER_9: 'by hand'},
		},
		config: Object.fromEntries(pairs),
	};
};

const buildSchema = (revision: number): JsonValue => ({
	type: 'object',
	properties: Object.fromEntries(
		Array.from({length: 650}, (_, outer) => [
			`part${outer}`,
			{
				type: 'object',
				description: `Part ${outer} of the schema, as generated.`,
				properties: Object.fromEntries(
					Array.from({length: 12}, (_value, inner) => [
						`field${inner}`,
						{
							type: 'string',
							description: `What field ${inner} of part ${outer} is for, revision ${outer === 7 ? revision : 0}.`,
							pattern: '^[a-z]+$',
						},
					]),
				),
			},
		]),
	),
});

const formatYamlMapping = (value: JsonValue, indent: string): string =>
	Object.entries(value as Record<string, JsonValue>)
		.map(([key, inner]) =>
			typeof inner === 'object'
				? `${indent}${key}:\n${formatYamlMapping(inner, `${indent}  `)}`
				: `${indent}${key}: ${JSON.stringify(inner)}`,
		)
		.join('\n');

const buildCrdRelease = (revision: number): GeneratedRevision => {
	const spec = (schema: JsonValue) => ({
		group: 'example.test',
		scope: 'Namespaced',
		names: {kind: 'Big', plural: 'bigs', singular: 'big', listKind: 'BigList'},
		versions: [{name: 'v1', served: true, storage: true, schema: {openAPIV3Schema: schema}}],
	});
	const manifest = `${formatDocumentHeader('apiextensions.k8s.io/v1', 'CustomResourceDefinition').replace('name: big', 'name: bigs.example.test')}spec:\n  group: example.test\n  scope: Namespaced\n  names:\n    kind: Big\n    plural: bigs\n    singular: big\n    listKind: BigList\n  versions:\n    - name: v1\n      served: true\n      storage: true\n      schema:\n        openAPIV3Schema:\n${formatYamlMapping(buildSchema(revision), ' '.repeat(10))}\n`;
	return {
		manifest,
		live: {
			apiVersion: 'apiextensions.k8s.io/v1',
			kind: 'CustomResourceDefinition',
			metadata: {name: 'bigs.example.test', ...ownershipMetadata},
			spec: spec(buildSchema(99)),
		},
		config: buildSchema(revision),
	};
};

/** A 1 MB manifest of typically sized documents. */
const buildManyDocumentsRelease = (revision: number, size = defaultManifestLength): GeneratedRevision => {
	const data = (index: number, dataRevision: number): Record<string, string> =>
		Object.fromEntries(
			Array.from({length: 40}, (_, key) => [
				`KEY_${key}`,
				`value ${index} of key ${key}, ${key === 3 ? dataRevision : 0}`,
			]),
		);
	return {
		manifest: Array.from(
			{length: size / 1400},
			(_, index) =>
				`${formatDocumentHeader('v1', 'ConfigMap').replace('name: big', () => `name: big-${index}`)}data:\n${Object.entries(
					data(index, revision),
				)
					.map(([key, value]) => `  ${key}: ${value}`)
					.join('\n')}\n`,
		).join(''),
		live: {
			apiVersion: 'v1',
			kind: 'List',
			items: Array.from({length: size / 1400}, (_, index) => ({
				apiVersion: 'v1',
				kind: 'ConfigMap',
				metadata: {...metadata, ...ownershipMetadata, name: `big-${index}`},
				data: data(index, 99),
			})),
		},
		config: Object.fromEntries(
			Array.from({length: size / 1400}, (_, index) => [`part${index}`, data(index, revision)]),
		),
	};
};

/** Returns a deterministic generator of words that compress poorly. */
const createWordGenerator = (seed: number): (() => string) => {
	let state = seed;
	return () => {
		state = (state * 1_103_515_245 + 12_345) % 2_147_483_648;
		return state.toString(36);
	};
};

const emptyList = {apiVersion: 'v1', kind: 'List', items: []};

/** A ConfigMap whose only value is one very long line. */
const buildLongLineRelease = (revision: number, size = defaultManifestLength): GeneratedRevision => {
	const text = Array.from(
		{length: size / 20},
		(_, index) => `word ${index} of ${index % 400 === 7 ? revision : 0},`,
	).join(' ');
	return {
		manifest: `${formatDocumentHeader('v1', 'ConfigMap')}data:\n  long.txt: "${text}"\n`,
		live: {
			apiVersion: 'v1',
			kind: 'ConfigMap',
			metadata: {...metadata, ...ownershipMetadata},
			data: {'long.txt': `${text} and more`},
		},
		config: {text},
	};
};

/** A ConfigMap with a JSON file, and a custom resource with the same data as a flow mapping. */
const buildJsonRelease = (revision: number): GeneratedRevision => {
	const value = Object.fromEntries(
		Array.from({length: 4000}, (_, index) => [
			`panel${index}`,
			{
				title: `Panel ${index}`,
				type: 'graph',
				targets: [{expr: `sum(rate(requests_total{part="${index}"}[5m]))`, refId: 'A'}],
				revision: index === 9 ? revision : 0,
			},
		]),
	);
	const text = JSON.stringify(value);
	return {
		manifest: `${formatDocumentHeader('v1', 'ConfigMap')}data:\n  dashboard.json: |-\n    ${text}\n${formatDocumentHeader('example.test/v1', 'Board')}spec: ${text}\n`,
		live: {
			apiVersion: 'v1',
			kind: 'List',
			items: [
				{
					apiVersion: 'v1',
					kind: 'ConfigMap',
					metadata: {...metadata, ...ownershipMetadata},
					data: {'dashboard.json': JSON.stringify({...value, more: true})},
				},
				{
					apiVersion: 'example.test/v1',
					kind: 'Board',
					metadata: {...metadata, ...ownershipMetadata},
					spec: {...value, more: true},
				},
			],
		},
		config: {dashboard: text},
	};
};

/** A manifest of 5,000 short documents. */
const buildSmallDocumentsRelease = (revision: number): GeneratedRevision => ({
	manifest: Array.from(
		{length: 5000},
		(_, index) =>
			`${formatDocumentHeader('v1', 'ServiceAccount').replace('name: big', () => `name: big-${index}`)}  labels:\n    revision: "${revision}"\n`,
	).join(''),
	live: {
		apiVersion: 'v1',
		kind: 'List',
		items: Array.from({length: 5000}, (_, index) => ({
			apiVersion: 'v1',
			kind: 'ServiceAccount',
			metadata: {
				...metadata,
				name: `big-${index}`,
				...ownershipMetadata,
				labels: {...ownershipMetadata.labels, revision: '99'},
			},
		})),
	},
	config: {list: Array.from({length: 5000}, (_, index) => ({name: `big-${index}`}))},
});

/** A chart with several MB of files that compresses to below the record size limit. */
const buildLargeChartRelease = (revision: number): GeneratedRevision => {
	const file = (index: number): string =>
		Buffer.from(
			generateLines(3000, line => `# line ${line} of file ${index} of the chart, as it was packed`),
		).toString('base64');
	const buildChartFiles = (folder: string) =>
		Array.from({length: 15}, (_, index) => ({name: `${folder}/part-${index}.yaml`, data: file(index)}));
	return {
		...buildManyDocumentsRelease(revision),
		chart: {
			templates: buildChartFiles('templates'),
			files: buildChartFiles('files'),
			values: Object.fromEntries(
				Array.from({length: 3000}, (_, index) => [
					`part${index}`,
					{
						image: {repository: `registry.example.com/part/${index}`, tag: String(index)},
						replicas: index % 5,
						enabled: index % 2 === 0,
					},
				]),
			),
		},
		notes: generateLines(20_000, line => `Note ${line}: open http://localhost:8080/${line} in a browser.`),
	};
};

/** A Secret with many keys. The redactor has to track every value. */
const buildSecretRelease = (revision: number): GeneratedRevision => {
	const nextWord = createWordGenerator(7);
	const pairs = Array.from(
		{length: 6000},
		(_, index) =>
			[
				`token-${index}`,
				Buffer.from(`${nextWord()}${nextWord()}${nextWord()}${index === 3 ? revision : ''}`).toString('base64'),
			] as const,
	);
	return {
		manifest: `${formatDocumentHeader('v1', 'Secret')}data:\n${pairs.map(([key, value]) => `  ${key}: ${value}`).join('\n')}\n`,
		live: {
			apiVersion: 'v1',
			kind: 'Secret',
			metadata: {...metadata, ...ownershipMetadata},
			data: Object.fromEntries(pairs),
		},
		config: Object.fromEntries(pairs.map(([key, value]) => [`password${key}`, value])),
	};
};

/** Incompressible base64 under a single key, which brings the record close to the size limit. */
const buildBinaryRelease = (revision: number): GeneratedRevision => {
	const nextWord = createWordGenerator(revision);
	const data = Buffer.from(generateLines(24_000, () => `${nextWord()}${nextWord()}${nextWord()}`)).toString('base64');
	return {
		manifest: `${formatDocumentHeader('v1', 'ConfigMap')}binaryData:\n  archive.tgz: ${data}\n`,
		live: {
			apiVersion: 'v1',
			kind: 'ConfigMap',
			metadata: {...metadata, ...ownershipMetadata},
			binaryData: {'archive.tgz': data},
		},
		config: {},
	};
};

const buildManyHooksRelease = (revision: number): GeneratedRevision => ({
	manifest: '',
	live: emptyList,
	config: {},
	hooks: Array.from({length: 500}, (_, index) => ({
		name: `hook-${index}`,
		kind: 'ConfigMap',
		path: 'big/templates/hooks.yaml',
		events: ['pre-upgrade'],
		weight: index,
		manifest: `apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: hook-${index}\n  annotations:\n    helm.sh/hook: pre-upgrade\ndata:\n${generateLines(40, line => `  key${line}: value ${line} of ${revision}`)}\n`,
	})),
});

/** Values nested about as deeply as the UI displays. */
const buildDeeplyNestedRelease = (revision: number): GeneratedRevision => {
	const buildTree = (levels: number): JsonValue =>
		levels === 0 ? revision : {[`level${levels % 10}`]: buildTree(levels - 1), beside: levels};
	const value = Object.fromEntries(Array.from({length: 150}, (_, index) => [`tree${index}`, buildTree(150)]));
	return {
		manifest: `${formatDocumentHeader('example.test/v1', 'Deep')}spec: ${JSON.stringify(value)}\n`,
		live: {
			apiVersion: 'example.test/v1',
			kind: 'Deep',
			metadata: {...metadata, ...ownershipMetadata},
			spec: {...value, more: 1},
		},
		config: value,
	};
};

export const releaseShapes = {
	'one text': buildLargeTextRelease,
	'many keys': buildManyKeysRelease,
	definition: buildCrdRelease,
	'many documents': buildManyDocumentsRelease,
	'one line': buildLongLineRelease,
	json: buildJsonRelease,
	'small documents': buildSmallDocumentsRelease,
	'heavy chart': buildLargeChartRelease,
	secrets: buildSecretRelease,
	packed: buildBinaryRelease,
	hooks: buildManyHooksRelease,
	deep: buildDeeplyNestedRelease,
} as const;
