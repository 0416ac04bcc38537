import type {StorageDriver} from '../kubernetes/object-metadata.ts';
import type {FileSystem} from '../audit/types.ts';
import type {Config} from '../config/types.ts';
import type {HelmRunner} from '../helm/types.ts';
import type {TerminalSharing} from '../kubernetes/http/options.ts';
import type {Cluster, ResourceWriter} from '../kubernetes/types.ts';
import type {ListWatcher} from '../kubernetes/watch.ts';
import type {StoredApis} from '../manifest/removed-apis.ts';
import type {ManifestDocument} from '../manifest/types.ts';
import type {Redactor} from '../redact/types.ts';
import type {History} from '../release/history/types.ts';
import type {DecodedRecord} from '../release/record/types.ts';
import type {ReleaseRecordWriter, ReleaseStore} from '../release/storage/types.ts';
import type {Clock} from '../shared/clock.ts';
import type {MaybeKnown} from '../shared/result.ts';

/** Caches decoded release records, so that each version of a record is decoded only once. */
type RecordCache = Map<string, DecodedRecord>;

/** The target cluster and namespace, resolved once from flags, the environment and the kubeconfig. */
export type ClusterLocation = {
	readonly context: string | null;
	readonly server: string | null;
	/** The default namespace for release names. */
	readonly namespace: string;
	/** Whether listings cover all readable namespaces. */
	readonly allNamespaces: boolean;
	/** The header label for an offline backend, such as `DEMO`. Null for a live cluster. */
	readonly mark: string | null;
	/** Set for a snapshot archive: the server time when it was taken, in epoch milliseconds. */
	readonly snapshotTime?: number;
	/**
	 * Helm flags that select this cluster in addition to context and namespace, such as `--kubeconfig` or
	 * `--kube-apiserver`. Never includes a token.
	 */
	readonly helmFlags: readonly string[];
};

/** The backend, services and settings for one run of the program. */
export type Session = {
	readonly backend: 'cluster' | 'folder' | 'demo';
	readonly location: ClusterLocation;
	readonly driver: StorageDriver | null;
	readonly store: ReleaseStore;
	/** Null for offline input and in read-only mode. */
	readonly writer: ReleaseRecordWriter | null;
	/** Writes live resources. Null for offline input and in read-only mode. */
	readonly objects: ResourceWriter | null;
	readonly cluster: Cluster | null;
	/** Absent without an API server, and on the UI's worker thread. */
	readonly watcher?: ListWatcher;
	readonly helm: HelmRunner | null;
	/** Absent for backends that never prompt for a login. */
	readonly terminal?: TerminalSharing;
	readonly clock: Clock;
	readonly files: FileSystem;
	readonly redactor: Redactor;
	readonly cache: RecordCache;
	readonly config: Config;
	/**
	 * Flags that point another helm-triage command at the same backend: `--demo`, `--from=PATH`, or the context and
	 * kubeconfig flags. Excludes the namespace.
	 */
	readonly connectionFlags: readonly string[];
	readonly readOnly: boolean;
	/** The minimum age in seconds before a lock is considered stale without direct evidence. */
	readonly staleAfter: number;
	/**
	 * How many seconds to watch a lock for client activity (`--watch-for`). If null, the UI watches briefly and
	 * commands do not watch.
	 */
	readonly watchFor: number | null;
	/** Overrides `watchFor` for the watch that follows an action, in seconds. */
	readonly watchAfterAction?: number;
	/** The reason given with `--client-dead`, which overrides the stale lock threshold. */
	readonly clientDead: string | null;
	/** The maximum decompressed size of a release record. */
	readonly maxDecodedBytes: number;
};

/** A session that caches reads for a single inspection of one release. */
export type CachedSession = Session & {
	/** Parses a manifest, caching the result by its text. */
	readonly documents: (manifest: string, signal: AbortSignal) => Promise<readonly ManifestDocument[]>;
	/** Finds APIs in the history that the cluster no longer serves. Returns `not-asked` without a cluster. */
	readonly apis: (history: History, signal: AbortSignal) => Promise<MaybeKnown<StoredApis>>;
};
