import type {EventRecord} from '../../health/types.ts';
import type {ObjectName} from '../../kubernetes/resource-name.ts';
import type {ManifestObject} from '../../manifest/objects.ts';
import type {ReadFailure} from '../../session/read-errors.ts';
import type {ApiObject} from '../../shared/json.ts';

/** A CRD as installed and as stored in the chart's `crds/` directory. Either is null if it does not exist. */
export type CrdPair = {readonly name: string; readonly live: ApiObject | null; readonly stored: ApiObject | null};

/** What a release's resources depend on. Anything that could not be read has no entry. */
export type RelatedResources = {
	/** Referenced resources by address. `live` is null if the resource does not exist. */
	readonly objects: ReadonlyMap<string, ObjectName & {readonly live: ApiObject | null}>;
	readonly lists: ReadonlyMap<string, readonly ApiObject[]>;
	/** The PVCs in the manifest and those that the release's pods mount. */
	readonly claims: readonly ApiObject[];
	readonly crds: readonly CrdPair[];
	/** Warning events in the release's namespaces, including those of deleted resources. */
	readonly events: readonly EventRecord[];
	/** The resources of selected earlier revisions. */
	readonly manifests: ReadonlyMap<number, readonly ManifestObject[]>;
	readonly readErrors: readonly ReadFailure[];
};

/** What acts on a release from outside. */
export type Surroundings = {
	/** Its namespace, the policies, quotas and webhooks there, and the configuration that it reads but does not own. */
	readonly objects: readonly ApiObject[];
	/** The keys of the lists that were read in full. */
	readonly lists: readonly string[];
	/** The latest actions of helm-triage on the release, from this machine's journal. */
	readonly actions: ReadonlyArray<{readonly action: string; readonly began: string; readonly result: string}>;
	readonly readErrors: readonly ReadFailure[];
};
