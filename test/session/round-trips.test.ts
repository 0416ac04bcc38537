import {readdirSync} from 'node:fs';
import {setImmediate} from 'node:timers/promises';
import {describe, expect, it} from 'vitest';
import {planRollback} from '../../source/actions/rollback/collect.ts';
import type {Session} from '../../source/session/types.ts';
import {systemClock} from '../../source/shared/clock.ts';
import {drainSteps, type AsyncTask} from '../../source/shared/progress.ts';
import {ok} from '../../source/shared/result.ts';
import {openScenario} from '../../source/startup/session.ts';
import {diagnoseRelease} from '../../source/actions/diagnose.ts';
import {sessionOptions} from '../support/builders/session-options.ts';
import {valueOf} from '../scenarios/value-of.ts';

const {signal} = new AbortController();

type Run = (session: Session, release: {namespace: string | null; name: string}) => AsyncTask<unknown>;

/** Holds back all requests until the task can do nothing more, then answers them together. Returns these rounds. */
const recordRounds = async (scenario: string, run: Run): Promise<string[][]> => {
	const opened = await openScenario(`fixtures/${scenario}`, sessionOptions(), systemClock);
	if (!opened.ok) {
		throw new Error(opened.problem.message);
	}

	const {session} = opened.value;
	const {store} = session;
	const cluster = session.cluster!;
	const {objects} = await valueOf(store.list({namespace: null, name: null}, signal));
	const waiting: Array<{request: string; answer: () => void}> = [];
	const wait = async (request: string) =>
		new Promise<void>(resolve => {
			waiting.push({request, answer: resolve});
		});
	const delay =
		<A extends unknown[], R>(name: string, send: (...input: A) => Promise<R>) =>
		async (...input: A): Promise<R> => {
			await wait(`${name} ${JSON.stringify(input[0])}`);
			return send(...input);
		};

	const delayed: Session = {
		...session,
		backend: 'cluster',
		store: {
			...store,
			read: delay('record', store.read),
			async *list(scope) {
				await wait(`records ${JSON.stringify(scope)}`);
				return yield* store.list(scope, signal);
			},
		},
		cluster: {
			...cluster,
			discover: delay('discover', cluster.discover),
			identity: delay('identity', cluster.identity),
			version: delay('version', async () => ok('v1.37.0')),
			read: delay('read', cluster.read),
			list: delay('list', cluster.list),
			log: delay('log', cluster.log),
			dryRunApply: delay('dry run', cluster.dryRunApply),
			checkAccess: delay('rules review', delay('access review', cluster.checkAccess)),
		},
	};
	// Recordings with a dependency have the failing release, shop, beside it.
	const {namespace, labels} = objects.find(object => object.labels['name'] === 'shop') ?? objects[0]!;
	const task = drainSteps(run(delayed, {namespace, name: labels['name']!}));
	const rounds: string[][] = [];
	while ((await Promise.race([task, setImmediate(null)])) === null) {
		rounds.push(waiting.map(({request}) => request));
		for (const {answer} of waiting.splice(0)) {
			answer();
		}
	}

	expect(await task).toMatchObject({ok: true});
	return rounds.filter(round => round.length > 0);
};

const scenarios = [
	'healthy-store',
	'claim-dropped',
	'custom-resource-edited',
	'hook-leftover',
	'install-killed-with-claims',
	'lost-final-write',
	'post-upgrade-hook-failed',
	'taken-by-release',
	'upgrade-killed',
	'upgrade-timed-out',
].map(name => `scenarios/${name}-helm4`);

describe.each<[string, number, Run]>([
	['triage', 6, (session, release) => diagnoseRelease(session, {...release, live: true}, signal)],
	[
		'a rollback plan',
		7,
		(session, release) => planRollback(session, {...release, to: 1, acknowledge: [], flags: {}}, signal),
	],
])('%s takes at most %i sequential round trips and repeats no request', (name, limit, run) => {
	it.each(scenarios)('%s', async scenario => {
		const rounds = await recordRounds(scenario, run);
		// A healthy release has no option to plan.
		const unplanned = name === 'triage' && scenario.includes('healthy') ? 1 : 0;
		expect(rounds.length, rounds.map(round => round[0]!.slice(0, 70)).join(' → ')).toBeLessThanOrEqual(
			limit - unplanned,
		);
		expect(rounds.flat().filter((request, index, all) => all.indexOf(request) < index)).toEqual([]);
	});
});

it('asks for the server version in the first round trip, and only once', async () => {
	const rounds = await recordRounds('scenarios/healthy-store-helm4', (session, release) =>
		diagnoseRelease(session, {...release, live: true}, signal),
	);
	expect(
		rounds.flatMap((round, index) => round.filter(request => request.startsWith('version')).map(() => index)),
	).toEqual([0]);
});

describe('triage of real containers, with logs, dependencies and preflight', () => {
	it.each(readdirSync('fixtures/real'))('takes at most 6 sequential round trips for %s', async name => {
		const rounds = await recordRounds(`real/${name}`, (session, release) =>
			diagnoseRelease(session, {...release, live: true}, signal),
		);
		expect(rounds.length, rounds.map(round => round[0]!.slice(0, 70)).join(' → ')).toBeLessThanOrEqual(6);
	});
});
