import type {Plan} from './types.ts';

/**
 * Returns the name that the user must type or pass to `--confirm-context` in a protected context or namespace,
 * otherwise null. Falls back to the server address if there is no kube context.
 */
export const getContextToConfirm = ({cluster, protectedContext}: Pick<Plan, 'cluster' | 'protectedContext'>): string | null => protectedContext ? cluster.context ?? cluster.server : null;
