const policyTreeKeys = ['timeout', 'chart_hooks', 'wait', 'history', 'rollback', 'uninstall', 'upgrade'] as const;

/**
 * The allowed keys of each config section.
 * `ROW` stands for a runbook rule ID, `NAME` for a policy name, `[]` for a list item and the empty path for the top
 * level. The sections under `release` also apply to named policies and `releases` entries.
 */
export const configKeysBySection = {
	'': ['drift', 'runbook', 'protected', 'release', 'policies', 'releases', 'dependencies'],
	drift: ['ignore'],
	'drift.ignore[]': ['target', 'paths', 'reason'],
	'drift.ignore[].target': ['group', 'kind', 'namespace', 'name'],
	'runbook.ROW': ['note', 'links', 'commands'],
	protected: ['contexts', 'namespaces', 'except'],
	'protected.except': ['contexts', 'namespaces'],
	release: policyTreeKeys,
	'release.wait': ['strategy', 'jobs'],
	'release.history': ['max'],
	'release.rollback': ['timeout', 'chart_hooks', 'wait', 'history', 'cleanup_on_failure'],
	'release.uninstall': ['timeout', 'chart_hooks', 'wait'],
	'release.uninstall.wait': ['strategy'],
	'release.upgrade': ['timeout', 'chart_hooks', 'wait', 'history', 'on_failure', 'cleanup_on_failure'],
	'policies.NAME': ['inherits', ...policyTreeKeys],
	'releases[]': ['match', 'policies', ...policyTreeKeys],
	'releases[].match': ['context', 'namespace', 'name'],
} as const satisfies Readonly<Record<string, readonly string[]>>;

export type ConfigSectionPath = keyof typeof configKeysBySection;

export type ConfigSectionKey<S extends ConfigSectionPath> = (typeof configKeysBySection)[S][number];

const policyTreeRootPattern = /^(?:release|policies\.[^.\[]+|releases\[\d+\])(?=$|[.\[])/v;

const hasKey = (key: string) => ([, keys]: readonly [string, readonly string[]]): boolean => keys.includes(key);

/**
 * Lists the sections in which a misplaced key is valid. Prefers sections of the `release` block, policy or entry that
 * the key appears in.
 */
export const findSectionsForKey = (key: string, path: string): readonly string[] => {
	const allSections = Object.entries<readonly string[]>(configKeysBySection).filter(hasKey(key)).map(([section]) => section);
	const treeRoot = policyTreeRootPattern.exec(path)?.[0] ?? null;
	const sectionsInTree = allSections.filter(section => /^release(?:$|\.)/v.test(section)).map(section => section.replace(/^release/v, () => treeRoot ?? 'release'));
	return (treeRoot === null || sectionsInTree.length === 0 ? allSections : sectionsInTree).map(section => section === '' ? 'the top level of the file' : section);
};
