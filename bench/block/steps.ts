import type {Session} from '../../source/ports/session.ts';
import {startWorker} from '../../source/tui/runtime/worker-thread.ts';
import {emptyPane, search, selectPane, withText} from '../../source/tui/state/text-pane.ts';
import {valueOf} from '../../test/scenarios/value-of.ts';

const {signal} = new AbortController();
const room = {height: 40, columns: 120};

export type Measure = <T>(name: string, run: () => Promise<T>) => Promise<T>;

/** Lists, opens and inspects the release as the UI would, measuring each step. */
export const stepsOf = async (session: Session, measure: Measure): Promise<void> => {
	const release = {namespace: 'default', name: 'big'};
	const uses = startWorker(session, new URL('../../source/worker.ts', import.meta.url));
	const {rows, listing} = await measure('list', async () => valueOf(uses['list-releases']({namespace: null}, signal)));
	await measure('rows on screen', async () => valueOf(uses['check-releases']({rows, objects: listing.objects}, signal)));
	const {history} = await measure('open release', async () => valueOf(uses['triage-release']({...release, clientDead: null, settle: false}, signal)));
	const revision = history.revisions.at(-1)!;
	for (const part of ['values', 'all-values', 'manifest', 'hooks'] as const) {
		const {text} = await measure(`tab ${part}`, async () => valueOf(uses['read-part']({history, revision, part}, signal)));
		await measure('  on screen', async () => {
			const pane = search(withText(emptyPane, text), 'value 9', room);
			selectPane({...pane, wrap: true}, room);
		});
	}

	const drift = await measure('drift', async () => valueOf(uses['read-drift']({history, revision: 2, server: false}, signal)));
	await measure('full resource', async () => drift.objects[0] === undefined ? null : valueOf(uses['read-object']({object: drift.objects[0]}, signal)));
	await measure('diff', async () => valueOf(uses['read-diff']({history, before: 1, after: 2, all: false}, signal)));
	await measure('rollback', async () => valueOf(uses.rehearse({clientDead: null, release, goal: {kind: 'rollback', to: 1, force: false}, acknowledge: []}, signal)));
};
