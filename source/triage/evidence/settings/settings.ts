import {formatShortDuration, formatUtcTime} from '../../../shared/time.ts';
import {formatResource} from '../../causes/cause.ts';
import type {Facts, Setting} from '../../types.ts';
import {referTo} from '../calls.ts';
import {listCertificates} from '../certificates.ts';
import {listOutsideActors} from '../outside.ts';
import {listSymptoms} from '../symptoms.ts';
import {describeCalls} from './connections.ts';
import {describeProbe, describeReplacement, describeUser} from './containers.ts';
import {describePodDifferences} from './pod-differences.ts';
import {describeMissingReferences, describePermissions} from './references.ts';
import {describeUnreadWrites} from './unread-writes.ts';

const symptomRules = [
	describeMissingReferences,
	describeProbe,
	describeUser,
	describePermissions,
	describePodDifferences,
	describeReplacement,
];

const expiryNoticeMs = 14 * 24 * 60 * 60_000;

/** An error about a certificate makes all of them relevant. */
function describeCertificates(facts: Facts): readonly Setting[] {
	const {now} = facts;
	const isSuspected = listSymptoms(facts).some(({messages}) =>
		messages.some(text => /x509|certificate/iu.test(text)),
	);
	return listCertificates(facts)
		.filter(({notAfter}) => now !== null && (isSuspected || notAfter - now < expiryNoticeMs))
		.map(({resource, key, notAfter}) => ({
			topic: 'certificate',
			resource,
			summary:
				`${key} in ${formatResource(resource)} ` +
				(notAfter <= now!
					? `expired at ${formatUtcTime(notAfter)}`
					: `expires in ${formatShortDuration((notAfter - now!) / 1000)}`),
			isMismatch: notAfter <= now!,
		}));
}

const describeOutsideActors = (facts: Facts): readonly Setting[] =>
	listOutsideActors(facts).map(object => ({
		topic: 'outside',
		resource: referTo(object),
		summary: `${formatResource(referTo(object))} is not part of the release, and applies to its pods`,
		isMismatch: false,
	}));

export const listSettings = (facts: Facts): readonly Setting[] => [
	...listSymptoms(facts).flatMap(symptom => symptomRules.flatMap(describe => describe(facts, symptom))),
	...describeUnreadWrites(facts),
	...describeCalls(facts),
	...describeCertificates(facts),
	...describeOutsideActors(facts),
];
