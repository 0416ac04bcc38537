import {tellRules} from '../../core/drift/ignore/tell-rules.ts';
import {driftBlock, healthRank, liveBlock, toldFirst, type ToldBlock} from '../../core/drift/tell-block.ts';
import {tellReady, unknownLines} from '../../core/drift/tell.ts';
import type {ObjectDrift} from '../../core/drift/types.ts';
import {fail, ok} from '../../core/problem/problem.ts';
import type {Session} from '../../ports/session.ts';
import type {Steps} from '../../ports/step.ts';
import {driftOfHistory} from '../../use-cases/inspect-drift.ts';
import {lookOnce} from '../../use-cases/look-once.ts';
import {inside} from '../../use-cases/progress.ts';
import type {DriftText, ObjectBlock, Uses} from '../state/effect.ts';

/** Formats each resource and records its index in the drift report. */
function blocksOf(objects: readonly ObjectDrift[], tell: (object: ObjectDrift) => ToldBlock): readonly ObjectBlock[] {
	return objects.map((object, index) => ({...tell(object), object: index}));
}

/**
 * Compares a release with its live resources and formats the result. Values are redacted here because the screen does
 * not know their field paths.
 */
export async function * readDrift(session: Session, {history, revision, server}: Uses['read-drift']['input'], signal: AbortSignal): Steps<DriftText> {
	const compared = yield * inside(driftOfHistory(lookOnce(session), {history}, {revision, server}, signal));
	if (!compared.ok) {
		return compared;
	}

	const report = compared.value;
	const drift = blocksOf(report.objects, object => driftBlock(object, session.redactor, true));
	const live = blocksOf(report.objects, liveBlock);
	const rank = ({object}: ObjectBlock): number => healthRank(report.objects[object]!);
	return signal.aborted
		? fail('interrupted', 'The drift check was interrupted.')
		: ok({
			release: report.release,
			server: report.method === 'server',
			summary: report.summary,
			ready: tellReady(report),
			objects: report.objects,
			drift: toldFirst(drift),
			live: live.toSorted((one, other) => rank(one) - rank(other)),
			rules: tellRules(report, false),
			unread: unknownLines(report),
		});
}
