import type {Config} from '../core/config/types.ts';
import type {DecodedRecord} from '../core/record/types.ts';
import type {Redactor} from '../core/redact/redactor.ts';
import type {Clock} from './clock.ts';
import type {Cluster} from './cluster.ts';
import type {FileSystem} from './file-system.ts';
import type {HelmRunner} from './helm-runner.ts';
import type {ReleaseStore} from './ledger-store.ts';
import type {ReleaseRecordWriter} from './ledger-writer.ts';
import type {ResourceWriter} from './object-writer.ts';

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
	/**
	 * Helm flags that select this cluster in addition to context and namespace, such as `--kubeconfig` or
	 * `--kube-apiserver`. Never includes a token.
	 */
	readonly helmFlags: readonly string[];
};

/** Lets a credential plugin prompt while the UI is open. */
export type TerminalSharing = {
	/** Set by the UI while it owns the terminal: hands the terminal over until `login` settles. */
	borrow: (<T>(login: () => Promise<T>) => Promise<T>) | null;
};

/** The backend, services and settings for one run of the program. */
export type Session = {
	readonly backend: 'cluster' | 'folder' | 'demo';
	readonly location: ClusterLocation;
	readonly driver: 'secret' | 'configmap' | null;
	readonly store: ReleaseStore;
	/** Null for offline input and in read-only mode. */
	readonly writer: ReleaseRecordWriter | null;
	/** Writes live resources. Null for offline input and in read-only mode. */
	readonly objects: ResourceWriter | null;
	readonly cluster: Cluster | null;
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
