import type {Normalizer} from '../fold.ts';
import {aggregatedRulesNormalizer} from './aggregated-rules.ts';
import {allocatedValueNormalizer} from './allocated.ts';
import {apiDefaultNormalizer} from './api-default.ts';
import {autoscaledReplicasNormalizer} from './autoscaled-replicas.ts';
import {base64Normalizer} from './base64.ts';
import {caBundleNormalizer} from './ca-bundle.ts';
import {volumeClaimTemplatesNormalizer} from './claim-templates.ts';
import {controllerAnnotationsNormalizer} from './controller-notes.ts';
import {emptyValueNormalizer} from './empty.ts';
import {intOrStringNormalizer} from './int-or-string.ts';
import {lastAppliedNormalizer} from './last-applied.ts';
import {podAdmissionNormalizer} from './pod-admission.ts';
import {protocolNormalizer} from './protocol.ts';
import {quantityNormalizer} from './quantity.ts';
import {serverMetadataNormalizer} from './server-metadata.ts';
import {sessionAffinityNormalizer} from './session-affinity.ts';
import {statusNormalizer} from './status.ts';
import {stringDataNormalizer} from './string-data.ts';
import {tokenSecretsNormalizer} from './token-secrets.ts';
import {unknownFieldNormalizer} from './unknown-field.ts';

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
	// Runs last, so that it applies only if nothing else explains the replica count.
	autoscaledReplicasNormalizer,
];
