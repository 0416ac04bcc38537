import path from 'node:path';
import {describe, expect, it} from 'vitest';
import {inspectDrift} from '../../source/drift/collect.ts';
import type {HelmRunner} from '../../source/helm/types.ts';
import type {Cluster} from '../../source/kubernetes/types.ts';
import {createCachedCluster, createCachedSession} from '../../source/session/cache.ts';
import type {Session} from '../../source/session/types.ts';
import {fail} from '../../source/shared/result.ts';
import {triageRelease} from '../../source/triage/pipeline.ts';
import {valueOf} from '../scenarios/value-of.ts';
import {createRealSession} from '../support/builders/session-options.ts';
import {wording} from '../support/wording.ts';

const {signal} = new AbortController();
const openScenario = async (name: string): Promise<Session> =>
	createRealSession({from: path.join(import.meta.dirname, '../../fixtures/scenarios', name)});
const triage = async (session: Session, live = true) => {
	const value = await valueOf(triageRelease(session, {namespace: 'payments', name: 'api', live}, signal));
	return value.triage;
};

const overrideCluster = (session: Session, cluster: Partial<Cluster>): Session => ({
	...session,
	cluster: {...session.cluster!, ...cluster},
});

describe('live resources during triage', () => {
	it('reads no live resources unless requested', async () => {
		const session = overrideCluster(await openScenario('lost-final-write-helm4'), {
			async read() {
				throw new Error('Nothing is read here');
			},
		});
		expect(await triage(session, false)).toMatchObject({verdict: 'stale', live: null});
	});

	it('leaves the lock undecided and names the missing permission when reads are forbidden', async () => {
		const session = overrideCluster(await openScenario('lost-final-write-helm4'), {
			read: async targets => targets.map(() => fail('forbidden', 'You may not get it.')),
		});
		const found = await triage({...session, backend: 'cluster'});
		expect(found).toMatchObject({verdict: 'cannot-tell', recommended: null});
		expect(found.findings[0]?.title).toMatchInlineSnapshot(
			`"Upgrade to revision 2 is pending: cannot determine whether it finished."`,
		);
		expect(found.findings[0]?.evidence.map(({what}) => what).join(' ')).toEqual(wording());
		expect(found.unknown.map(({verb}) => verb)).toContain('get Deployment');
	});

	it('completes triage when API discovery fails', async () => {
		const session = overrideCluster(await openScenario('hand-edited-helm4'), {
			discover: async () => fail('unreachable', 'The server does not answer.'),
		});
		const found = await triage({...session, backend: 'cluster'});
		expect(found.findings).toEqual([]);
		expect(found.unknown.map(({what}) => what)).toEqual(wording());
	});

	it('diagnoses from records alone when a snapshot has no live resources', async () => {
		const session = overrideCluster(await openScenario('lost-final-write-helm4'), {
			read: async targets => targets.map(() => ({ok: true, value: {found: 'unseen'}}) as const),
			list: async () => fail('not-found', 'It holds none.'),
		});
		expect(await triage(session)).toMatchObject({verdict: 'stale', live: null, recommended: {id: 'rollback'}});
	});

	it('reads each resource once when comparing several revisions', async () => {
		const session = await openScenario('lost-final-write-helm4');
		const names: string[] = [];
		await triage(
			overrideCluster(session, {
				async read(targets, abortSignal) {
					names.push(...targets.map(({kind, name}) => `${kind}/${name}`));
					return session.cluster!.read(targets, abortSignal);
				},
			}),
		);
		expect(names.length).toBeGreaterThan(3);
		expect(names.toSorted()).toEqual([...new Set(names)].toSorted());
	});
});

describe('a recorded cluster', () => {
	it('reports a resource as missing when its kind was recorded with no items', async () => {
		const report = await valueOf(
			inspectDrift(
				await openScenario('object-deleted-by-hand-helm4'),
				{namespace: 'payments', name: 'api', revision: null, server: false},
				signal,
			),
		);
		expect(report.objects.filter(({state}) => state !== 'equal').map(({kind, state}) => [kind, state])).toEqual([
			['Service', 'missing'],
		]);
		expect(report.summary).toMatchObject({missing: 1, unknown: 0});
	});
});

describe('createCachedCluster', () => {
	it('caches equivalent list queries', async () => {
		const session = await openScenario('healthy-web-helm4');
		let callCount = 0;
		const cluster = createCachedCluster({
			...session.cluster!,
			async list(query, abortSignal) {
				callCount++;
				return session.cluster!.list(query, abortSignal);
			},
		});
		const query = {
			apiVersion: 'v1',
			kind: 'ConfigMap',
			namespace: 'payments',
			labelSelector: null,
			fieldSelector: null,
			limit: null,
		};
		const {limit, ...rest} = query;
		expect(await cluster.list({limit, ...rest}, signal)).toBe(await cluster.list(query, signal));
		expect(callCount).toBe(1);
		await cluster.list({...query, kind: 'Service'}, signal);
		expect(callCount).toBe(2);
	});
});

describe('createCachedSession', () => {
	it('looks up Helm once when comparing several revisions', async () => {
		const session = await openScenario('upgrade-timed-out-helm4');
		let callCount = 0;
		const helm: HelmRunner = {
			async find() {
				callCount++;
				return fail('helm-missing', 'There is no Helm here.');
			},
			running: async () => [],
			run() {
				throw new Error('Triage runs nothing');
			},
		};
		const {findings} = await triage({...session, helm});
		expect(findings[0]?.row).toBe('wait-timed-out');
		expect(callCount).toBe(1);
	});

	it('parses each manifest once', async () => {
		const cachedSession = createCachedSession(await openScenario('healthy-web-helm4'));
		const manifest = 'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: web\n';
		expect(await cachedSession.documents(manifest, signal)).toBe(await cachedSession.documents(manifest, signal));
		expect(await cachedSession.documents(`${manifest}---\n${manifest}`, signal)).toHaveLength(2);
	});
});
