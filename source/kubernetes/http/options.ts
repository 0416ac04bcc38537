import type {Environment} from '../../shared/directories.ts';
import type {Result} from '../../shared/result.ts';
import type {ClusterAccess} from '../kubeconfig/access.ts';

/** Lets a credential plugin prompt while the UI is open. */
export type TerminalSharing = {
	/** Set by the UI while it owns the terminal: hands the terminal over until `login` settles. */
	borrow: (<T>(login: () => Promise<T>) => Promise<T>) | null;
};

/** A trace log entry for one HTTP request. It never contains headers, bodies or tokens. */
export type RequestTrace = {
	readonly method: string;
	readonly url: string;
	/** Null if there was no response. */
	readonly status: number | null;
	readonly ms: number;
	/** Response body size before decompression. */
	readonly bytes: number;
};

export type ConnectOptions = {
	readonly access: ClusterAccess;
	/** Resolves the same context again, to pick up renewed credentials. */
	readonly reloadAccess?: () => Result<ClusterAccess>;
	readonly terminal?: TerminalSharing;
	/** Idle timeout in milliseconds; 0 means no limit. */
	readonly requestTimeout: number;
	readonly environment: Environment;
	/** Called after every request. Null disables tracing. */
	readonly onExchange: ((trace: RequestTrace) => void) | null;
	/** Waits between retries. Null uses real timers. */
	readonly sleep: ((milliseconds: number, signal: AbortSignal) => Promise<void>) | null;
};
