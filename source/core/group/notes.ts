import {getAction, getGroupSupport} from '../../actions/registry.ts';
import {joinWithAnd} from '../ledger/words.ts';
import {findTransitiveDependencies, type Dependencies} from './dependencies.ts';
import type {PreviousGroupRun} from './past-run.ts';
import type {GroupAction, GroupMember} from './types.ts';

type GroupNotesInput = {
	readonly action: GroupAction;
	readonly members: readonly GroupMember[];
	readonly dependencies: Dependencies;
	/** Dependents listed in the config file that do not exist in the cluster. */
	readonly absent: readonly string[];
	readonly past: PreviousGroupRun | null;
	/** Whether the user asked to include dependents. */
	readonly withDependents: boolean;
	/** The error from reading the local journal, if any. */
	readonly journal: string | null;
};

const describeExternalDependencies = (members: readonly GroupMember[], dependencies: Dependencies): readonly string[] => {
	const memberNames = new Set(members.map(({release}) => release));
	return members.flatMap(({release}) => {
		const external = findTransitiveDependencies(release, dependencies).values().filter(dependency => !memberNames.has(dependency)).toArray();
		return external.length === 0 ? [] : [`${release} depends on ${joinWithAnd(external.toSorted())}, which ${external.length === 1 ? 'is' : 'are'} not in this group and will not be changed.`];
	});
};

const describePreviousRun = ({began, complete}: PreviousGroupRun, action: GroupAction): string => {
	if (!complete) {
		return `Resuming the run started at ${began}. Its targets are reused for releases that have not changed since.`;
	}

	return getAction(action).target === 'revision'
		? `The run started at ${began} already completed. Use NAME@REVISION to choose different revisions.`
		: `The run started at ${began} already completed.`;
};

/** Builds informational notes about dependencies, releases outside the group and the run being resumed. */
export const buildGroupNotes = ({action, members, dependencies, absent, past, withDependents, journal}: GroupNotesInput): readonly string[] => [
	...past === null ? [] : [describePreviousRun(past, action)],
	...journal === null ? [] : [`Cannot check for an earlier run of this group because the local journal is unreadable: ${journal}`],
	...members.length > 1 && members.every(({after}) => after.length === 0)
		? ['The config file defines no dependencies between these releases. They run in the order given, and a failure does not block the others.']
		: [],
	...getGroupSupport(action).removesRelease ? [] : describeExternalDependencies(members, dependencies),
	...withDependents && absent.length === 0 && members.every(({named}) => named) ? ['The config file lists no other release that depends on these.'] : [],
	...absent.map(release => `The config file lists ${release} as a dependent, but that release was not found.`),
];
