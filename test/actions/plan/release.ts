/** Builds real release records, histories and rollback facts from short revision specs. */
import {Buffer} from 'node:buffer';
import {gzipSync} from 'node:zlib';
import {findStoredRevision, type ApplyFacts} from '../../../source/actions/preflight/apply-facts.ts';
import {emptyReleasePolicies} from '../../../source/config/policy.ts';
import {defaultProtection} from '../../../source/config/protected.ts';
import {emptyDriftClusterContext} from '../../../source/drift/normalizer.ts';
import type {StoredRecord} from '../../../source/kubernetes/object-metadata.ts';
import {splitManifest} from '../../../source/manifest/split.ts';
import {buildHistory} from '../../../source/release/history/build.ts';
import {evaluateLock} from '../../../source/release/history/lock.ts';
import type {History} from '../../../source/release/history/types.ts';
import {decodeRecord} from '../../../source/release/record/decode-record.ts';
import type {JsonValue} from '../../../source/shared/json.ts';
import {notRequested, toKnown, type MaybeKnown} from '../../../source/shared/result.ts';
import {buildRollbackPolicy} from '../../support/builders/policy.ts';

/** Describes one revision. Omitted fields default to what Helm would write. */
export type RevisionSpec = {
	readonly revision: number;
	readonly status: string;
	readonly manifest?: string;
	readonly description?: string;
	readonly hooks?: readonly unknown[];
	readonly applyMethod?: string;
	/** Overrides top-level fields of the release payload. */
	readonly body?: Readonly<Record<string, unknown>>;
	/** Seconds after the first record. */
	readonly at?: number;
	readonly namespace?: string;
	readonly name?: string;
	readonly labels?: Readonly<Record<string, string>>;
	/** Written as the payload instead of a real one. */
	readonly broken?: string;
};

export const firstDeployedMs = Date.parse('2026-11-02T03:00:00Z');

const descriptionByStatus: Readonly<Record<string, string>> = {
	deployed: 'Upgrade complete',
	superseded: 'Upgrade complete',
	failed: 'Upgrade "web" failed: context deadline exceeded',
	'pending-upgrade': 'Preparing upgrade',
	'pending-install': 'Initial install underway',
	'pending-rollback': 'Rollback to 1',
	uninstalling: 'Deletion in progress (or silently failed)',
	uninstalled: 'Uninstallation complete',
};

const iso = (milliseconds: number): string => new Date(milliseconds).toISOString().replace('.000', '');

const encodePayload = (body: unknown): string => {
	const inner = Buffer.from(gzipSync(JSON.stringify(body))).toString('base64');
	return Buffer.from(inner).toString('base64');
};

/** Builds a release record, by default for release `web` in namespace `shop`. */
export const buildRevisionRecord = (spec: RevisionSpec): StoredRecord => {
	const {
		revision,
		status,
		manifest = configMaps('web'),
		description = descriptionByStatus[status] ?? '',
		hooks = [],
		applyMethod,
		body = {},
		at = revision * 60,
		namespace = 'shop',
		name = `sh.helm.release.v1.web.v${revision}`,
		labels = {},
		broken,
	} = spec;
	const time = iso(firstDeployedMs + at * 1000);
	const release = {
		name: 'web',
		info: {first_deployed: iso(firstDeployedMs), last_deployed: time, deleted: '', description, status},
		chart: {metadata: {name: 'web', version: `1.0.${revision}`, appVersion: '1'}, templates: [], values: {}},
		config: {},
		manifest,
		hooks,
		version: revision,
		namespace: 'shop',
		...(applyMethod !== undefined && {apply_method: applyMethod}),
		...body,
	};
	const payload = broken ?? encodePayload(release);
	const object = {
		driver: 'secret' as const,
		kind: 'Secret' as const,
		namespace,
		name,
		uid: `uid-${revision}`,
		resourceVersion: String(100 + revision),
		type: 'helm.sh/release.v1',
		labels: {name: 'web', owner: 'helm', status, version: String(revision), ...labels},
		annotations: {},
		createdAt: time,
		writers: [{manager: 'Helm', operation: 'Update', subresource: null, time}],
		origin: null,
	};
	const raw = JSON.stringify({
		apiVersion: 'v1',
		kind: 'Secret',
		metadata: {name, namespace, uid: object.uid, resourceVersion: object.resourceVersion, labels: object.labels},
		type: object.type,
		data: {release: payload},
	});
	return {object, payload, raw};
};

/** A manifest of ConfigMaps with these names. */
export const configMaps = (...names: readonly string[]): string =>
	names
		.map(
			name =>
				`---\n# Source: web/templates/${name}.yaml\napiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: ${name}\n`,
		)
		.join('');

/** Builds one manifest document. */
export const buildManifestDocument = (apiVersion: string, kind: string, name: string, rest = ''): string =>
	`---\n# Source: web/templates/${name}.yaml\napiVersion: ${apiVersion}\nkind: ${kind}\nmetadata:\n  name: ${name}\n${rest}`;

type JsonFields = Readonly<Record<string, JsonValue>>;

type LiveFields = JsonFields & {readonly metadata?: JsonFields};

/** Helm's ownership annotations for release `web`. */
export const ownershipAnnotations = {'meta.helm.sh/release-name': 'web', 'meta.helm.sh/release-namespace': 'shop'};

/** Builds a map entry for a live resource at an address such as `Deployment.apps/shop/web`. */
export const liveEntry = (
	address: string,
	annotations: Readonly<Record<string, string>> = ownershipAnnotations,
	{metadata = {}, ...rest}: LiveFields = {},
): readonly [string, MaybeKnown<JsonValue>] => {
	const [kind = '', ...segments] = address.split('/');
	const [namespace, name] = segments.length === 1 ? [null, segments[0]!] : [segments[0]!, segments[1]!];
	const [bare = '', ...group] = kind.split('.');
	return [
		address,
		toKnown({
			apiVersion: group.length === 0 ? 'v1' : `${group.join('.')}/v1`,
			kind: bare,
			metadata: {
				name,
				...(namespace !== null && {namespace}),
				uid: `uid of ${name}`,
				labels: {'app.kubernetes.io/managed-by': 'Helm'},
				annotations,
				...metadata,
			},
			...rest,
		}),
	];
};

/** Builds a map entry for a resource that does not exist. */
export const absentEntry = (address: string): readonly [string, MaybeKnown<JsonValue>] => [address, toKnown(null)];

/** A hook as Helm stores it. */
export const buildStoredHook = (
	name: string,
	event: string,
	{
		weight = 0,
		apiVersion = 'batch/v1',
		lastRun = {},
	}: {
		readonly weight?: number;
		readonly apiVersion?: string;
		readonly lastRun?: Readonly<Record<string, string>>;
	} = {},
): unknown => ({
	name,
	kind: 'Job',
	path: `web/templates/${name}.yaml`,
	manifest: buildManifestDocument(apiVersion, 'Job', name),
	events: [event],
	...(weight !== 0 && {weight}),
	last_run: {started_at: '', completed_at: '', phase: '', ...lastRun},
});

export const buildTestHistory = (...spec: readonly RevisionSpec[]): History =>
	buildHistory(
		{namespace: 'shop', name: 'web', revision: null, driver: 'secret'},
		spec
			.map(item => buildRevisionRecord(item))
			.map(record => ({object: record.object, decoded: decodeRecord(record, {maxBytes: 1_000_000})})),
	);

/** The kinds that the test cluster serves. */
export const kinds = [
	...['ConfigMap', 'Secret', 'Service', 'PersistentVolumeClaim'].map(kind => ({
		apiVersion: 'v1',
		kind,
		namespaced: true,
	})),
	{apiVersion: 'v1', kind: 'Namespace', namespaced: false},
	{apiVersion: 'apps/v1', kind: 'Deployment', namespaced: true},
	{apiVersion: 'batch/v1', kind: 'Job', namespaced: true},
	{apiVersion: 'apiextensions.k8s.io/v1', kind: 'CustomResourceDefinition', namespaced: false},
];

export type RollbackFactOverrides = Partial<Omit<ApplyFacts, 'history' | 'to' | 'current' | 'target' | 'hooks'>>;

/** Builds facts for a healthy cluster with Helm 4.3.1, one hour after the first release record. */
export const buildApplyFacts = (history: History, to: number, changes: RollbackFactOverrides = {}): ApplyFacts => {
	const now = firstDeployedMs + 3_600_000;
	const clientDead = changes.clientDead ?? null;
	const target = findStoredRevision(history, to)?.record.decoded?.release ?? null;
	return {
		release: history.release,
		history,
		lock: evaluateLock(history, {now, nowIsFloor: false, staleAfter: 900, clientDead}),
		clientDead,
		now,
		staleAfter: 900,
		to,
		recommendation: null,
		request: {},
		owners: [],
		helm: {path: 'helm', version: 'v4.3.1', major: 4, minor: 3, supported: true},
		helmProblem: null,
		cluster: {context: 'kind', server: 'https://127.0.0.1:6443', namespace: 'shop', uid: 'cluster-uid'},
		helmFlags: [],
		served: toKnown({kinds, unavailableGroups: []}),
		current: splitManifest(
			findStoredRevision(history, history.helmView.last)?.record.decoded?.release?.manifest ?? '',
		),
		target: splitManifest(target?.manifest ?? ''),
		hooks: (target?.hooks ?? [])
			.filter(hook => hook.events.some(event => event.endsWith('-rollback')))
			.flatMap(({manifest}) => splitManifest(manifest)),
		live: new Map(),
		dryRunResult: new Map(),
		hookObjects: new Map(),
		denied: [],
		clusterContext: emptyDriftClusterContext,
		running: notRequested,
		related: () => [],
		policy: buildRollbackPolicy({}),
		policies: emptyReleasePolicies,
		protection: defaultProtection,
		acknowledge: [],
		backend: 'cluster',
		readOnly: false,
		...changes,
	};
};
