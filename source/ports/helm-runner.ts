import type {HelmBinary} from '../core/helm/found.ts';
import type {HelmProcess} from '../core/lock/own-run.ts';
import type {Result} from '../core/problem/problem.ts';

/** The result of a Helm process. `output` is the end of its output and must be redacted before display. */
export type HelmExit = {
	readonly exitCode: number | null;
	readonly signal: string | null;
	readonly output: string;
	/** The file that holds the whole output; null in a demo. */
	readonly outputFile: string | null;
};

/** A self-contained kubeconfig for one Helm run. */
export type HelmKubeconfig = {
	readonly text: string;
	/** Receives the file's final text if Helm changed it. */
	readonly onRewritten?: (text: string) => void;
};

/** Runs the Helm CLI. The demo simulates Helm's status transitions on the in-memory cluster instead. */
export type HelmRunner = {
	/**
	 * Finds the Helm binary and its version without contacting a cluster. Errors: `helm-missing`, or `helm-unsupported`
	 * if the version cannot be parsed.
	 */
	readonly find: (signal: AbortSignal) => Promise<Result<HelmBinary>>;
	/** Lists local Helm processes that earlier helm-triage runs left running, for example after a lost terminal. */
	readonly running: () => Promise<readonly HelmProcess[]>;
	/**
	 * Runs Helm as a detached process and streams its output lines. Aborting sends SIGINT, then SIGTERM. This may leave
	 * the release locked, which the caller must report.
	 */
	readonly run: (arguments_: readonly string[], signal: AbortSignal) => AsyncGenerator<string, Result<HelmExit>, void>;
};
