import type {Facts} from '../types.ts';
import type {ResourceReference, Workload} from './types.ts';

export const getWorkloads = ({health}: Pick<Facts, 'health'>): readonly Workload[] =>
	health.known ? (health.value.workloads ?? []) : [];

export const isSameResource = (a: ResourceReference, b: ResourceReference): boolean =>
	a.kind === b.kind &&
	a.name === b.name &&
	(a.namespace === null || b.namespace === null || a.namespace === b.namespace);
