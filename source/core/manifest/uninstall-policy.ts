import {isKeptOnUninstall, getResourcePolicy} from '../object/resource-policy.ts';
import type {ManifestDocument} from './types.ts';

type AnnotatedDocument = Pick<ManifestDocument, 'annotations' | 'listed'>;

const getUninstallAnnotations = ({annotations, listed}: AnnotatedDocument): ManifestDocument['annotations'] => listed?.annotations ?? annotations;

/**
 * The raw `helm.sh/resource-policy` value that uninstall reads, or null if unset. A list item uses the policy of its
 * list, never its own (verified on Helm 3.22.0 and 4.3.1).
 */
export const getUninstallPolicy = (document: AnnotatedDocument): string | null => getResourcePolicy(getUninstallAnnotations(document));

/**
 * Whether uninstall keeps the resource and reports it as kept. With any other policy value, Helm leaves it behind
 * silently (verified on Helm 3 and 4).
 */
export const isKeptAtUninstall = (document: AnnotatedDocument): boolean => isKeptOnUninstall(getUninstallAnnotations(document));
