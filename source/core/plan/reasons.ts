import type {Plan, PlanBlocker} from './types.ts';

type PlanWithBlockers = Pick<Plan, 'reasons'>;

export const getUnacknowledgedBlockers = ({reasons}: PlanWithBlockers): readonly PlanBlocker[] => reasons.filter(({acknowledged}) => !acknowledged);

/** The codes are passed back in when the same plan is rebuilt. */
export const getAcknowledgedCodes = ({reasons}: PlanWithBlockers): readonly string[] => reasons.filter(({acknowledged}) => acknowledged).map(({code}) => code);

export const getPlanVerdict = (reasons: readonly PlanBlocker[]): Plan['verdict'] => getUnacknowledgedBlockers({reasons}).length > 0 ? 'stop' : 'go';
