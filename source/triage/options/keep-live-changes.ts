import type {DriftChange, ObjectDrift} from '../../drift/types.ts';
import type {Facts, Option} from '../types.ts';
import {findValueKey, formatSetFlag, isPrintable, offerUpgrade, type ValueEdit} from './upgrade-options.ts';

/** Hotfixes mostly change a replica count or an image tag, which charts expose under conventional names. */
function toValueEdit({path, stored, live}: DriftChange): ValueEdit | null {
	if (path.at(-1) === 'replicas' && typeof stored === 'number' && typeof live === 'number' && live > 0) {
		return {key: /(?:^|\.)replica(?:s|Count)$/u, from: String(stored), to: live};
	}

	if (path.at(-1) !== 'image' || typeof stored !== 'string' || typeof live !== 'string') {
		return null;
	}

	const [before, after] = [stored, live].map(image => /^([^@]+):([\w.\-]+)$/u.exec(image));
	return before && after && before[1] === after[1] ? {key: /image\.?tag$/iu, from: before[2]!, to: after[2]!} : null;
}

function buildFlag(facts: Facts, {name}: ObjectDrift, change: DriftChange): string | null {
	// What a controller set, such as an autoscaler's replica count, does not belong in the values.
	const edit = /^(?:kubectl|helm$)/u.test(change.blame?.manager ?? '') ? toValueEdit(change) : null;
	const key = edit === null ? null : findValueKey(facts, name, edit);
	return key === null ? null : formatSetFlag(key, edit!.to);
}

/** Offers an upgrade that copies manual edits into the values. Returns null if any edit has no matching value. */
export function offerKeepLiveChanges(facts: Facts, objects: readonly ObjectDrift[]): Option | null {
	const flags = objects
		.filter(({state}) => state !== 'equal')
		.flatMap(object =>
			object.state === 'differs' ? object.changes.map(change => buildFlag(facts, object, change)) : [null],
		);
	const unique = [...new Set(flags)];
	const keys = new Set(unique.map(flag => flag?.split('=')[1]));
	return unique.length > 0 && keys.size === unique.length && unique.every(flag => isPrintable(facts, flag))
		? offerUpgrade(facts, {
				title: 'Keep the live changes by putting them in the values',
				effect: 'Records what is running as a new revision. Make the same change in your repository.',
				flags: unique,
			})
		: null;
}
