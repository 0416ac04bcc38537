/** Plan screen keys that toggle a flag. */
import type {Toggle} from './action.ts';
import {isFluxBlocker} from './preflight/flux.ts';
import type {PlanBlocker} from './plan/types.ts';

/** Builds the text of a toggle for a flag. `hint` and `effect` describe switching it on. */
export const describeToggle = (
	flag: string,
	isOn: boolean,
	hint: string,
	effect: string,
): Pick<Toggle, 'hint' | 'label' | 'message'> =>
	isOn
		? {
				hint: `without ${flag.split('-', 1)[0]!}`,
				label: `plan again without "${hint}"`,
				message: `Planned without "${hint}".`,
			}
		: {hint, label: `plan again and ${hint}`, message: `Planned with "${hint}": ${effect}.`};

export function toggleForceConflicts<Request extends {readonly force?: boolean}>(
	request: Request,
	blockers: readonly PlanBlocker[],
): Toggle<Request> {
	const {force = false} = request;
	return {
		verb: 'force',
		request: {...request, force: !force},
		...describeToggle('force-conflicts', force, 'force conflicts', 'the plan lists each field taken over'),
		unavailable:
			force || blockers.some(({code}) => code === 'conflict')
				? null
				: 'no field manager conflict blocks the plan',
	};
}

export function toggleSuspend<Request extends {readonly suspend?: boolean}>(
	request: Request,
	blockers: readonly PlanBlocker[],
): ReadonlyArray<Toggle<Request>> {
	const suspend = request.suspend !== true;
	const text = describeToggle('suspend', !suspend, 'suspend Flux', 'the HelmRelease is suspended first');
	return !suspend || blockers.some(blocker => isFluxBlocker(blocker))
		? [{verb: 'flux', request: {...request, suspend}, ...text}]
		: [];
}

export function toggleDownloadChart<Request extends {readonly downloadChart?: boolean}>(
	request: Request,
	blockers: readonly PlanBlocker[],
): ReadonlyArray<Toggle<Request>> {
	const text = describeToggle('download-chart', false, 'download the chart', 'it must render the stored manifest');
	return blockers.some(({remedy}) => remedy === 'download-chart')
		? [{verb: 'download-chart', request: {...request, downloadChart: true}, ...text}]
		: [];
}

/** Adds `--recreate` for each resource whose blocker suggests it. If no blocker does, the key clears the flag. */
export function toggleRecreate<Request extends {readonly recreate?: readonly string[]}>(
	request: Request,
	blockers: readonly PlanBlocker[],
): ReadonlyArray<Toggle<Request>> {
	const {recreate: chosen = []} = request;
	const suggested = blockers.flatMap(({recreate}) => recreate ?? []);
	const isOn = suggested.length === 0;
	const text = describeToggle('recreate', isOn, 'delete and recreate', 'the steps list each deletion');
	return isOn && chosen.length === 0
		? []
		: [{verb: 'recreate', request: {...request, recreate: isOn ? [] : [...chosen, ...suggested]}, ...text}];
}
