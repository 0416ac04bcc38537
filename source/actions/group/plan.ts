import {findTransitiveDependencies, findTransitiveDependents, type Dependencies} from '../../config/types.ts';
import {parseReleaseAddress} from '../../release/address.ts';
import {compact} from '../../shared/compact.ts';
import {formatCount, joinWithAnd} from '../../shared/format.ts';
import {getContextToConfirm, listOwnersToConfirm, hashJson} from '../plan/build.ts';
import {getPlanVerdict} from '../plan/types.ts';
import {getAction, getGroupSupport} from '../registry.ts';
import type {PreviousGroupRun} from './resume.ts';
import type {GroupMember, GroupPlan} from './types.ts';

const maxListedNamespaces = 3;

/**
 * Returns `5 releases in shop`, `2 releases in pay and shop` or `6 releases in 4 namespaces`. Users type this to
 * confirm a group, which ensures that they have seen the count.
 */
export const formatGroupScope = (releases: readonly string[]): string => {
	const namespaces = [...new Set(releases.map(release => parseReleaseAddress(release).namespace))].toSorted();
	return (
		`${formatCount(releases.length, 'release')} in ` +
		(namespaces.length > maxListedNamespaces
			? formatCount(namespaces.length, 'namespace')
			: joinWithAnd(namespaces))
	);
};

export const getRemainingMembers = ({members}: Pick<GroupPlan, 'members'>): readonly GroupMember[] =>
	members.filter(({skip}) => skip === null);

/**
 * Hashes the order, dependencies and plan digests of the members with SHA-256. The plans of skipped members are
 * excluded.
 */
const computeGroupDigest = ({action, members}: Pick<GroupPlan, 'action' | 'members'>): string =>
	hashJson([
		action,
		members.map(({release, after, skip, plan}) => [
			release,
			after,
			skip === null,
			skip === null ? (plan?.digest ?? null) : null,
		]),
	]);

type GroupPlanInput = Pick<GroupPlan, 'action' | 'members' | 'notes' | 'resumes'> & {
	/** The kube context name, or the server address if there is no context. */
	readonly location: string;
};

/**
 * Combines the plans of several releases into one digest, verdict and confirmation. `members` must be in execution
 * order.
 */
export const buildGroupPlan = ({action, members, notes, resumes, location}: GroupPlanInput): GroupPlan => {
	const remaining = getRemainingMembers({members});
	const plans = remaining.flatMap(({plan}) => plan ?? []);
	const protectedPlan = plans.find(({protectedContext}) => protectedContext);
	const confirm = formatGroupScope(remaining.map(({release}) => release));
	return {
		action,
		members,
		digest: computeGroupDigest({action, members}),
		verdict: getPlanVerdict(remaining.flatMap(({reasons}) => reasons)),
		where: `${location} › ${remaining.length === 0 ? 'nothing left to do' : confirm}`,
		confirm,
		context: protectedPlan === undefined ? null : getContextToConfirm(protectedPlan),
		owners: [...new Set(plans.flatMap(plan => listOwnersToConfirm(plan)))],
		notes,
		unavailable: plans.map(({unavailable}) => unavailable).find(reason => reason !== null) ?? null,
		resumes,
	};
};

type GroupNotesInput = Pick<GroupPlan, 'action' | 'members'> & {
	readonly dependencies: Dependencies;
	/** Dependents listed in the config file that do not exist in the cluster. */
	readonly absent: readonly string[];
	readonly past: PreviousGroupRun | null;
	/** Whether the user asked to include dependents. */
	readonly withDependents: boolean;
	/** The error from reading the local journal, if any. */
	readonly journal: string | null;
};

const describeExternalDependencies = (
	members: readonly GroupMember[],
	dependencies: Dependencies,
): readonly string[] => {
	const memberNames = new Set(members.map(({release}) => release));
	return members.flatMap(({release}) => {
		const external = [...findTransitiveDependencies(release, dependencies).difference(memberNames)];
		return external.length === 0
			? []
			: [
					`${release} depends on ${joinWithAnd(external.toSorted())}, which ` +
						`${external.length === 1 ? 'is' : 'are'} not in this group and will not be changed.`,
				];
	});
};

const describePreviousRun = ({began, complete}: PreviousGroupRun, action: string): string => {
	if (!complete) {
		return `Resuming the run started at ${began}. Its targets are reused for releases that have not changed since.`;
	}

	return getAction(action).target === 'revision'
		? `The run started at ${began} already completed. Use NAME@REVISION to choose different revisions.`
		: `The run started at ${began} already completed.`;
};

/** Builds informational notes about dependencies, releases outside the group and the run being resumed. */
export const buildGroupNotes = ({
	action,
	members,
	dependencies,
	absent,
	past,
	withDependents,
	journal,
}: GroupNotesInput): readonly string[] =>
	compact([
		past !== null && describePreviousRun(past, action),
		journal !== null &&
			`Cannot check for an earlier run of this group because the local journal is unreadable: ${journal}`,
		members.length > 1 &&
			members.every(({after}) => after.length === 0) &&
			'The config file defines no dependencies between these releases. ' +
				'They run in the order given, and a failure does not block the others.',
		...(getGroupSupport(action).removesRelease ? [] : describeExternalDependencies(members, dependencies)),
		withDependents &&
			absent.length === 0 &&
			members.every(({named}) => named) &&
			'The config file lists no other release that depends on these.',
		...absent.map(release => `The config file lists ${release} as a dependent, but that release was not found.`),
	]);

/** `after` lists the group members that must run before this release. */
type OrderedRelease = {readonly release: string; readonly after: readonly string[]};

/**
 * Sorts releases into execution order: dependencies first for a rollback, dependents first for an uninstall. Unrelated
 * releases keep their given order.
 */
export const sortReleasesByDependencies = (
	releases: readonly string[],
	dependencies: Dependencies,
	action: string,
): readonly OrderedRelease[] => {
	const findPrerequisites = getGroupSupport(action).removesRelease
		? findTransitiveDependents
		: findTransitiveDependencies;
	const waiting = new Map(
		releases.map(release => {
			const prerequisites = findPrerequisites(release, dependencies);
			return [release, releases.filter(other => prerequisites.has(other))] as const;
		}),
	);
	const done = new Set<string>();
	const ordered: OrderedRelease[] = [];
	while (ordered.length < waiting.size) {
		// The dependencies have no cycles, so at least one release is always ready.
		const [release, after] = waiting
			.entries()
			.find(
				([candidate, prerequisites]) => !done.has(candidate) && prerequisites.every(other => done.has(other)),
			)!;
		done.add(release);
		ordered.push({release, after});
	}

	return ordered;
};
