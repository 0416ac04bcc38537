import {expect, it} from 'vitest';
import {hasLead} from '../../../source/triage/render/view.ts';
import {diagnose, loadRecording} from '../../scenarios/properties/recordings.ts';
import {resource, workload} from '../../support/builders/manifests.ts';
import {observe, serve} from './scene.ts';

it.each([
	['a custom resource', [resource('example.test/v1', 'Queue', 'orders', {})], [], 1],
	[
		'a ready neighbor with a ServiceAccount',
		[],
		serve(workload({name: 'sync', pod: {serviceAccountName: 'sync'}})),
		1,
	],
	['an ordinary neighbor', [], serve(workload({name: 'blog'})), 0],
])('lists the unchecked controllers of a working release with %s', async (_title, own, outside, count) => {
	const triage = await observe({live: [...serve(workload()), ...own], outside});
	expect(triage.findings).toEqual([]);
	expect(triage.evidence.settings.filter(({topic}) => topic === 'controller')).toHaveLength(count);
	expect(hasLead(triage)).toBe(count > 0);
});

it('has the manual deletion of a called server of another release in the timeline', async () => {
	const folder = 'fixtures/real/dependency-port-moved';
	const {scenario} = await loadRecording(folder);
	const objects = scenario.objects.filter(({kind, name}) => !name.startsWith('cache') || kind === 'Service');
	const {evidence} = await diagnose(folder, {...scenario, objects}, {namespace: 'payments', name: 'shop'});
	expect(evidence.timeline.filter(({source}) => source === 'edit')).toMatchObject([
		{release: {name: 'cache'}, changes: [{resource: {kind: 'Deployment', name: 'cache'}, path: ''}]},
	]);
});
