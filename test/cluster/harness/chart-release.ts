import {mkdir, writeFile} from 'node:fs/promises';
import path from 'node:path';
import {expect} from 'vitest';
import type {Option} from '../../../source/triage/types.ts';
import {runPrinted} from './follow.ts';
import {createCommandLine} from './in-process.ts';
import type {Major, Trial} from './trial.ts';

const settings = '{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: {build: "{{ .Values.build }}"}}';

/** The release `web`, deployed from templates that the test gives and a ConfigMap that counts the deploys. */
export function openChartRelease(trial: Trial, major: Major) {
	const cli = createCommandLine(trial, major);
	let build = 0;
	const get = async (...line: string[]) => {
		const {stdout} = await trial.kubectl(['get', '--ignore-not-found', ...line]);
		return stdout;
	};

	const directory = path.join(trial.home, 'chart');
	return {
		...cli,
		trial,
		get,
		directory,
		async write(name: string, text: string) {
			await mkdir(path.dirname(path.join(directory, name)), {recursive: true});
			await writeFile(path.join(directory, name), text);
		},
		async deploy(templates: readonly string[], ...flags: string[]) {
			await mkdir(path.join(directory, 'templates'), {recursive: true});
			await writeFile(path.join(directory, 'Chart.yaml'), '{apiVersion: v2, name: web, version: 1.0.0}');
			await writeFile(path.join(directory, 'templates/all.yaml'), [settings, ...templates].join('\n---\n'));
			await trial.helm(major, ['upgrade', '--install', 'web', directory, `--set=build=${++build}`, ...flags]);
		},
		/** Runs the recommended command, or that of the option with this title, and returns it. */
		async follow(title?: string) {
			const {recommended, findings} = await cli.json<{
				recommended: Option | null;
				findings: Array<{options: Option[]}>;
			}>('triage', 'web');
			const option =
				title === undefined
					? recommended
					: findings.flatMap(({options}) => options).find(other => other.title === title);
			expect(option?.command, JSON.stringify(findings)).toMatch(/^helm-triage /v);
			await runPrinted(trial, major, cli, option!.command!);
			return option!.command;
		},
	};
}
