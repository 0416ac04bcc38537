/** An alert names a Service or a pod, and must lead to the same diagnosis as its release. */
import {expect, it} from 'vitest';
import {textAt} from '../../../source/kubernetes/fields.ts';
import type {ApiObject} from '../../../source/shared/json.ts';
import type {Triage} from '../../../source/triage/types.ts';
import {cli} from '../../cli/command-line.ts';
import {loadRecording, openRecording, recordings, summarize} from './recordings.ts';

type Diagnosis = Pick<Triage, 'findings' | 'release'>;

it.each(recordings)('diagnoses the same from a Service or a pod in %s', {timeout: 180_000}, async folder => {
	const {scenario, releases} = await loadRecording(folder);
	const backend = await openRecording(folder, scenario);
	const triage = async (namespace: string, target: string): Promise<Diagnosis> => {
		const {stdout, stderr} = await cli(['triage', target, `--namespace=${namespace}`, '--output=json'], backend);
		expect(stdout, stderr).not.toBe('');
		return JSON.parse(stdout) as Diagnosis;
	};

	for (const {namespace, name} of releases) {
		const objects = scenario.objects.filter(object => object.namespace === namespace);
		const owned = objects.filter(({value}) => {
			const {annotations = {}} = (value as {metadata: {annotations?: Record<string, string>}}).metadata;
			return (
				annotations['meta.helm.sh/release-name'] === name &&
				annotations['meta.helm.sh/release-namespace'] === namespace
			);
		});
		const ownerUids = new Set(owned.map(({value}) => textAt(value as ApiObject, 'metadata.uid')));
		const pod = objects.find(({kind, value}) => {
			const {ownerReferences = []} = (value as {metadata: {ownerReferences?: Array<{uid: string}>}}).metadata;
			return kind === 'Pod' && ownerReferences.some(({uid}) => ownerUids.has(uid));
		});
		const targets = [owned.find(({kind}) => kind === 'Service'), pod].filter(target => target !== undefined);
		if (targets.length > 0) {
			const expected = summarize(await triage(namespace, name));
			for (const target of targets) {
				const address = `${target.kind.toLowerCase()}/${target.name}`;
				expect.soft(summarize(await triage(namespace, address)), `${name} from ${address}`).toEqual(expected);
			}
		}
	}
});
