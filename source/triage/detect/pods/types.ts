import type {ContainerLog} from '../../../health/types.ts';
import type {ReadFailure} from '../../../session/read-errors.ts';
import type {Workload as BaseWorkload} from '../../types.ts';

export type {PodFailure} from '../types.ts';

export type Workload = BaseWorkload & {
	readonly logs?: readonly ContainerLog[];
	readonly logErrors?: readonly ReadFailure[];
};
