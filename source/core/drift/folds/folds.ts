import type {Fold} from '../fold.ts';
import {aggregatedRules} from './aggregated-rules.ts';
import {allocated} from './allocated.ts';
import {apiDefault} from './api-default.ts';
import {autoscaledReplicas} from './autoscaled-replicas.ts';
import {base64} from './base64.ts';
import {caBundle} from './ca-bundle.ts';
import {claimTemplates} from './claim-templates.ts';
import {controllerNotes} from './controller-notes.ts';
import {empty} from './empty.ts';
import {intOrString} from './int-or-string.ts';
import {lastApplied} from './last-applied.ts';
import {podAdmission} from './pod-admission.ts';
import {protocol} from './protocol.ts';
import {quantity} from './quantity.ts';
import {serverMetadata} from './server-metadata.ts';
import {sessionAffinity} from './session-affinity.ts';
import {status} from './status.ts';
import {stringData} from './string-data.ts';
import {tokenSecrets} from './token-secrets.ts';
import {unknownField} from './unknown-field.ts';

/** The first match wins. Specific normalizers come before general ones, so users see the most helpful reason. */
export const folds: readonly Fold[] = [
	serverMetadata,
	status,
	lastApplied,
	controllerNotes,
	stringData,
	base64,
	tokenSecrets,
	aggregatedRules,
	caBundle,
	claimTemplates,
	allocated,
	podAdmission,
	protocol,
	sessionAffinity,
	empty,
	unknownField,
	apiDefault,
	quantity,
	intOrString,
	// Runs last, so that it applies only if nothing else explains the replica count.
	autoscaledReplicas,
];
