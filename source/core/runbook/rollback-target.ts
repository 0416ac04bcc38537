import {parseDescription} from '../ledger/description.ts';
import type {Revision} from '../ledger/types.ts';

/**
 * Reads the target from the field that Helm 4.3 stores, falling back to the description. Returns null if neither has
 * one.
 */
export const getRollbackTarget = (revision: Revision): number | null => revision.record.decoded?.release?.rollbackRevision ?? parseDescription(revision.description).rollbackTo;
