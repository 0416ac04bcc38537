import type {Plan, PlannedField} from '../../core/plan/types.ts';

/** Lists the fields that `--force-conflicts` takes from other field managers. */
export const listForcedFields = ({objects}: Pick<Plan, 'objects'>): readonly PlannedField[] => objects.flatMap(({fields}) => fields.filter(({taken}) => taken));
