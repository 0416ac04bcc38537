import {formatShortDuration, parseTimestamp} from '../../../shared/time.ts';
import {buildChartFix, createCause, formatNames, formatResource, suspect} from '../../causes/cause.ts';
import type {Cause, Detector} from '../../causes/types.ts';
import {listCertificates, type UsedCertificate} from '../../evidence/certificates.ts';
import {listSymptoms} from '../../evidence/symptoms.ts';
import {isInManifest} from '../../resources/lookup.ts';
import type {Facts} from '../../types.ts';

const dayMs = 24 * 60 * 60_000;
const noticeMs = 7 * dayMs;

/** A certificate that has been expired for longer without an error is probably a default that nothing verifies. */
const maxUnnoticedMs = 30 * dayMs;

function checkCertificate(facts: Facts, certificate: UsedCertificate, now: number): Cause | null {
	const {resource, key, users, notBefore, notAfter, isPresented} = certificate;
	const isExpired = notAfter <= now;
	const failing = listSymptoms(facts)
		.filter(
			({messages}) =>
				isExpired && messages.some(text => /expired/iu.test(text) && /cert|x509|ssl|tls/iu.test(text)),
		)
		.map(({workload}) => workload);
	// A short-lived certificate is always close to its end, and is renewed by a controller.
	const isExpiring = notAfter - now < Math.min(noticeMs, (notAfter - notBefore) / 10);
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
		avoid: [],
	});
}

export const detectExpiredCertificates: Detector = facts =>
	facts.now === null ? [] : listCertificates(facts).flatMap(item => checkCertificate(facts, item, facts.now!) ?? []);
