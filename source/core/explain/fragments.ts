import {clusterFragments} from './fragments/cluster.ts';
import {courseFragments} from './fragments/course.ts';
import {lockFragments} from './fragments/lock.ts';
import {objectFragments} from './fragments/object.ts';
import {ownerFragments} from './fragments/owner.ts';
import type {Fragment} from './types.ts';

/** All Helm 3, Helm 4 and API server messages that map to a runbook rule. If two match equally well, the first wins. */
export const fragments: readonly Fragment[] = [
	...clusterFragments,
	...ownerFragments,
	...objectFragments,
	...lockFragments,
	...courseFragments,
];
