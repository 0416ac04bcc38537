/** Failed revisions that Flux retries or has given up on. */
import {checkSuspensionHolds} from '../../../gitops/kustomization.ts';
import type {FluxFacts} from '../../../gitops/types.ts';
import {textAt} from '../../../kubernetes/fields.ts';
import {getLastRevision} from '../../../release/history/revisions.ts';
import {formatCount} from '../../../shared/format.ts';
import {compareImpact} from '../../causes/cause.ts';
import type {Facts, Option} from '../../types.ts';
import {createEvidence} from '../../causes/evidence.ts';
import {getMatchScore} from '../live-state.ts';
import type {Cause, ChangeSearch} from '../../causes/types.ts';
import {isWithinFluxTimeout, remediatesByUninstalling, retriesOnFailure} from './attempt.ts';
import {createFluxCause, shortenFluxError} from './helm-release.ts';
import {buildFluxOption, offerGitRevert, offerFluxRecreation} from './options.ts';
import {formatSpecChanges, listSpecChanges} from './spec-changes.ts';

/** Whether only Helm's wait failed, and the resources have become ready since. */
export function hasRecoveredSinceTimeout(facts: Facts): boolean {
	const last = getLastRevision(facts.history);
	const score = getMatchScore(facts, facts.history.helmView.last);
	const error = last?.description ?? '';
	return (
		last?.status === 'failed' &&
		/deadline exceeded|timed out|timeout waiting|stalled resources|context canceled|unlocked from stale/u.test(
			error,
		) &&
		!/(?:pre|post)-(?:install|upgrade|rollback)/u.test(error) &&
		score?.differs === 0 &&
		score.ready === score.objects
	);
}

export const offerResetAfterTimeout = (facts: Facts, flux: FluxFacts): Option =>
	buildFluxOption(
		facts,
		flux,
		'reset',
		'The resources are ready now, so another attempt can succeed. Raise spec.timeout for future upgrades.',
	);

/** A suspension must last, and must not leave the release uninstalled. */
const canSuspend = (flux: FluxFacts): boolean =>
	flux.helmRelease.action !== 'install' &&
	!remediatesByUninstalling(flux) &&
	checkSuspensionHolds(flux, true).length === 0;

const isSafeFix = (flux: FluxFacts, {id, risk}: Option): boolean =>
	risk !== 'high' && (id !== 'flux' || flux.helmRelease.state === 'stalled' || canSuspend(flux));

function listFixes(facts: Facts, flux: FluxFacts, revert: readonly Option[], isFailing: boolean): readonly Option[] {
	if (flux.helmRelease.state === 'stalled') {
		const effect = 'Flux deploys the same spec again. This helps only if you have fixed a cause outside the spec.';
		return !isFailing && hasRecoveredSinceTimeout(facts)
			? [offerResetAfterTimeout(facts, flux)]
			: [
					...revert,
					...offerFluxRecreation(facts),
					{...buildFluxOption(facts, flux, 'reset', effect), risk: 'high'},
				];
	}

	const undone = checkSuspensionHolds(flux, true);
	const effect = ['Stops the retries after the running attempt. Then fix the source and resume.', ...undone].join(
		' ',
	);
	const suspend = buildFluxOption(facts, flux, 'suspend', effect);
	return canSuspend(flux) ? [suspend, ...revert] : [...revert, suspend];
}

/** Flux itself usually reports only a timeout, so the reason comes from the causes found in the resources. */
export function traceRemediation(facts: Facts, causes: readonly Cause[], search: ChangeSearch): readonly Cause[] {
	const flux = facts.gitops?.flux;
	if (!flux || !['retrying', 'stalled'].includes(flux.helmRelease.state)) {
		return [];
	}

	const {state, action, failedAttempts, failure, live} = flux.helmRelease;
	const isRunning = isWithinFluxTimeout(facts, flux);
	const [failing] = causes.filter(({impact}) => !['info', 'risk'].includes(impact.level)).toSorted(compareImpact);
	const current = isRunning ? failing : undefined;
	const earlier = causes.find(({rule}) => rule === 'upgrade-rolled-back');
	const changes = listSpecChanges(facts, flux, null, failing && search.blameCause(failing).changes);
	const attempts = formatCount(Math.max(failedAttempts, 1), `failed ${action}`);
	const retries = Number(textAt(live, `spec.${action}.remediation.retries`) ?? -1);
	const outlook =
		retries < 0 || retriesOnFailure(flux)
			? 'Flux retries without limit.'
			: `Flux gives up after ${formatCount(retries + 1, 'attempt')}.`;
	const meaning =
		state === 'stalled'
			? 'Flux does not try again until the spec, chart or values change.'
			: `Each attempt deploys the same spec again. ${outlook}`;
	const fixes = listFixes(facts, flux, offerGitRevert(facts, flux, changes), failing !== undefined);
	const first = fixes[0]!;
	return [
		createFluxCause(facts, flux, {
			code: state === 'stalled' ? 'flux-retries-exhausted' : 'flux-retry-loop',
			summary:
				`Flux ${state === 'stalled' ? 'has stopped retrying' : 'is in a retry loop'} after ${attempts}` +
				// The finding about a failing resource names the change itself.
				(changes.length === 0 || failing !== current ? '' : ` (${formatSpecChanges(changes, 2)})`) +
				`: ${current?.summary ?? shortenFluxError(facts, failure?.message ?? '')}`,
			meaning,
			...(current?.impact.level === 'outage' && {
				severity: 'critical',
				impact: {level: 'outage', summary: `${current.impact.summary} ${meaning}`},
			}),
			evidence: [
				...((current ?? earlier)?.evidence ?? []),
				...changes
					.slice(0, 5)
					.map(change => createEvidence(`${change.holder}: ${formatSpecChanges([change])}`)),
			],
			symptoms: isRunning ? ['operation-in-progress', 'uninstalled-kept'] : ['uninstalled-kept'],
			fixes,
			recommended: isSafeFix(flux, first) ? first.id : null,
		}),
	];
}
