import {
	admissionMutationNormalizer,
	aggregatedRulesNormalizer,
	autoscaledReplicasNormalizer,
	caBundleNormalizer,
	controlledFieldNormalizer,
	controllerAnnotationsNormalizer,
	lastAppliedNormalizer,
	podAdmissionNormalizer,
	tokenSecretsNormalizer,
} from './controller-fields.ts';
import {
	base64Normalizer,
	emptyValueNormalizer,
	intOrStringNormalizer,
	protocolNormalizer,
	quantityNormalizer,
	stringDataNormalizer,
} from './equivalent-values.ts';
import {
	allocatedValueNormalizer,
	apiDefaultNormalizer,
	serverMetadataNormalizer,
	sessionAffinityNormalizer,
	statusNormalizer,
	unknownFieldNormalizer,
	volumeClaimTemplatesNormalizer,
} from './server-fields.ts';
import type {Normalizer} from '../normalizer.ts';

/** The first match wins. Specific normalizers come before general ones, so users see the most helpful reason. */
export const builtInNormalizers: readonly Normalizer[] = [
	serverMetadataNormalizer,
	statusNormalizer,
	lastAppliedNormalizer,
	controllerAnnotationsNormalizer,
	stringDataNormalizer,
	base64Normalizer,
	tokenSecretsNormalizer,
	aggregatedRulesNormalizer,
	caBundleNormalizer,
	volumeClaimTemplatesNormalizer,
	allocatedValueNormalizer,
	podAdmissionNormalizer,
	protocolNormalizer,
	sessionAffinityNormalizer,
	emptyValueNormalizer,
	unknownFieldNormalizer,
	apiDefaultNormalizer,
	quantityNormalizer,
	intOrStringNormalizer,
	// These run last, so that they apply only if nothing else explains the difference.
	autoscaledReplicasNormalizer,
	controlledFieldNormalizer,
	admissionMutationNormalizer,
];

/** The normalizers for values that the API server treats as equal. */
export const equivalenceNormalizers = builtInNormalizers.filter(({kind}) => kind === 'meaning');
