/** Kinds whose deletion also destroys data or other resources. */
export const preciousKinds: ReadonlySet<string> = new Set(['PersistentVolumeClaim', 'CustomResourceDefinition', 'Namespace']);
