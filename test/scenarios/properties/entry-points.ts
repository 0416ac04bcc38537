/** An alert names a Service or a pod, and must lead to the same diagnosis as its release. */
import {expect} from 'vitest';
import {textAt} from '../../../source/kubernetes/fields.ts';
import type {ApiObject} from '../../../source/shared/json.ts';
import type {Triage} from '../../../source/triage/types.ts';
import {cli} from '../../cli/command-line.ts';
import {summarize, type DiagnosedRecording} from './recordings.ts';

type Diagnosis = Pick<Triage, 'findings' | 'release'>;

export async function expectSameDiagnosisFromResources({
	scenario,
	backend,
	diagnoses,
}: DiagnosedRecording): Promise<void> {
	const runTriage = async (namespace: string, target: string): Promise<Diagnosis> => {
		const {stdout, stderr} = await cli(['triage', target, `--namespace=${namespace}`, '--output=json'], backend);
		expect(stdout, stderr).not.toBe('');
		return JSON.parse(stdout) as Diagnosis;
	};

	for (const {release, triage} of diagnoses) {
		const {namespace, name} = release;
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
		for (const target of targets) {
			const address = `${target.kind.toLowerCase()}/${target.name}`;
			expect
				.soft(summarize(await runTriage(namespace, address)), `${name} from ${address}`)
				.toEqual(summarize(triage));
		}
	}
}
