import {isApiObject, objectAt, textsAt} from './api-value.ts';

type Annotations = Readonly<Record<string, string>>;

const policy = 'helm.sh/resource-policy';

export const resourcePolicy = (annotations: Annotations): string | null => annotations[policy] ?? null;

/** The exact spelling that every Helm operation honors. */
export const keepPolicy = {key: policy, value: 'keep'} as const;

/**
 * Upgrade and rollback keep a removed resource only if the value is exactly `keep`, not ` Keep ` (verified on Helm
 * 3.22.0 and 4.3.1).
 */
export const asksToBeKept = (annotations: Annotations): boolean => annotations[policy] === 'keep';

/**
 * Upgrade and rollback read the annotation from the live resource, not the manifest (verified on Helm 3.22.0 and
 * 4.3.1).
 */
export const isKeptLive = (live: unknown): boolean => isApiObject(live) && asksToBeKept(textsAt(objectAt(live, 'metadata'), 'annotations'));

/**
 * Uninstall reads the annotation from the stored manifest, ignoring case and surrounding whitespace (verified on Helm
 * 3.22.0 and 4.3.1).
 */
export const isKeptStored = (annotations: Annotations): boolean => annotations[policy]?.trim().toLowerCase() === 'keep';
