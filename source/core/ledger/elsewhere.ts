import type {Mismatch} from '../record/types.ts';
import type {Revision} from './types.ts';

/** Returns the mismatches in namespace, release name or revision between a record's object metadata and its body. */
export const placesApart = (mismatches: readonly Mismatch[]): readonly Mismatch[] => mismatches.filter(({field, body, object}) => field !== 'status' && body !== null && object !== null && body !== object);

/** Checks whether a record was moved, copied or restored to a namespace or name that does not match its body. */
export const isElsewhere = ({mismatches}: Pick<Revision, 'mismatches'>): boolean => placesApart(mismatches).length > 0;
