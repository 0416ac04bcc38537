/** Kinds whose deletion also destroys data or other resources. */
export const dataLossKinds: ReadonlySet<string> = new Set(['PersistentVolumeClaim', 'CustomResourceDefinition', 'Namespace']);
