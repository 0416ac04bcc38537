import type {StorageDriver} from './stored-object.ts';

/** Returns the core API resource that stores release records, for use in RBAC checks. */
export const getStorageResource = (driver: StorageDriver): 'configmaps' | 'secrets' => driver === 'configmap' ? 'configmaps' : 'secrets';
