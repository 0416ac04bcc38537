import {describe, expect, it} from 'vitest';
import {findApiRemovals} from '../../source/scan/api-removals.ts';
import {groupByRule, scanCluster, scanContexts} from '../../source/scan/scan.ts';
import {listReleases} from '../../source/session/list-releases.ts';
import type {Session} from '../../source/session/types.ts';
import {drainSteps} from '../../source/shared/progress.ts';
import {fail, notRequested, ok} from '../../source/shared/result.ts';
import {triageRelease} from '../../source/triage/pipeline.ts';
import {cli} from '../cli/command-line.ts';
import {valueOf} from '../scenarios/value-of.ts';
import {buildHistory, buildStored} from '../support/builders/record.ts';
import {demoSession} from '../support/ui/demo-session.ts';
import {wording} from '../support/wording.ts';

const {signal} = new AbortController();
const options = {kubeMinor: null};
const openRecording = async (name: string) => demoSession({}, undefined, name);

describe('scan', () => {
	it('finds what triage finds, worst first', async () => {
		const {session} = await demoSession();
		const scan = await valueOf(scanCluster(session, options, signal));
		const {rows} = await valueOf(listReleases(session, {namespace: null, check: false}, signal));
		expect(scan).toMatchObject({releases: rows.length, errors: []});
		for (const {namespace, name} of rows) {
			const {triage} = await valueOf(triageRelease(session, {namespace, name, live: true}, signal));
			expect(scan.states.find(item => item.namespace === namespace && item.name === name)).toMatchObject({
				state: triage.state.name,
				problem: triage.state.problem,
			});
			expect(scan.findings.filter(item => item.namespace === namespace && item.name === name)).toMatchObject(
				triage.findings.map(({row, severity, title}) => ({rule: row, severity, title})),
			);
		}

		expect(
			groupByRule([scan])
				.map(({severity}) => severity)
				.join(''),
		).toMatch(/^(?:critical)+(?:warning)+(?:info)*$/v);
	});

	it('sends each list request once and names a denied one', async () => {
		const {session} = await demoSession();
		const requests: string[] = [];
		const cluster: Session['cluster'] = {
			...session.cluster!,
			async list(query) {
				requests.push(JSON.stringify(query));
				return query.kind === 'Event' ? fail('forbidden', 'No.') : session.cluster!.list(query, signal);
			},
		};
		const location = {...session.location, namespace: 'shop', allNamespaces: false};
		const scan = await valueOf(scanCluster({...session, cluster, location}, options, signal));
		expect(scan.releases).toBeGreaterThan(2);
		expect(requests).toEqual([...new Set(requests)]);
		expect(scan.notChecked.filter(({verb}) => verb === 'list events')).toMatchObject([
			{releases: {length: scan.releases}},
		]);
	});

	it('continues after an unreachable context', async () => {
		const {session} = await openRecording('not-ready-helm4');
		const open = async (context: string) => (context === 'down' ? fail('unreachable', 'No route.') : ok(session));
		expect(await valueOf(scanContexts(['down', 'up'], open, options, signal))).toMatchObject([
			{context: 'down', errors: [{code: 'unreachable'}]},
			{releases: 1, errors: []},
		]);
	});

	it('does not pass when the connection is lost, or when it is interrupted', async () => {
		const {session} = await demoSession();
		const store = {...session.store, read: async () => fail('unreachable', 'No route.')};
		const {code, stdout} = await cli(['scan'], {session: {...session, store}});
		expect(code).toBe(6);
		expect(stdout).toMatch(/Not scanned\n {2}No route\. \(.* and \d+ more\)/v);
		expect(await drainSteps(scanCluster(session, options, AbortSignal.abort()))).toMatchObject({
			problem: {code: 'interrupted'},
		});
	});

	it.each([
		['healthy-web-helm4', [], 0],
		['hand-edited-helm4', [], 3],
		['hand-edited-helm4', ['--fail-on=critical'], 0],
		['upgrade-killed-helm4', ['--fail-on=critical'], 3],
		['upgrade-killed-helm4', ['--fail-on=never'], 0],
		['healthy-web-helm4', ['--kube-version=v1.33.1-gke.2'], 0],
		['healthy-web-helm4', ['--kube-version=latest'], 2],
		['healthy-web-helm4', ['--contexts=*', '--demo'], 2],
		['healthy-web-helm4', ['api'], 2],
	])('%s with %j exits %i', async (name, flags, code) => {
		expect(await cli(['scan', ...flags], await openRecording(name))).toMatchObject({code});
	});

	it('prints one row for each release that needs attention, worst first', async () => {
		const {stdout} = await cli(['scan'], await demoSession());
		expect(stdout).toMatch(/^down +payments\/fraud .*^blocked +payments\/api .*^at risk +search\/suggest /msv);
		expect(stdout).not.toContain('shop/catalog');
		expect(stdout).toEqual(wording('Next: helm-triage triage'));
	});

	it('lists informational findings on one line per rule', async () => {
		const {stdout} = await cli(['scan', '-o', 'wide'], await openRecording('uninstalled-kept-helm4'));
		expect(stdout).toEqual(wording('payments/api'));
	});

	it('redacts a secret that only the release identifies', async () => {
		const records = [buildStored({revision: 1, config: {password: 'hunter2-hunter2'}})];
		const {session} = await demoSession({}, scenario => ({...scenario, records}));
		const cluster = {...session.cluster!, list: async () => fail('server-error', 'Bad value hunter2-hunter2.')};
		const {stdout} = await cli(['scan'], {session: {...session, cluster}});
		expect(stdout).toContain('Bad value ⟨#');
		expect(stdout).not.toContain('hunter2');
	});

	it('prints JSON and Markdown', async () => {
		const backend = await openRecording('upgrade-killed-helm4');
		const json = await cli(['scan', '-o', 'json'], backend);
		expect(JSON.parse(json.stdout)).toMatchObject({format: 'helm-triage/scan/v1', clusters: [{releases: 1}]});
		expect(JSON.parse(json.stdout)).toHaveProperty('rules.0.findings.0.rule', 'stale-upgrade-lock');
		const markdown = await cli(['scan', '-o', 'markdown'], backend);
		expect(markdown.stdout).toContain('| payments/api | 2 | critical |');
	});
});

describe('--kube-version', () => {
	const find = (minor: number, kind: string, ...apiVersions: string[]) => {
		const history = buildHistory(
			...apiVersions.map((apiVersion, index) => ({
				revision: index + 1,
				status: index === apiVersions.length - 1 ? 'deployed' : 'superseded',
				manifest: `apiVersion: ${apiVersion}\nkind: ${kind}\nmetadata:\n  name: web\n`,
			})),
		);
		return findApiRemovals({history, apis: notRequested}, minor).map(({severity}) => severity);
	};

	it.each([
		['extensions/v1beta1', 'Deployment', 16],
		['extensions/v1beta1', 'Ingress', 22],
		['batch/v1beta1', 'CronJob', 25],
		['storage.k8s.io/v1beta1', 'CSIStorageCapacity', 27],
		['resource.k8s.io/v1beta1', 'DeviceClass', 38],
	])('reports %s %s from 1.%i', (apiVersion, kind, minor) => {
		expect([find(minor - 1, kind, apiVersion), find(minor, kind, apiVersion)]).toEqual([[], ['warning']]);
	});

	it('only informs about an API in an older revision', () => {
		expect(find(30, 'CronJob', 'batch/v1beta1', 'batch/v1')).toEqual(['info']);
	});
});
