import {describe, expect, it} from 'vitest';
import {createReleaseReport} from '../../source/report/collect.ts';
import {formatReportMarkdown} from '../../source/report/markdown.ts';
import {takeSnapshot} from '../../source/report/snapshot/collect.ts';
import {replaySnapshot} from '../../source/report/snapshot/replay.ts';
import type {Session} from '../../source/session/types.ts';
import {fail, ok} from '../../source/shared/result.ts';
import {openScenario} from '../../source/startup/session.ts';
import {unwrapResult} from '../actions/writes/setup.ts';
import {cli, previewPlan} from '../cli/command-line.ts';
import {valueOf} from '../scenarios/value-of.ts';
import {getRecordingPath} from '../support/builders/recording.ts';
import {sessionOptions} from '../support/builders/session-options.ts';
import {stoppedClock} from '../support/contracts/stopped-clock.ts';
import {wording} from '../support/wording.ts';

const {signal} = new AbortController();
const api = {namespace: 'payments', name: 'api'};

const open = async () =>
	unwrapResult(await openScenario(getRecordingPath('image-changed-helm4'), sessionOptions(), stoppedClock(0)));
const report = async (session: Session, earlier?: Session) =>
	valueOf(createReleaseReport(session, {...api, earlier}, signal));

const rollBack = async (session: Session): Promise<void> => {
	const {digest} = await previewPlan(['rollback', 'api'], {session});
	expect(await cli(['rollback', 'api', '--confirm=api', `--digest=${digest}`], {session})).toMatchObject({code: 0});
};

const freeze = async (session: Session, uid?: string): Promise<Session> => {
	const snapshot = await valueOf(takeSnapshot(session, api, signal));
	const identity = {...snapshot.identity, ...(uid && {uid})};
	return {...session, ...replaySnapshot({...snapshot, identity}, session, null), cache: new Map()};
};

describe('incident summary', () => {
	it('keeps the cause and the triggering change after the fix', async () => {
		const {session} = await open();
		const {summary: before} = await report(session);
		expect(before).toMatchObject({status: 'ongoing', trigger: [expect.stringContaining('Revision 2: image')]});
		await rollBack(session);
		const after = await report(session);
		expect(after).toMatchObject({
			summary: {status: 'resolved', impact: before.impact, cause: before.cause, trigger: before.trigger},
			acts: [{action: 'rollback', recheck: {status: 'resolved'}}],
			left: [{what: wording()}],
		});
		expect(after.timeline.map(({event}) => event).join('\n')).toEqual(
			wording('revision 1', 'revision 2', 'revision 3'),
		);
		const markdown = formatReportMarkdown(after, session.redactor);
		expect(markdown).toEqual(wording('revision 1'));
		expect(markdown).toMatch(/```sh\n.*helm rollback api 1/v);
	});

	it("has triage's timeline and evidence, with the text of logs escaped", async () => {
		const {session} = unwrapResult(
			await openScenario(getRecordingPath('../real/config-typo'), sessionOptions(), stoppedClock(0)),
		);
		const cluster = {...session.cluster!, log: async () => ok(['FATAL <img src=x> [a](b) | *c*'])};
		const result = await valueOf(
			createReleaseReport({...session, cluster}, {namespace: 'payments', name: 'shop'}, signal),
		);
		const markdown = formatReportMarkdown(result, session.redactor);
		expect(result.timeline.map(({time}) => Date.parse(time!))).toEqual(
			result.current!.evidence.timeline.map(({time}) => Math.floor(time! / 1000) * 1000),
		);
		expect(markdown).toEqual(wording('## Failing', String.raw`\<img src=x\> \[a\](b) \| \*c\*`));
		expect(markdown).not.toMatch(/(?<!\\)<img|succeeded/v);
	});

	it('does not call an incident resolved if the pods cannot be read', async () => {
		const {session} = await open();
		await rollBack(session);
		const cluster = session.cluster!;
		const list: typeof cluster.list = async query =>
			query.kind === 'Pod' ? fail('forbidden', 'Denied.') : cluster.list(query, signal);
		const {summary} = await report({...session, cluster: {...cluster, list}});
		expect(summary.status).toBe('unverified');
	});

	it('does not blame a new problem on an incident that was resolved', async () => {
		const [{session: fixed}, {session: broken}] = [await open(), await open()];
		await rollBack(fixed);
		expect(await report({...broken, files: fixed.files})).toMatchObject({
			acts: {length: 1},
			summary: {status: 'ongoing', actionCount: 0},
		});
	});

	it('takes the problem from a snapshot when the fix is not in the journal', async () => {
		const {session} = await open();
		const earlier = await freeze(session);
		await rollBack(session);
		const result = await report({...session, files: earlier.files}, earlier);
		expect(result.summary).toMatchObject({status: 'resolved', actionCount: 0, trigger: {length: 1}});
		expect(formatReportMarkdown(result, session.redactor)).toContain('| Revision | 2 | 3 |');
	});

	it('rejects a snapshot of another cluster', async () => {
		const {session} = await open();
		await expect(report(session, await freeze(session, 'other'))).rejects.toThrowErrorMatchingInlineSnapshot(
			`[Error: usage: The snapshot to compare is from another cluster (context trial).]`,
		);
	});
});
