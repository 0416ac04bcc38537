import type {History, Revision} from '../../ledger/types.ts';

/** Matches by revision number or by Secret or ConfigMap name. A duplicated revision has several matches. */
export const findMatchingRecords = ({revisions}: History, name: string): readonly Revision[] => revisions.filter(({revision, record}) => record.object.name === name || (/^\d{1,9}$/v.test(name) && revision === Number(name)));

export const isDecodedRevision = ({record}: Revision): boolean => record.decoded?.ok === true && record.decoded.release !== null;
