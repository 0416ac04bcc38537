import {describe, expect, it} from 'vitest';
import {validateMergeKeys} from '../../source/drift/keyless-entries.ts';
import type {Cluster} from '../../source/kubernetes/types.ts';
import type {JsonValue} from '../../source/shared/json.ts';
import {notRequested, ok, toKnown} from '../../source/shared/result.ts';
import type {NamespaceState} from '../../source/triage/collect/cluster-conditions.ts';
import {readRemainingResources} from '../../source/triage/collect/terminating-namespace.ts';
import {triage} from '../../source/triage/evaluate.ts';
import type {Triage} from '../../source/triage/types.ts';
import {buildFacts} from '../support/builders/facts.ts';
import {buildLiveFacts, buildObject} from '../support/builders/live.ts';
import {buildLog} from '../support/builders/log.ts';
import {buildHistory, buildHistoryFromRecords} from '../support/builders/record.ts';

const listOptionIds = ({findings}: Triage) => findings.flatMap(({options}) => options.map(({id}) => id));

describe('a list entry without its merge key', () => {
	const deployment = (imagePullSecrets: JsonValue) => ({
		apiVersion: 'apps/v1',
		kind: 'Deployment',
		metadata: {name: 'web-0'},
		spec: {template: {spec: {imagePullSecrets}}},
	});
	const keyless = deployment([{name: 'registry'}, {}]);
	const valid = deployment([{name: 'registry'}]);
	const description =
		'Upgrade "web" failed: failed to create patch: map: map[] does not contain declared merge key: name';
	const diagnose = (stored: JsonValue): Triage =>
		triage(
			buildFacts(
				buildHistory(
					{revision: 1, manifest: `---\n${JSON.stringify(stored)}`},
					{revision: 2, status: 'failed', description},
					{revision: 3, status: 'failed', description},
				),
				buildLiveFacts(3, [{...buildObject('equal', 0), live: keyless}]),
			),
		);

	it('is removed from the live resource, without a rollback', () => {
		const result = diagnose(valid);
		expect(result.recommended?.command).toContain(
			'{"op":"remove","path":"/spec/template/spec/imagePullSecrets/1"}',
		);
		expect(listOptionIds(result)).toEqual(['fix', 'upgrade']);
	});

	it('is not patched if the deployed manifest has it too', () => {
		expect(listOptionIds(diagnose(keyless))).toEqual(['upgrade']);
	});

	it('fails a client-side patch only if that sets the list', () => {
		expect(validateMergeKeys(valid, keyless, valid)).toContain('imagePullSecrets');
		expect(validateMergeKeys(valid, valid, keyless)).toContain('imagePullSecrets');
		expect(validateMergeKeys(deployment(null), keyless, keyless)).toBeNull();
	});
});

it.each([
	['Upgrade', true],
	['Rollback', false],
])('after a rejected %s, offers the rollback: %s', (operation, isOffered) => {
	const description = `${operation} "web" failed: Service "web" is invalid: spec.ports[1].name: Duplicate value: "http"`;
	const manifest = '';
	const history = buildHistory({revision: 1, manifest}, {revision: 2, status: 'failed', description, manifest});
	expect(listOptionIds(triage(buildFacts(history))).includes('rollback')).toBe(isOffered);
});

describe('an install into a terminating namespace', () => {
	const log =
		'Error: INSTALLATION FAILED: secrets "a" is forbidden: unable to create new content in namespace shop because it is being terminated';
	const diagnose = (namespace: NamespaceState | null): Triage =>
		triage(
			buildFacts(buildHistoryFromRecords(), {
				...buildLog(log),
				clusterContext: toKnown({namespace: toKnown(namespace), quotas: notRequested, webhooks: notRequested}),
			}),
		);

	it('offers to remove the finalizer of a resource outside the release', async () => {
		const since = '2026-11-02T00:00:00Z';
		const type = {apiVersion: 'example.test/v1', kind: 'Widget'};
		const metadata = {
			namespace: 'shop',
			name: 'mine',
			deletionTimestamp: since,
			finalizers: ['orphan', 'cleanup.example.test'],
		};
		const cluster: Pick<Cluster, 'discover' | 'list'> = {
			discover: async () => ok({kinds: [{...type, plural: 'widgets', namespaced: true}], unavailableGroups: []}),
			list: async () => ok([{...type, metadata}]),
		};
		const message = 'Some resources are remaining: widgets.example.test has 1 resource instances';
		const state = {
			name: 'shop',
			phase: 'Terminating',
			deletion: {since, finalizers: []},
			conditions: [{type: 'NamespaceContentRemaining', message}],
		};
		const result = diagnose({
			...state,
			remaining: await readRemainingResources(cluster, state, new AbortController().signal),
		});
		expect(listOptionIds(result)).toEqual(['repair', 'wait', 'upgrade']);
		expect(result.findings[0]?.options[0]?.request).toMatchObject({
			objects: ['Widget.example.test/shop/mine'],
			finalizer: 'cleanup.example.test',
		});
	});

	it('is retried once the namespace is gone', () => {
		expect(listOptionIds(diagnose(null))).toEqual(['upgrade']);
	});
});

it('imports an existing release into Terraform', () => {
	const log = 'Error: cannot re-use a name that is still in use\n\n  with helm_release.site,';
	const {recommended} = triage(buildFacts(buildHistory({revision: 1}), buildLog(log)));
	expect(recommended?.command).toBe('terraform import helm_release.site shop/web');
});
