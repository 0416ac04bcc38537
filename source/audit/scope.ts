/** The revisions of an action, and what the user acknowledged. The journal stores them as the reason of its start. */
export type ActionScope = {
	readonly from: number | null;
	readonly to: number | null;
	readonly acknowledged: readonly string[];
};

/** Without a `label`, this is the stored format, which must not change. */
export const formatActionScope = ({from, to, acknowledged}: ActionScope, label = ''): string =>
	`from ${from === null ? 'unknown' : label + from}` +
	(to === null ? '' : ` to ${label}${to}`) +
	(acknowledged.length === 0 ? '' : `; acknowledged ${acknowledged.join(', ')}`);

/** Matches `from 4 to 2; acknowledged loses-values, owned-elsewhere`. */
const scopePattern = /^from (?:(?<from>\d+)|\w+)(?: to (?<to>\d+))?(?:; acknowledged (?<codes>.+))?/u;

export function parseActionScope(reason: string | null): ActionScope | null {
	const groups = scopePattern.exec(reason ?? '')?.groups;
	const toRevision = (text: string | undefined): number | null => (text === undefined ? null : Number(text));
	return groups === undefined
		? null
		: {
				from: toRevision(groups['from']),
				to: toRevision(groups['to']),
				acknowledged: groups['codes']?.split(', ') ?? [],
			};
}
