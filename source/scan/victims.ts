import type {ScanFinding} from './scan.ts';
import {formatReleaseName} from './shared-reads.ts';

type Release = Pick<ScanFinding, 'context' | 'namespace' | 'name'>;

/** A release that others fail because of. It has no findings if it looks healthy itself or was not scanned. */
export type Incident = {
	readonly release: Release;
	readonly findings: readonly ScanFinding[];
	readonly victims: readonly ScanFinding[];
};

const getKey = (release: Release): string => `${release.context} ${formatReleaseName(release)}`;

/** Groups findings that blame another release under the first release in their chain. Cycles stay ungrouped. */
export function groupVictims(all: readonly ScanFinding[]): readonly Incident[] {
	const problems = all.filter(({severity}) => severity !== 'info');
	const byRelease = Map.groupBy(problems, finding => getKey(finding));
	const findRoot = ({context, upstream}: ScanFinding, visited: readonly string[]): Release | null => {
		const release = upstream && {context, ...upstream};
		if (release === undefined || visited.includes(getKey(release))) {
			return null;
		}

		const next = byRelease.get(getKey(release))?.find(finding => finding.upstream !== undefined);
		return next === undefined ? release : findRoot(next, [...visited, getKey(release)]);
	};

	const blamed = problems.flatMap(victim => {
		const root = findRoot(victim, []);
		return root === null ? [] : [{victim, root}];
	});
	return [...Map.groupBy(blamed, ({root}) => getKey(root))].map(([key, group]) => ({
		release: group[0]!.root,
		findings: byRelease.get(key) ?? [],
		victims: group.map(({victim}) => victim),
	}));
}
