/**
 * Reproduces every failed operation and runs only what triage prints. The user's command must then succeed, either as
 * it is or after a change that triage has stated and that only a person can make.
 */
import {writeFile} from 'node:fs/promises';
import path from 'node:path';
import {describe, expect, it} from 'vitest';

import {followTriage, runPrinted, type PrintedTriage} from './harness/follow.ts';
import {createCommandLine} from './harness/in-process.ts';
import {inTrial, isFullRun, isOwnCluster} from './harness/start-trial.ts';
import {chart, type Major, type Trial} from './harness/trial.ts';
import {incidents} from './incidents/all.ts';
import {endings, withoutFailedOperation, type Scene} from './incidents/endings.ts';

const quickSample = new Set(['owned-by-another, Helm 3', 'conflict, Helm 4']);

const cases = incidents
	.filter(({name}) => !withoutFailedOperation.has(name))
	.flatMap(incident => incident.majors.map(major => ({title: `${incident.name}, Helm ${major}`, incident, major})))
	.filter(({title}) => isFullRun() || quickSample.has(title));

/** Runs an incident and returns the last Helm command that failed or was killed, or else the next upgrade's failure. */
async function reproduce(trial: Trial, major: Major, {make, release}: (typeof incidents)[number]) {
	const last = {line: [] as readonly string[], log: ''};
	const watched: Trial = {
		...trial,
		async helm(version, line, options) {
			const result = await trial.helm(version, line, options);
			Object.assign(last, result.exitCode !== 0 && {line, log: result.stderr});
			return result;
		},
		startHelm(version, line, options) {
			Object.assign(last, {line, log: ''});
			return trial.startHelm(version, line, options);
		},
	};
	await make(watched, major);
	if (last.line.length === 0) {
		await watched.helm(major, ['upgrade', release, chart('web')], {mayFail: true});
	}

	expect(last.line, 'No Helm command failed. List the incident in withoutFailedOperation.').not.toEqual([]);
	return last;
}

/** What the user reads, apart from the evidence. */
const formatAdvice = ({findings, recommended}: PrintedTriage): string =>
	[
		`Recommended: ${recommended?.title}, needs ${recommended?.needs}`,
		...findings.flatMap(({title, impact, options, avoid}) => [
			title,
			impact.summary,
			...options.map(option => `Option: ${option.title}, needs ${option.needs}\n${option.effect}`),
			...avoid,
		]),
	].join('\n');

describe('following triage after a failed operation', () => {
	it('names only incidents that exist', () => {
		expect(incidents.map(({name}) => name)).toEqual(
			expect.arrayContaining([...Object.keys(endings), ...withoutFailedOperation]),
		);
	});

	it.concurrent.for(cases)('$title', async ({incident, major}, {skip}) => {
		skip(incident.ownCluster && !isOwnCluster(), 'requires the built-in test cluster');
		await inTrial(async trial => {
			const {release} = incident;
			const ending = endings[incident.name];
			const {line, log} = await reproduce(trial, major, incident);
			const file = path.join(trial.home, 'helm.log');
			await writeFile(file, log);
			const cli = createCommandLine(trial, major, {}, release);
			const follow = async (...flags: string[]) =>
				followTriage(trial, major, cli, {line: [release, ...flags], prefers: ending?.prefers});
			const diagnoses = [...(await follow(log === '' ? '--client-dead=killed' : `--log=${file}`))];
			if (formatAdvice(diagnoses.at(-1)!).includes('--client-dead REASON if you know')) {
				diagnoses.push(...(await follow('--client-dead=exited', `--log=${file}`)));
			}

			const advice = diagnoses.map(diagnosis => formatAdvice(diagnosis)).join('\n\n');
			const scene: Scene = {
				trial,
				cli,
				line,
				advice,
				async choose(title) {
					const option = diagnoses
						.at(-1)!
						.findings.flatMap(({options}) => options)
						.find(other => title.test(other.title));
					const [, flags = '', postponed] =
						/, or (--acknowledge=[^;]+).*; then run: (.+)$/sv.exec(option?.needs ?? '') ?? [];
					const command = option?.command ?? postponed;
					expect(command, advice).toBeDefined();
					await runPrinted(trial, major, cli, `${command} ${flags}`);
				},
			};
			for (const statement of ending?.states ?? []) {
				expect(advice).toMatch(statement);
			}

			const retry = (await ending?.change(scene)) ?? line;
			const namespace = /--namespace=(\S+)/v.exec(retry.join(' '))?.[1] ?? trial.namespace;
			const again = await trial.helm(major, retry, {mayFail: true, namespace});
			expect(again.exitCode, `${advice}\n${again.stderr}`).toBe(0);
		})();
	});
});
