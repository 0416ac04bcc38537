import fc from 'fast-check';
import {describe, expect, it} from 'vitest';
import {stringify} from 'yaml';
import {condenseCrdYaml} from '../../source/redact/crd-schemas.ts';
import {createRedactor} from '../../source/redact/redactor.ts';
import type {Redactor} from '../../source/redact/types.ts';
import {parseReleaseJson} from '../../source/release/record/decode-payload.ts';
import type {JsonValue} from '../../source/shared/json.ts';

const crdKind = 'CustomResourceDefinition';
/** Has the same length, but is parsed in full. */
const otherKind = 'CustomResourceDefinitioX';

const buildResource = (openAPIV3Schema: JsonValue, kind = crdKind): JsonValue => ({
	apiVersion: 'apiextensions.k8s.io/v1',
	kind,
	metadata: {name: 'widgets.example.test'},
	spec: {versions: [{name: 'v1', schema: {openAPIV3Schema}, served: true}]},
});

const learn = (...manifests: string[]): Redactor => {
	const redactor = createRedactor(new Uint8Array(32));
	for (const manifest of manifests) {
		redactor.learnRelease(parseReleaseJson(JSON.stringify({name: 'app', manifest}))!);
	}

	return redactor;
};

const takeSecrets = (redactor: Redactor) => redactor.sync.take().filter(([kind]) => kind === 'secret');

const texts = fc.constantFrom(
	'string',
	'hunter2-tulip',
	'--password',
	'known-elsewhere-7',
	'Use known-elsewhere-7 to sign in',
	'Connect with postgres://app:s3cret-pw9@db/app',
	'First line\n\npassword: maple-41-leaf\n',
	'For example, a very long sentence with password=otter-77-river in it',
	'ghp_0123456789abcdefABCDEF',
	'type: object\n# note',
);
const keys = fc.constantFrom(
	'type',
	'description',
	'required',
	'anyOf',
	'pattern',
	'default',
	'enum',
	'properties',
	'password',
	'token',
	'name',
	'value',
	'a b',
);
const {schemas} = fc.letrec<{schemas: JsonValue; node: JsonValue}>(tie => ({
	schemas: fc.dictionary(keys, tie('node'), {minKeys: 1, maxKeys: 4, noNullPrototype: true}),
	node: fc.oneof({maxDepth: 4}, texts, tie('schemas'), fc.array(tie('node'), {maxLength: 2})),
}));

describe('CRD schemas', () => {
	it('keeps a default with its parent keys and omits the types', () => {
		const {text} = condenseCrdYaml(
			stringify(buildResource({properties: {size: {type: 'integer'}, password: {type: 'string', default: 'x'}}})),
		);
		expect(text.replaceAll(/\s+/gv, ' ')).toContain(
			'openAPIV3Schema: properties: password: default: x served: true',
		);
	});

	it('learns and redacts the same secrets as a full parse', () => {
		fc.assert(
			fc.property(schemas, fc.boolean(), fc.constantFrom(0, 50), (schema, indentSeq, lineWidth) => {
				const [condensed, full] = [crdKind, otherKind].map(kind => {
					const manifest = stringify(buildResource(schema, kind), {indentSeq, lineWidth});
					const stored = learn(manifest);
					stored.learn('known-elsewhere-7');
					const live = learn();
					live.learnJson(buildResource(schema, kind));
					return [takeSecrets(stored), takeSecrets(live), stored.yaml(manifest).replace(kind, '')];
				});
				expect(condensed).toEqual(full);
			}),
			{seed: 1, numRuns: 200},
		);
	});
});

describe('repeated documents', () => {
	const buildPod = (version: string, password = '$(FROM_FILE)'): string =>
		stringify({
			apiVersion: 'v1',
			kind: 'Pod',
			metadata: {name: 'web', labels: {'app.kubernetes.io/version': version}},
			spec: {
				containers: [
					{image: `web:${version}`, args: ['tulip-42-bulb'], env: [{name: 'PASSWORD', value: password}]},
				],
			},
		});

	it('learns a secret that only one revision has', () => {
		const redactor = learn(buildPod('1.0.0'), buildPod('1.0.1', 'maple-41-leaf'), buildPod('1.0.2'));
		expect(redactor.text('got maple-41-leaf')).toMatch(/^got ⟨#\w+⟩$/v);
	});

	it('keeps the image of every revision readable', () => {
		const redactor = learn(buildPod('1.0.0'), buildPod('1.0.1'));
		redactor.learn('web:1.0.1');
		expect(redactor.text('pulling web:1.0.1')).toBe('pulling web:1.0.1');
	});

	it('redacts a document again after learning a new secret', () => {
		const redactor = learn();
		expect(redactor.yaml(buildPod('1.0.0'))).toContain('tulip-42-bulb');
		redactor.learn('tulip-42-bulb');
		expect(redactor.yaml(buildPod('1.0.0'))).not.toContain('tulip-42-bulb');
	});
});
