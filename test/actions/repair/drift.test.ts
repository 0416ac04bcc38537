import {describe, expect, it} from 'vitest';
import {parseOptionRequest} from '../../../source/actions/arguments.ts';
import {executeAction} from '../../../source/actions/recheck.ts';
import {planAction} from '../../../source/actions/registry.ts';
import {drainSteps} from '../../../source/shared/progress.ts';
import {buildManifestDocument, ownershipAnnotations} from '../plan/release.ts';
import {createActionFixture} from '../rollback/setup.ts';
import {unwrapResult} from '../writes/setup.ts';

const {signal} = new AbortController();
const web = {apiVersion: 'apps/v1', kind: 'Deployment', namespace: 'shop', name: 'web'};
const toSpec = (env: Record<string, string>) => ({
	template: {spec: {containers: [{name: 'web', env: Object.entries(env).map(([name, value]) => ({name, value}))}]}},
});
const stored = toSpec({host: 'db', url: 'http://$(host)', password: 'from-the-chart'});

function setUp() {
	const manifest = buildManifestDocument(web.apiVersion, web.kind, web.name, `spec: ${JSON.stringify(stored)}\n`);
	const metadata = {
		uid: 'u',
		resourceVersion: '7',
		annotations: ownershipAnnotations,
		labels: {'app.kubernetes.io/managed-by': 'Helm'},
	};
	const {session, memory} = createActionFixture([{revision: 1, status: 'deployed', manifest}], {
		live: [{...web, metadata, rest: {spec: toSpec({url: 'http://$(host)', password: 'typed-by-hand'})}}],
		session: {watchFor: 0},
	});
	const plan = async (...objects: string[]) => {
		const request = parseOptionRequest({action: 'repair', fix: 'drift', objects})!;
		const planned = await drainSteps(
			planAction(session, request, {namespace: 'shop', name: 'web', acknowledge: []}, signal),
		);
		return [request, unwrapResult(planned)] as const;
	};

	return {session, memory, plan};
}

describe('repair --fix drift', () => {
	it('restores changed and removed list items in their order, and journals no value', async () => {
		const {session, memory, plan} = setUp();
		unwrapResult(await drainSteps(executeAction(session, ...(await plan('deployment/web')), signal)));
		expect(memory.live.get(web)).toMatchObject({spec: stored});
		expect(JSON.stringify(await session.files.readJournal())).not.toMatch(/typed-by-hand|from-the-chart/v);
	});

	it.each([
		[[], 'name-one'],
		[['deployment/other'], 'nothing-to-repair'],
	])('lists the edited resources when given %j', async (objects, code) => {
		const [, {reasons}] = await setUp().plan(...objects);
		expect(reasons).toMatchObject([
			{code, message: expect.stringContaining('Edited: Deployment.apps/shop/web') as string},
		]);
	});
});
