import {expect, it} from 'vitest';
import {claimSpec, resource, service, workload} from '../support/builders/manifests.ts';
import {wording} from '../support/wording.ts';
import {diagnose, run} from './causes/situation.ts';

const [oldChart, newChart] = [{chartVersion: '1.0.0'}, {chartVersion: '2.0.0'}];
const revisions = [oldChart, newChart];

const settings = (data: object) => resource('v1', 'ConfigMap', 'settings', {data});

const database = (tag: string) =>
	workload({
		kind: 'StatefulSet',
		tag,
		container: {volumeMounts: [{name: 'data', mountPath: '/data'}]},
		spec: {volumeClaimTemplates: [{metadata: {name: 'data'}, spec: claimSpec}]},
	});

it.each([
	['16.4', '17.5', 'StatefulSet'],
	['17.5', '16.4', 'StatefulSet'],
	['16.4', '16.5', 'ConfigMap'],
])('with version %s → %s on a claim, ranks the %s first', async (from, to, kind) => {
	const {lastUpgrade} = await diagnose({
		revisions,
		before: [database(from), settings({MODE: 'fast'})],
		live: [
			...run(database(to), {metadata: {ownerReferences: [{kind: 'StatefulSet', name: 'web', controller: true}]}}),
			settings({MODE: 'safe'}),
		],
	});
	expect(lastUpgrade?.changes[0]?.resource.kind).toBe(kind);
	expect(lastUpgrade?.rollback?.risk).toBe(kind === 'StatefulSet' ? 'high' : 'medium');
});

it('lists a renamed resource, key or variable once, with its replacement', async () => {
	const web = (name: string) => workload({container: {env: [{name, value: 'eu-west'}]}});
	const {lastUpgrade} = await diagnose({
		revisions,
		before: [service(), settings({LOGIN_CACHE: 'ispn'}), web('LOGIN_REGION')],
		live: [service({}, 'shop-web'), settings({LG_CACHE: 'ispn'}), ...run(web('LG_REGION'))],
	});
	expect(lastUpgrade?.changes.map(({description}) => description)).toEqual([
		wording('Service/shop-web'),
		wording('LG_CACHE'),
		wording('LG_REGION'),
	]);
});

it.each([
	['a major version of the chart', newChart, false],
	['a small edit of the chart', {chartVersion: '1.0.1'}, true],
	['a value supplied to the new chart', {...newChart, config: {queue: 'ordrs'}}, true],
])('judges whether a change by %s can be a typo', async (_, latest, isTypo) => {
	const {lastUpgrade} = await diagnose({
		revisions: [oldChart, latest],
		before: [workload(), settings({QUEUE: 'orders'})],
		live: [...run(workload()), settings({QUEUE: 'ordrs'})],
	});
	expect(lastUpgrade?.changes[0]?.reason.includes('ordrs')).toBe(isTypo);
});

it.each([
	['info', settings({a: 'b'}), newChart],
	['warning', settings({a: 'b'}), oldChart],
	['warning', service(), newChart],
])('rates a deletion as %s (%#)', async (severity, deleted, latest) => {
	const {findings} = await diagnose({
		revisions: [oldChart, latest],
		before: [workload(), deleted],
		live: run(workload()),
	});
	expect(findings.find(({row}) => row === 'objects-deleted-by-upgrade')?.severity).toBe(severity);
});

it.each([
	['ops', false],
	['dev', true],
])('counts a value as lost unless it moved to a new key (%s)', async (name, isLost) => {
	const template = '{{ .Values.ownerName }} {{ .Values.owner.name }}';
	const {findings} = await diagnose({
		revisions: [
			{...oldChart, template, config: {ownerName: 'ops'}},
			{...newChart, template, config: {owner: {name}}},
		],
		live: run(workload()),
	});
	expect(findings.some(({row}) => row === 'values-lost')).toBe(isLost);
});
