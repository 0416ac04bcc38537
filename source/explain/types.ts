import type {ResourceAddress} from '../manifest/address.ts';
/**
 * How certain a diagnosis is. A `cannot-tell` finding makes no recommendation and lists the missing evidence instead.
 */
export type Confidence = 'certain' | 'likely' | 'cannot-tell';

export type Severity = 'critical' | 'warning' | 'info';

/**
 * IDs of the runbook rules, causes before their symptoms. They appear in JSON output and config files, so never rename
 * or remove one.
 */
export const ruleIds = [
	'operation-in-progress',
	'corrupt-record',
	'final-write-lost',
	'stale-upgrade-lock',
	'first-install-stuck',
	'removed-api',
	'pending-rollback',
	'uninstall-stuck',
	'no-deployed-release',
	'stolen-object',
	'ledger-mismatch',

	'hook-leftover',
	'hook-failed',
	'immutable-field',
	'apply-conflict',
	'ownership-refused',
	'cluster-blocks',
	'forbidden',
	'object-invalid',
	'record-too-large',
	'name-in-use',
	'wrong-rollback-target',
	'sequence-stuck',
	'wait-timed-out',
	'failed-but-serving',
	'rollback-no-effect',
	'values-lost',
	'values-ineffective',
	'objects-deleted-by-upgrade',
	'dependency-failed',
	'traffic-blocked',
	'storage-unavailable',
	'rollout-stalled',
	'secret-regenerated',
	'crd-outdated',
	'duplicate-env',
	'stale-config',
	'resource-misconfigured',
	'upgrade-rolled-back',
	'not-ready',
	'gitops-failed',
	'log-errors',
	'drift',
	'gitops-suspended',
	'gitops-managed',
	'mixed-writers',
	'history-hole',
	'uninstalled-kept',
	'huge-ledger',
	'unattended-action',
	'image-changed-alone',
	'values-changed-alone',
	'chart-changed-alone',
] as const;

export type RuleId = (typeof ruleIds)[number];

/** Names extracted from an error message. Each is null if the message does not include it. */
export type ExtractedNames = {
	readonly release: string | null;
	readonly namespace: string | null;
	/** The group is empty and the namespace null if the message omits them. */
	readonly object: ResourceAddress | null;
	/** A field path such as `spec.template.spec.containers[name=api].image`, or a values key such as `image.tag`. */
	readonly path: string | null;
	/** The conflicting field manager, or the value of the managed-by label. */
	readonly manager: string | null;
};

/** The resource that stands for a release in Terraform or Pulumi, such as `module.shop.helm_release.web`. */
export type ToolResource = {readonly tool: 'terraform' | 'pulumi'; readonly name: string};

/** An error found in a log and matched to a runbook rule. */
export type ExplainFinding = ExtractedNames & {
	/** The ID of the runbook rule. */
	readonly row: RuleId;
	readonly confidence: Confidence;
	/** Other rules that could explain the message, most likely first. */
	readonly alternatives: readonly RuleId[];
	/** The message without colors, timestamps or wrapping, but with its own line breaks. Not redacted. */
	readonly text: string;
	/** The part of `text` that is about this error. Helm joins the errors of several resources with ` && `. */
	readonly clause: string;
	/** Only a general part of the message was recognized, so `row` is no more than the closest rule. */
	readonly isBroad: boolean;
	/** Looked for only if the release name is in use. */
	readonly toolResource?: ToolResource | undefined;
	/** The one-based input line where the error first appears. */
	readonly line: number;
};

/** A cleaned log line, or part of one. It contains no line breaks. */
export type LogSegment = {
	readonly text: string;
	/** One-based line of the input. */
	readonly line: number;
	/** The width of the original line without color codes, used to detect wrapping. */
	readonly width: number;
	/** The number of spaces between the log prefix and the text. A line that was split at a space has one extra. */
	readonly lead: number;
	/**
	 * What separates this segment from the previous one: a real newline, an escaped newline, a field boundary in a
	 * structured entry, or a split in an overlong line.
	 */
	readonly after: 'line' | 'escape' | 'field' | 'cut';
	/** The marker that suggests a new log entry starts here, if any. */
	readonly opens: LogEntryMarker | null;
	/** The release and namespace from the fields of a structured log entry. */
	readonly about: ReleaseHint | null;
};

/**
 * `entry` (a source position or structured fields) always starts a log entry. A log `level` may be repeated on every
 * line of one message.
 */
export type LogEntryMarker = 'entry' | 'level';

/** A release mentioned in a log. */
export type ReleaseHint = {readonly release: string | null; readonly namespace: string | null};

/** Maps known error text to a rule. Rules are referenced by ID, so that matching does not load them. */
export type ErrorSignature = {
	readonly row: RuleId;
	readonly confidence: Confidence;
	readonly alternatives: readonly RuleId[];
	/** Literals to search for. Case, whitespace and quotes are ignored. */
	readonly find: readonly string[];
	/**
	 * A pattern that the surrounding text must also match. Quotes are normalized to double quotes, and line breaks are
	 * preserved.
	 */
	readonly needs: Pick<RegExp, 'test'> | null;
	/** A pattern that the surrounding text must not match. */
	readonly unless: RegExp | null;
	/** If several signatures match one message, the deepest is the cause and the rest are symptoms. */
	readonly depth: number;
	/**
	 * Whether successful runs also print this text. If so, it counts only when nothing else was found and no success
	 * follows.
	 */
	readonly isWeak: boolean;
	/** Whether the text is too general for a diagnosis unless the pattern of a cause matches too. */
	readonly isBroad: boolean;
};
