import type {ActionOutcome, ActionRequest} from '../../actions/action.ts';
import type {GroupInput} from '../../actions/group/collect.ts';
import type {GroupOutcome, GroupPlan} from '../../actions/group/types.ts';
import type {FormattedPlan} from '../../actions/plan/overview.ts';
import type {LocalBackup} from '../../actions/plan/saved-plan.ts';
import type {Plan} from '../../actions/plan/types.ts';
import type {ResourceTree} from '../../drift/collect-tree.ts';
import type {DriftText} from '../../drift/format.ts';
import type {SideBySideRow} from '../../drift/side-by-side.ts';
import type {ObjectDrift} from '../../drift/types.ts';
import type {ReleaseContainer, ReleaseEvent, ReleaseListing} from '../../health/release-pods.ts';
import type {HealthUpdate, WatchHealthInput} from '../../health/releases/collect.ts';
import type {LogSource} from '../../health/types.ts';
import type {HelmBinary} from '../../helm/types.ts';
import type {History, ReleaseRow} from '../../release/history/types.ts';
import type {ChangesQuery, FleetChanges} from '../../report/changes.ts';
import type {ReleaseQuery} from '../../session/find-release.ts';
import type {ListedReleases} from '../../session/list-releases.ts';
import type {LoadedHistory} from '../../session/load-history.ts';
import type {ReleasesUpdate, WatchReleasesInput} from '../../session/watch-releases.ts';
import type {JsonValue} from '../../shared/json.ts';
import type {TaskUpdate} from '../../shared/progress.ts';
import type {AppError, Result} from '../../shared/result.ts';
import type {StyledLine} from '../../shared/styled-line.ts';
import type {RepairSuggestion} from '../../triage/detect/records/repairs/offer.ts';
import type {LogFacts, Triage} from '../../triage/types.ts';
import type {AnnotationRequest, ValuesAnnotations} from '../../values/inspect.ts';
import type {ListedDiagnosis, ChangesByRevision} from './diagnosis.ts';
import type {TonedText} from './model.ts';
import type {RecordRequest, RecordText} from './record.ts';

export type ReleaseName = ReleaseQuery;

export type LoadedRelease = LoadedHistory & {readonly triage: Triage};

/** The stored and live YAML of one resource, redacted. */
type ResourceYaml = readonly SideBySideRow[];

/** The formatted, redacted diff of two revisions. */
export type DiffText = {readonly summary: string; readonly lines: readonly StyledLine[]};

/** `request` is null if the user must do something else first. */
export type RepairChoice = Pick<RepairSuggestion, 'title' | 'risk' | 'evidence' | 'effect' | 'needs'> & {
	readonly command: string | null;
	readonly request: ActionRequest | null;
};

type GroupPlanInput = Omit<GroupInput, 'releases'> & {readonly releases: readonly ReleaseName[]};

/** The input and result type of each effect. Screens request effects by name, and the runtime implements them. */
export type EffectSignatures = {
	'find-helm': {readonly input: null; readonly value: HelmBinary};
	'list-releases': {readonly input: {readonly namespace: string | null}; readonly value: ListedReleases};
	'watch-releases': {readonly input: WatchReleasesInput; readonly value: ReleasesUpdate};
	'watch-health': {readonly input: WatchHealthInput; readonly value: HealthUpdate};
	/** Decodes the latest record of each row and rebuilds the rows. */
	'check-releases': {readonly input: {readonly rows: readonly ReleaseRow[]}; readonly value: readonly ReleaseRow[]};
	'summarize-release': {
		readonly input: ReleaseName & {readonly isSelected: boolean};
		readonly value: ListedDiagnosis;
	};
	'triage-release': {
		readonly input: ReleaseName & {
			readonly clientDead: string | null;

			readonly log?: LogFacts | null;
		};
		readonly value: LoadedRelease;
	};
	'read-part': {readonly input: RecordRequest; readonly value: RecordText};
	/** Never overwrites a file. Returns the path that was written. */
	'save-part': {readonly input: RecordRequest & {readonly path: string}; readonly value: string};
	/** Without `revision`, reads the resources of the latest one. */
	'read-resources': {readonly input: ReleaseName & {readonly revision?: number | null}; readonly value: ResourceTree};
	/** Returns a live resource as redacted YAML. */
	'format-yaml': {readonly input: JsonValue; readonly value: string};
	/** A null `revision` means the deployed revision. `server` uses a server-side dry run. */
	'read-drift': {
		readonly input: {readonly history: History; readonly revision: number | null; readonly server: boolean};
		readonly value: DriftText;
	};
	'inspect-input': {readonly input: UserInput; readonly value: InspectedInput};
	'annotate-values': {readonly input: AnnotationRequest; readonly value: ValuesAnnotations};
	'read-object': {readonly input: {readonly object: ObjectDrift}; readonly value: ResourceYaml};
	/** `all` includes chart defaults in the compared values. */
	'read-diff': {
		readonly input: {
			readonly history: History;
			readonly before: number;
			readonly after: number;
			readonly full?: boolean;
			readonly all: boolean;
		};
		readonly value: DiffText;
	};
	/** Reads the audit entries of a release from the local journal, oldest first. */
	'list-containers': {readonly input: ReleaseName; readonly value: ReleaseListing<ReleaseContainer>};
	'list-events': {readonly input: ReleaseName; readonly value: ReleaseListing<ReleaseEvent>};
	/** Returns redacted lines. With `follow`, it reports them as partial results until it is stopped. */
	'read-log': {
		readonly input: {
			readonly source: LogSource;
			/** Further logs to merge with it. Each line then starts with the name of its source. */
			readonly others?: readonly LogSource[];
			readonly follow: boolean;
			readonly lines?: number;
		};
		readonly value: readonly string[];
	};
	/** What each revision changed, by revision number. */
	'describe-revisions': {readonly input: History; readonly value: ChangesByRevision};
	/** Never overwrites a file. Returns the path that was written. */
	'write-report': {readonly input: {readonly release: ReleaseName; readonly path: string}; readonly value: string};
	'list-namespaces': {readonly input: null; readonly value: readonly string[]};
	'list-changes': {readonly input: ChangesQuery; readonly value: FleetChanges};
	/** With `address`, lists the options to revert or keep the edits of that resource instead. */
	'list-repairs': {
		readonly input: ReleaseName & {readonly clientDead: string | null; readonly address?: string};
		readonly value: readonly RepairChoice[];
	};
	/** A null `release` lists the backups of all releases in the cluster. */
	'list-backups': {readonly input: {readonly release: ReleaseName | null}; readonly value: readonly LocalBackup[]};
	/** Plans an action against the current cluster state without changing anything. */
	planAction: {
		readonly input: {
			readonly release: ReleaseName;
			readonly actionRequest: ActionRequest;
			readonly acknowledge: readonly string[];
			readonly clientDead: string | null;
		};
		readonly value: FormattedPlan;
	};
	/** Plans an action for several releases without changing anything. */
	'plan-group': {readonly input: GroupPlanInput; readonly value: GroupPlan};
	/** Runs a confirmed group plan. Aborting takes effect after the current release. */
	'execute-group': {readonly input: {readonly plan: GroupPlan}; readonly value: GroupOutcome};
	/** Runs a confirmed plan. */
	execute: {
		readonly input: {
			readonly actionRequest: ActionRequest;
			readonly plan: Plan;
			readonly clientDead: string | null;
		};
		readonly value: ActionOutcome;
	};
};

export type EffectName = keyof EffectSignatures;

/**
 * Reads use `latest`, which aborts the previous request. Writes use `exclusive`, which rejects a concurrent request.
 * A `watch` is a read that lasts as long as its screen: it does not count as loading, and ctrl-c does not cancel it.
 */
type EffectMode = 'latest' | 'watch' | 'exclusive';

const effectModes: Readonly<Partial<Record<EffectName, EffectMode>>> = {
	execute: 'exclusive',
	'execute-group': 'exclusive',
	'watch-releases': 'watch',
	'watch-health': 'watch',
	'summarize-release': 'watch',
};

export const getEffectMode = ({use}: {readonly use: EffectName}): EffectMode => effectModes[use] ?? 'latest';

/** A screen runs at most one effect of each name. */
export type EffectRequest = {
	[U in EffectName]: {
		readonly use: U;
		/** How long to wait before starting. An effect that is replaced in the meantime costs nothing. */
		readonly delayMs?: number;
		readonly input: EffectSignatures[U]['input'];
	};
}[EffectName];

/** `owner` is the id of the screen that receives the effect's events. */
export type Effect = EffectRequest & {readonly owner: string};

/** A lifecycle event of an effect. `stopped` means that the UI aborted it. */
export type EffectReport<T> =
	| {readonly kind: 'started'}
	| {readonly kind: 'step'; readonly step: TaskUpdate<T>}
	| {readonly kind: 'ended'; readonly result: Result<T>}
	| {readonly kind: 'stopped'}
	| {readonly kind: 'refused'; readonly problem: AppError};

export type EffectEvent = {
	[U in EffectName]: {readonly use: U; readonly report: EffectReport<EffectSignatures[U]['value']>};
}[EffectName];

/** A side effect that the root reducer asks the runtime to perform. */
export type RuntimeCommand =
	| {readonly kind: 'run'; readonly effect: Effect}
	/** Aborts the effects of `owner`, or only the one named `use`. Without an owner, it aborts all reads. */
	| {readonly kind: 'stop'; readonly owner: string | null; readonly use?: EffectName}
	| {readonly kind: 'copy'; readonly text: string; readonly isRevealed?: boolean}
	| {readonly kind: 'redraw'}
	| {readonly kind: 'suspend'}
	| {readonly kind: 'quit'};
/** What the user's input turned out to be. `releases` are those that it may be about. */
export type InspectedInput =
	| {readonly kind: 'name'; readonly releases: readonly ReleaseName[]; readonly revision: number | null}
	| {readonly kind: 'records'; readonly histories: readonly History[]; readonly warnings: readonly string[]}
	| {
			readonly kind: 'log';
			readonly log: LogFacts;
			readonly lines: readonly TonedText[];
			readonly releases: readonly ReleaseName[];
	  };

/** `release` is the one that the user was looking at. */
export type UserInput = {readonly text: string; readonly release: ReleaseName | null};
