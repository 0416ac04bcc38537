import {describe, expect, it} from 'vitest';
import {notRequested, toKnown} from '../../source/shared/result.ts';
import {triage} from '../../source/triage/evaluate.ts';
import {formatNeeds} from '../../source/triage/prerequisites.ts';
import {formatLiveSummary} from '../../source/triage/render/view.ts';
import type {Facts, Triage} from '../../source/triage/types.ts';
import {buildFacts, helm3} from '../support/builders/facts.ts';
import {buildLive} from '../support/builders/live.ts';
import {at, buildHistory, buildHistoryFromRecords, buildRecord, type RecordInput} from '../support/builders/record.ts';
import {wording} from '../support/wording.ts';

const triageRecords = (inputs: readonly RecordInput[], overrides: Parameters<typeof buildFacts>[1] = {}): Triage =>
	triage(buildFacts(buildHistory(...inputs), overrides));
const getRuleIds = ({findings}: Triage): readonly string[] => findings.map(({row}) => row);
const failureDescription = 'Upgrade "web" failed: an object was refused';
const lock: readonly RecordInput[] = [{revision: 1}, {revision: 2, status: 'pending-upgrade'}];

describe('triage', () => {
	it('finds nothing on a healthy release', () => {
		expect(triageRecords([{revision: 1, status: 'superseded'}, {revision: 2}])).toMatchObject({
			findings: [],
			recommended: null,
			verdict: 'none',
			lock: null,
		});
	});

	it('lists the checks that did not run', () => {
		expect(triageRecords(lock).unknown.map(({what}) => what)).toMatchInlineSnapshot(`
			[
			  "drift from the stored manifest: skipped",
			  "resource readiness and hook Jobs: skipped",
			  "pods that may be running the Helm client: skipped",
			  "your permissions: skipped",
			]
		`);
		expect(
			triageRecords(lock, {health: {known: false, why: 'forbidden', verb: 'list pods'}}).unknown,
		).toContainEqual({what: wording(), verb: 'list pods'});
	});

	it('reports Helm 2 records as not checked', () => {
		const history = buildHistoryFromRecords(
			buildRecord({
				revision: 1,
				objectName: 'web.v1',
				labels: {
					name: null,
					owner: null,
					status: null,
					version: null,
					OWNER: 'TILLER',
					NAME: 'web',
					STATUS: 'PENDING_UPGRADE',
					VERSION: '1',
				},
			}),
		);
		const found = triage(buildFacts(history));
		expect(found).toMatchObject({findings: [], lock: null});
		expect(found.unknown[0]?.what).toEqual(wording());
	});

	it('summarizes the readiness and drift of live resources', () => {
		expect(triageRecords([{revision: 1}]).live).toBeNull();
		const {findings, live, release} = triageRecords([{revision: 1}], buildLive({1: ['equal', 'equal']}));
		expect({findings, live}).toEqual({
			findings: [],
			live: {objects: 2, ready: 2, unread: 0, differs: 0, folded: 0, added: 0},
		});
		expect(formatLiveSummary({release, live})).toMatchInlineSnapshot(`"2 of 2 resources ready, no drift"`);
		expect(
			formatLiveSummary({release, live: {objects: 1, ready: 1, unread: 0, differs: 0, folded: 3, added: 0}}),
		).toMatchInlineSnapshot(`"1 of 1 resource ready, no drift (3 defaults ignored)"`);
		expect(
			formatLiveSummary({release, live: {objects: 9, ready: 8, unread: 0, differs: 1, folded: 0, added: 0}}),
		).toMatchInlineSnapshot(`"8 of 9 resources ready, 1 drifted"`);
		expect(
			formatLiveSummary({release, live: {objects: 9, ready: 9, unread: 0, differs: 0, folded: 0, added: 1}}),
		).toMatchInlineSnapshot(`"9 of 9 resources ready, no drift, 1 added outside Helm"`);
		expect(formatLiveSummary({release, live: null})).toBeNull();
	});

	it('lists unreadable resources with the required permission', () => {
		expect(triageRecords([{revision: 1}], buildLive({1: ['equal', 'unknown']})).unknown).toContainEqual({
			what: 'Deployment.apps/shop/web-1',
			verb: 'get Deployment',
		});
	});

	it('returns the same result for the same facts', () => {
		const facts: Facts = buildFacts(buildHistory(...lock));
		expect(triage(facts)).toEqual(triage(facts));
	});
});

describe('recommended command', () => {
	it('uses Helm 4 flags for Helm 4', () => {
		expect(triageRecords(lock).recommended).toMatchObject({
			id: 'rollback',
			revision: 1,
			command: 'helm-triage rollback web 1 --context=eu --namespace=shop',
			helmCommand:
				'helm rollback web 1 --kube-context=eu --namespace=shop --history-max=0 --wait=watcher --timeout=5m0s',
		});
	});

	it('uses portable flags for Helm 3 or an unknown version', () => {
		const portable = 'helm rollback web 1 --kube-context=eu --namespace=shop --history-max=0 --wait --timeout=5m0s';
		expect(triageRecords(lock, {helm: toKnown(helm3)}).recommended?.helmCommand).toBe(portable);
		expect(triageRecords(lock, {helm: notRequested}).recommended?.helmCommand).toBe(portable);
	});

	it('includes shell-quoted connection flags', () => {
		expect(
			triageRecords(lock, {
				target: {context: 'eu prod', namespace: 'shop', flags: ['--kubeconfig=/home/me/my config']},
			}).recommended?.helmCommand,
		).toBe(
			"helm rollback web 1 --kube-context='eu prod' --namespace=shop --kubeconfig='/home/me/my config' --history-max=0 --wait=watcher --timeout=5m0s",
		);
	});

	it('asks for cluster access when the records come from a file', () => {
		const {recommended} = triageRecords(lock, {target: null});
		expect(recommended).toMatchObject({id: 'rollback', command: null});
		expect(formatNeeds(recommended?.needs)).toMatchInlineSnapshot(
			`"access to the cluster these records came from; then run: helm-triage rollback web 1 --namespace=shop"`,
		);
	});

	it('omits the command for an invalid release name', () => {
		const {recommended} = triageRecords([
			{revision: 1, name: 'x;rm'},
			{revision: 2, name: 'x;rm', status: 'pending-upgrade'},
		]);
		expect(recommended?.command).toBeNull();
		expect(formatNeeds(recommended?.needs)).toEqual(wording());
	});
});

describe('order of findings', () => {
	it('reports a corrupt latest record without its symptoms', () => {
		const found = triageRecords([
			{revision: 1, status: 'superseded'},
			{revision: 2, payload: ''},
		]);
		expect(getRuleIds(found)).toEqual(['corrupt-record']);
		expect(found.recommended?.id).toBe('set-aside');
	});

	it('ranks a corrupt record before an older lock and requires its removal before a rollback', () => {
		const found = triageRecords([...lock, {revision: 3, payload: ''}]);
		expect(getRuleIds(found)).toEqual(['corrupt-record', 'stale-upgrade-lock']);
		expect(found.findings[1]?.options.find(({id}) => id === 'rollback')).toMatchObject({
			command: null,
			needs: [wording()],
		});
	});

	it('ranks a running operation first', () => {
		const found = triageRecords([{revision: 1}, {revision: 2}, {revision: 3, status: 'pending-upgrade'}], {
			now: 60,
		});
		expect(getRuleIds(found)).toEqual(['operation-in-progress', 'ledger-mismatch']);
		expect(found).toMatchObject({verdict: 'held', recommended: null});
	});

	it('reports a label mismatch instead of the resulting lack of a deployed revision', () => {
		expect(
			getRuleIds(
				triageRecords([
					{revision: 1, status: 'superseded'},
					{revision: 2, status: 'failed', description: failureDescription, labels: {status: 'superseded'}},
				]),
			),
		).toEqual(['ledger-mismatch']);
	});

	it.each([
		[[{revision: 1, status: 'uninstalling'}], ['uninstall-stuck']],
		[[{revision: 1, status: 'uninstalled'}], ['uninstalled-kept']],
		[[{revision: 1, status: 'pending-install'}], ['first-install-stuck']],
		[[{revision: 1, status: 'failed', description: failureDescription}], ['no-deployed-release']],
	] as const)('reports no-deployed-release only without a more specific cause: %j', (inputs, expected) => {
		expect(getRuleIds(triageRecords(inputs))).toEqual(expected);
	});

	it('sorts findings by severity', () => {
		expect(
			getRuleIds(
				triageRecords([{revision: 1, payload: ''}, {revision: 3}, {revision: 4, status: 'pending-upgrade'}]),
			),
		).toEqual(['stale-upgrade-lock', 'corrupt-record', 'history-hole']);
	});
});

describe('record copied from another namespace', () => {
	const found = triageRecords([
		{revision: 1},
		{revision: 2, status: 'pending-upgrade', objectNamespace: 'shop', namespace: 'origin'},
	]);

	it('ranks the copied record first and offers no Helm actions', () => {
		expect(getRuleIds(found)[0]).toBe('history-hole');
		expect(
			found.findings
				.flatMap(({options}) => options.map(({id}) => id))
				.filter(id => ['rollback', 'upgrade', 'uninstall'].includes(id)),
		).toEqual([]);
		expect(found).toMatchObject({recommended: null, target: {revision: null}});
	});
});

describe('release managed by another tool', () => {
	const found = triageRecords(lock, {
		owners: [{tool: 'flux', mark: 'written by helm-controller', where: 'record 2'}],
	});

	it('asks to pause Flux first and recommends nothing', () => {
		expect(found.recommended).toBeNull();
		expect(found.findings[0]?.recommended).toBeNull();
		expect(found.findings[0]?.evidence).toContainEqual({
			what: wording(),
			where: 'record 2',
			seen: true,
			revision: null,
		});
		expect(formatNeeds(found.findings[0]?.options[0]?.needs)).toMatchInlineSnapshot(
			`"Flux paused first: suspend its HelmRelease with the flux action"`,
		);
		expect(found.findings[0]?.avoid[0]).toEqual(wording());
	});

	it('offers to wait for a running operation without pausing the tool', () => {
		const waiting = triageRecords(lock, {now: 60, owners: [{tool: 'terraform', mark: 'm', where: 'w'}]});
		expect(waiting.findings[0]?.options[0]).toMatchObject({id: 'wait', needs: [{kind: 'stale-lock'}]});
	});
});

describe('interrupted install', () => {
	const pvcManifest = 'apiVersion: v1\nkind: PersistentVolumeClaim\nmetadata:\n  name: data\n';

	it('offers an uninstall only when it cannot lose data', () => {
		const ids = (manifest: string): readonly string[] =>
			triageRecords([{revision: 1, status: 'pending-install', manifest}]).findings[0]!.options.map(({id}) => id);
		expect(ids('kind: ConfigMap\n')).toContain('uninstall');
		expect(ids(pvcManifest)).not.toContain('uninstall');
		expect(ids('apiVersion: v1\n"kind" : "Namespace"\nmetadata: {name: data}')).not.toContain('uninstall');
		expect(
			triageRecords([{revision: 1, status: 'pending-install', manifest: pvcManifest}]).findings[0]?.avoid[0],
		).toContain('PersistentVolumeClaim');
	});
});

describe('interrupted uninstall', () => {
	it('offers --no-hooks when a pre-delete hook is stuck', () => {
		const {findings} = triageRecords([
			{
				revision: 1,
				status: 'uninstalling',
				hooks: [{name: 'bye', events: ['pre-delete'], phase: 'Running', startedAt: at(1)}],
			},
		]);
		expect(findings[0]?.options.map(({command}) => command)).toEqual([
			'helm-triage rollback web 1 --context=eu --namespace=shop',
			'helm-triage uninstall web --context=eu --namespace=shop',
			'helm-triage uninstall web --no-hooks --context=eu --namespace=shop',
		]);
	});
});

describe('rollback hooks', () => {
	it('ignores hook runs copied from the target revision', () => {
		const hooks = [
			{name: 'check', events: ['pre-rollback'], phase: 'Succeeded', startedAt: at(1), completedAt: at(2)},
		];
		const found = triageRecords([
			{revision: 1, status: 'superseded', hooks},
			{revision: 2},
			{revision: 3, status: 'pending-rollback', description: 'Rollback to 1', hooks, created: 50},
		]);
		expect(found.recommended?.id).toBe('rollback');
		expect(found.findings[0]?.evidence.some(({what}) => what.includes('check'))).toBe(false);
	});
});
