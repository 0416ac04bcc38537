import {isCommandLineManager} from '../../drift/managed-fields/managers.ts';
import type {ObjectDrift} from '../../drift/types.ts';
import {joinWithAnd} from '../../shared/format.ts';
import {formatResource} from '../causes/cause.ts';
import type {Facts, Option} from '../types.ts';
import {buildRepairOption} from '../options/options.ts';

/** Any field manager but a known command-line tool may be a controller, which usually writes its value again. */
export const isController = (manager: string | null | undefined): boolean =>
	typeof manager === 'string' && !isCommandLineManager(manager);

/** Says whether a revert or a takeover will last. */
export function describeRewrites(managers: ReadonlyArray<string | null | undefined>): string {
	const controllers = [...new Set(managers.filter(manager => isController(manager)))];
	return controllers.length === 0
		? 'First ask why it was changed.'
		: `${controllers.join(' and ')} is not a known command-line tool. If it is a controller, it will write its value again.`;
}

export const offerEditRevert = (facts: Facts, resources: readonly ObjectDrift[]): Option =>
	buildRepairOption(facts, {
		fix: 'drift',
		choice: {objects: resources.map(({address}) => address)},
		title: `Revert the edit of ${joinWithAnd(
			resources.map(resource => formatResource(resource)),
			2,
		)}`,
		effect: `Sets the edited fields back to the manifest and returns them to Helm. ${describeRewrites(resources.flatMap(({changes}) => changes.map(({blame}) => blame?.manager)))}`,
		undo: 'Repeat the edit. The backup has the edited resource.',
	});
