import type {ManagedEntry} from '../fields/types.ts';
import type {FoldContext} from '../fold.ts';
import {isHolder} from '../next/claims.ts';
import type {FieldPath} from '../path.ts';

/** Returns the managers that own a field or its descendants. Unlike `findFieldOwner`, this never guesses. */
export const holdersOf = ({managers}: Pick<FoldContext, 'managers'>, path: FieldPath): readonly ManagedEntry[] => managers.filter(entry => isHolder(entry, path));
