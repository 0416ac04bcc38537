import {diagnoseRelease} from '../../actions/diagnose.ts';
import type {TeamNotes} from '../../config/types.ts';
import {summarizeCause} from '../../explain/causes.ts';
import {explainLogFile} from '../../explain/collect.ts';
import {getName} from '../../kubernetes/fields.ts';
import type {LocalSession} from '../../session/decode-file.ts';
import type {Session} from '../../session/types.ts';
import {defineBooleanFlag, defineValueFlag} from '../../shared/flags.ts';
import {mapSteps, type TaskUpdate} from '../../shared/progress.ts';
import type {ExitCode, Result} from '../../shared/result.ts';
import {safeLiteral, safeText, splitSafeLines} from '../../shared/safe-text.ts';
import type {TriagedRelease} from '../../triage/pipeline.ts';
import {triageAndWatchLock} from '../../triage/watch-lock.ts';
import {hasPods, type TriageTarget} from '../../triage/target/resolve.ts';
import {describeTarget, findManager, toStandInQuery} from '../../triage/target/workload.ts';
import type {LogFacts, Triage} from '../../triage/types.ts';
import {unwrap} from '../command-error.ts';
import type {Command, CommandContext} from '../command.ts';
import {formatTriage, serializeTriage} from '../output/findings.ts';
import {joinLines} from '../output/layout.ts';
import {toSafeJson, type Output, type SafeJson} from '../output/output.ts';
import {formatRest, formatTriageSummary, formatUnplanned} from '../output/triage-summary.ts';
import {resolveReleaseArgument, revisionFlag, type ReleaseArgument} from '../parse/arguments.ts';
import {mayNameResource, readReleaseOrOwner} from '../target.ts';
import {showReleasePart} from './show.ts';

export const triage: Command = {
	name: 'triage',
	summary: 'Diagnose a release and recommend what to do',
	usage: ['triage NAME', 'triage NAMESPACE/NAME', 'triage POD|KIND/NAME|HOST'],
	examples: [
		'triage api -n payments',
		'triage deploy/api',
		'triage pay.example.com',
		'triage payments/api --log deploy.log',
	],
	notes: [
		'Never changes the cluster. Suggested commands include the context and namespace, ready to paste. ' +
			'Exits 3 if the release needs attention.',
		'A pod, even a replaced one, another resource or a host leads to its release. ' +
			'An Argo CD application, or any workload that Helm does not manage, is diagnosed from its live resources.',
		'With --log it also diagnoses failures that leave no release record: ' +
			'ownership conflicts, a name in use, rejected flags or the wrong namespace.',
	],
	flags: [
		defineValueFlag('log FILE', 'text', 'Helm or CI output to use as further evidence; - is standard input'),
		defineBooleanFlag('full', 'Show every finding with all of its evidence and options'),
	],
	outputs: ['text', 'json'],
	async run(context) {
		const {output} = context;
		const release = resolveReleaseArgument(context, triage, {revisions: 'ignore'});
		return release.ok || mayNameResource(context) ? runTriage(release, context) : output.problem(release.problem);
	},
};

/** Reads the `--log` file from the local disk, whatever the backend, and redacts it with the session's redactor. */
export const readTriageLog = async (
	session: Session,
	files: LocalSession | null,
	{flags, output, signal}: CommandContext,
): Promise<LogFacts | null> => {
	const path = flags.text('log');
	if (path === null || files === null) {
		return null;
	}

	const result = await output.finish(
		explainLogFile({...files, redactor: session.redactor}, {path, call: 'triage NAME --log -'}, signal),
	);
	const {findings, otherErrors} = result;
	const name = path === '-' ? 'standard input' : path;
	// The diagnosis has nothing to say about these errors, and its silence must not pass for an answer.
	for (const {line, cause} of otherErrors) {
		const explanation =
			cause === null
				? 'This error is not recognized, so the diagnosis does not use it. helm-triage explain quotes it.'
				: summarizeCause(cause);
		output.remark(output.text(`${name} line ${line}: ${explanation}`));
	}

	return {name, findings};
};

const needsAttention = ({findings}: Triage): boolean => findings.some(({severity}) => severity !== 'info');

type Diagnosis = {
	readonly result: Triage;
	readonly target: TriageTarget | null;
	/** The first evaluation, if its headline and evidence are on the screen already. */
	readonly printed?: Triage | undefined;
};

const diagnoseEarly: typeof diagnoseRelease = (session, query, signal) =>
	diagnoseRelease(session, {...query, yieldsUnplanned: true}, signal);

const diagnose = async (
	session: Session,
	release: Result<ReleaseArgument>,
	log: LogFacts | null,
	context: CommandContext,
): Promise<Diagnosis> => {
	const {output, flags, format, signal} = context;
	// Piped output has only the final diagnosis.
	const isWatched = output.isTerminal && format === 'text' && !flags.isSet('full');
	let printed: Triage | undefined;
	const printEarly = (step: TaskUpdate<TriagedRelease>): TaskUpdate<TriagedRelease> => {
		// A render may still find a problem, so good news has to wait.
		if (step.kind === 'partial' && printed === undefined && needsAttention(step.value.triage)) {
			printed = step.value.triage;
			output.print(safeText`${formatUnplanned(printed, {output, notes: session.config.runbook})}\n\n`);
		}

		return step;
	};

	const {target, found, denial} = unwrap(
		await readReleaseOrOwner(session, release, context, async named => {
			const {namespace, name} = named;
			const query = {namespace, name, live: true, findsApplication: true, log, watchFor: session.watchFor ?? 0};
			// The diagnosis of a resource's release may give way to that of the resource.
			return output.drain(
				isWatched && release.ok && named === release.value
					? mapSteps(triageAndWatchLock(session, query, signal, diagnoseEarly), printEarly)
					: triageAndWatchLock(session, query, signal, diagnoseRelease),
			);
		}),
	);
	const ofRelease = found && {result: found.triage, target, printed};
	const workload = target?.objects.findLast(object => hasPods(object));
	const isDiagnosed = found?.triage.workloads.some(
		({kind, name}) => kind === workload?.['kind'] && name === getName(workload),
	);
	if (ofRelease !== null && (workload === undefined || isDiagnosed || needsAttention(ofRelease.result))) {
		return ofRelease;
	}

	// A healthy release says nothing about a workload that is not in its manifest, such as an operator's.
	const query = await toStandInQuery(session, target!, signal);
	const {triage: own} = await output.finish(diagnoseRelease(session, {...query, live: true}, signal));
	// Working pods say nothing about a release whose records may show a lock or a failure.
	if (denial !== undefined && !needsAttention(own)) {
		return unwrap({ok: false, problem: denial});
	}

	return ofRelease !== null && !needsAttention(own) ? ofRelease : {result: own, target};
};

const serializeTarget = (target: TriageTarget | null, output: Output): SafeJson =>
	toSafeJson(
		target && {
			path: target.path.map(({kind, namespace, name}) => ({kind, namespace, name})),
			inferred: target.isInferred ?? false,
			release: target.release,
			manager: target.release === null ? findManager(target) : 'Helm',
		},
		output.name,
	);

const printDiagnosis = (
	{result, target, printed}: Diagnosis,
	notes: TeamNotes,
	{output, flags, format}: CommandContext,
): void => {
	if (format === 'json') {
		output.json({
			...serializeTriage(result, output, notes),
			...(result.release.standIn && {target: null}),
			...(result.release.standIn && target !== null && {release: null}),
			resolved: serializeTarget(target, output),
		});
		return;
	}

	const preface = target === null ? [] : [...splitSafeLines(output.text(describeTarget(target))), safeLiteral('')];
	if (flags.isSet('full')) {
		output.print(joinLines([...preface, formatTriage(result, output, notes)]));
	} else if (printed === undefined) {
		output.print(formatTriageSummary(result, {output, notes, preface}));
	} else {
		output.print(formatRest(printed, result, {output, notes}));
	}
};

const runTriage = async (release: Result<ReleaseArgument>, context: CommandContext): Promise<ExitCode> => {
	const {flags, open, openLocal} = context;
	// Open the local session first, because output uses the redactor of the session opened last.
	const files = flags.given('log') ? await openLocal() : null;
	const session = unwrap(await open());
	const log = await readTriageLog(session, files, context);
	const diagnosis = await diagnose(session, release, log, context);
	printDiagnosis(diagnosis, session.config.runbook, context);
	return needsAttention(diagnosis.result) ? 3 : 0;
};

export const status: Command = {
	name: 'status',
	summary: 'Show the status of a release or of one revision',
	usage: ['status NAME', 'status NAME@REVISION'],
	examples: ['status api -n payments', 'status api --revision 3 -o yaml'],
	notes: [
		'Without a revision this is the same as `triage`, and exits 3 if the release needs attention. ' +
			'With a revision it is the same as `show NAME@REVISION metadata`.',
	],
	flags: [revisionFlag, ...triage.flags],
	outputs: triage.outputs,
	async run(context) {
		const release = resolveReleaseArgument(context, status, {revisions: true});
		if (!release.ok) {
			return mayNameResource(context) ? triage.run(context) : context.output.problem(release.problem);
		}

		if (release.value.revision === null) {
			return triage.run(context);
		}

		return context.flags.given('log')
			? context.output.problem({
					code: 'usage',
					message: '--log applies to the whole release.',
					hint: 'Remove the revision or --log.',
				})
			: showReleasePart({release: release.value, part: 'metadata', reveal: false, all: false}, context);
	},
};
