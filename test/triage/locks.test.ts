/** How client activity and live resources affect the diagnosis of a pending release. */
import {describe, expect, it} from 'vitest';
import type {ObjectDrift} from '../../source/drift/types.ts';
import {splitManifest} from '../../source/manifest/split.ts';
import type {JsonValue} from '../../source/shared/json.ts';
import {toKnown} from '../../source/shared/result.ts';
import {detectAbandonedOperation} from '../../source/triage/detect/locks/abandoned.ts';
import {triage} from '../../source/triage/evaluate.ts';
import type {RunnerPod} from '../../source/triage/facts/locks/types.ts';
import {formatNeeds} from '../../source/triage/prerequisites.ts';
import type {Facts, Finding, LiveHook} from '../../source/triage/types.ts';
import {buildFacts} from '../support/builders/facts.ts';
import {buildLive, buildLiveFacts, buildObject, forbidden} from '../support/builders/live.ts';
import {at, buildHistory, start, type RecordInput} from '../support/builders/record.ts';
import {wording} from '../support/wording.ts';

const pending: RecordInput = {revision: 2, status: 'pending-upgrade'};
const upgrade: readonly RecordInput[] = [{revision: 1}, pending];
const rollback: readonly RecordInput[] = [
	{revision: 1, status: 'superseded'},
	{revision: 2},
	{revision: 3, status: 'pending-rollback', description: 'Rollback to 1'},
];
const createManifest = (kind: string, name: string, apiVersion = 'v1'): string =>
	`---\napiVersion: ${apiVersion}\nkind: ${kind}\nmetadata:\n  name: ${name}\n`;

const getFirstFinding = (inputs: readonly RecordInput[], overrides: Parameters<typeof buildFacts>[1] = {}): Finding =>
	triage(buildFacts(buildHistory(...inputs), overrides)).findings[0]!;

const formatEvidence = ({evidence}: Finding): string =>
	evidence.map(({what, where}) => `${what} (${where})`).join('\n');
const getOptionIds = ({options}: Finding): readonly string[] => options.map(({id}) => id);

const runner = (overrides: Partial<RunnerPod>): Facts['runners'] =>
	toKnown({
		searched: ['shop', 'ci'],
		readErrors: [],
		found: [
			{
				label: 'a GitLab runner',
				namespace: 'ci',
				pod: 'job-1',
				tie: 'release',
				state: 'ended',
				started: start - 5000,
				ended: start + 30_000,
				...overrides,
			},
		],
	});

const withRemovedApi = (revisions: readonly number[]): Facts['apis'] =>
	toKnown({
		gone: [
			{apiVersion: 'example.test/v1beta1', kind: 'Widget', revisions, objects: [], successor: null, live: null},
		],
		unavailableGroups: [],
	});

const createHook = (event: string, startedAt?: string) => ({
	name: 'migrate',
	events: [event],
	...(startedAt !== undefined && {phase: 'Running', startedAt}),
});

const liveHook = (event: string, outcome: LiveHook['outcome']): LiveHook => ({
	kind: 'Job',
	name: 'migrate',
	events: [event],
	outcome,
	created: outcome === 'absent' ? null : start + 5000,
});

describe('Helm client detection', () => {
	it('reports an operation in progress when a watched resource changes', () => {
		const samples = toKnown({
			seconds: 20,
			objects: 3,
			changes: [
				{what: 'ConfigMap/shop/web', change: 'written', manager: 'helm', at: start + 3_595_000, byHelm: true},
			],
		} as const);
		const finding = getFirstFinding(upgrade, {samples});
		expect(finding).toMatchObject({
			row: 'operation-in-progress',
			severity: 'info',
			confidence: 'certain',
			recommended: null,
			title: wording('revision 2'),
		});
		expect(formatEvidence(finding)).toContain('helm updated ConfigMap/shop/web, 5 s ago (lock watch)');
		expect(getOptionIds(finding)).toEqual(['wait']);
	});

	it('does not treat inactivity as proof of a stale lock', () => {
		const finding = getFirstFinding(upgrade, {samples: toKnown({seconds: 20, objects: 3, changes: []})});
		expect(finding).toMatchObject({row: 'stale-upgrade-lock', confidence: 'likely', recommended: 'rollback'});
		expect(formatEvidence(finding)).toEqual(wording());
	});

	it('reports a recent lock as stale when its client pod has terminated', () => {
		const finding = getFirstFinding(upgrade, {now: 120, runners: runner({})});
		expect(finding).toMatchObject({row: 'stale-upgrade-lock', confidence: 'certain', recommended: 'rollback'});
		expect(formatEvidence(finding)).toEqual(wording('ci/job-1', 'GitLab'));
	});

	it('reports an old lock as active while its client pod is running', () => {
		expect(getFirstFinding(upgrade, {runners: runner({state: 'running', ended: null})})).toMatchObject({
			row: 'operation-in-progress',
			recommended: null,
			title: wording('revision 2'),
		});
	});

	it('reports a stale lock when the controller has restarted since writing it', () => {
		const restarted = runner({
			label: "Flux's helm-controller",
			tie: 'writer',
			state: 'running',
			started: start + 60_000,
			ended: null,
		});
		const finding = getFirstFinding(
			[
				{revision: 1, manager: 'helm-controller'},
				{...pending, manager: 'helm-controller'},
			],
			{now: 120, runners: restarted},
		);
		expect(finding).toMatchObject({row: 'stale-upgrade-lock', confidence: 'certain'});
		expect(formatEvidence(finding)).toEqual(wording());
	});

	it('does not treat a terminated runner as proof when only its timing matches', () => {
		const finding = getFirstFinding(upgrade, {runners: runner({tie: 'time'})});
		expect(finding).toMatchObject({row: 'stale-upgrade-lock', confidence: 'likely'});
		expect(formatEvidence(finding)).toEqual(wording());
		expect(getFirstFinding(upgrade, {now: 120, runners: runner({tie: 'time'})})).toMatchObject({
			row: 'operation-in-progress',
			recommended: null,
		});
	});

	it('reports the missing permission to list pods', () => {
		const {unknown} = triage(
			buildFacts(buildHistory(...upgrade), {runners: {known: false, why: 'forbidden', verb: 'list pods'}}),
		);
		expect(unknown).toContainEqual({what: wording(), verb: 'list pods'});
		const {unknown: partialReadErrors} = triage(
			buildFacts(buildHistory(...upgrade), {
				runners: toKnown({
					found: [],
					searched: ['shop'],
					readErrors: [{what: 'possible Helm client pods in 3 namespaces', verb: 'list pods'}],
				}),
			}),
		);
		expect(partialReadErrors).toContainEqual({what: wording('3 namespaces'), verb: 'list pods'});
		expect(
			triage(buildFacts(buildHistory({revision: 1})))
				.unknown.map(({what}) => what)
				.join(' '),
		).not.toContain('client');
	});
});

describe('rollback of an interrupted upgrade', () => {
	it.each([
		[
			'a pre-upgrade hook that started',
			[{revision: 1}, {...pending, hooks: [createHook('pre-upgrade', at(5))]}],
			{},
			wording('revision 2', 'Job/migrate'),
		],
		[
			'a post-upgrade hook that started',
			[{revision: 1}, {...pending, hooks: [createHook('post-upgrade', at(5))]}],
			{},
			wording('revision 2', 'Job/migrate'),
		],
		[
			'a PVC that only the pending revision has',
			[{revision: 1}, {...pending, manifest: createManifest('PersistentVolumeClaim', 'data')}],
			{},
			wording('PersistentVolumeClaim/data'),
		],
		[
			'a removed API in the pending revision',
			upgrade,
			{apis: withRemovedApi([2])},
			wording('revision 2', 'example.test/v1beta1', 'Widget'),
		],
		['an unread record body', [{revision: 1}, {...pending}], {readErrors: true}, wording()],
	] as const)(
		'recommends marking the revision failed instead, given %s',
		(
			_,
			inputs,
			{readErrors: unread = false, ...overrides}: {readonly readErrors?: boolean; readonly apis?: Facts['apis']},
			warning,
		) => {
			const history = buildHistory(...inputs);
			const [newest, ...older] = history.revisions;
			const facts = buildFacts(
				unread
					? {...history, revisions: [{...newest!, record: {...newest!.record, decoded: null}}, ...older]}
					: history,
				overrides,
			);
			const finding = triage(facts).findings.find(({row}) => row === 'stale-upgrade-lock')!;
			expect(finding.recommended).toBe('mark-failed');
			expect(finding.options[0]?.id).toBe('mark-failed');
			expect(finding.options.find(({id}) => id === 'rollback')).toMatchObject({risk: 'high', effect: warning});
		},
	);

	it('recommends a rollback when the new PVC has the keep policy or was never created', () => {
		const kept = `${createManifest('PersistentVolumeClaim', 'data').trimEnd()}\n  annotations:\n    helm.sh/resource-policy: keep\n`;
		expect(getFirstFinding([{revision: 1}, {...pending, manifest: kept}])).toMatchObject({recommended: 'rollback'});
		const missing: ObjectDrift = {
			...buildObject('missing', 0),
			address: 'PersistentVolumeClaim/shop/data',
			kind: 'PersistentVolumeClaim',
			name: 'data',
		};
		expect(
			getFirstFinding(
				[{revision: 1}, {...pending, manifest: createManifest('PersistentVolumeClaim', 'data')}],
				buildLiveFacts(2, [missing]),
			),
		).toMatchObject({recommended: 'rollback'});
	});

	it('skips targets that use a removed API and explains why', () => {
		const found = triage(
			buildFacts(
				buildHistory(
					{revision: 1, status: 'superseded'},
					{revision: 2},
					{revision: 3, status: 'pending-upgrade'},
				),
				{apis: withRemovedApi([2])},
			),
		);
		expect(found.target).toMatchObject({
			revision: 1,
			passedOver: [{revision: 2, why: wording('example.test/v1beta1', 'Widget')}],
		});
	});
});

describe('marking a pending revision deployed', () => {
	const post = [{revision: 1}, {...pending, hooks: [createHook('post-upgrade')]}];

	it.each([
		['a post hook that never ran', post, buildLive({2: ['equal']}, [liveHook('post-upgrade', 'absent')])],
		['a running post hook', post, buildLive({2: ['equal']}, [liveHook('post-upgrade', 'running')])],
		['a drifted resource', upgrade, buildLive({2: ['equal', 'differs']})],
		['an unready resource', upgrade, buildLive({2: ['equal', 'equal progressing']})],
		['a removed API', upgrade, {...buildLive({2: ['equal']}), apis: withRemovedApi([2])}],
	] as const)('omits the option given %s', (_, inputs, live) => {
		const finding = triage(buildFacts(buildHistory(...inputs), live)).findings.find(
			({row}) => row === 'stale-upgrade-lock',
		)!;
		expect(getOptionIds(finding)).not.toContain('complete');
	});

	it('asks for proof when live resources could not be checked', () => {
		expect(formatNeeds(getFirstFinding(upgrade).options.find(({id}) => id === 'complete')?.needs)).toEqual(
			wording(),
		);
		expect(
			formatNeeds(getFirstFinding(upgrade, forbidden).options.find(({id}) => id === 'complete')?.needs),
		).toEqual(wording());
		expect(
			formatNeeds(
				getFirstFinding(upgrade, buildLive({2: ['equal', 'unknown']})).options.find(({id}) => id === 'complete')
					?.needs,
			),
		).toEqual(wording());
	});

	it('recommends it for a rollback that is fully applied and ready', () => {
		expect(getFirstFinding(rollback, buildLive({3: ['equal'], 2: ['differs'], 1: ['equal']}))).toMatchObject({
			row: 'pending-rollback',
			recommended: 'complete',
			title: wording('revision 1'),
		});
	});

	it('offers it for a fully applied first install but recommends marking that failed', () => {
		const finding = getFirstFinding([{revision: 1, status: 'pending-install'}], buildLive({1: ['equal']}));
		expect(finding).toMatchObject({row: 'first-install-stuck', recommended: 'mark-failed'});
		expect(getOptionIds(finding)).toContain('complete');
	});
});

describe('interrupted rollback', () => {
	it.each([
		['recommends retrying the rollback', {}, [], ['rollback', 'medium']],
		[
			'recommends marking it failed when a hook has started',
			{hooks: [createHook('pre-rollback', at(5))]},
			[],
			['mark-failed', 'high'],
		],
		['recommends marking it failed when the target uses a removed API', {}, [1, 3], ['mark-failed', 'high']],
	] as const)('%s', (_, overrides, apis, [recommended, risk]) => {
		const [one, two, three] = rollback;
		const finding = detectAbandonedOperation(
			buildFacts(buildHistory(one!, two!, {...three!, ...overrides}), {apis: withRemovedApi(apis)}),
		)[0]!;
		expect(finding.recommended).toBe(recommended);
		expect(finding.fixes.find(({id}) => id === 'rollback')?.risk).toBe(risk);
	});

	it('ignores hook runs copied from the target revision', () => {
		const ran = [{...createHook('pre-rollback', at(-500)), phase: 'Succeeded', completedAt: at(-400)}];
		expect(
			getFirstFinding([
				{revision: 1, status: 'superseded', hooks: ran},
				{revision: 2},
				{...rollback[2]!, hooks: ran},
			]),
		).toMatchObject({recommended: 'rollback'});
	});
});

describe('interrupted first install', () => {
	const install: RecordInput = {
		revision: 1,
		status: 'pending-install',
		manifest: createManifest('PersistentVolumeClaim', 'data'),
	};
	const createPvc = (state: 'equal' | 'missing' | 'unknown'): ObjectDrift => ({
		...buildObject(state, 0),
		kind: 'PersistentVolumeClaim',
		name: 'data',
	});

	it.each([
		['equal', false],
		['unknown', false],
		['missing', true],
	] as const)('offers an uninstall only if the PVC is missing (PVC %s, offered: %s)', (state, offered) => {
		const finding = getFirstFinding([install], buildLiveFacts(1, [createPvc(state)]));
		expect(getOptionIds(finding).includes('uninstall')).toBe(offered);
		expect(finding.recommended).toBe('mark-failed');
		expect(finding.avoid.some(text => text.includes('PersistentVolumeClaim'))).toBe(!offered);
		expect(finding.avoid).toMatchSnapshot();
	});

	it('warns that an uninstall would delete an existing PVC', () => {
		expect(formatEvidence(getFirstFinding([install], buildLiveFacts(1, [createPvc('equal')])))).toEqual(
			wording('PersistentVolumeClaim/data'),
		);
	});
});

describe('images', () => {
	const deployment = (image: string): Readonly<Record<string, JsonValue>> => ({
		apiVersion: 'apps/v1',
		kind: 'Deployment',
		metadata: {name: 'web-0'},
		spec: {template: {spec: {containers: [{name: 'app', image}]}}},
	});
	const stored = (image: string): ObjectDrift => ({
		...buildObject('equal', 0),
		document: splitManifest(JSON.stringify(deployment(image)))[0]!,
		live: deployment('registry.example.test/app:2'),
	});

	it('compares live images with each revision', () => {
		const live = buildLiveFacts(2, [stored('registry.example.test/app:2')]);
		const other = buildLiveFacts(1, [stored('registry.example.test/app:1')]);
		const drift =
			live.drift.known && other.drift.known
				? toKnown({...live.drift.value, scores: [...live.drift.value.scores, ...other.drift.value.scores]})
				: live.drift;
		const found = triage(buildFacts(buildHistory(...upgrade), {...live, drift}));
		expect(formatEvidence(found.findings[0]!)).toEqual(
			wording(
				'revision 2',
				'revision 1',
				'Deployment/web-0',
				'registry.example.test/app:2',
				'registry.example.test/app:1',
			),
		);
		expect(found.match.map(({revision, status, images}) => [revision, status, images])).toEqual([
			[
				2,
				'pending-upgrade',
				[
					{
						address: 'Deployment.apps/shop/web-0',
						container: 'app',
						stored: 'registry.example.test/app:2',
						live: 'registry.example.test/app:2',
						running: null,
					},
				],
			],
			[
				1,
				'deployed',
				[
					{
						address: 'Deployment.apps/shop/web-0',
						container: 'app',
						stored: 'registry.example.test/app:1',
						live: 'registry.example.test/app:2',
						running: null,
					},
				],
			],
		]);
	});

	it('reports a live image that matches no revision', () => {
		expect(
			formatEvidence(getFirstFinding(upgrade, buildLiveFacts(2, [stored('registry.example.test/app:3')]))),
		).toEqual(wording('revision 2', 'registry.example.test/app:3'));
	});
});
