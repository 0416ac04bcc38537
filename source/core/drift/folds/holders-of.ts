import type {ManagedFieldsEntry} from '../fields/types.ts';
import type {NormalizerContext} from '../fold.ts';
import {ownsFieldOrDescendant} from '../next/claims.ts';
import type {FieldPath} from '../path.ts';

/** Returns the managers that own a field or its descendants. Unlike `findFieldOwner`, this never guesses. */
export const findOwningManagers = ({managers}: Pick<NormalizerContext, 'managers'>, path: FieldPath): readonly ManagedFieldsEntry[] => managers.filter(entry => ownsFieldOrDescendant(entry, path));
