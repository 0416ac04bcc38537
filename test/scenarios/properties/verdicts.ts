/** No command may contradict another about whether a release works. */
import {expect} from 'vitest';
import {assessRecovery, captureSymptoms} from '../../../source/actions/recovery/evaluate.ts';
import {formatStateName, type ReleaseState} from '../../../source/health/release-state.ts';
import type {Verdict} from '../../../source/health/verdict.ts';
import {collectReleaseFacts} from '../../../source/triage/pipeline.ts';
import {triage} from '../../../source/triage/evaluate.ts';
import {concludeWatch} from '../../../source/watch/conclusion.ts';
import {ReleaseFollower} from '../../../source/watch/follow.ts';
import {runCli} from '../../cli/host.ts';
import {createRealSession} from '../../support/builders/session-options.ts';
import {valueOf} from '../value-of.ts';

export type Observed = {readonly observed: Verdict};
export type Row = Observed & {readonly namespace: string; readonly name: string};

export async function runOnRecording<T>(from: string, ...line: string[]): Promise<T & {readonly code: number}> {
	const {code, stdout} = await runCli([...line, `--from=${from}`, '--output=json']);
	return {...(JSON.parse(stdout) as T), code};
}

/** The check after an action that changed nothing. */
async function isRecovered(from: string, {namespace, name}: Row): Promise<boolean> {
	const session = await createRealSession({from});
	const {facts} = await valueOf(
		collectReleaseFacts(session, {namespace, name, live: true}, new AbortController().signal),
	);
	const sample = {facts, triage: triage(facts), pods: null};
	const symptoms = {...captureSymptoms(sample), findings: []};
	const expectation = {symptoms, action: 'restart', from: null, revision: null, settleSeconds: null};
	return assessRecovery(sample, expectation).verdict === 'recovered';
}

/** How `watch` ends after a command that succeeded. */
async function watch(from: string, {namespace, name}: Row) {
	const session = await createRealSession({from});
	const follower = new ReleaseFollower(session, {
		release: {namespace, name},
		keepsSnapshot: false,
		report: () => undefined,
	});
	return concludeWatch(session, follower, false, new AbortController().signal);
}

export async function expectConsistentVerdicts(from: string): Promise<void> {
	const {releases} = await runOnRecording<{releases: Row[]}>(from, 'list', '--all-namespaces');
	for (const row of releases) {
		const release = `${row.namespace}/${row.name}`;
		const {observed, state, workloads, code} = await runOnRecording<
			Observed & {state: ReleaseState; workloads: Observed[]}
		>(from, 'triage', release);
		const {revisions} = await runOnRecording<{revisions: Observed[]}>(from, 'history', release);
		const {summary} = await runOnRecording<{summary: Observed & {status: string}}>(from, 'report', release);

		// The list and the history read less than triage, so they may not know.
		expect([observed.status, 'unknown'], `list ${release}`).toContain(row.observed.status);
		expect([row.observed.status, 'unknown'], `history ${release}`).toContain(revisions[0]!.observed.status);
		expect(summary.observed, `report ${release}`).toEqual(observed);
		const watched = await watch(from, row);
		expect(watched.state, `watch ${release}`).toContain(`Current status: ${formatStateName(state.name)}`);

		const isFailing = observed.status === 'failing';
		const contradictions = Object.entries({
			'exit code 0': isFailing && code === 0,
			'a successful watch': isFailing && !watched.hasFailed,
			recovered: isFailing && (await isRecovered(from, row)),
			'reported as healthy': observed.status !== 'working' && ['healthy', 'resolved'].includes(summary.status),
			'a failing workload': !isFailing && workloads.some(item => item.observed.status === 'failing'),
			'an unknown workload':
				observed.status === 'working' && workloads.some(item => item.observed.status === 'unknown'),
		}).flatMap(([name, applies]) => (applies ? [name] : []));
		expect(contradictions, `${release} is ${observed.status}`).toEqual([]);
	}
}
