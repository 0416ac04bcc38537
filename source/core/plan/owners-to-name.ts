import type {Plan} from './types.ts';

/**
 * Returns the acknowledged external owners of the release, such as a GitOps controller. The user must type each name,
 * so that an owner is not bypassed by accident.
 */
export const listOwnersToConfirm = ({reasons}: Pick<Plan, 'reasons'>): readonly string[] => [...new Set(reasons.flatMap(({code, object, acknowledged}) => code === 'owned-elsewhere' && acknowledged && object !== null ? [object] : []))];
