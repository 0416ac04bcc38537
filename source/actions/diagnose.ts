/** Triage for the front ends: an action is offered only after its own preflight. */
import {createCachedSession} from '../session/cache.ts';
import type {CachedSession, Session} from '../session/types.ts';
import {forwardProgress, mapPartials, type AsyncTask} from '../shared/progress.ts';
import {fail, ok} from '../shared/result.ts';
import {
	collectReleaseFacts,
	refineFacts,
	type ReleaseFacts,
	type TriagedRelease,
	type TriageQuery,
} from '../triage/pipeline.ts';
import {triage} from '../triage/evaluate.ts';
import {getRequestKey, type Detector, type Preflight} from '../triage/queries.ts';
import {getCommandName, listArguments} from '../triage/request.ts';
import type {Option, Triage} from '../triage/types.ts';
import type {DiagnosedSession} from './plan/facts.ts';
import {rememberDiagnosis} from './recovery/remember.ts';

/** Planning an upgrade runs Helm three times. The recommended option is planned even beyond these limits. */
const maxPlanned = {upgrade: 2, other: 12};

/** `recommended` is for a caller that shows nothing else, or that has little time. */
type PlanScope = 'recommended' | 'all';

const isQuick = ({request}: Option): boolean => request === undefined || getCommandName(request) !== 'upgrade';

/** Files allow only a rollback to be planned. Any other option without a command already says what it needs. */
const canPlan = ({backend}: Session, {request, command}: Option): boolean =>
	request !== undefined &&
	request.release === undefined &&
	(request.action === 'rollback' || (backend !== 'folder' && command !== null));

/** The recommended option comes first. */
function listOptions({recommended, findings}: Triage, scope: PlanScope): readonly Option[] {
	const options =
		scope === 'all'
			? [recommended, ...findings.flatMap(finding => finding.options)]
			: [recommended?.id === 'upgrade' && recommended.needs.length > 0 ? null : recommended];
	return options.filter(option => option !== null);
}

/** Says why an option is not planned, given the actions of those that are. */
function findObstacle(option: Option, isRecommended: boolean, earlier: readonly string[]): string | null {
	if (listArguments(option.request!).flags.some(([name]) => ['dependency-update', 'download-chart'].includes(name))) {
		return 'triage does not download charts; run the command with --dry-run first';
	}

	const alike = earlier.filter(action => (action === 'upgrade') !== isQuick(option));
	return !isRecommended && alike.length >= maxPlanned[isQuick(option) ? 'other' : 'upgrade']
		? 'not every option was planned; run a command with --dry-run first'
		: null;
}

type DiagnosisScope = {
	readonly scope: PlanScope;
	/** Replaces the detectors of a full diagnosis. */
	readonly detect?: Detector;
	/** For a caller that shows no options until the end. */
	readonly yieldsUnplanned?: boolean | undefined;
};

const fullScope: DiagnosisScope = {scope: 'all'};

type OptionCheck = DiagnosisScope & {
	readonly isWanted: (option: Option) => boolean;
	/** The diagnosis with the options planned so far, which saves evaluating it again. */
	readonly known?: Triage;
};

type CheckedOptions = {readonly diagnosis: Triage; readonly preflight: Preflight};

/** Plans the options concurrently, and then any that the results bring up. */
async function checkOptions(
	session: DiagnosedSession,
	planned: Preflight,
	{known, ...check}: OptionCheck,
	signal: AbortSignal,
): Promise<CheckedOptions> {
	const diagnosis = known ?? triage(session.diagnosed.facts, planned, check.detect);
	const options = listOptions(diagnosis, check.scope).filter(
		option => canPlan(session, option) && check.isWanted(option),
	);
	const pending = [...Map.groupBy(options, ({request}) => getRequestKey(request!))].filter(
		([key]) => !planned.has(key),
	);
	if (pending.length === 0) {
		return {diagnosis, preflight: planned};
	}

	const {planOption} = await import('./plan-option.ts');
	const actions = [
		...planned.values().map(({action}) => action),
		...pending.map(([, [option]]) => getCommandName(option!.request!)),
	];
	const plans = await Promise.all(
		pending.map(async ([key, [option]], index) => {
			const position = planned.size + index;
			const unchecked = findObstacle(option!, option === diagnosis.recommended, actions.slice(0, position));
			const plan = unchecked === null ? await planOption(session, option!, signal) : null;
			return [
				key,
				{action: actions[position]!, ...(plan ?? {blockers: [], unchecked, goesBeyondHelm: false})},
			] as const;
		}),
	);
	return checkOptions(session, new Map([...planned, ...plans]), check, signal);
}

/**
 * Evaluates collected facts, then again with the preflight and the renders that the first result calls for.
 * @yields The first evaluation if it is wanted, and the diagnosis before anything that runs Helm has finished.
 */
export async function* diagnoseFacts(
	session: CachedSession,
	read: ReleaseFacts,
	signal: AbortSignal,
	scope: DiagnosisScope = fullScope,
): AsyncTask<Triage> {
	const first = triage(read.facts, undefined, scope.detect);
	if (scope.yieldsUnplanned === true) {
		yield {kind: 'partial', value: first};
	}

	const planUpgrades = async (): Promise<readonly [DiagnosedSession, CheckedOptions]> => {
		const refined = await refineFacts(session, read.facts, first, signal);
		const hasNews = Object.values(refined).some(Boolean);
		const diagnosed = {
			...session,
			unplanned: first,
			diagnosed: hasNews ? {...read, facts: {...read.facts, ...refined}} : read,
		};
		const check = {...scope, isWanted: (option: Option) => !isQuick(option), ...(!hasNews && {known: first})};
		return [diagnosed, await checkOptions(diagnosed, new Map(), check, signal)];
	};

	const quick = checkOptions(
		{...session, unplanned: first, diagnosed: read},
		new Map(),
		{...scope, isWanted: isQuick, known: first},
		signal,
	);
	const slow = planUpgrades();
	const initial = await quick;
	yield {kind: 'partial', value: initial.diagnosis};
	const [refinedSession, upgrades] = await slow;
	// `quick` (dry runs) and `slow` (Helm renders) each produce a diagnosis. Diagnose again only if both added results.
	const isSlowEmpty = refinedSession.diagnosed === read && upgrades.preflight.size === 0;
	const known = isSlowEmpty ? initial.diagnosis : initial.preflight.size === 0 ? upgrades.diagnosis : undefined;
	const planned = new Map([...initial.preflight, ...upgrades.preflight]);
	const {diagnosis} = await checkOptions(refinedSession, planned, {...scope, isWanted: () => true, known}, signal);
	if (signal.aborted) {
		return fail('interrupted', `Triage of ${read.history.release.name} was interrupted.`);
	}

	return ok(diagnosis);
}

/** Like `triageRelease`, with preflight for the options. */
export async function* diagnoseRelease(
	session: Session,
	query: TriageQuery & Pick<DiagnosisScope, 'yieldsUnplanned'> & {readonly plans?: PlanScope},
	signal: AbortSignal,
): AsyncTask<TriagedRelease> {
	const cachedSession = createCachedSession(session);
	if (query.live === true) {
		// The preflight and the renders would otherwise each spend a round trip on these.
		void cachedSession.cluster?.identity(signal);
		void cachedSession.cluster?.version?.(signal);
	}

	const read = yield* forwardProgress(collectReleaseFacts(session, query, signal, cachedSession));
	if (!read.ok) {
		return read;
	}

	const {facts, ...loaded} = read.value;
	const diagnosis = yield* mapPartials(
		diagnoseFacts(cachedSession, read.value, signal, {
			scope: query.plans ?? 'all',
			yieldsUnplanned: query.yieldsUnplanned,
		}),
		partial => ({...loaded, triage: partial}),
	);
	if (!diagnosis.ok) {
		return diagnosis;
	}

	await rememberDiagnosis(session, facts, diagnosis.value);
	return ok({...loaded, triage: diagnosis.value});
}
