/** Starts one cluster for the whole test run. Set `HELM_TRIAGE_TEST_KUBECONFIG` to use an external cluster instead. */
import process from 'node:process';
import type {TestProject} from 'vitest/node';
import {buildBundle} from '../../cli/bundle.ts';
import {startCluster} from './start.ts';
import type {Programs} from './tool-list.ts';
import {clientTools, ensureTools} from './tools.ts';

export type ProvidedCluster = {
	readonly programs: Programs;
	readonly kubeconfigs: {readonly admin: string; readonly reader: string | null; readonly nobody: string | null};
	/** Null for an external cluster. */
	readonly auditLog: string | null;
};

declare module 'vitest' {
	// eslint-disable-next-line @typescript-eslint/consistent-type-definitions -- vitest is extended by merging into its interface
	export interface ProvidedContext {
		cluster: ProvidedCluster;
		cli: string;
		isQuickRun: boolean;
	}
}

const setup = async (project: TestProject): Promise<() => Promise<void> | void> => {
	const externalKubeconfig = process.env['HELM_TRIAGE_TEST_KUBECONFIG'] ?? '';
	const programs = await ensureTools(
		line => {
			process.stderr.write(`${line}\n`);
		},
		externalKubeconfig === '' ? undefined : clientTools,
	);
	const bundle = buildBundle();
	project.provide('cli', bundle.cli);
	if (externalKubeconfig !== '') {
		project.provide('cluster', {
			programs,
			kubeconfigs: {admin: externalKubeconfig, reader: null, nobody: null},
			auditLog: null,
		});
		return bundle.remove;
	}

	const cluster = await startCluster(programs);
	project.provide('cluster', {programs, kubeconfigs: cluster.kubeconfigs, auditLog: cluster.auditLog});
	return async () => {
		await cluster.stop();
		bundle.remove();
	};
};

export default setup;
