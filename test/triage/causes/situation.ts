import {mkdtemp, rm, writeFile} from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import {onTestFinished} from 'vitest';
import type {Cluster} from '../../../source/kubernetes/types.ts';
import {collectReleaseFacts} from '../../../source/triage/pipeline.ts';
import {triage} from '../../../source/triage/evaluate.ts';
import {objectAt} from '../../../source/kubernetes/fields.ts';
import {ok} from '../../../source/shared/result.ts';
import type {Facts, Triage} from '../../../source/triage/types.ts';
import {valueOf} from '../../scenarios/value-of.ts';
import {resource, toManifestText, type Manifest} from '../../support/builders/manifests.ts';
import {at, buildStored, type RecordInput} from '../../support/builders/record.ts';
import {createRealSession} from '../../support/builders/session-options.ts';

/** Revision N is created at N × 1000 seconds, and the release is diagnosed at `now`. */
export type Situation = {
	/** The live resources. All but pods, events and classes belong to the release. */
	readonly live: readonly Manifest[];
	/** The latest manifest, if it differs from the live resources. */
	readonly stored?: readonly Manifest[];
	readonly before?: readonly Manifest[];
	readonly revisions?: ReadonlyArray<Partial<RecordInput>>;
	/** Live resources that are not part of the release. */
	readonly outside?: readonly Manifest[];
	/** The log lines of each pod, by its name. */
	readonly logs?: Readonly<Record<string, readonly string[]>>;
	/** A kind that the user may not read. */
	readonly denied?: string;
};

export const now = 10_000;

const isInRelease = ({kind}: Manifest): boolean => !/^(?:Pod|Event|Node)$|Class$/v.test(kind);
const ownership = {
	labels: {'app.kubernetes.io/managed-by': 'Helm'},
	annotations: {'meta.helm.sh/release-name': 'web', 'meta.helm.sh/release-namespace': 'shop'},
};

function deny(cluster: Cluster, kind: string | undefined): Cluster {
	const denial = {ok: false, problem: {code: 'forbidden', message: 'Forbidden', hint: null}} as const;
	return {
		...cluster,
		list: async (query, signal) => (query.kind === kind ? denial : cluster.list(query, signal)),
		async read(targets, signal) {
			const results = await cluster.read(targets, signal);
			return results.map((result, index) => (targets[index]!.kind === kind ? denial : result));
		},
	};
}

export async function collectFacts({
	live,
	stored = live,
	before = stored,
	revisions = [{}, {}],
	outside = [],
	logs,
	denied,
}: Situation): Promise<Facts> {
	const records = revisions.map((input, index) => {
		const isLatest = index === revisions.length - 1;
		const {object, payload} = buildStored({
			revision: index + 1,
			created: (index + 1) * 1000,
			status: isLatest ? 'deployed' : 'superseded',
			manifest: toManifestText(
				(isLatest ? stored : before)
					.filter(item => isInRelease(item))
					.map(({status: _status, metadata: {name}, ...rest}) => ({...rest, metadata: {name}})),
			),
			...input,
		});
		return resource('v1', 'Secret', object.name, {
			type: 'helm.sh/release.v1',
			metadata: {namespace: 'shop', labels: object.labels, creationTimestamp: object.createdAt},
			data: {release: payload},
		});
	});
	const objects = [...live, ...outside].map(item => ({
		...item,
		metadata: {
			creationTimestamp: at(2000),
			...(!/Class$|^Cluster|Configuration$|^(?:Node|Namespace|PersistentVolume)$/v.test(item.kind) && {
				namespace: 'shop',
			}),
			...(isInRelease(item) && live.includes(item) && ownership),
			...item.metadata,
		},
	}));
	const from = await mkdtemp(path.join(os.tmpdir(), 'causes-'));
	onTestFinished(async () => rm(from, {recursive: true}));
	await writeFile(
		path.join(from, 'dump.json'),
		JSON.stringify({apiVersion: 'v1', kind: 'List', items: [...records, ...objects]}),
	);
	const session = await createRealSession({from});
	const log: Cluster['log'] = async ({pod}) => ok(logs?.[pod] ?? null);
	const {facts} = await valueOf(
		collectReleaseFacts(
			{...session, cluster: session.cluster && {...deny(session.cluster, denied), ...(logs && {log})}},
			{namespace: 'shop', name: 'web', live: true},
			new AbortController().signal,
		),
	);
	return {...facts, now: Date.parse(at(now))};
}

export const diagnose = async (situation: Situation): Promise<Triage> => triage(await collectFacts(situation));

export async function listCodes(situation: Situation): Promise<readonly string[]> {
	const {findings} = await diagnose(situation);
	return findings.flatMap(({cause}) => cause?.code ?? []);
}

export const condition = (type: string, status: string, reason = '', message = ''): object => ({
	conditions: [{type, status, reason, message}],
});

export const warning = (reason: string, message: string, time = now): Manifest =>
	resource('v1', 'Event', 'event', {
		type: 'Warning',
		reason,
		message,
		metadata: {creationTimestamp: at(time)},
		lastTimestamp: at(time),
		involvedObject: {kind: 'Pod', name: 'web-0', namespace: 'shop'},
	});

export type PodInput = {
	/** Makes the pod unready. */
	readonly status?: object;
	readonly spec?: object;
	readonly metadata?: object;
	readonly labels?: object;
};

/** Returns a workload with its status, and its only pod. */
export function run(
	owner: Manifest,
	{status, spec, metadata, labels}: PodInput = {},
	ownerStatus: object = {},
): readonly Manifest[] {
	const ready = Number(status === undefined);
	const counts =
		owner.kind === 'DaemonSet'
			? {
					desiredNumberScheduled: 1,
					currentNumberScheduled: 1,
					updatedNumberScheduled: 1,
					numberReady: ready,
					numberAvailable: ready,
				}
			: {replicas: 1, currentReplicas: 1, updatedReplicas: 1, readyReplicas: ready, availableReplicas: ready};
	const readiness = ready === 1 ? 'True' : 'False';
	return [
		{
			...owner,
			metadata: {...owner.metadata, generation: 1},
			status: {observedGeneration: 1, ...counts, ...condition('Available', readiness), ...ownerStatus},
		},
		resource('v1', 'Pod', `${owner.metadata.name}-0`, {
			metadata: {labels: {...objectAt(owner, 'spec.template.metadata.labels'), ...labels}, ...metadata},
			spec: {...objectAt(owner, 'spec.template.spec'), nodeName: 'a', ...spec},
			status: {
				phase: 'Running',
				...condition('Ready', readiness),
				containerStatuses: [{name: 'main', ready: true, started: true, state: {running: {}}}],
				...status,
			},
		}),
	];
}

export const container = (state: object, fields: object = {}): PodInput => ({
	status: {containerStatuses: [{name: 'main', ready: false, state, ...fields}]},
});

export const waiting = (reason: string, message = ''): PodInput => container({waiting: {reason, message}});
