import type {ObjectName} from '../manifest/address.ts';
import type {DeploymentTool} from './tool-marks.ts';

/** An external tool that manages the release. `mark` is the evidence for it, and `where` is where that was found. */
export type ExternalOwner = {readonly tool: DeploymentTool; readonly mark: string; readonly where: string};

/**
 * Whether the release named in a resource's annotations still has it in its latest manifest. `no-release` means that
 * the release has no records.
 */
export type ListedElsewhere = 'yes' | 'no' | 'no-release' | 'unknown';

/**
 * The owner of a live resource.
 * `other-release` comes from Helm's annotations. `controller` comes from an owner reference (`reference` is true and
 * `by` is like `Deployment/web`) or from a tool's metadata (`by` is the tool name). `nobody` means no ownership
 * metadata. For `unknown`, `verb` is the missing permission, or null if the read failed for another reason.
 */
export type ObjectOwner =
	| {readonly kind: 'this-release'}
	| {readonly kind: 'other-release'; readonly namespace: string; readonly name: string; readonly lists: ListedElsewhere}
	| {readonly kind: 'controller'; readonly by: string; readonly reference: boolean}
	| {readonly kind: 'nobody'}
	| {readonly kind: 'absent'}
	| {readonly kind: 'unknown'; readonly verb: string | null};

/** The `deletionTimestamp` (RFC 3339) and remaining finalizers of a terminating resource. */
export type PendingDeletion = {readonly since: string; readonly finalizers: readonly string[]};

/** A resource from a stored manifest or a log, with the owner of its live counterpart. */
export type OwnedObject = ObjectName & {
	readonly address: string;
	/**
	 * Which of the latest, deployed and rollback target revisions contain the resource. Empty if only a log names it,
	 * in which case `address` is as logged.
	 */
	readonly revisions: readonly number[];
	readonly owner: ObjectOwner;
	/**
	 * Whether `helm.sh/resource-policy: keep` is set. Uninstall reads it from the latest stored manifest (trimmed,
	 * case-insensitive). Upgrade and rollback read it from the live resource (exact match); `live` is null if that was
	 * not read. Verified on Helm 3.22.0 and 4.3.1.
	 */
	readonly keep: {readonly stored: boolean; readonly live: boolean | null};
	readonly deletion: PendingDeletion | null;
};

/** A live resource that has the ownership metadata of a release. */
export type ReleaseAnnotatedResource = ObjectName & {readonly address: string; readonly keep: boolean; readonly deletion: PendingDeletion | null};
