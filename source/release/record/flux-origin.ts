import type {StoredObject} from '../../kubernetes/object-metadata.ts';

export const isWrittenByFlux = ({writers}: StoredObject): boolean =>
	writers.some(({manager}) => manager.startsWith('helm-controller'));

/** Flux labels every resource in the stored manifest with its HelmRelease. */
export function findHelmReleaseLabels(manifest: string): {readonly namespace: string; readonly name: string} | null {
	const name = / helm\.toolkit\.fluxcd\.io\/name: "?([\w\-.]+)/u.exec(manifest)?.[1];
	const namespace = name && / helm\.toolkit\.fluxcd\.io\/namespace: "?([\w-]+)/u.exec(manifest)?.[1];
	return name === undefined || namespace === undefined ? null : {namespace, name};
}

/**
 * Whether Flux chose the record's namespace, which can then differ from the release's. The manifest identifies such a
 * record after a rollback with Helm, in a dump without managedFields, and after a restore next to its HelmRelease.
 */
export function isStoredByFlux(object: StoredObject, manifest: string): boolean {
	if (isWrittenByFlux(object)) {
		return true;
	}

	const helmRelease = findHelmReleaseLabels(manifest);
	return (
		helmRelease !== null &&
		(helmRelease.namespace === object.namespace ||
			object.writers.every(({manager}) => manager === 'Helm' || manager === 'helm-triage'))
	);
}
