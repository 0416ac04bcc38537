import type {FieldManagerEntry, StoredObject} from '../../kubernetes/object-metadata.ts';
import {findMaxOrNull, parseTimestamp} from '../../shared/time.ts';

/** The Helm CLI writes release records as `Helm`, but chart resources as `helm` (verified on 3.22.0 and 4.3.1). */
const helmRecordFieldManager = 'Helm';

/**
 * Tools that write records through the Helm SDK, keyed by field manager prefix.
 * The field manager is the user agent up to the first slash, which defaults to the executable's name. Terraform's
 * includes a version (`terraform-provider-helm_v2.13.0_x5`).
 */
export const helmSdkFieldManagers = {
	'helm-controller': 'flux',
	'terraform-provider-helm': 'terraform',
	fleetagent: 'fleet',
	'pulumi-resource-kubernetes': 'pulumi',
	'crossplane-helm-provider': 'crossplane',
} as const;

/** Matches the Helm CLI and tools built on the Helm SDK. Any other field manager indicates a manual edit. */
export const isHelmRecordManager = (manager: string): boolean =>
	manager === helmRecordFieldManager || Object.keys(helmSdkFieldManagers).some(name => manager.startsWith(name));

/** If timestamps are equal, the later entry wins, because the server sorts managedFields by time. */
export const getLastFieldManager = (object: StoredObject): FieldManagerEntry | null =>
	object.writers.toReversed().toSorted((a, b) => (parseTimestamp(b.time) ?? 0) - (parseTimestamp(a.time) ?? 0))[0] ??
	null;

/** The SQL driver has no managedFields, but it keeps its two time columns accurate. */
const getSqlWriteTime = ({labels}: StoredObject): number =>
	1000 * Math.max(Number(labels['createdAt'] ?? 0), Number(labels['modifiedAt'] ?? 0));

/** Returns when Helm or a Helm SDK tool last changed the record, in epoch milliseconds, or null if unknown. */
export const getLastHelmWriteTime = (object: StoredObject): number | null =>
	object.driver === 'sql'
		? getSqlWriteTime(object)
		: findMaxOrNull(
				object.writers
					.filter(({manager}) => isHelmRecordManager(manager))
					.map(({time}) => parseTimestamp(time)),
			);

/**
 * Returns the server time of the record's last change, or of its creation.
 * The `createdAt` and `modifiedAt` labels are unreliable: Helm overwrites them with the release's own labels, so a new
 * revision inherits `modifiedAt` and an update loses `createdAt` (helm/helm issue 32404; verified on 3.22.0 and 4.3.1).
 */
export const getLastModifiedTime = (object: StoredObject): number | null =>
	object.driver === 'sql'
		? getSqlWriteTime(object)
		: findMaxOrNull([parseTimestamp(object.createdAt), ...object.writers.map(({time}) => parseTimestamp(time))]);
