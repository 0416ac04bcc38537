import type {Session} from '../session/types.ts';
import type {Flag, FlagValues} from '../shared/flags.ts';
import type {AsyncTask} from '../shared/progress.ts';
import type {Result} from '../shared/result.ts';
import type {HelmOutcome} from './execute/helm-outcome.ts';
import type {WriteOutcome} from './execute/write-outcome.ts';
import type {Plan, PlanBlocker, PlanTarget} from './plan/types.ts';

/** What the user asked for, as plain data. `kind` is the action's name; the other keys are its options. */
export type ActionRequest = {readonly kind: string; readonly [option: string]: unknown};

export type ActionOutcome = HelmOutcome | WriteOutcome;

type ActionArguments = {
	/** Positional arguments after the release name. */
	readonly positionals: readonly string[];
	/** From `NAME@REVISION` or `--revision`. */
	readonly revision: number | null;
	readonly flags: FlagValues;
};

/** What an action's key opens. `suggestion`, `row` and `prompt` use the request that triage suggests, if there is one. */
type KeyTarget<Request> =
	| {readonly kind: 'plan'; readonly request: Request}
	| {readonly kind: 'suggestion'; readonly unavailable: string}
	/** The user selects the target on the Live tab. */
	| {readonly kind: 'row'; readonly target: 'pod' | 'workload'}
	/** The answer is parsed as the command's positional arguments. */
	| {
			readonly kind: 'prompt';
			readonly title: (release: string) => string;
			readonly help: string;
			readonly prompt: string;
			/** Asks even if triage suggests a request. */
			readonly alwaysAsk?: boolean;
	  }
	| {readonly kind: 'form'; readonly form: 'adopt'}
	| {readonly kind: 'screen'; readonly screen: 'repairs' | 'backups'};

/** A key on the plan screen that plans again with one option switched. */
export type Toggle<Request = ActionRequest> = {
	readonly verb: 'force' | 'keep-history' | 'flux' | 'recreate' | 'download-chart';
	readonly hint: string;
	readonly label: string;
	/** The request after switching. */
	readonly request: Request;
	/** Shown after switching. */
	readonly message: string;
	/** Why the option does not apply to this plan. */
	readonly unavailable?: string | null;
};

/** A short label for a request, and the title of its run while it lasts and after it succeeds. */
export type RequestText = Readonly<Record<'label' | 'running' | 'done', string>>;

type PlanText = {
	readonly title: string;
	/** Completes the confirmation prompt, such as "uninstall it". */
	readonly confirm: string;
	readonly helm?: HelmText;
};

export type HelmText = {
	readonly step: string;
	readonly progress: string;
	/** The state in which an interruption leaves the release, completing "leaves the release …". */
	readonly interruptedState: string;
	/** The same in detail, for the dialog that confirms an interruption. */
	readonly interruptedDetail: string;
};

/** Lets an action that runs Helm apply to several releases in dependency order. */
export type GroupSupport<Request = ActionRequest, P extends Plan = Plan> = {
	/** Such as "roll back", "rolling back", "rolled back" and "roll them back". */
	readonly verb: {
		readonly base: string;
		readonly progressive: string;
		readonly past: string;
		readonly withPronoun: string;
	};
	/** If set, dependents go first, and a resumed group skips releases that are gone. */
	readonly removesRelease?: boolean;
	/** The action's flags that also apply to a group. */
	readonly flags: readonly Flag[];
	/** Adapts the request to one release. `alongside` lists the whole group as `NAMESPACE/NAME`. */
	forMember(
		request: Request,
		member: {readonly to: number | null; readonly groupMembers: readonly string[]},
	): Request;
	execute(session: Session, confirmed: {readonly plan: P}, signal: AbortSignal): AsyncTask<HelmOutcome>;
};

/**
 * An operation that changes a release. The CLI, the UI, the palette, groups and help are all derived from this
 * declaration.
 *
 * Functions use method syntax so that actions with different request and plan types fit in one registry.
 */
export type Action<Request extends ActionRequest = ActionRequest, P extends Plan = Plan> = {
	readonly name: Request['kind'];
	readonly summary: string;
	readonly usage: readonly string[];
	/** Command lines for help, without the program name. */
	readonly examples?: readonly string[];
	readonly notes: readonly string[];
	/** `--dry-run` and the confirmation flags are added to every action. */
	readonly flags: readonly Flag[];
	/** The first argument: `NAME` (the default), `NAME[@REVISION]`, or no release at all. */
	readonly target?: 'release' | 'revision' | 'none';
	/** How many positional arguments may follow the target. Defaults to 0. */
	readonly maxPositionals?: number;
	readonly key: {
		readonly key: string;
		readonly label: string;
		readonly hint: string;
		readonly opens: KeyTarget<Request>;
	};
	readonly group?: GroupSupport<Request, P>;
	/** Validates arguments without I/O. May return another action's request, or null to list the choices instead. */
	parse(input: ActionArguments): Result<ActionRequest | null>;
	/** Builds the plan and runs its preflight checks, whose failures become `plan.reasons`. Must not write. */
	plan(session: Session, input: Request & PlanTarget, signal: AbortSignal): AsyncTask<P>;
	/**
	 * Runs a confirmed plan through `executeHelm` or `executeWrites`, which repeat the preflight, back up and journal.
	 */
	execute(session: Session, input: Request & {readonly plan: P}, signal: AbortSignal): AsyncTask<ActionOutcome>;
	/** `to` is the planned target revision, once it is known. */
	describe(request: Request, release: {readonly name: string; readonly to: number | null}): RequestText;
	describePlan(plan: P): PlanText;
	toggles?(request: Request, blockers: readonly PlanBlocker[]): ReadonlyArray<Toggle<Request>>;
};
