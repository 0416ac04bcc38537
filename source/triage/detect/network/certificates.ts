import {isNearExpiry} from '../../../shared/certificates.ts';
import {formatShortDuration, parseTimestamp} from '../../../shared/time.ts';
import {buildChartFix, createCause, formatNames, formatResource, suspect} from '../../causes/cause.ts';
import type {Cause, Detector} from '../../causes/types.ts';
import {listCalls} from '../../evidence/calls.ts';
import {listCertificates, type UsedCertificate} from '../../evidence/certificates.ts';
import {listSymptoms} from '../../evidence/symptoms.ts';
import {isSameResource} from '../../facts/workloads.ts';
import {isInManifest} from '../../resources/lookup.ts';
import type {Facts, Workload} from '../../types.ts';

/** A certificate that has been expired for longer without an error is probably a default that nothing verifies. */
const maxUnnoticedMs = 30 * 24 * 60 * 60_000;

/** An error about the certificate of some other server must not be put down to this one. */
function isConcerned(facts: Facts, workload: Workload, {users}: UsedCertificate): boolean {
	const peers = [workload, ...listCalls(facts, workload).flatMap(({workloads}) => workloads)];
	return users.some(user => peers.some(peer => isSameResource(peer, user)));
}

function checkCertificate(facts: Facts, certificate: UsedCertificate, now: number): Cause | null {
	const {resource, key, users, notAfter, isPresented} = certificate;
	const isExpired = notAfter <= now;
	const failing = listSymptoms(facts)
		.filter(
			({messages}) =>
				isExpired && messages.some(text => /expired/iu.test(text) && /cert|x509|ssl|tls/iu.test(text)),
		)
		.map(({workload}) => workload)
		.filter(workload => isConcerned(facts, workload, certificate));
	// Saved files can be of any age, so they cannot tell how much time is left.
	const isExpiring = isExpired || (!facts.nowIsFloor && isNearExpiry(certificate, now));
	if (!isExpiring || (!isPresented && failing.length === 0)) {
		return null;
	}

	const duration = formatShortDuration(Math.abs(now - notAfter) / 1000);
	const names = formatNames(users.map(user => formatResource(user)));
	const isUnnoticed = failing.length === 0 && now - notAfter > maxUnnoticedMs;
	const expiredLevel = isUnnoticed ? 'info' : 'degraded';
	return createCause({
		code: isExpired ? 'certificate-expired' : 'certificate-expiring',
		rule: isExpired && !isUnnoticed ? 'traffic-blocked' : 'resource-misconfigured',
		resource,
		summary: `The certificate ${key} in ${formatResource(resource)} ${isExpired ? `expired ${duration} ago` : `expires in ${duration}`}`,
		setting: 'certificate',
		startsWithWord: true,
		impact: {
			level: isExpired ? expiredLevel : 'risk',
			summary: `It is used by ${names}. Peers that verify it ${isExpired ? 'refuse' : 'will refuse'} to connect.`,
		},
		// A revision is to blame only if it installed a certificate that had already expired.
		suspects:
			(parseTimestamp(facts.history.revisions[0]?.created ?? null) ?? 0) > notAfter
				? [suspect(resource, /^(?:data|stringData)/u)]
				: [],
		fixes: isInManifest(facts, resource) ? [buildChartFix('Upgrade with a new certificate')] : [],
		explains: failing,
	});
}

export const detectExpiredCertificates: Detector = facts =>
	facts.now === null ? [] : listCertificates(facts).flatMap(item => checkCertificate(facts, item, facts.now!) ?? []);
