import {clusterErrorSignatures} from './fragments/cluster.ts';
import {operationErrorSignatures} from './fragments/course.ts';
import {lockErrorSignatures} from './fragments/lock.ts';
import {resourceErrorSignatures} from './fragments/object.ts';
import {ownershipErrorSignatures} from './fragments/owner.ts';
import type {ErrorSignature} from './types.ts';

/** All Helm 3, Helm 4 and API server messages that map to a runbook rule. If two match equally well, the first wins. */
export const errorSignatures: readonly ErrorSignature[] = [
	...clusterErrorSignatures,
	...ownershipErrorSignatures,
	...resourceErrorSignatures,
	...lockErrorSignatures,
	...operationErrorSignatures,
];
