import {getTargetNamespace} from '../release/history/identity.ts';
import type {History, ReleaseReference} from '../release/history/types.ts';
import {readSequence} from '../sequence/collect.ts';
import type {SequenceReport} from '../sequence/types.ts';
import {createCachedSession} from '../session/cache.ts';
import {selectReadableRevision} from '../session/load-history.ts';
import type {CachedSession, Session} from '../session/types.ts';
import {forwardProgress, type AsyncTask} from '../shared/progress.ts';
import {fail, ok} from '../shared/result.ts';
import {inspectDriftFromHistory} from './collect.ts';
import {toObservations} from './sequence.ts';

export type SequenceRequest = {
	readonly history: History;
	/** Null selects the latest revision. */
	readonly revision: number | null;
	readonly reverse: boolean;
};

/** A sequenced upgrade or rollback deletes what its manifest dropped in reverse of the old revision's order. */
const describeDroppedResources = async (
	session: CachedSession,
	{history, revision, namespace}: {readonly history: History; readonly revision: number; readonly namespace: string},
	{sequenced, operation, batches}: SequenceReport,
	signal: AbortSignal,
): Promise<readonly string[]> => {
	const older = history.revisions.filter(other => (other.revision ?? Infinity) < revision);
	const base = older.find(({completed}) => operation === 'upgrade' && completed === true) ?? older[0];
	const release = base?.record.decoded?.release;
	if (!sequenced || !release?.sequenced || operation === 'install' || operation === 'delete') {
		return [];
	}

	const old = await readSequence(session, {release, namespace, observations: new Map(), reverse: true}, signal);
	const kept = new Set(batches.flatMap(({objects}) => objects.map(({address}) => address)));
	const steps = old.batches
		.filter(({type}) => type !== 'hook')
		.map(({objects}) => objects.flatMap(({address, label}) => (kept.has(address) ? [] : [label])).join(', '))
		.filter(step => step !== '');
	return steps.length === 0
		? []
		: [`Dropped since revision ${release.version}, in deletion order: ${steps.join(' → ')}.`];
};

/**
 * Reports the order of any release and how far it got. This builds on drift, because a ready resource may still belong
 * to the previous revision. Without live resources, the order is reported with unknown states.
 */
export async function* inspectSequence(
	uncached: Session,
	{history, revision: requested, reverse}: SequenceRequest,
	signal: AbortSignal,
): AsyncTask<SequenceReport & {readonly release: ReleaseReference}> {
	const latest = history.revisions[0]?.revision ?? 1;
	const revision = requested ?? latest;
	const chosen = selectReadableRevision(history, revision);
	if (!chosen.ok) {
		return chosen;
	}

	const session = createCachedSession(uncached);
	const drift =
		session.cluster === null
			? ok({objects: [], unknown: [{what: 'the input has no live resources.'}]})
			: yield* forwardProgress(inspectDriftFromHistory(session, {history}, {revision, server: false}, signal));
	if (!drift.ok) {
		return drift;
	}

	const {release} = chosen.value;
	const namespace = getTargetNamespace(history.release) ?? session.location.namespace;
	const observations = toObservations(drift.value.objects, history, release);
	const report = await readSequence(session, {release, namespace, observations, reverse}, signal);
	const notes = [
		...(revision === latest ? [] : [`States describe the cluster now, after revision ${latest}.`]),
		...(report.progress === 'failed' && release.description ? [`Helm recorded: ${release.description}`] : []),
		...(await describeDroppedResources(session, {history, revision, namespace}, report, signal)),
		...report.notes,
		...drift.value.unknown.map(({what}) => `Not checked: ${what}`),
	];
	return signal.aborted
		? fail('interrupted', 'Reading the order was interrupted.')
		: ok({...report, notes, release: {...history.release, revision}});
}
