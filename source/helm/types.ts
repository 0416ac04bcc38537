import type {HelmProcess} from '../audit/entries.ts';
import type {JsonValue, Mapping} from '../shared/json.ts';
import type {Result} from '../shared/result.ts';

/** `supported` is true for Helm 3.14 or newer and Helm 4. */
export type HelmBinary = {
	readonly path: string;
	readonly version: string;
	readonly major: number;
	readonly minor: number;
	readonly supported: boolean;
	/** Whether it accepts `--wait=ordered` and `--readiness-timeout`. Absent unless checked. */
	readonly orderedWait?: boolean;
	readonly readinessTimeout?: boolean;
};

/** A stored hook. `lastRun` can be out of date, because Helm only saves a success with its next write. */
export type Hook = {
	readonly name: string;
	readonly kind: string;
	readonly path: string;
	readonly manifest: string;
	readonly events: readonly string[];
	readonly weight: number;
	readonly deletePolicies: readonly string[];
	readonly lastRun: {readonly startedAt: string | null; readonly completedAt: string | null; readonly phase: string};
};

export type ChartIdentity = {
	readonly name: string | null;
	readonly version: string | null;
	readonly appVersion: string | null;
};

/**
 * The body of a release record (release v1).
 * Field names follow Helm's Go structs (`pkg/release/release.go` in Helm 3, `pkg/release/v1/release.go` in Helm 4).
 * Times are kept as the client wrote them, including the zone. `json` is the original text, which all edits start from.
 */
export type Release = {
	readonly name: string | null;
	readonly namespace: string | null;
	/** The revision; Helm omits 0. */
	readonly version: number | null;
	readonly status: string | null;
	readonly description: string | null;
	readonly firstDeployed: string | null;
	readonly lastDeployed: string | null;
	readonly deleted: string | null;
	/** Set only on rollbacks by Helm 4.3 and later. */
	readonly rollbackRevision: number | null;
	/** Helm 4 writes `ssa` or `csa`. Null means client-side apply. */
	readonly applyMethod: string | null;
	readonly hasInfo: boolean;
	/** True if the record has the `sequenced` or `sequencing_info` field written by HIP-0025 builds. */
	readonly sequenced: boolean;
	readonly chart: ChartIdentity;
	readonly manifest: string;
	/**
	 * The manifest, cut at document markers into strings that revisions share. It is not enumerable, so a copy of the
	 * release, which may have another manifest, lacks it.
	 */
	readonly manifestChunks?: readonly string[];
	readonly notes: string | null;
	readonly hooks: readonly Hook[];
	/** The user-supplied values. */
	readonly config: Readonly<Record<string, JsonValue>>;
	/** The chart's default values. `helm get values --all` merges them with `config`. */
	readonly chartValues: Readonly<Record<string, JsonValue>>;
	readonly json: string;
};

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

/** A chart's files by relative path, base64-encoded as in a release record. */
export type ChartFiles = Readonly<Record<string, string>>;

/** What Helm reads from private temporary files. `values` are the complete user-supplied values. */
export type HelmInputs = {readonly chart: ChartFiles; readonly values: Mapping};

export type RenderRequest = HelmInputs & {
	readonly operation: 'upgrade' | 'install';
	readonly release: string;
	readonly namespace: string;
	/** Further Helm flags. */
	readonly flags: readonly string[];
};

export type TemplateRequest = Omit<RenderRequest, 'operation'>;

export type ChartRequest = {
	/** A path, a chart reference, or a chart whose dependencies are to be fetched. */
	readonly source: string | ChartFiles;
	readonly version: string | null;
	readonly dependencyUpdate: boolean;
};

export type ChartLocation = 'cache' | 'repositories';

export type ChartQuery = {readonly name: string; readonly version: string; readonly location: ChartLocation};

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
	readonly run: (
		arguments_: readonly string[],
		signal: AbortSignal,
		inputs?: HelmInputs,
	) => AsyncGenerator<string, Result<HelmExit>, void>;
	/** Runs a server-side dry run and returns the release as JSON. Errors: `usage` with Helm's unredacted message. */
	readonly render?: (request: RenderRequest, signal: AbortSignal) => Promise<Result<string>>;
	/** Runs `helm template`, without a cluster, and returns the manifest with its hooks. Errors: as `render`. */
	readonly template?: (request: TemplateRequest, signal: AbortSignal) => Promise<Result<string>>;
	/** Returns the help text of a subcommand, or an empty string if Helm fails. */
	readonly help?: (subcommand: string, signal: AbortSignal) => Promise<string>;
	/** Lists the cached archives, or the `REPO/NAME` references, that may be this chart. Downloads nothing. */
	readonly findCharts?: (query: ChartQuery, signal: AbortSignal) => Promise<Result<readonly string[]>>;
	/** Packages or downloads a chart and returns the archive. */
	readonly fetchChart?: (request: ChartRequest, signal: AbortSignal) => Promise<Result<Uint8Array>>;
};
