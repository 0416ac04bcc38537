import {admissionCauses, webhookCauses} from './causes/admission.ts';
import {errorCauses} from './causes/errors.ts';
import {gitOpsCauses} from './causes/gitops.ts';
import {networkCauses} from './causes/network.ts';
import {operationCauses} from './causes/operations.ts';
import {podCauses} from './causes/pods.ts';
import {releaseCauses} from './causes/releases.ts';
import {resourceCauses} from './causes/resources.ts';
import {rolloutCauses} from './causes/rollouts.ts';
import {storageCauses} from './causes/storage.ts';
import {valueCauses} from './causes/values.ts';
import type {CauseEntries} from './types.ts';

/** Every cause that triage or explain reports, by subject. Error patterns are tried in this order. */
export const causeCatalog: Readonly<Record<string, CauseEntries>> = {
	GitOps: gitOpsCauses,
	Pods: podCauses,
	'Rollouts and hooks': rolloutCauses,
	'Networking and policies': networkCauses,
	Storage: storageCauses,
	Values: valueCauses,
	'Rejected operations': operationCauses,
	'Admission webhooks': webhookCauses,
	'Built-in admission': admissionCauses,
	'Helm errors': errorCauses,
	'Release history and flags': releaseCauses,
	'Rejected resources': resourceCauses,
};
