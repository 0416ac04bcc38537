import {describe, expect, it} from 'vitest';
import {planUninstall} from '../../../source/actions/uninstall/collect.ts';
import {noDependencies} from '../../../source/config/types.ts';
import {drainSteps} from '../../../source/shared/progress.ts';
import {fail} from '../../../source/shared/result.ts';
import {configMaps} from '../plan/release.ts';
import {wording} from '../../support/wording.ts';
import {
	buildFailedUpgrade,
	buildNamedRecord,
	createGroupFixture,
	getGroupPlan,
	getLatestStatus,
	getMemberStates,
	runGroupPlan,
	shopNames,
	shopOrder,
	tryPlanGroup,
	writeRecord,
	type GroupFixture,
} from './setup.ts';

const getError = ({result}: Awaited<ReturnType<typeof runGroupPlan>> | Awaited<ReturnType<typeof tryPlanGroup>>) =>
	result.ok ? null : result.problem;

describe('planGroup', () => {
	it('combines the plans of all releases in dependency order', async () => {
		const fixture = createGroupFixture();
		const plan = await getGroupPlan(fixture);
		expect(plan.members.map(({release, after, from, to, named}) => ({release, after, from, to, named}))).toEqual(
			[
				{release: 'shop/cache', after: [], from: 3, to: 2, named: true},
				{release: 'shop/db', after: [], from: 3, to: 2, named: true},
				{release: 'shop/jobs', after: ['shop/db'], from: 3, to: 2, named: true},
				{release: 'shop/api', after: ['shop/cache', 'shop/db'], from: 3, to: 2, named: true},
				{release: 'shop/web', after: ['shop/api', 'shop/cache', 'shop/db'], from: 3, to: 2, named: true},
			].map(member => ({
				...member,
				after: shopNames.map(name => `shop/${name}`).filter(release => member.after.includes(release)),
			})),
		);
		expect(plan).toMatchObject({
			verdict: 'go',
			confirm: wording(),
			where: wording(),
			context: null,
			unavailable: null,
			resumes: null,
			notes: [],
		});
		expect(plan.members.every(({plan: own}) => own?.verdict === 'go')).toBe(true);
	});

	it('writes no records, journal entries or backups', async () => {
		const fixture = createGroupFixture();
		const before = JSON.stringify(fixture.memory.records.all());
		await getGroupPlan(fixture);
		expect(JSON.stringify(fixture.memory.records.all())).toBe(before);
		expect(fixture.memory.files.journalled).toEqual([]);
		expect(fixture.memory.files.backups.size).toBe(0);
	});

	it('changes the digest only when the releases, targets or order change', async () => {
		const fixture = createGroupFixture();
		const {digest} = await getGroupPlan(fixture);
		await expect(getGroupPlan(fixture)).resolves.toMatchObject({digest});
		const others = await Promise.all([
			getGroupPlan(createGroupFixture({dependencies: noDependencies})),
			getGroupPlan(fixture, {
				releases: shopNames.map(name => ({namespace: 'shop', name, to: name === 'db' ? 1 : null})),
			}),
			getGroupPlan(fixture, {releases: shopNames.slice(1).map(name => ({namespace: 'shop', name, to: null}))}),
		]);
		expect(new Set([digest, ...others.map(other => other.digest)]).size).toBe(4);
	});

	it('blocks the group until a blocker is acknowledged for the affected release', async () => {
		// Rolling back to the latest revision raises a blocker that the user can acknowledge.
		const releases = shopNames.map(name => ({namespace: null, name, to: name === 'api' ? 3 : null}));
		const fixture = createGroupFixture();
		const blockedPlan = await getGroupPlan(fixture, {releases});
		expect(blockedPlan.verdict).toBe('stop');
		const reasons = blockedPlan.members.flatMap(({release, reasons: own}) =>
			own.map(({code, acknowledged}) => [release, code, acknowledged]),
		);
		expect(reasons.length).toBeGreaterThan(0);
		expect(reasons.every(([release]) => release === 'shop/api')).toBe(true);
		const codes = reasons.map(([, code]) => String(code));
		const other = await getGroupPlan(fixture, {
			releases,
			acknowledge: codes.map(code => ({release: 'shop/db', code})),
		});
		expect(other.verdict).toBe('stop');
		const accepted = await getGroupPlan(fixture, {
			releases,
			acknowledge: codes.map(code => ({release: 'shop/api', code})),
		});
		expect(accepted.verdict).toBe('go');
		expect(accepted.digest).toBe(blockedPlan.digest);
	});

	it('blocks the group when a release has no rollback target', async () => {
		const records = shopNames.flatMap(name =>
			name === 'api'
				? [
						buildNamedRecord(name, {
							revision: 1,
							status: 'failed',
							description: 'Release "api" failed: timed out',
						}),
					]
				: buildFailedUpgrade(name),
		);
		const plan = await getGroupPlan(createGroupFixture({records}));
		expect(plan.verdict).toBe('stop');
		expect(plan.members.find(({release}) => release === 'shop/api')).toMatchObject({
			plan: null,
			to: null,
			reasons: [{code: 'target-missing', acknowledge: null}],
		});
	});

	it('rejects duplicate releases, missing releases and acknowledgments outside the group', async () => {
		const fixture = createGroupFixture();
		expect(
			getError(
				await tryPlanGroup(fixture, {
					releases: [
						{namespace: null, name: 'db', to: null},
						{namespace: 'shop', name: 'db', to: 2},
					],
				}),
			),
		).toMatchObject({code: 'usage', message: wording('shop/db')});
		expect(
			getError(
				await tryPlanGroup(fixture, {
					releases: [
						{namespace: null, name: 'db', to: null},
						{namespace: null, name: 'bd', to: null},
					],
				}),
			),
		).toMatchObject({code: 'not-found'});
		expect(
			getError(await tryPlanGroup(fixture, {acknowledge: [{release: 'shop/dbs', code: 'same-manifest'}]})),
		).toMatchObject({code: 'usage', message: wording('--acknowledge', 'shop/dbs')});
	});

	it('includes dependent releases with --with-dependents', async () => {
		const fixture = createGroupFixture({records: ['api', 'db', 'jobs'].flatMap(name => buildFailedUpgrade(name))});
		const releases = [{namespace: null, name: 'db', to: null}];
		await expect(getGroupPlan(fixture, {releases})).resolves.toMatchObject({members: [{release: 'shop/db'}]});
		const plan = await getGroupPlan(fixture, {releases, withDependents: true});
		expect(plan.members.map(({release, named}) => [release, named])).toEqual([
			['shop/db', true],
			['shop/api', false],
			['shop/jobs', false],
		]);
		expect(plan.notes).toEqual(wording('shop/web', 'shop/api', 'shop/cache'));
	});

	it('skips a release that is already rolled back to the target', async () => {
		const records = shopNames.flatMap(name =>
			name === 'db'
				? [
						...buildFailedUpgrade(name),
						buildNamedRecord(name, {
							revision: 4,
							status: 'deployed',
							description: 'Rollback to 2',
							manifest: configMaps('db'),
						}),
					]
				: buildFailedUpgrade(name),
		);
		const fixture = createGroupFixture({records});
		const plan = await getGroupPlan(fixture, {releases: shopNames.map(name => ({namespace: null, name, to: 2}))});
		expect(plan.members.find(({release}) => release === 'shop/db')).toMatchObject({
			skip: wording('revision 4', 'revision 2'),
			plan: null,
			reasons: [],
		});
		expect(plan.confirm).toMatchInlineSnapshot(`"4 releases in shop"`);
	});

	it('requires typing the context name when a namespace is protected', async () => {
		await expect(getGroupPlan(createGroupFixture())).resolves.toMatchObject({context: null});
		const fixture = createGroupFixture();
		const {config} = fixture.session;
		const guarded = {
			...fixture,
			session: {
				...fixture.session,
				config: {
					...config,
					protection: {
						...config.protection,
						also: {contexts: [], namespaces: [{text: 'shop', matches: (name: string) => name === 'shop'}]},
					},
				},
			},
		};
		await expect(getGroupPlan(guarded)).resolves.toMatchObject({context: 'kind'});
	});

	it('marks the plan unavailable in a read-only session', async () => {
		await expect(getGroupPlan(createGroupFixture({session: {readOnly: true}}))).resolves.toMatchObject({
			unavailable: {code: 'read-only'},
		});
	});
});

describe('executeGroup', () => {
	it('rolls back releases in order, each with its own backup and journal entries', async () => {
		const order: string[] = [];
		const fixture = createGroupFixture({
			before(name) {
				order.push(`shop/${name}`);
			},
		});
		const plan = await getGroupPlan(fixture);
		const run = await runGroupPlan(fixture, plan);
		expect(run.result.ok).toBe(true);
		expect(order).toEqual(plan.members.map(({release}) => release));
		expect(order.toSorted()).toEqual(shopOrder.toSorted());
		expect(getMemberStates(run)).toEqual(Object.fromEntries(shopOrder.map(release => [release, 'done'])));
		expect(fixture.memory.files.backups.size).toBe(5);
		const lines = fixture.memory.files.journalled;
		expect(
			lines
				.filter(({action}) => action === 'group-rollback')
				.map(({release, digest, result, reason}) => [release, digest, result, reason]),
		).toEqual([
			...plan.members.map(({release}, index) => [
				release,
				plan.digest,
				'started',
				`from 3 to 2; ${index + 1} of 5`,
			]),
			...plan.members.map(({release}) => [release, plan.digest, 'succeeded', null]),
		]);
		expect(
			lines
				.filter(({action, step, result}) => action === 'rollback' && step === null && result === 'succeeded')
				.map(({release}) => release),
		).toEqual(order);
		for (const name of shopNames) {
			expect(getLatestStatus(fixture, name)).toBe('4 deployed');
		}
	});

	it('skips the dependents of a failed release and continues with the others', async () => {
		const broken = new Set(['db']);
		const fixture = createGroupFixture({broken});
		const run = await runGroupPlan(fixture, await getGroupPlan(fixture));
		expect(getMemberStates(run)).toEqual({
			'shop/cache': 'done',
			'shop/db': 'failed',
			'shop/jobs': 'blocked',
			'shop/api': 'blocked',
			'shop/web': 'blocked',
		});
		const problem = getError(run)!;
		expect(problem.code).toBe('action-failed');
		expect(problem.message).toEqual(wording('revision 2', 'shop/db', 'shop/jobs'));
		expect(problem.hint).toContain('`helm-triage triage shop/db`');
		expect(getLatestStatus(fixture, 'jobs')).toBe('3 failed');
		expect(
			fixture.memory.files.journalled.findLast(
				({release, action}) => release === 'shop/web' && action === 'group-rollback',
			),
		).toMatchObject({result: 'blocked', reason: wording('shop/api')});
	});

	it('resumes with the remaining releases after a failure', async () => {
		const broken = new Set(['api']);
		const fixture = createGroupFixture({broken});
		await runGroupPlan(fixture, await getGroupPlan(fixture));
		broken.delete('api');
		const plan = await getGroupPlan(fixture);
		expect(plan.members.map(({release, to, skip}) => [release, to, skip])).toEqual(
			[
				['shop/cache', 2, wording('revision 4', 'revision 2')],
				['shop/db', 2, wording('revision 4', 'revision 2')],
				['shop/jobs', 2, wording('revision 4', 'revision 2')],
				['shop/api', 2, null],
				['shop/web', 2, null],
			].toSorted(
				([one], [other]) =>
					plan.members.findIndex(({release}) => release === one) -
					plan.members.findIndex(({release}) => release === other),
			),
		);
		expect(plan.confirm).toMatchInlineSnapshot(`"2 releases in shop"`);
		expect(plan.resumes).not.toBeNull();
		const run = await runGroupPlan(fixture, plan);
		expect(run.result.ok).toBe(true);
		expect(getLatestStatus(fixture, 'api')).toBe('5 deployed');
		expect(getLatestStatus(fixture, 'web')).toBe('4 deployed');
		expect(getLatestStatus(fixture, 'db')).toBe('4 deployed');
		const after = await getGroupPlan(fixture);
		expect(after.members.every(({skip}) => skip !== null)).toBe(true);
		expect(after.notes).toEqual(wording());
		// A write by another client makes the next plan start afresh instead of resuming.
		writeRecord(
			fixture,
			buildNamedRecord('web', {revision: 5, status: 'deployed', manifest: configMaps('web', 'web-more')}),
		);
		const {resumes, members} = await getGroupPlan(fixture);
		expect(resumes).toBeNull();
		expect(members.find(({release}) => release === 'shop/web')).toMatchObject({skip: null, from: 5, to: 4});
	});

	it('finishes the current release when interrupted and resumes later', async () => {
		const controller = new AbortController();
		let signals = 0;
		const fixture = createGroupFixture({
			before(name) {
				if (name !== 'db') {
					return;
				}

				controller.abort();
				signals++;
			},
		});
		const plan = await getGroupPlan(fixture);
		const run = await runGroupPlan(fixture, plan, controller.signal);
		expect(signals).toBe(1);
		expect(getError(run)).toMatchObject({code: 'interrupted'});
		const states = getMemberStates(run);
		expect(states['shop/db']).toBe('done');
		expect(getLatestStatus(fixture, 'db')).toBe('4 deployed');
		const remaining = plan.members
			.map(({release}) => release)
			.slice(plan.members.findIndex(({release}) => release === 'shop/db') + 1);
		expect(remaining.map(release => states[release])).toEqual(remaining.map(() => 'not-run'));
		const again = await getGroupPlan(fixture);
		expect(again.members.filter(({skip}) => skip === null).map(({release}) => release)).toEqual(remaining);
		await expect(runGroupPlan(fixture, again)).resolves.toMatchObject({result: {ok: true}});
		for (const name of shopNames) {
			expect(getLatestStatus(fixture, name)).toBe('4 deployed');
		}
	});

	it('runs nothing when any release changed since planning', async () => {
		const fixture = createGroupFixture();
		const plan = await getGroupPlan(fixture);
		fixture.memory.records.remove(buildFailedUpgrade('web')[0]!.object);
		const run = await runGroupPlan(fixture, plan);
		expect(getError(run)).toMatchObject({code: 'moved', message: wording('shop/web')});
		expect(run.partials).toEqual([]);
		expect(fixture.memory.files.journalled).toEqual([]);
	});

	it('skips a release that changes during the run, along with its dependents', async () => {
		const fixture = createGroupFixture({
			before(name, {memory}) {
				if (name === 'db') {
					memory.records.remove(buildFailedUpgrade('api')[0]!.object);
				}
			},
		});
		const run = await runGroupPlan(fixture, await getGroupPlan(fixture));
		expect(getError(run)?.code).toBe('moved');
		expect(getMemberStates(run)).toEqual({
			'shop/cache': 'done',
			'shop/db': 'done',
			'shop/jobs': 'done',
			'shop/api': 'moved',
			'shop/web': 'blocked',
		});
		expect(getLatestStatus(fixture, 'api')).toBe('3 failed');
	});

	it('replans a release that another client upgraded between runs', async () => {
		const broken = new Set(['api']);
		const fixture = createGroupFixture({broken});
		await runGroupPlan(fixture, await getGroupPlan(fixture));
		broken.delete('api');
		writeRecord(
			fixture,
			buildNamedRecord('web', {revision: 4, status: 'deployed', manifest: configMaps('web', 'web-more')}),
		);
		const {members} = await getGroupPlan(fixture);
		expect(members.find(({release}) => release === 'shop/web')).toMatchObject({from: 4, to: 2, skip: null});
	});

	it('rejects a blocked plan or a read-only session', async () => {
		const fixture = createGroupFixture();
		const blockedPlan = await getGroupPlan(fixture, {
			releases: shopNames.map(name => ({namespace: null, name, to: name === 'api' ? 3 : null})),
		});
		expect(getError(await runGroupPlan(fixture, blockedPlan))?.code).toBe('plan-stopped');
		const readOnlyFixture = createGroupFixture({session: {readOnly: true}});
		expect(getError(await runGroupPlan(readOnlyFixture, await getGroupPlan(readOnlyFixture)))?.code).toBe(
			'read-only',
		);
		expect(fixture.memory.files.journalled).toEqual([]);
	});
});

describe('group uninstall', () => {
	const uninstall = {request: {kind: 'uninstall', keepHistory: false, bringBack: false, flags: {}}} as const;

	it('uninstalls dependents first and deletes all release records', async () => {
		const order: string[] = [];
		const fixture = createGroupFixture({
			before(name) {
				order.push(name);
			},
		});
		const plan = await getGroupPlan(fixture, uninstall);
		expect(plan).toMatchObject({verdict: 'go', confirm: wording()});
		const run = await runGroupPlan(fixture, plan);
		expect(getError(run)).toBeNull();
		expect(order).toEqual(plan.members.map(({reference: {name}}) => name));
		expect(order.indexOf('web')).toBeLessThan(order.indexOf('api'));
		expect(order.indexOf('api')).toBeLessThan(order.indexOf('cache'));
		expect(order.indexOf('jobs')).toBeLessThan(order.indexOf('db'));
		expect(fixture.memory.records.all()).toEqual([]);
		expect(fixture.memory.files.backups.size).toBe(5);
	});

	it('resumes an interrupted run whose dependents are already uninstalled', async () => {
		const controller = new AbortController();
		const fixture = createGroupFixture({
			before(name) {
				if (name === 'api') {
					controller.abort();
				}
			},
		});
		const input = {
			...uninstall,
			releases: ['db', 'cache'].map(name => ({namespace: null, name, to: null})),
			withDependents: true,
		};
		const first = await getGroupPlan(fixture, input);
		expect(getError(await runGroupPlan(fixture, first, controller.signal))?.code).toBe('interrupted');
		const second = await getGroupPlan(fixture, input);
		expect(second.resumes).not.toBeNull();
		expect(second.members.map(({release}) => release).toSorted()).toEqual(shopOrder.toSorted());
		const remaining = second.members.filter(({skip}) => skip === null).map(({release}) => release);
		expect(remaining).not.toContain('shop/web');
		expect(remaining).not.toContain('shop/api');
		await expect(runGroupPlan(fixture, second)).resolves.toMatchObject({result: {ok: true}});
		expect(fixture.memory.records.all()).toEqual([]);
	});

	it('blocks a release with dependents unless they are included or acknowledged', async () => {
		const fixture = createGroupFixture();
		const input = {...uninstall, releases: [{namespace: null, name: 'db', to: null}]};
		await expect(getGroupPlan(fixture, input)).resolves.toMatchObject({
			verdict: 'stop',
			members: [{reasons: [{code: 'still-needed', message: wording('shop/api', 'shop/jobs', 'shop/web')}]}],
		});
		await expect(
			getGroupPlan(fixture, {...input, acknowledge: [{release: 'shop/db', code: 'still-needed'}]}),
		).resolves.toMatchObject({verdict: 'go'});
		await expect(getGroupPlan(fixture, {...input, withDependents: true})).resolves.toMatchObject({
			verdict: 'go',
			confirm: wording(),
		});
		await expect(
			getGroupPlan(createGroupFixture({records: buildFailedUpgrade('db')}), input),
		).resolves.toMatchObject({verdict: 'go'});
	});
});

describe('uninstalling a single release', () => {
	it('requires acknowledgment when other releases depend on it', async () => {
		const {session} = createGroupFixture();
		const {signal} = new AbortController();
		const alone = {namespace: null, name: 'db', keepHistory: false, flags: {}};
		await expect(drainSteps(planUninstall(session, {...alone, acknowledge: []}, signal))).resolves.toMatchObject({
			value: {
				verdict: 'stop',
				reasons: [{code: 'still-needed', message: wording('shop/api', 'shop/jobs', 'shop/web')}],
			},
		});
		await expect(
			drainSteps(planUninstall(session, {...alone, acknowledge: ['still-needed']}, signal)),
		).resolves.toMatchObject({value: {verdict: 'go'}});
		await expect(
			drainSteps(planUninstall(session, {...alone, name: 'web', acknowledge: []}, signal)),
		).resolves.toMatchObject({value: {reasons: []}});
	});
});

describe('group-wide failures', () => {
	it('starts no further releases once the cluster is unreachable', async () => {
		let isUnreachable = false;
		const fixture = createGroupFixture({
			dependencies: noDependencies,
			before() {
				isUnreachable = true;
			},
		});
		const {cluster} = fixture.memory;
		const unreachable: GroupFixture = {
			...fixture,
			session: {
				...fixture.session,
				cluster: {
					...cluster,
					identity: async signal =>
						isUnreachable ? fail('unreachable', 'The cluster does not answer.') : cluster.identity(signal),
				},
			},
		};
		const run = await runGroupPlan(unreachable, await getGroupPlan(unreachable));
		expect(getError(run)?.code).toBe('unreachable');
		expect(Object.values(getMemberStates(run))).toEqual(['done', 'not-run', 'not-run', 'not-run', 'not-run']);
		expect(getError(run)?.message).toEqual(wording('shop/api'));
		isUnreachable = false;
		const again = await getGroupPlan(fixture);
		expect(again.confirm).toMatchInlineSnapshot(`"4 releases in shop"`);
	});

	it('runs nothing when the journal cannot be written', async () => {
		const fixture = createGroupFixture();
		const {files} = fixture.session;
		const fullDisk: GroupFixture = {
			...fixture,
			session: {
				...fixture.session,
				files: {...files, journal: async () => fail('state-unwritable', 'The disk is full.')},
			},
		};
		const run = await runGroupPlan(fullDisk, await getGroupPlan(fullDisk));
		expect(getError(run)?.code).toBe('state-unwritable');
		expect(getLatestStatus(fixture, 'db')).toBe('3 failed');
	});

	it('warns that earlier runs are unknown when the journal cannot be read', async () => {
		const fixture = createGroupFixture();
		const {files} = fixture.session;
		const unreadableJournal: GroupFixture = {
			...fixture,
			session: {
				...fixture.session,
				files: {...files, readJournal: async () => fail('input-unreadable', 'The journal cannot be read.')},
			},
		};
		await expect(getGroupPlan(unreadableJournal)).resolves.toMatchObject({resumes: null, notes: [wording()]});
	});
});
