import {once} from 'node:events';
import {mkdtemp, readFile, rm, writeFile} from 'node:fs/promises';
import {createServer} from 'node:http';
import type {AddressInfo} from 'node:net';
import {tmpdir} from 'node:os';
import path from 'node:path';
import {describe, expect, it, onTestFinished} from 'vitest';
import {fail} from '../../../source/shared/result.ts';
import {listContexts, openContext} from '../../../source/startup/contexts.ts';
import {createRealSession, sessionOptions} from '../../support/builders/session-options.ts';
import {planVerdict} from '../../support/ui/conditions.ts';
import {demoSession} from '../../support/ui/demo-session.ts';
import {lineWith, notice, screenText} from '../../support/ui/messages.ts';
import {openInTest} from '../../support/ui/open-in-test.ts';
import {openRelease} from '../../support/ui/walk.ts';

describe('namespace picker', () => {
	it('discards an open plan and lists only the chosen namespace', async () => {
		const {session} = await demoSession();
		const ui = openInTest(session);
		await openRelease(ui, 'payments/api');
		await ui.see('Options');
		ui.press('open');
		await ui.see(planVerdict('go'));
		ui.type(':ns\r');
		await ui.see('Namespace:', 'all namespaces', 'legacy');
		ui.type('shop\r');
		await ui.see('demo › shop', 'catalog');
		ui.press('run');
		await ui.see(notice('run'));
		expect(await ui.frame()).not.toContain('fraud');
		ui.type(':ns\rall\r');
		await ui.see('demo › all namespaces', 'payments/api');
	});

	it('accepts a valid name when listing is forbidden', async () => {
		const {session} = await demoSession();
		const ui = openInTest({
			...session,
			cluster: {...session.cluster!, list: async () => fail('forbidden', 'Denied.')},
		});
		await ui.see('RELEASE');
		ui.press('namespace');
		await ui.see(lineWith('Denied.'));
		ui.type('team/\r');
		await ui.see('team/', screenText);
		ui.type('\u{7F}\r');
		expect(await ui.frame()).toContain('demo › team');
	});
});

/** Serves one release per cluster, named after the first path segment. */
const createContexts = async () => {
	const server = createServer(({url = ''}, response) => {
		const name = `${url.split('/')[1]}-app`;
		const labels = {owner: 'helm', name, status: 'deployed', version: '1'};
		const metadata = {
			name: `sh.helm.release.v1.${name}.v1`,
			namespace: 'default',
			uid: name,
			resourceVersion: '1',
			labels,
		};
		const isList = url.includes('/secrets?') && !url.includes('watch=');
		response.writeHead(isList ? 200 : 403, {'content-type': 'application/json'});
		response.end(
			JSON.stringify({kind: 'PartialObjectMetadataList', metadata: {resourceVersion: '1'}, items: [{metadata}]}),
		);
	}).listen(0, '127.0.0.1');
	await once(server, 'listening');
	const folder = await mkdtemp(path.join(tmpdir(), 'contexts-'));
	onTestFinished(async () => {
		server.close().closeAllConnections();
		await rm(folder, {recursive: true});
	});
	const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
	const kubeconfig = path.join(folder, 'config');
	await writeFile(
		kubeconfig,
		JSON.stringify({
			'current-context': 'preprod',
			clusters: ['preprod', 'prod'].map(name => ({name, cluster: {server: `${url}/${name}`}})),
			contexts: ['preprod', 'prod', 'broken'].map(name => ({name, context: {cluster: name}})),
		}),
	);
	return {url, kubeconfig, options: sessionOptions({kubeconfig, environment: {HOME: folder}})};
};

describe('context picker', () => {
	it('stays put if a context is broken, switches otherwise, and leaves the kubeconfig alone', async () => {
		const {options, kubeconfig} = await createContexts();
		const before = await readFile(kubeconfig, 'utf8');
		const ui = openInTest(await createRealSession(options), {options});
		await ui.see('default/preprod-app');
		ui.type(':ctx\rbroken\r');
		await ui.see(notice('broken'), 'default/preprod-app');
		ui.type(':ctx\rprod\r');
		await ui.see(' prod › all namespaces', 'default/prod-app');
		expect(await ui.frame()).not.toContain('preprod');
		expect(await readFile(kubeconfig, 'utf8')).toBe(before);
	});

	it('points Helm at the new context, keeps --read-only and drops --client-dead', async () => {
		const {options, url, kubeconfig} = await createContexts();
		const environment = {...options.environment, HELM_KUBECONTEXT: 'preprod', HELM_NAMESPACE: 'shop'};
		expect(
			await openContext({...options, environment, readOnly: true, clientDead: 'killed'}, 'prod'),
		).toMatchObject({
			value: {
				readOnly: true,
				clientDead: null,
				location: {
					server: `${url}/prod`,
					namespace: 'default',
					helmFlags: [`--kubeconfig=${kubeconfig}`, '--kube-context=prod'],
				},
			},
		});
	});

	it.each(['HELM_KUBETOKEN', 'HELM_KUBEAPISERVER'])('offers no switch while %s is set', name => {
		expect(listContexts(sessionOptions({environment: {[name]: 'value'}}))).toMatchObject({
			problem: {message: `${name} is set and would apply to every context.`},
		});
	});
});
