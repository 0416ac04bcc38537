import type {Triage} from './types.ts';

/** Summarizes live state for the one-line output of a healthy release. Returns null if live resources were not read. */
export const formatLiveSummary = ({live}: Pick<Triage, 'live'>): string | null => {
	if (live === null || live.objects === 0) {
		return null;
	}

	const {objects, ready, differs, folded, added} = live;
	const defaults = folded === 0 ? '' : ` (${folded} ${folded === 1 ? 'default' : 'defaults'} ignored)`;
	return `${ready} of ${objects} ${objects === 1 ? 'resource' : 'resources'} ready, ${differs === 0 ? `no drift${defaults}` : `${differs} drifted`}${added === 0 ? '' : `, ${added} added outside Helm (see drift --all)`}`;
};
