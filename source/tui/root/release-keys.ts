/** The keys that work on every screen about a release. */
import {bind, type Binding, type KeyCommand} from '../keys/table.ts';
import type {ScreenState} from '../screens/registry.ts';
import {releaseTabs} from '../state/intent.ts';

const tabCommands = releaseTabs.map(tab => `tab-${tab}` as const);

/** The commands that a screen opened from a release leaves to that release. */
export function listReleaseCommands(screen: ScreenState): readonly KeyCommand[] {
	// Pasted input may be about any release.
	if (!('release' in screen) || ['release', 'input', 'pasted'].includes(screen.kind)) {
		return [];
	}

	// A plan is a diff itself.
	const hasDiff = screen.kind === 'diff' || screen.kind === 'plan';
	return [
		...tabCommands,
		...(screen.kind === 'logs' ? [] : ['logs' as const]),
		...(hasDiff ? [] : ['diff' as const]),
	];
}

export const bindReleaseKeys = (screen: ScreenState): readonly Binding[] =>
	listReleaseCommands(screen).map(verb => bind(verb));

/** `l` scrolls text that is not wrapped, and opens the logs everywhere else. */
export function shareLogsKey(bindings: readonly Binding[]): readonly Binding[] {
	const canScroll = bindings.some(({verb, unavailable}) => verb === 'right' && unavailable === null);
	if (canScroll || bindings.every(({verb}) => verb !== 'logs')) {
		return bindings;
	}

	return bindings.map(binding => {
		const keys = binding.keys.filter(key => key !== 'l');
		return {...binding, keys: binding.verb === 'logs' ? ['l', ...keys] : keys};
	});
}
