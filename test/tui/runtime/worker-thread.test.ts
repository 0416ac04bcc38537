import {pathToFileURL} from 'node:url';
import {MessageChannel} from 'node:worker_threads';
import {beforeAll, describe, expect, it, onTestFinished} from 'vitest';
import {createRedactor} from '../../../source/redact/redactor.ts';
import type {Session} from '../../../source/session/types.ts';
import {createGlob} from '../../../source/shared/glob.ts';
import {openScenario} from '../../../source/startup/session.ts';
import {createEffectHandlers} from '../../../source/tui/runtime/effects.ts';
import type {EffectHandlers} from '../../../source/tui/runtime/runner.ts';
import {openChannel, type RemoteFunction} from '../../../source/tui/runtime/thread-channel.ts';
import {startWorker} from '../../../source/tui/runtime/worker-thread.ts';
import {valueOf} from '../../scenarios/value-of.ts';
import {sessionOptions} from '../../support/builders/session-options.ts';
import {stoppedClock} from '../../support/contracts/stopped-clock.ts';

const {signal} = new AbortController();

const openDemo = async (): Promise<Session> => {
	const opened = await openScenario(
		'fixtures/scenarios/mixed-releases',
		sessionOptions({demo: true}),
		stoppedClock(0),
	);
	if (!opened.ok) {
		throw new Error(opened.problem.message);
	}

	const {session} = opened.value;
	const protection = {...session.config.protection, also: {contexts: [], namespaces: [createGlob('live-*')]}};
	return {...session, config: {...session.config, protection}};
};

describe('use cases on the worker thread', () => {
	const release = {namespace: 'shop', name: 'recommend'};
	const open = async (useCases: EffectHandlers) =>
		valueOf(useCases['triage-release']({...release, clientDead: null}, signal));
	let session: Session;
	let worker: EffectHandlers;

	beforeAll(async () => {
		session = await openDemo();
		worker = startWorker(session, new URL('source/worker.ts', pathToFileURL('./')));
	});

	it('return the same results as in-process calls', async () => {
		const read = async (useCases: EffectHandlers) => {
			const {history} = await open(useCases);
			const drift = await valueOf(useCases['read-drift']({history, revision: null, server: false}, signal));
			return [
				drift.headline,
				drift.counts,
				await valueOf(useCases['read-object']({object: drift.sections[0]!.object}, signal)),
				await valueOf(
					useCases['read-part'](
						{
							history,
							revision: history.revisions[0]!,
							part: 'manifest',
							isAlternate: false,
							isRevealed: false,
						},
						signal,
					),
				),
				await valueOf(useCases['read-diff']({history, before: 2, after: 4, all: true}, signal)),
			];
		};

		expect(await read(worker)).toEqual(await read(createEffectHandlers(await openDemo())));
	});

	it('transfer each decoded record once', async () => {
		const [first, second] = [await open(worker), await open(worker)];
		expect(first.history.revisions[0]!.record.decoded?.release?.name).toBe(release.name);
		expect(second.history.revisions[0]!.record.decoded).toBe(first.history.revisions[0]!.record.decoded);
	});

	it('roll back through the services of the main thread', async () => {
		const actionRequest = {kind: 'rollback', to: 2, force: false} as const;
		const plan = await valueOf(
			worker.planAction({release, actionRequest, acknowledge: [], clientDead: null}, signal),
		);
		await valueOf(worker.execute({actionRequest, plan, clientDead: null}, signal));
		const {history} = await open(createEffectHandlers(session));
		expect(history.revisions.find(({revision}) => revision === 5)?.status).toBe('deployed');
	});

	it.each(['throw new Error("broken")', 'process.exit(1)'])(
		'fail with a clear error if the worker dies: %s',
		async code => {
			const broken = startWorker(await openDemo(), new URL(`data:text/javascript,${code}`));
			await expect(open(broken)).rejects.toThrow('The worker thread stopped');
			await expect(open(broken)).rejects.toThrow('Restart helm-triage');
		},
	);
});

describe('thread channel', () => {
	const connect = (served: RemoteFunction) => {
		const {port1, port2} = new MessageChannel();
		onTestFinished(() => {
			port1.close();
		});
		const local = createRedactor(new Uint8Array(32));
		const remote = createRedactor(local.sync.key());
		openChannel(port2, {redactor: remote.sync, resolve: () => served});
		return {local, remote, channel: openChannel(port1, {redactor: local.sync, resolve: () => served})};
	};

	it('delivers learned secrets before the data that contains them, in both directions', async () => {
		const secrets = Array.from({length: 1000}, (_, index) => `open-sesame-${index}-x`);
		const {local, remote, channel} = connect(text => {
			for (const secret of secrets) {
				remote.learn(secret);
			}

			return [remote.text(text as string), secrets.map(secret => remote.fingerprint(secret)).toReversed()];
		});
		local.learn('correct-horse-9');
		const [text, fingerprints] = (await channel.call('learn', ['say correct-horse-9'])) as [string, string[]];
		expect(text).toBe(`say ${local.fingerprint('correct-horse-9')}`);
		expect(secrets.toReversed().map(secret => local.text(secret))).toEqual(fingerprints);
	});

	it('forwards cancellation and closes an abandoned generator', async () => {
		let isClosed = false;
		const {channel} = connect(async function* (remoteSignal) {
			try {
				for (;;) {
					yield (remoteSignal as AbortSignal).aborted;
				}
			} finally {
				isClosed = true;
			}
		});
		const controller = new AbortController();
		const steps = channel.stream('watch', [controller.signal]);
		expect(await steps.next()).toMatchObject({value: false});
		controller.abort();
		expect(await steps.next()).toMatchObject({value: true});
		await steps.return(null);
		expect(isClosed).toBe(true);
	});

	it('fails only the call whose result cannot be copied', async () => {
		const {channel} = connect(value => value ?? Math.max);
		await expect(channel.call('echo', [null])).rejects.toThrow('could not be cloned');
		expect(await channel.call('echo', [1])).toBe(1);
	});
});
