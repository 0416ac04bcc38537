/** Drift cases for ConfigMaps and Secrets, including missing and extra resources. */
import type {JsonValue} from '../../../source/shared/json.ts';
import {apply} from '../harness/trial.ts';
import {commandCase, difference, editCase, resource, type Document, type DriftCase} from './case.ts';

type Parts = Readonly<Record<string, JsonValue>>;

const twoKeys = {a: '1', b: '2'};

const configMap = (name: string, data: Parts = twoKeys, metadata: Parts = {}): Document =>
	resource('v1', 'ConfigMap', name, {data, metadata});

const secret = (name: string, rest: Parts): Document => resource('v1', 'Secret', name, rest);

const applyServerSide = async (
	trial: Parameters<NonNullable<DriftCase['act']>>[0],
	manager: string,
	document: unknown,
	...flags: string[]
): Promise<void> => {
	await trial.kubectl(['apply', '--server-side', `--field-manager=${manager}`, ...flags, '-f', '-'], {
		input: JSON.stringify(document),
	});
};

const ownershipMetadata = (
	namespace: string,
): {readonly labels: Record<string, string>; readonly annotations: Record<string, string>} => ({
	labels: {'app.kubernetes.io/managed-by': 'Helm'},
	annotations: {'meta.helm.sh/release-name': 'api', 'meta.helm.sh/release-namespace': namespace},
});

export const plainCases: readonly DriftCase[] = [
	editCase(
		configMap('cm-edited', {a: '1', b: '2', c: 'new'}),
		[[['data', 'a'], 'by hand'], [['data', 'b']], [['data', 'd'], 'added'], [['metadata', 'labels', 'team'], 'a']],
		{
			first: configMap('cm-edited', {a: '1', b: '2', c: 'old'}),
			differences: [
				difference('changed', 'kubectl-edit', 'data', 'a'),
				difference('removed', 'kubectl-edit', 'data', 'b'),
				difference('added', 'kubectl-edit', 'data', 'd'),
				difference('added', 'kubectl-edit', 'metadata', 'labels', 'team'),
			],
		},
	),
	editCase(configMap('cm-key-deleted'), [[['data', 'b']]]),
	editCase(configMap('cm-key-added'), [[['data', 'c'], 'added']]),
	editCase(configMap('cm-as-before', {a: 'new'}), [[['data', 'a'], 'old']], {
		first: configMap('cm-as-before', {a: 'old'}),
	}),
	editCase(configMap('cm-key-is-new', {a: '1', b: '2'}), [[['data', 'b'], 'by hand']], {
		first: configMap('cm-key-is-new', {a: '1'}),
	}),
	editCase(configMap('cm-is-new'), [[['data', 'a'], 'by hand']], {first: null}),
	editCase(
		configMap('cm-is-new-and-kept', {a: '1'}, {annotations: {'helm.sh/resource-policy': 'keep'}}),
		[[['data', 'a'], 'by hand']],
		{first: null},
	),
	commandCase(
		configMap('cm-added-by-other'),
		async trial => applyServerSide(trial, 'ops', configMap('cm-added-by-other', {c: '3'})),
		[difference('added', 'ops', 'data', 'c')],
	),
	commandCase(
		configMap('cm-taken-by-other'),
		async trial =>
			applyServerSide(trial, 'ops', configMap('cm-taken-by-other', {a: 'theirs'}), '--force-conflicts'),
		[difference('changed', 'ops', 'data', 'a')],
	),
	// The other field manager applies the value from revision 2, which differs from revision 1.
	commandCase(
		configMap('cm-shared', {a: 'new', b: '2'}),
		async trial => {
			await applyServerSide(trial, 'ops', configMap('cm-shared', {a: 'new'}));
			await trial.kubectl(['patch', 'configmap', 'cm-shared', '--type=merge', '-p', '{"data":{"b":null}}']);
		},
		[difference('removed', '*', 'data', 'b')],
		{first: configMap('cm-shared', {a: 'old', b: '2'})},
	),
	commandCase(
		configMap('cm-deleted'),
		async trial => {
			await trial.kubectl(['delete', 'configmap', 'cm-deleted']);
		},
		[difference('removed', null)],
	),
	commandCase(
		configMap('cm-new-and-deleted'),
		async trial => {
			await trial.kubectl(['delete', 'configmap', 'cm-new-and-deleted']);
		},
		[difference('removed', null)],
		{first: null},
	),
	commandCase(
		null,
		async trial => apply(trial, configMap('cm-unlisted', {a: '1'}, ownershipMetadata(trial.namespace))),
		[difference('added', null)],
	),
	commandCase(
		null,
		async trial => apply(trial, configMap('cm-old', {a: 'leaked'}, ownershipMetadata(trial.namespace))),
		[difference('added', null)],
		{first: configMap('cm-old')},
	),
	commandCase(
		configMap('cm-stolen'),
		async trial => {
			await trial.kubectl([
				'annotate',
				'configmap',
				'cm-stolen',
				'meta.helm.sh/release-name=other',
				'--overwrite',
			]);
		},
		[difference('changed', 'kubectl-annotate', 'metadata', 'annotations', 'meta.helm.sh/release-name')],
	),
	commandCase(
		resource('v1', 'ConfigMap', 'cm-sealed', {data: {a: '1'}, immutable: true}),
		async trial => {
			await trial.kubectl(['delete', 'configmap', 'cm-sealed']);
			await trial.kubectl(['create', '-f', '-'], {
				input: JSON.stringify(
					resource('v1', 'ConfigMap', 'cm-sealed', {
						data: {a: '2'},
						immutable: true,
						metadata: ownershipMetadata(trial.namespace),
					}),
				),
			});
		},
		[difference('changed', 'kubectl-create', 'data', 'a')],
	),
	// A label that Helm applied earlier and that is no longer in the manifest.
	commandCase(
		configMap('cm-own-label'),
		async trial => {
			await applyServerSide(
				trial,
				'helm',
				configMap(
					'cm-own-label',
					{a: '1', b: '2'},
					{
						...ownershipMetadata(trial.namespace),
						labels: {...ownershipMetadata(trial.namespace).labels, stray: 'yes'},
					},
				),
			);
		},
		[difference('added', 'helm', 'metadata', 'labels', 'stray')],
	),
	commandCase(
		configMap('cm-own-update'),
		async trial => {
			await trial.kubectl(['label', '--field-manager=helm', 'configmap', 'cm-own-update', 'stray=yes']);
		},
		[difference('added', 'helm', 'metadata', 'labels', 'stray')],
	),
	commandCase(
		configMap('cm-own-change'),
		async trial => {
			await trial.kubectl([
				'patch',
				'--field-manager=helm',
				'configmap',
				'cm-own-change',
				'--type=merge',
				'-p',
				'{"data":{"a":"9"}}',
			]);
		},
		[difference('changed', 'helm', 'data', 'a')],
	),
	commandCase(
		configMap('cm-labelled', {a: '1'}, {labels: {tier: 'web'}}),
		async trial => {
			await trial.kubectl(['label', 'configmap', 'cm-labelled', 'tier=db', '--overwrite']);
		},
		[difference('changed', 'kubectl-label', 'metadata', 'labels', 'tier')],
	),

	editCase(secret('secret-data', {data: {a: 'b25l', b: 'dHdv'}}), [[['data', 'a'], 'dGhyZWU='], [['data', 'b']]], {
		differences: [
			difference('changed', 'kubectl-edit', 'data', 'a'),
			difference('removed', 'kubectl-edit', 'data', 'b'),
		],
	}),
	editCase(secret('secret-text', {stringData: {a: 'one'}}), [[['data', 'a'], 'dHdv']]),
	commandCase(
		secret('secret-text-patched', {stringData: {a: 'one', b: 'two'}}),
		async trial => {
			await trial.kubectl(['patch', 'secret', 'secret-text-patched', '-p', '{"stringData":{"a":"patched"}}']);
		},
		[difference('changed', 'kubectl-patch', 'data', 'a')],
	),
	commandCase(
		secret('secret-text-applied', {stringData: {a: 'one'}}),
		async trial =>
			applyServerSide(
				trial,
				'ops',
				secret('secret-text-applied', {stringData: {a: 'theirs'}}),
				'--force-conflicts',
			),
		[difference('changed', 'ops', 'data', 'a')],
	),
];
