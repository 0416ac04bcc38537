import type {ObjectName} from '../../kubernetes/resource-name.ts';
import type {ReleaseAddress} from '../../release/address.ts';
import type {JsonValue} from '../../shared/json.ts';
import type {ObjectOwner} from '../../triage/owners.ts';
import type {HelmContext} from '../plan/context.ts';
import type {Plan} from '../plan/types.ts';
import type {WritePlanContext} from '../plan/writes.ts';

/** `adopt` adds Helm ownership metadata and `let-go` removes it. `keep` also sets `helm.sh/resource-policy: keep`. */
export type AdoptOptions = {readonly direction: 'adopt' | 'let-go'; readonly keep: boolean};

/** A release other than the adopting one. `lists` is true if its latest or deployed revision includes the resource. */
export type OtherRelease = {
	readonly namespace: string;
	readonly name: string;
	readonly lists: boolean | null;
	readonly state: 'live' | 'uninstalled' | 'none' | 'unknown';
};

/** A requested resource and the result of looking it up. */
export type AdoptTarget = {
	/** The name as given on the command line or in a file. */
	readonly text: string;
	/** True if the resource came from a manifest. `keep` then applies only to PVCs, namespaces and CRDs. */
	readonly isOfManifest: boolean;
	/** `no-kind`: the cluster does not serve the kind. `several`: the kind name is ambiguous. */
	readonly found: 'one' | 'none' | 'several' | 'no-kind' | 'unread';
	/** Addresses of all matches when `found` is `several`. */
	readonly candidates: readonly string[];
	/** Null if the cluster does not serve the kind. */
	readonly name: ObjectName | null;
	/** The full live resource, or null if it is missing or unreadable. */
	readonly live: JsonValue;
	/**
	 * The missing permission, such as `get Secret`, when `found` is `unread`. Null if the read failed for another
	 * reason.
	 */
	readonly verb: string | null;
	/** Derived from Helm ownership metadata, ownerReferences and the metadata of other tools. */
	readonly owner: ObjectOwner;
	/** The release named by the ownership annotations, if it is not this one. */
	readonly marked: OtherRelease | null;
	/**
	 * Other releases (`NAMESPACE/NAME`) whose latest or deployed revision lists the resource, regardless of ownership
	 * metadata.
	 */
	readonly listedBy: readonly ReleaseAddress[];
	/** Which of this release's latest and deployed revisions list the resource. */
	readonly listedHere: readonly number[];
};

export type AdoptFacts = WritePlanContext &
	Pick<HelmContext, 'owners' | 'lock' | 'clientDead'> &
	AdoptOptions & {
		readonly objects: readonly AdoptTarget[];

		/** Namespaces whose releases could not be read and might list one of the resources. */
		readonly uncheckedNamespaces: readonly string[];
		/** Notes about manifest entries that adoption skips, one sentence each. */
		readonly remarks: readonly string[];
		/** Flags that point another helm-triage command at the same cluster. */
		readonly connectionFlags: readonly string[];
	};

export type AdoptPlan = Plan & {readonly action: AdoptOptions['direction']};
