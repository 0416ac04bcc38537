import type {RecordMismatch} from '../record/types.ts';
import type {Revision} from './types.ts';

/** Returns the mismatches in namespace, release name or revision between a record's object metadata and its body. */
export const filterLocationMismatches = (mismatches: readonly RecordMismatch[]): readonly RecordMismatch[] => mismatches.filter(({field, body, object}) => field !== 'status' && body !== null && object !== null && body !== object);

/** Checks whether a record was moved, copied or restored to a namespace or name that does not match its body. */
export const isMisplacedRecord = ({mismatches}: Pick<Revision, 'mismatches'>): boolean => filterLocationMismatches(mismatches).length > 0;
