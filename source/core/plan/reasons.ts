import type {Plan, StopReason} from './types.ts';

type Reasoned = Pick<Plan, 'reasons'>;

export const standingReasons = ({reasons}: Reasoned): readonly StopReason[] => reasons.filter(({acknowledged}) => !acknowledged);

/** The codes are passed back in when the same plan is rebuilt. */
export const acknowledgedCodes = ({reasons}: Reasoned): readonly string[] => reasons.filter(({acknowledged}) => acknowledged).map(({code}) => code);

export const verdictOf = (reasons: readonly StopReason[]): Plan['verdict'] => standingReasons({reasons}).length > 0 ? 'stop' : 'go';
