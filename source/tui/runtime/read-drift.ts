import {formatUnusedRules} from '../../core/drift/ignore/tell-rules.ts';
import {buildDriftSection, getHealthRank, buildHealthSection, sortSectionsByAttention, type ResourceSection} from '../../core/drift/tell-block.ts';
import {formatReadyCount, formatDriftReadErrors} from '../../core/drift/tell.ts';
import type {ObjectDrift} from '../../core/drift/types.ts';
import {fail, ok} from '../../core/problem/problem.ts';
import type {Session} from '../../ports/session.ts';
import type {AsyncTask} from '../../ports/step.ts';
import {inspectDriftFromHistory} from '../../use-cases/inspect-drift.ts';
import {createCachedSession} from '../../use-cases/look-once.ts';
import {forwardProgress} from '../../use-cases/progress.ts';
import type {DriftText, IndexedResourceBlock, EffectSignatures} from '../state/effect.ts';

/** Formats each resource and records its index in the drift report. */
function buildResourceBlocks(objects: readonly ObjectDrift[], format: (object: ObjectDrift) => ResourceSection): readonly IndexedResourceBlock[] {
	return objects.map((object, index) => ({...format(object), object: index}));
}

/**
 * Compares a release with its live resources and formats the result. Values are redacted here because the screen does
 * not know their field paths.
 */
export async function * loadDriftText(session: Session, {history, revision, server}: EffectSignatures['read-drift']['input'], signal: AbortSignal): AsyncTask<DriftText> {
	const result = yield * forwardProgress(inspectDriftFromHistory(createCachedSession(session), {history}, {revision, server}, signal));
	if (!result.ok) {
		return result;
	}

	const report = result.value;
	const drift = buildResourceBlocks(report.objects, object => buildDriftSection(object, session.redactor, true));
	const live = buildResourceBlocks(report.objects, buildHealthSection);
	const rank = ({object}: IndexedResourceBlock): number => getHealthRank(report.objects[object]!);
	return signal.aborted
		? fail('interrupted', 'The drift check was interrupted.')
		: ok({
			release: report.release,
			server: report.method === 'server',
			summary: report.summary,
			ready: formatReadyCount(report),
			objects: report.objects,
			drift: sortSectionsByAttention(drift),
			live: live.toSorted((a, b) => rank(a) - rank(b)),
			rules: formatUnusedRules(report, false),
			readErrors: formatDriftReadErrors(report),
		});
}
