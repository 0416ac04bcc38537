import {isNearExpiry, type Validity} from '../../../shared/certificates.ts';
import {formatShortDuration, formatUtcTime} from '../../../shared/time.ts';
import {formatResource} from '../../causes/cause.ts';
import type {Facts, Setting} from '../../types.ts';
import {referTo} from '../calls.ts';
import {listCertificates} from '../certificates.ts';
import {listOutsideActors} from '../outside.ts';
import {perFacts} from '../per-facts.ts';
import {listSymptoms} from '../symptoms.ts';
import {describeCalls, describeResolver, describeServiceLinks} from './connections.ts';
import {
	describeEarlierProbeFailures,
	describeProbe,
	describeReadOnlyRoot,
	describeReplacement,
	describeUnexpandedVariables,
	describeUser,
} from './containers.ts';
import {describeControllers} from './controllers.ts';
import {describePodDifferences} from './pod-differences.ts';
import {describeMissingReferences, describePermissions, describeRecreatedAccount} from './references.ts';
import {describeUnreadWrites} from './unread-writes.ts';

const symptomRules = [
	describeMissingReferences,
	describeProbe,
	describeEarlierProbeFailures,
	describeUser,
	describeReadOnlyRoot,
	describeUnexpandedVariables,
	describePermissions,
	describeRecreatedAccount,
	describeResolver,
	describeServiceLinks,
	describePodDifferences,
	describeReplacement,
];

function describeValidity({notBefore, notAfter}: Validity, {now, nowIsFloor}: Facts): string {
	if (notAfter <= now!) {
		return `expired at ${formatUtcTime(notAfter)}`;
	}

	if (nowIsFloor || notBefore > now!) {
		return `is valid from ${formatUtcTime(notBefore)} to ${formatUtcTime(notAfter)}`;
	}

	return `expires in ${formatShortDuration((notAfter - now!) / 1000)}`;
}

/** An error about a certificate makes all of them relevant. */
function describeCertificates(facts: Facts): readonly Setting[] {
	const {now} = facts;
	const isSuspected = listSymptoms(facts).some(({messages}) =>
		messages.some(text => /x509|certificate/iu.test(text)),
	);
	return listCertificates(facts)
		.filter(certificate => now !== null && (isSuspected || isNearExpiry(certificate, now)))
		.map(certificate => ({
			topic: 'certificate',
			resource: certificate.resource,
			summary: `${certificate.key} in ${formatResource(certificate.resource)} ${describeValidity(certificate, facts)}`,
			isMismatch: certificate.notAfter <= now!,
		}));
}

const describeOutsideActors = (facts: Facts): readonly Setting[] =>
	listOutsideActors(facts).map(object => ({
		topic: 'outside',
		resource: referTo(object),
		summary: `${formatResource(referTo(object))} is not part of the release, and applies to its pods`,
		isMismatch: false,
	}));

export const listSettings = perFacts((facts): readonly Setting[] => [
	...listSymptoms(facts).flatMap(symptom => symptomRules.flatMap(describe => describe(facts, symptom))),
	...describeUnreadWrites(facts),
	...describeCalls(facts),
	...describeCertificates(facts),
	...describeOutsideActors(facts),
	...describeControllers(facts),
]);
