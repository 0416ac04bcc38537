const tree = ['timeout', 'chart_hooks', 'wait', 'history', 'rollback', 'uninstall', 'upgrade'] as const;

/**
 * The allowed keys of each config section.
 * `ROW` stands for a runbook rule ID, `NAME` for a policy name, `[]` for a list item and the empty path for the top
 * level. The sections under `release` also apply to named policies and `releases` entries.
 */
export const shapes = {
	'': ['drift', 'runbook', 'protected', 'release', 'policies', 'releases', 'dependencies'],
	drift: ['ignore'],
	'drift.ignore[]': ['target', 'paths', 'reason'],
	'drift.ignore[].target': ['group', 'kind', 'namespace', 'name'],
	'runbook.ROW': ['note', 'links', 'commands'],
	protected: ['contexts', 'namespaces', 'except'],
	'protected.except': ['contexts', 'namespaces'],
	release: tree,
	'release.wait': ['strategy', 'jobs'],
	'release.history': ['max'],
	'release.rollback': ['timeout', 'chart_hooks', 'wait', 'history', 'cleanup_on_failure'],
	'release.uninstall': ['timeout', 'chart_hooks', 'wait'],
	'release.uninstall.wait': ['strategy'],
	'release.upgrade': ['timeout', 'chart_hooks', 'wait', 'history', 'on_failure', 'cleanup_on_failure'],
	'policies.NAME': ['inherits', ...tree],
	'releases[]': ['match', 'policies', ...tree],
	'releases[].match': ['context', 'namespace', 'name'],
} as const satisfies Readonly<Record<string, readonly string[]>>;

export type Shape = keyof typeof shapes;

export type KeyOf<S extends Shape> = (typeof shapes)[S][number];

const root = /^(?:release|policies\.[^.\[]+|releases\[\d+\])(?=$|[.\[])/v;

const hasKey = (key: string) => ([, keys]: readonly [string, readonly string[]]): boolean => keys.includes(key);

/**
 * Lists the sections in which a misplaced key is valid. Prefers sections of the `release` block, policy or entry that
 * the key appears in.
 */
export const homesOf = (key: string, place: string): readonly string[] => {
	const all = Object.entries<readonly string[]>(shapes).filter(hasKey(key)).map(([shape]) => shape);
	const here = root.exec(place)?.[0] ?? null;
	const near = all.filter(shape => /^release(?:$|\.)/v.test(shape)).map(shape => shape.replace(/^release/v, () => here ?? 'release'));
	return (here === null || near.length === 0 ? all : near).map(shape => shape === '' ? 'the top level of the file' : shape);
};
