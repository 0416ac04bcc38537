import type {ManifestDocument} from './types.ts';

const hookAnnotation = 'helm.sh/hook';

/**
 * Any document with the hook annotation is a hook, whatever its value (`manifest_sorter.go` in Helm 3 and 4).
 * Helm keeps hooks out of the stored manifest. If a Helm 3 post-renderer adds one, it is applied like any other
 * resource and left behind on uninstall.
 */
export const isHook = ({annotations}: Pick<ManifestDocument, 'annotations'>): boolean => Object.hasOwn(annotations, hookAnnotation);
