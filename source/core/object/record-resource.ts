import type {Driver} from './stored-object.ts';

/** Returns the core API resource that stores release records, for use in RBAC checks. */
export const recordResource = (driver: Driver): 'configmaps' | 'secrets' => driver === 'configmap' ? 'configmaps' : 'secrets';
