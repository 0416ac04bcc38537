import {isApiObject, getObjectField, getStringMapField} from './api-value.ts';

type Annotations = Readonly<Record<string, string>>;

const resourcePolicyAnnotation = 'helm.sh/resource-policy';

export const getResourcePolicy = (annotations: Annotations): string | null => annotations[resourcePolicyAnnotation] ?? null;

/** The exact spelling that every Helm operation honors. */
export const keepPolicyAnnotation = {key: resourcePolicyAnnotation, value: 'keep'} as const;

/**
 * Upgrade and rollback keep a removed resource only if the value is exactly `keep`, not ` Keep ` (verified on Helm
 * 3.22.0 and 4.3.1).
 */
export const hasKeepPolicy = (annotations: Annotations): boolean => annotations[resourcePolicyAnnotation] === 'keep';

/**
 * Upgrade and rollback read the annotation from the live resource, not the manifest (verified on Helm 3.22.0 and
 * 4.3.1).
 */
export const hasLiveKeepPolicy = (live: unknown): boolean => isApiObject(live) && hasKeepPolicy(getStringMapField(getObjectField(live, 'metadata'), 'annotations'));

/**
 * Uninstall reads the annotation from the stored manifest, ignoring case and surrounding whitespace (verified on Helm
 * 3.22.0 and 4.3.1).
 */
export const isKeptOnUninstall = (annotations: Annotations): boolean => annotations[resourcePolicyAnnotation]?.trim().toLowerCase() === 'keep';
