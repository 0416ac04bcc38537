/** Provides the same context as the cluster suite, so that both suites share their test utilities. */
import process from 'node:process';
import type {TestProject} from 'vitest/node';
import {buildBundle} from '../../cli/bundle.ts';
import {clientTools, ensureTools} from '../../cluster/harness/tools.ts';
import {openNode} from './start.ts';

const setup = async (project: TestProject) => {
	const programs = await ensureTools(line => {
		process.stderr.write(`${line}\n`);
	}, clientTools);
	const node = await openNode();
	const bundle = buildBundle();
	project.provide('cli', bundle.cli);
	project.provide('cluster', {
		programs,
		kubeconfigs: {admin: node.kubeconfig, reader: null, nobody: null},
		auditLog: null,
	});
	return async () => {
		await node.stop();
		bundle.remove();
	};
};

export default setup;
