/** The install, upgrade or rollback that helm-controller is running now. */
import type {FluxFacts} from '../../../gitops/types.ts';
import {textAt} from '../../../kubernetes/fields.ts';
import {getLastRevision} from '../../../release/history/revisions.ts';
import {isPending} from '../../../release/history/status.ts';
import {isWrittenByFlux} from '../../../release/record/flux-origin.ts';
import {parseDuration, parseTimestamp} from '../../../shared/time.ts';
import type {Facts} from '../../types.ts';

export function isLockedByFlux({history}: Pick<Facts, 'history'>): boolean {
	const last = getLastRevision(history);
	return last !== null && isPending(last.status) && isWrittenByFlux(last.record.object);
}

export function isWithinFluxTimeout(facts: Facts, {helmRelease: {live, action}}: FluxFacts): boolean {
	const {lock, now, clientDead} = facts;
	const seconds = parseDuration(textAt(live, `spec.${action}.timeout`) ?? textAt(live, 'spec.timeout') ?? '5m') ?? 0;
	const since = parseTimestamp(lock?.since ?? null) ?? 0;
	return isLockedByFlux(facts) && clientDead === null && (now ?? 0) < since + seconds * 1000;
}

/** With this strategy, helm-controller ignores the `remediation` settings and retries without limit. */
export const retriesOnFailure = ({helmRelease: {live, action}}: FluxFacts): boolean =>
	textAt(live, `spec.${action}.strategy.name`) === 'RetryOnFailure';

/** Whether Flux uninstalls the release if the attempt fails. Only the next retry installs it again. */
export function remediatesByUninstalling(flux: FluxFacts): boolean {
	const {live, action} = flux.helmRelease;
	const uninstalls =
		action === 'install'
			? (textAt(live, 'spec.install.remediation.retries') ?? '0') !== '0'
			: textAt(live, 'spec.upgrade.remediation.strategy') === 'uninstall';
	return uninstalls && !retriesOnFailure(flux);
}
