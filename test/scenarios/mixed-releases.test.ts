/** The scenario that most tests use. Version 0.1.0 wrote it, so it also proves that stored folders stay readable. */
import path from 'node:path';
import {beforeAll, describe, expect, it} from 'vitest';
import {buildHelmRollbackCommand} from '../../source/helm/command.ts';
import type {History} from '../../source/release/history/types.ts';
import {listReleases} from '../../source/session/list-releases.ts';
import {loadHistory} from '../../source/session/load-history.ts';
import type {Session} from '../../source/session/types.ts';
import {openScenario} from '../../source/startup/session.ts';
import {triageRelease} from '../../source/triage/pipeline.ts';
import type {Triage} from '../../source/triage/types.ts';
import {runCli} from '../cli/host.ts';
import {sessionOptions} from '../support/builders/session-options.ts';
import {stoppedClock} from '../support/contracts/stopped-clock.ts';
import {wording} from '../support/wording.ts';
import {valueOf} from './value-of.ts';

const folder = path.join(import.meta.dirname, '../../fixtures/scenarios/mixed-releases');
const {signal} = new AbortController();

const openDemo = async () => {
	const opened = await openScenario(folder, sessionOptions({demo: true}), stoppedClock(0));
	if (!opened.ok) {
		throw new Error(opened.problem.message);
	}

	return opened.value;
};

let session: Session;
beforeAll(async () => {
	const demo = await openDemo();
	session = demo.session;
});

const readHistory = async (release: string, source = session): Promise<History> => {
	const [namespace = '', name = ''] = release.split('/');
	const {history} = await valueOf(loadHistory(source, {namespace, name}, signal));
	return history;
};

const runTriage = async (release: string): Promise<Triage> => {
	const [namespace = '', name = ''] = release.split('/');
	const {triage} = await valueOf(triageRelease(session, {namespace, name, live: true}, signal));
	return triage;
};

const listStatuses = ({revisions}: History): readonly string[] =>
	revisions.map(({revision, status}) => `${revision} ${status}`);

describe('release list', () => {
	it('lists every release with its latest revision and status', async () => {
		const {rows, listing} = await valueOf(listReleases(session, {namespace: null, check: true}, signal));
		expect(listing.readErrors).toEqual([]);
		expect(
			Object.fromEntries(
				rows.map(({namespace, name, revision, status}) => [`${namespace}/${name}`, `${revision} ${status}`]),
			),
		).toEqual({
			'batch/reports': '2 uninstalled',
			'data/archive': '3 pending-rollback',
			'data/kafka': '1 pending-install',
			'data/postgres': '3 pending-rollback',
			'kube-system/old-metrics': '3 deployed',
			'legacy/billing': '2 deployed',
			'legacy/crm': '2 deployed',
			'legacy/wiki': '2 deployed',
			'monitoring/grafana': '1 deployed',
			'monitoring/prometheus': '2 failed',
			'payments/api': '2 pending-upgrade',
			'payments/fraud': '1 deployed',
			'payments/ledger': '2 deployed',
			'preview/web-pr-1482': '1 uninstalling',
			'search/gateway': '3 deployed',
			'search/indexer': '2 failed',
			'search/suggest': '5 deployed',
			'shop/cart': '2 pending-upgrade',
			'shop/catalog': '1 deployed',
			'shop/checkout': '3 deployed',
			'shop/orders': '1 deployed',
			'shop/recommend': '4 failed',
			'shop/web': '25 deployed',
		});
	});

	it('flags unreadable and inconsistent records', async () => {
		const {rows} = await valueOf(listReleases(session, {namespace: null, check: true}, signal));
		const errors = rows
			.filter(entry => entry.errors.length > 0)
			.map(({namespace, name, errors: found}) => [`${namespace}/${name}`, found[0]!.code]);
		expect(Object.fromEntries(errors)).toEqual({
			'kube-system/old-metrics': 'helm2',
			'legacy/billing': 'label-mismatch',
			'legacy/crm': 'truncated-base64',
			'shop/checkout': 'several-deployed',
		});
	});
});

describe('incidents', () => {
	it.each([
		['payments/api', 'stale-upgrade-lock', 'stale', 1],
		['shop/cart', 'operation-in-progress', 'held', 1],
		['data/postgres', 'pending-rollback', 'stale', 2],
		['data/archive', 'removed-api', 'stale', null],
		['data/kafka', 'first-install-stuck', 'stale', null],
		['legacy/billing', 'ledger-mismatch', 'none', 1],
		['legacy/crm', 'corrupt-record', 'none', 1],
		['search/indexer', 'wait-timed-out', 'none', 1],
		['shop/recommend', 'wait-timed-out', 'none', 2],
		['shop/web', 'huge-ledger', 'none', 24],
		['monitoring/prometheus', 'wait-timed-out', 'none', 1],
		['preview/web-pr-1482', 'uninstall-stuck', 'none', 1],
		['shop/checkout', 'ledger-mismatch', 'none', 2],
		['search/suggest', 'history-hole', 'none', 4],
		['batch/reports', 'uninstalled-kept', 'none', 2],
	] as const)('diagnoses %s as %s', async (release, entry, verdict, target) => {
		const triage = await runTriage(release);
		expect(triage.findings[0]?.row).toBe(entry);
		expect(triage.verdict).toBe(verdict);
		expect(triage.target.revision).toBe(target);
	});

	it.each(['shop/catalog', 'search/gateway', 'payments/ledger', 'legacy/wiki'])(
		'reports no findings for %s',
		async release => {
			const {findings, verdict} = await runTriage(release);
			expect(findings).toEqual([]);
			expect(verdict).toBe('none');
		},
	);

	it('warns that a plain rollback of shop/recommend would pick a failed revision', async () => {
		const {findings} = await runTriage('shop/recommend');
		expect(findings[1]).toMatchObject({row: 'wrong-rollback-target', severity: 'warning'});
	});

	it('does not report stale configuration for pods that started in the same second as a revision', async () => {
		const {findings} = await runTriage('shop/checkout');
		expect(findings.map(({row}) => row)).toEqual(['ledger-mismatch']);
	});

	it('recommends rolling payments/api back to revision 1', async () => {
		const {recommended} = await runTriage('payments/api');
		expect(recommended).toMatchObject({id: 'rollback', revision: 1, risk: 'low'});
	});

	it('skips the failed revision of shop/recommend as a rollback target', async () => {
		const {target} = await runTriage('shop/recommend');
		expect(target.passedOver.map(({revision}) => revision)).toContain(3);
	});

	it('keeps all 25 revisions of shop/web', async () => {
		const {revisions} = await readHistory('shop/web');
		expect(revisions.map(({revision}) => revision)).toEqual(Array.from({length: 25}, (_, index) => 25 - index));
	});

	it('shows an abandoned pending revision in search/gateway', async () => {
		const {revisions} = await readHistory('search/gateway');
		expect(revisions.find(({revision}) => revision === 2)).toMatchObject({
			status: 'pending-upgrade',
			abandoned: {releasedBy: 3},
		});
	});

	it('stores legacy/wiki in ConfigMaps', async () => {
		const {release} = await readHistory('legacy/wiki');
		expect(release.driver).toBe('configmap');
	});

	it('reports that Flux manages monitoring/prometheus', async () => {
		const {findings} = await runTriage('monitoring/prometheus');
		expect(JSON.stringify(findings)).toContain('Flux');
	});

	it('records hook runs for payments/ledger', async () => {
		const {revisions} = await readHistory('payments/ledger');
		const hooks = revisions[0]!.record.decoded?.release?.hooks.map(({name, lastRun}) => [name, lastRun.phase]);
		expect(hooks).toContainEqual(['ledger-pre-upgrade', 'Succeeded']);
		expect(hooks).toContainEqual(['ledger-post-upgrade', 'Succeeded']);
		expect(hooks).toContainEqual(['ledger-pre-rollback', '']);
	});

	it('contains only the intended history anomalies', async () => {
		const {rows} = await valueOf(listReleases(session, {namespace: null, check: false}, signal));
		const anomalies = await Promise.all(
			rows.map(async ({namespace, name}) => {
				const history = await readHistory(`${namespace}/${name}`);
				return history.anomalies.map(({code}) => `${name} ${code}`);
			}),
		);
		expect(anomalies.flat().toSorted()).toEqual([
			'billing label-mismatch',
			'checkout several-deployed',
			'crm newest-undecodable',
			'suggest gap',
			'web-pr-1482 uninstalling-left-behind',
		]);
	});
});

describe('credentials', () => {
	const secrets = ['not-a-real-password'];

	it('redacts the stored password in plain and base64 form', async () => {
		const {rows} = await valueOf(listReleases(session, {namespace: null, check: false}, signal));
		const histories = await Promise.all(rows.map(async ({namespace, name}) => readHistory(`${namespace}/${name}`)));
		const {redactor} = session;
		const raw: string[] = [];
		const redacted: string[] = [];
		for (const {record, description} of histories.flatMap(({revisions}) => revisions)) {
			const release = record.decoded?.release;
			const manifests = [release?.manifest ?? '', ...(release?.hooks.map(({manifest}) => manifest) ?? [])].map(
				manifest => redactor.yaml(manifest),
			);
			const config = JSON.stringify(redactor.json(release?.config ?? {}, ['config']));
			raw.push(release?.json ?? '');
			redacted.push(...[...manifests, config, description ?? ''].map(text => redactor.text(text)));
		}

		const forms = secrets.flatMap(secret => [secret, Buffer.from(secret).toString('base64').replaceAll('=', '')]);
		expect(secrets.filter(secret => !raw.join('\n').includes(secret))).toEqual([]);
		expect(forms.filter(secret => redacted.join('\n').includes(secret))).toEqual([]);
	});
});

describe('a rollback', () => {
	const rollBack = async (
		{helm, location}: Session,
		namespace: string,
		release: string,
		to: number,
	): Promise<readonly string[]> => {
		const found = await helm!.find(signal);
		const [, ...arguments_] = buildHelmRollbackCommand({
			helm: found.ok ? found.value : null,
			release,
			namespace,
			context: location.context,
			flags: location.helmFlags,
			to,
		});
		const steps = helm!.run(arguments_, signal);
		const lines: string[] = [];
		for (;;) {
			const step = await steps.next();
			if (step.done === true) {
				return lines;
			}

			lines.push(step.value);
		}
	};

	it('adds a revision and unlocks the release', async () => {
		const {session: freshSession} = await openDemo();
		expect(await rollBack(freshSession, 'payments', 'api', 1)).toMatchInlineSnapshot(`
			[
			  "Rollback was a success! Happy Helming!",
			]
		`);
		const history = await readHistory('payments/api', freshSession);
		expect(listStatuses(history)).toEqual(['3 deployed', '2 pending-upgrade', '1 superseded']);
		expect(history.revisions[0]).toMatchObject({
			description: wording(),
			chartVersion: '1.0.0',
			writer: 'Helm',
			completed: true,
		});
		expect(history.revisions[1]).toMatchObject({abandoned: {releasedBy: 3}});
		expect(history.anomalies).toEqual([]);
		const {triage} = await valueOf(
			triageRelease(freshSession, {namespace: 'payments', name: 'api', live: true}, signal),
		);
		expect(triage.verdict).toBe('none');
		expect(triage.findings).toEqual([]);
	});

	it('runs the rollback hooks of the target revision', async () => {
		const {session: freshSession} = await openDemo();
		await rollBack(freshSession, 'payments', 'ledger', 1);
		const history = await readHistory('payments/ledger', freshSession);
		expect(listStatuses(history)).toEqual(['3 deployed', '2 superseded', '1 superseded']);
		const ran = history.revisions[0]!.record.decoded?.release?.hooks.find(
			({name}) => name === 'ledger-pre-rollback',
		);
		expect(ran?.lastRun).toMatchObject({
			phase: 'Succeeded',
			startedAt: expect.stringMatching(/^2026-11-02T03:14/v) as string,
		});
	});

	it('fails like Helm on a removed API or an existing revision number', async () => {
		const {session: freshSession} = await openDemo();
		const gone = await rollBack(freshSession, 'data', 'archive', 1);
		expect(gone[0]).toEqual(wording('Widget', 'payments.example.test/v1beta1'));
		const archive = await readHistory('data/archive', freshSession);
		expect(listStatuses(archive).slice(0, 2)).toEqual(['4 pending-rollback', '3 pending-rollback']);
		expect(await rollBack(freshSession, 'legacy', 'crm', 1)).toMatchInlineSnapshot(`
			[
			  "Error: release: already exists",
			]
		`);
	});

	it('does not affect other demo sessions', async () => {
		const {session: other} = await openDemo();
		expect(listStatuses(await readHistory('payments/api', other))[0]).toBe('2 pending-upgrade');
	});
});

describe('drift', () => {
	type Report = {
		readonly summary: {readonly objects: number; readonly equal: number; readonly changes: number};
		readonly objects: ReadonlyArray<{
			readonly address: string;
			readonly changes: ReadonlyArray<{readonly path: string; readonly stored: unknown; readonly live: unknown}>;
		}>;
	};
	const runDrift = async (name: string): Promise<Report> => {
		const {stdout} = await runCli(['drift', name, '--demo', '-o', 'json']);
		return JSON.parse(stdout) as Report;
	};

	it.each([
		'payments/ledger',
		'shop/web',
		'shop/catalog',
		'search/gateway',
		'search/suggest',
		'legacy/wiki',
		'monitoring/grafana',
		'data/kafka',
	])('reports no drift for %s', async name => {
		const {summary} = await runDrift(name);
		expect(summary).toMatchObject({equal: summary.objects, changes: 0});
		expect(summary.objects).toBeGreaterThan(0);
	});

	it('reports the manual edits to shop/orders', async () => {
		const {objects} = await runDrift('shop/orders');
		expect(
			objects.flatMap(({address, changes}) =>
				changes.map(({path: field, stored, live}) => [address, field, stored, live]),
			),
		).toEqual([
			['ConfigMap/shop/orders-config', 'data.mode', 'blue', 'by-hand'],
			['Deployment.apps/shop/orders', 'spec.replicas', 2, 5],
			[
				'Deployment.apps/shop/orders',
				'spec.template.spec.containers[name=web].image',
				'registry.example.test/web:1.8.0',
				'registry.example.test/web:hotfix',
			],
		]);
	});

	it('reports an unready workload but no drift for payments/fraud', async () => {
		const {stdout} = await runCli(['drift', 'payments/fraud', '--demo']);
		expect(stdout).toContain('4 resources: 4 unchanged');
		expect(stdout).toEqual(wording('Deployment/fraud'));
	});
});
