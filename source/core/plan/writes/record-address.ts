import type {StoredObject} from '../../object/stored-object.ts';
import type {RecordPatch} from '../types.ts';

/** Example: `Secret/NAMESPACE/NAME`. */
export const formatRecordAddress = ({kind, namespace, name}: Pick<StoredObject, 'kind' | 'namespace' | 'name'>): string => `${kind}/${namespace ?? ''}/${name}`;

export const getPatchRecordName = ({object}: Pick<RecordPatch, 'object'>): string => object.split('/').at(-1)!;
