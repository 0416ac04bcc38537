import {expect, it} from 'vitest';
import type {JournalEntry} from '../../../../source/audit/journal-format.ts';
import {drainSteps} from '../../../../source/shared/progress.ts';
import {collectReleaseFacts} from '../../../../source/triage/pipeline.ts';
import {firstDeployedMs} from '../../../actions/plan/release.ts';
import {createActionFixture} from '../../../actions/rollback/setup.ts';
import {unwrapResult} from '../../../actions/writes/setup.ts';

const {signal} = new AbortController();

/** The fixture's clock is at 3600 s. The journalled Helm ran from 3500 s to 3560 s. */
it.each([
	['its own Helm left it', {revision: 3, at: 3510}, 'connection reset', 'stale'],
	['it is newer than that Helm', {revision: 3, at: 3570}, 'connection reset', 'held'],
	['it is a later revision', {revision: 4, at: 3510}, 'connection reset', 'held'],
	['it locked that Helm out', {revision: 3, at: 3510}, 'another operation is in progress', 'held'],
])('judges a recent lock when %s', async (_, pending, error, verdict) => {
	const {session} = createActionFixture([
		{revision: 1, status: 'superseded'},
		{revision: 2, status: 'deployed'},
		{...pending, status: 'pending-rollback'},
	]);
	const steps: ReadonlyArray<[number, Pick<JournalEntry, 'step' | 'result' | 'reason' | 'details'>]> = [
		[3500, {step: null, result: 'started', reason: 'from 2 to 1'}],
		[3500, {step: 'run', result: 'started', reason: 'helm rollback web 1'}],
		[3560, {step: 'run', result: 'exit 1', reason: null}],
		[3560, {step: null, result: 'failed', reason: null, details: [`Error: ${error}`]}],
	];
	for (const [seconds, step] of steps) {
		const {context, server} = session.location;
		const time = new Date(firstDeployedMs + seconds * 1000).toISOString();
		await session.files.journal({
			time,
			context,
			server,
			person: 'ada',
			release: 'shop/web',
			action: 'rollback',
			digest: 'd',
			...step,
		});
	}

	const {facts} = unwrapResult(
		await drainSteps(collectReleaseFacts(session, {namespace: 'shop', name: 'web', live: true}, signal)),
	);
	expect(facts.lock?.byClient).toBe(verdict);
});
