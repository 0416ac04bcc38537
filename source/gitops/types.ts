import type {ApiObject, Mapping} from '../shared/json.ts';
import type {ApplicationSummary} from './application.ts';
import type {HelmRelease} from './helm-release.ts';

export type LiveHelmRelease = HelmRelease & {readonly live: Mapping};

export type FluxReference = {readonly kind: string; readonly namespace: string; readonly name: string};

/** An object that a HelmRelease waits for. An invalid reference leads nowhere or forms a cycle. */
export type FailingObject = FluxReference & {
	readonly message: string;
	/** The Helm release of a dependency, if it has records. */
	readonly release?: {readonly namespace: string; readonly name: string};
	readonly state: 'failed' | 'reconciling' | 'invalid-reference';
};

/** An entry of `spec.valuesFrom`. `text` is empty if the object or key is missing, and null if it is unreadable. */
export type ValuesSource = FluxReference & {
	readonly key: string;
	readonly targetPath: string | null;
	readonly text: string | null;
};

export type FluxFacts = {
	readonly helmRelease: LiveHelmRelease;
	/** The failing dependencies and sources, each referenced by the one before. The last one is the root cause. */
	readonly failing: readonly FailingObject[];
	/** The HelmChart or OCIRepository. */
	readonly source: ApiObject | null;
	readonly valuesFrom: readonly ValuesSource[];
	/** The Kustomization that applies the HelmRelease. `live` is null if it was not read. */
	readonly kustomization: (FluxReference & {readonly live: ApiObject | null}) | null;
};

export type LiveApplication = ApplicationSummary & {readonly live: Mapping};

export type ArgoFacts = {
	readonly name: string;
	/** The resources that were found by their tracking label or annotation. */
	readonly tracked: readonly Mapping[];
	/** Null if it is unreadable or in another cluster. */
	readonly application: LiveApplication | null;
};

export type GitOpsFacts = {
	readonly flux: FluxFacts | null;
	/** Collected only for a name that has no release records. */
	readonly argo: ArgoFacts | null;
	readonly notChecked: ReadonlyArray<{readonly what: string; readonly verb: string | null}>;
};
