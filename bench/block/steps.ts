import type {Session} from '../../source/session/types.ts';
import {startWorker} from '../../source/tui/runtime/worker-thread.ts';
import {emptyPane, searchPane, selectPane, setPaneText} from '../../source/tui/state/text-pane.ts';
import {valueOf} from '../../test/scenarios/value-of.ts';

const {signal} = new AbortController();
const viewport = {height: 40, columns: 120};

export type MeasureStep = <T>(name: string, run: () => Promise<T>) => Promise<T>;

/** Lists, opens and inspects the release as the UI would, measuring each step. */
export const runReleaseSteps = async (session: Session, measure: MeasureStep): Promise<void> => {
	const release = {namespace: 'default', name: 'big'};
	const useCases = startWorker(session, new URL('../../source/worker.ts', import.meta.url));
	const {rows} = await measure('list', async () => valueOf(useCases['list-releases']({namespace: null}, signal)));
	await measure('rows on screen', async () => valueOf(useCases['check-releases']({rows}, signal)));
	const {history} = await measure('open release', async () =>
		valueOf(useCases['triage-release']({...release, clientDead: null}, signal)),
	);
	const revision = history.revisions.at(-1)!;
	for (const part of ['values', 'manifest', 'hooks', 'files', 'json'] as const) {
		const {text} = await measure(`tab ${part}`, async () =>
			valueOf(useCases['read-part']({history, revision, part, isAlternate: true, isRevealed: false}, signal)),
		);
		await measure('  on screen', async () => {
			const pane = searchPane(setPaneText(emptyPane, text), 'value 9', viewport);
			selectPane({...pane, wrap: true}, viewport);
		});
	}

	const drift = await measure('drift', async () =>
		valueOf(useCases['read-drift']({history, revision: 2, server: false}, signal)),
	);
	await measure('full resource', async () =>
		drift.sections[0] === undefined
			? null
			: valueOf(useCases['read-object']({object: drift.sections[0].object}, signal)),
	);
	await measure('diff', async () =>
		valueOf(useCases['read-diff']({history, before: 1, after: 2, all: false}, signal)),
	);
	await measure('rollback', async () =>
		valueOf(
			useCases.planAction(
				{clientDead: null, release, actionRequest: {kind: 'rollback', to: 1, force: false}, acknowledge: []},
				signal,
			),
		),
	);
};
