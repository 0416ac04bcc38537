import {globSync} from 'node:fs';
import path from 'node:path';
import {diagnoseRelease} from '../../../source/actions/diagnose.ts';
import type {Scenario} from '../../../source/offline/scenario.ts';
import type {ReleaseAddress} from '../../../source/release/address.ts';
import {triageRelease} from '../../../source/triage/pipeline.ts';
import type {Triage} from '../../../source/triage/types.ts';
import {demoSession, type DemoSession} from '../../support/ui/demo-session.ts';
import {valueOf} from '../value-of.ts';

export const recordings = globSync('fixtures/{demo,flux,real,scenarios}/*/scenario.json')
	.map(file => path.dirname(file))
	.toSorted();

const toScenarioName = (folder: string) => path.relative('fixtures/scenarios', folder);

export async function loadRecording(folder: string): Promise<{scenario: Scenario; releases: ReleaseAddress[]}> {
	let loaded!: Scenario;
	await demoSession(
		{},
		scenario => {
			loaded = scenario;
			return scenario;
		},
		toScenarioName(folder),
	);
	const addresses = loaded.records
		.filter(({object}) => object.labels['owner'] === 'helm')
		.map(({object}) => `${object.namespace}/${object.labels['name']}`);
	return {
		scenario: loaded,
		releases: Array.from(new Set(addresses), address => {
			const [namespace = '', name = ''] = address.split('/');
			return {namespace, name};
		}),
	};
}

/** Recordings of real containers do not say which Helm made them. */
const openRecording = async (folder: string, scenario: Scenario) =>
	demoSession({}, () => ({...scenario, helmVersion: scenario.helmVersion ?? 'v4.3.1'}), toScenarioName(folder));

export async function diagnose(folder: string, scenario: Scenario, release: ReleaseAddress): Promise<Triage> {
	const {session} = await openRecording(folder, scenario);
	const {triage} = await valueOf(triageRelease(session, {...release, live: true}, new AbortController().signal));
	return triage;
}

export type DiagnosedRecording = {
	readonly folder: string;
	readonly scenario: Scenario;
	readonly backend: DemoSession;
	readonly diagnoses: ReadonlyArray<{readonly release: ReleaseAddress; readonly triage: Triage}>;
};

/** Diagnoses each release as the front ends do, with the plans of its options. */
export async function diagnoseRecording(folder: string): Promise<DiagnosedRecording> {
	const {scenario, releases} = await loadRecording(folder);
	const backend = await openRecording(folder, scenario);
	const diagnoses = [];
	for (const release of releases) {
		const {triage} = await valueOf(
			diagnoseRelease(backend.session, {...release, live: true}, new AbortController().signal),
		);
		diagnoses.push({release, triage});
	}

	return {folder, scenario, backend, diagnoses};
}

/** The cause and the blame of the first finding. A mere candidate is not blamed. */
export function summarize({findings}: Pick<Triage, 'findings'>) {
	const finding = findings.find(({severity}) => severity !== 'info');
	const change = finding?.changes?.find(({confidence}) => confidence !== 'cannot-tell');
	return {
		kinds: {rule: finding?.row, cause: finding?.cause?.code, revision: change?.revision},
		names: {resource: finding?.cause?.resource.name, changed: change?.resource.name, path: change?.path},
	};
}
