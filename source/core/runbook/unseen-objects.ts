import type {DriftReport, ObjectDrift} from '../drift/types.ts';

/** Finds resources whose kind is absent from offline input. They may have been deleted or just not saved. */
export const findUnsavedResources = ({objects, unknown}: DriftReport): readonly ObjectDrift[] => objects.filter(({state, address}) => state === 'unknown' && !unknown.some(({what}) => what.startsWith(address)));
