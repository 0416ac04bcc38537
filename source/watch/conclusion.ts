import {diagnoseRelease} from '../actions/diagnose.ts';
import {formatStateName} from '../health/release-state.ts';
import type {Session} from '../session/types.ts';
import {createMarkdownWriter} from '../shared/markdown.ts';
import {drainSteps} from '../shared/progress.ts';
import {fail, type AppError, type Result} from '../shared/result.ts';
import type {SafeText} from '../shared/safe-text.ts';
import type {TriagedRelease} from '../triage/pipeline.ts';
import {listEvidenceSections} from '../triage/render/sections.ts';
import type {Triage} from '../triage/types.ts';
import {listProblems} from '../triage/verdict.ts';
import {describeFailure, evidenceLabels, findFailure, formatRevisionState, isUndone, rateEvidence} from './attempt.ts';
import type {ReleaseFollower} from './follow.ts';
import type {Section} from './hook-logs.ts';
import {describeUnreadyPods} from './unready-pods.ts';

export type Conclusion = {
	readonly hasFailed: boolean;
	readonly state: string;
	/** What was captured earlier and may no longer be seen in the cluster. */
	readonly captured: readonly Section[];
	/** Whether the cluster no longer shows the failure as well as an earlier snapshot does. */
	readonly isEvidenceGone: boolean;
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
	const revision =
		latest === undefined
			? `No new revision of ${name} was seen`
			: `${name} is now at ${formatRevisionState(latest)}`;
	const {state} = current.value.triage;
	return `${revision}. Current status: ${formatStateName(state.name)}${state.problem && ` (${state.problem})`}.`;
}

/** The earlier diagnosis, if the current one knows less. */
function describeLostDiagnosis({failure, added, facts}: ReleaseFollower, current: Triage | null): readonly Section[] {
	const remaining = facts && current && !isUndone(added) ? findFailure(facts, current) : null;
	const when = isUndone(added)
		? `before the ${added.length > 1 ? 'rollback' : 'uninstall'}`
		: 'while Helm was running';
	return failure !== null && rateEvidence(failure) > rateEvidence(remaining)
		? [{title: `Diagnosis of revision ${failure.revision} from ${when}`, lines: describeFailure(failure)}]
		: [];
}

const listCaptured = (follower: ReleaseFollower, current: Triage | null): readonly Section[] => [
	...describeLostDiagnosis(follower, current),
	...follower.hookLogs.describe(),
	...describeUnreadyPods(follower.unreadyPods),
];

/** Reads nothing, because a cancelled pipeline step is killed within seconds. */
export function concludeInterruptedWatch(follower: ReleaseFollower): Conclusion {
	const {release, added} = follower;
	const name = `${release.namespace}/${release.name}`;
	const seen =
		added[0] === undefined
			? `No new revision of ${name} was seen`
			: `${name} was last seen at ${formatRevisionState(added[0])}`;
	return {
		hasFailed: true,
		state: `Interrupted. ${seen}. For its current state, run: helm-triage triage ${name}`,
		captured: listCaptured(follower, null),
		isEvidenceGone: true,
		current: null,
		readError: null,
	};
}

export async function concludeWatch(
	session: Session,
	follower: ReleaseFollower,
	hasCommandFailed: boolean,
	signal: AbortSignal,
): Promise<Conclusion> {
	const {release, added, hasSeenOperation, hookLogs} = follower;
	const diagnosed = await drainSteps(
		diagnoseRelease(session, {...release, live: true, plans: 'recommended'}, signal),
	);
	// Triage would look for the release in other namespaces, but this one was just uninstalled.
	const isUninstalled = hasSeenOperation && diagnosed.ok && diagnosed.value.history.revisions.length === 0;
	const read = isUninstalled ? fail('not-found', `Release ${release.name} not found.`) : diagnosed;
	const current = read.ok ? read.value.triage : null;
	const hasFailed =
		hasCommandFailed ||
		added[0]?.status === 'failed' ||
		(hasSeenOperation && isUndone(added)) ||
		(current !== null && (current.observed.status === 'failing' || listProblems(current).length > 0));
	const lost = describeLostDiagnosis(follower, current);
	return {
		hasFailed,
		state: describeState(follower, read, `${release.namespace}/${release.name}`),
		captured: hasFailed ? listCaptured(follower, current) : [],
		isEvidenceGone: lost.length > 0 || current === null || isUndone(added) || hookLogs.describe().length > 0,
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
	for (const section of captured) {
		page.heading(3, section.title);
		// Secrets such as private keys are recognized only as a whole.
		page.list(redact(section.lines.join('\n')).split('\n'));
	}

	if (current !== null) {
		const {findings, recommended, unproven, unknown} = current;
		page.heading(3, 'Current diagnosis');
		page.paragraph(findings[0]?.title ?? 'No findings.');
		for (const {label, lines} of listEvidenceSections(current, findings[0], evidenceLabels)) {
			page.heading(4, label);
			page.list(lines);
		}

		page.paragraph(findings.length > 1 ? 'Also found:' : null);
		page.list(findings.slice(1).map(finding => finding.title));
		page.paragraph(recommended && `Recommended: ${recommended.title}`);
		page.commands(typeof recommended?.command === 'string' ? [recommended.command] : []);
		page.list([...unproven, ...unknown.map(({what}) => `Not checked: ${what}`)]);
	}

	return page.toText();
}
