import {diagnoseRelease} from '../actions/diagnose.ts';
import {listProblems} from '../actions/recovery/evaluate.ts';
import type {Session} from '../session/types.ts';
import {createMarkdownWriter} from '../shared/markdown.ts';
import {drainSteps} from '../shared/progress.ts';
import type {AppError, Result} from '../shared/result.ts';
import type {SafeText} from '../shared/safe-text.ts';
import type {TriagedRelease} from '../triage/pipeline.ts';
import type {Triage} from '../triage/types.ts';
import {
	describeFailure,
	findFailure,
	formatRevisionState,
	isUndone,
	listFindingDetails,
	rateEvidence,
} from './attempt.ts';
import type {ReleaseFollower} from './follow.ts';
import type {Section} from './hook-logs.ts';

export type Conclusion = {
	readonly hasFailed: boolean;
	readonly state: string;
	/** What was captured earlier and can no longer be seen in the cluster. */
	readonly captured: readonly Section[];
	/** Null if the release is not installed or could not be read. */
	readonly current: Triage | null;
	readonly readError: AppError | null;
};

function describeState(
	{added, readError, hasSeenOperation}: ReleaseFollower,
	current: Result<TriagedRelease>,
	name: string,
): string {
	if (!current.ok) {
		return current.problem.code === 'not-found'
			? `${name} is not installed.${hasSeenOperation ? '' : ' If you expected a deploy, check the name and namespace.'}`
			: `The state of ${name} is unknown. ${readError?.code === 'interrupted' ? 'The cluster did not answer in time.' : (readError ?? current.problem).message}`;
	}

	const [latest] = added;
	return latest === undefined
		? `No new revision of ${name} was seen.`
		: `${name} is now at ${formatRevisionState(latest)}.`;
}

function listCaptured({failure, added, hookLogs, facts}: ReleaseFollower, current: Triage | null): readonly Section[] {
	const remaining = facts && current && !isUndone(added) ? findFailure(facts, current) : null;
	const when = isUndone(added)
		? `before the ${added.length > 1 ? 'rollback' : 'uninstall'}`
		: 'while Helm was running';
	const isLost = failure !== null && rateEvidence(failure) > rateEvidence(remaining);
	const hasLog = Math.max(rateEvidence(failure), rateEvidence(remaining)) > 1;
	return [
		...(hasLog ? [] : hookLogs.describe()),
		...(isLost
			? [{title: `Diagnosis of revision ${failure.revision} from ${when}`, lines: describeFailure(failure)}]
			: []),
	];
}

/** `exitCode` is that of the user's command, or null if someone else ran Helm. */
export async function concludeWatch(
	session: Session,
	follower: ReleaseFollower,
	exitCode: number | null,
	signal: AbortSignal,
): Promise<Conclusion> {
	const {release, added, hasSeenOperation} = follower;
	const read = await drainSteps(diagnoseRelease(session, {...release, live: true}, signal));
	const current = read.ok ? read.value.triage : null;
	const hasFailed =
		(exitCode ?? 0) !== 0 ||
		added[0]?.status === 'failed' ||
		(hasSeenOperation && isUndone(added)) ||
		(current !== null && listProblems(current).length > 0);
	return {
		hasFailed,
		state: describeState(follower, read, `${release.namespace}/${release.name}`),
		captured: hasFailed ? listCaptured(follower, current) : [],
		current,
		readError: read.ok ? null : read.problem,
	};
}

export function formatConclusionMarkdown(
	title: string,
	{state, captured, current}: Conclusion,
	redact: (text: string) => SafeText,
): SafeText {
	const page = createMarkdownWriter(redact);
	page.heading(2, title);
	page.paragraph(state);
	for (const section of captured.toReversed()) {
		page.heading(3, section.title);
		// Secrets such as private keys are recognized only as a whole.
		page.list(redact(section.lines.join('\n')).split('\n'));
	}

	if (current !== null) {
		const {findings, recommended, unproven, unknown} = current;
		page.heading(3, 'Current diagnosis');
		page.paragraph(findings.length === 0 ? 'No findings.' : null);
		for (const finding of findings) {
			page.paragraph(finding.title);
			page.list(listFindingDetails(finding));
		}

		page.paragraph(recommended && `Recommended: ${recommended.title}`);
		page.commands(typeof recommended?.command === 'string' ? [recommended.command] : []);
		page.list([...unproven, ...unknown.map(({what}) => `Not checked: ${what}`)]);
	}

	return page.toText();
}
