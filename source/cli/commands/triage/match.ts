import {compareImages} from '../../../core/runbook/image-evidence.ts';
import type {Recommendation, Triage} from '../../../core/runbook/types.ts';
import {joinSafeText, safeText, safeLiteral, type SafeText} from '../../../core/text/shown.ts';
import type {Output} from '../../output/output.ts';
import type {SafeJson} from '../../output/shown-json.ts';
import {sanitizeReleaseStatus} from '../../output/status.ts';

type LiveRevisionMatch = Triage['match'][number];

const countMatchingImages = ({images}: LiveRevisionMatch): number => images.filter(({stored, live}) => stored === live).length;

export const serializeRevisionMatches = (match: Triage['match'], output: Output): SafeJson => match.map(score => ({
	revision: score.revision,
	status: sanitizeReleaseStatus(score.status, output),
	objects: score.objects,
	equal: score.equal,
	differs: score.differs,
	missing: score.missing,
	unknown: score.unknown,
	ready: score.ready,
	images: score.images.map(({address, container, stored, live}) => ({
		object: output.name(address),
		container: output.name(container),
		stored: output.text(stored),
		live: live === null ? null : output.text(live),
	})),
}));

/** Formats one line per revision, or nothing if only one revision was compared with live state. */
export const formatRevisionMatches = (match: Triage['match'], output: Output): readonly SafeText[] => match.length < 2
	? []
	: match.map(score => {
		const {revision, status, objects, equal, differs, missing, unknown, ready, images} = score;
		const counts: ReadonlyArray<readonly [number, SafeText]> = [[differs, safeLiteral('differ')], [missing, safeLiteral('missing')], [unknown, safeLiteral('unknown')]];
		return joinSafeText([
			safeText`revision ${revision} (${sanitizeReleaseStatus(status, output) ?? safeLiteral('no status')}): ${equal} of ${objects} resources match`,
			...counts.filter(([count]) => count > 0).map(([count, label]) => safeText`${count} ${label}`),
			safeText`${ready} ready`,
			...(compareImages(match).length === 0 ? [] : [safeText`${countMatchingImages(score)} of ${images.length} images match`]),
		], safeLiteral(', '));
	});

export const serializeRollbackTarget = ({revision, why, passedOver}: Recommendation, output: Output): SafeJson => ({
	revision,
	why: output.text(why),
	passedOver: passedOver.map(({revision: skippedRevision, why: reason}) => ({revision: skippedRevision, why: output.text(reason)})),
});

/** Explains the rollback target, but only if a rollback is offered and a newer revision was skipped. */
export const formatRollbackTargetLines = ({findings, target}: Pick<Triage, 'findings' | 'target'>, output: Output): readonly SafeText[] => target.passedOver.length === 0 || findings.every(({options}) => options.every(({id}) => id !== 'rollback'))
	? []
	: [
		target.revision === null ? safeText`none: ${output.text(target.why)}` : safeText`revision ${target.revision}: ${output.text(target.why)}`,
		...target.passedOver.map(({revision, why}) => safeText`skipped revision ${revision}: ${output.text(why)}`),
	];
