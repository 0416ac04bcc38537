/**
 * Reproduces a failed operation and runs only what triage prints. The user's command must then succeed, or triage
 * must have stated the change that only a person can make.
 */
import {writeFile} from 'node:fs/promises';
import path from 'node:path';
import {describe, expect, it} from 'vitest';
import {followTriage} from './harness/follow.ts';
import {createCommandLine} from './harness/in-process.ts';
import {inTrial, isFullRun} from './harness/start-trial.ts';
import type {Trial} from './harness/trial.ts';
import {incidents} from './incidents/all.ts';

type Ending = {
	/** What triage must say, if the user's command cannot succeed as it is. */
	readonly states?: RegExp;
	/** The flags that make that change, after which the command must succeed. */
	readonly with?: readonly string[];
};

const readyPods = ['--set=fate=', '--timeout=60s'];

const endings: Readonly<Record<string, Ending>> = {
	'owned-by-another': {},
	conflict: {},
	'hook-leftover': {},
	'definition-missing': {states: /does not serve a kind: Gadget/v},
	'policy-denied': {states: /green is not for this namespace/v},
	'upgrade-killed': {with: readyPods},
	'owned-by-a-release': {states: /belongs to release other/v},
	'webhook-denied': {states: /denied/v},
	quota: {states: /quota/iv},
};

const quickSample = new Set(['owned-by-another, Helm 3', 'conflict, Helm 4']);

const cases = Object.entries(endings)
	.flatMap(([name, ending]) => {
		const incident = incidents.find(other => other.name === name)!;
		return incident.majors.map(major => ({title: `${name}, Helm ${major}`, incident, major, ending}));
	})
	.filter(({title}) => isFullRun() || quickSample.has(title));

/** Remembers the last Helm command that failed or was killed. */
function watchHelm(trial: Trial) {
	const last = {line: [] as readonly string[], log: ''};
	const watched: Trial = {
		...trial,
		async helm(major, line, options) {
			const result = await trial.helm(major, line, options);
			Object.assign(last, result.exitCode !== 0 && {line, log: result.stderr});
			return result;
		},
		startHelm(major, line, options) {
			Object.assign(last, {line, log: ''});
			return trial.startHelm(major, line, options);
		},
	};
	return {last, watched};
}

describe('following triage after a failed operation', () => {
	it.concurrent.for(cases)('$title', async ({incident: {make, release}, major, ending}) =>
		inTrial(async trial => {
			const {last, watched} = watchHelm(trial);
			await make(watched, major);
			const log = path.join(trial.home, 'helm.log');
			await writeFile(log, last.log);
			const flags = last.log === '' ? ['--client-dead=killed'] : [`--log=${log}`];
			const diagnoses = await followTriage(trial, major, createCommandLine(trial, major, {}, release), [
				release,
				...flags,
			]);
			const advice = diagnoses
				.map(
					({findings, recommended}) =>
						`${findings[0]?.title}\n  ${recommended?.title}: ${recommended?.needs} | ${recommended?.command}`,
				)
				.join('\n');
			const again = await trial.helm(major, [...last.line, ...(ending.with ?? [])], {mayFail: true});
			expect(advice).toMatch(ending.states ?? /./v);
			const canSucceed = ending.states === undefined || ending.with !== undefined;
			expect(again.exitCode === 0, `${advice}\n${again.stderr}`).toBe(canSucceed);
		})(),
	);
});
