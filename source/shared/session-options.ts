import type {Environment} from './directories.ts';

/** The command-line options from which a session is created. */
export type SessionOptions = {
	/** Whether to use the bundled in-memory demo cluster. */
	readonly demo: boolean;
	/** A file or folder to read records from instead of a cluster; `-` is standard input. */
	readonly from: string | null;
	readonly kubeconfig: string | null;
	readonly context: string | null;
	/** The user to impersonate, as given by `--as`. */
	readonly asUser?: string | null;
	/** The groups to impersonate, as given by `--as-group`. */
	readonly asGroups?: readonly string[];
	/** The value of `-n`, or null if it is not set. */
	readonly namespace: string | null;
	readonly allNamespaces: boolean;
	/** The value of `--driver`. Null uses Helm's default: `HELM_DRIVER`, or else Secrets. */
	readonly driver: string | null;
	readonly readOnly: boolean;
	/** The idle timeout for requests, in milliseconds. 0 disables it. */
	readonly requestTimeout: number;
	/** The file for a redacted trace of requests and responses, or null to disable tracing. */
	readonly trace: string | null;
	/** The value of `--config`. Null uses the file in the XDG config directory, if it exists. */
	readonly config: string | null;
	/** The value of `--helm`. Null uses `HELM_BIN`, which Helm sets for plugins, or else searches PATH. */
	readonly helm: string | null;
	/** The value of `--stale-after`, in seconds. */
	readonly staleAfter: number;
	/** The value of `--watch-for` in seconds, or null if it is not set. */
	readonly watchFor: number | null;
	readonly clientDead: string | null;
	readonly maxDecodedBytes: number;
	readonly environment: Environment;
};
