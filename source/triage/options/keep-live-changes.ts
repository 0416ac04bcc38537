import type {DriftChange, ObjectDrift} from '../../drift/types.ts';
import {getKeySensitivity} from '../../redact/secret-names.ts';
import {formatFieldPath} from '../../shared/field-path.ts';
import type {JsonValue} from '../../shared/json.ts';
import type {Facts, Option} from '../types.ts';
import {findValueKey, formatSetFlag, isPrintable, offerUpgrade, type ValueEdit} from './upgrade-options.ts';

const isScalar = (value: JsonValue): value is string | number => typeof value === 'string' || typeof value === 'number';

/** Looks for a value that has the content of the manifest and is named like the field. */
function toValueEdit({path, stored, live}: DriftChange): ValueEdit | null {
	if (path.at(-1) === 'replicas' && typeof stored === 'number' && typeof live === 'number') {
		return live > 0 ? {key: /(?:^|\.)replica(?:s|Count)$/u, from: String(stored), to: live} : null;
	}

	const field = path.at(-1);
	if (typeof field !== 'string' || !isScalar(stored) || !isScalar(live)) {
		return null;
	}

	if (field !== 'image' || typeof stored !== 'string' || typeof live !== 'string') {
		// `LOG_LEVEL` is set by `logLevel` or `log.level`. An environment variable is named by its list item.
		const name = field === 'value' ? (/=([^\]]+)\]\.value$/u.exec(formatFieldPath(path))?.[1] ?? field) : field;
		const words = name.match(/[A-Z]?[\da-z]+|[\dA-Z]+/gu) ?? [];
		return words.length === 0
			? null
			: {key: new RegExp(`${words.join('[._-]?')}$`, 'iu'), from: String(stored), to: live};
	}

	const [before, after] = [stored, live].map(image => /^([^@]+):([\w.-]+)$/u.exec(image));
	return before && after && before[1] === after[1] ? {key: /image\.?tag$/iu, from: before[2]!, to: after[2]!} : null;
}

function buildFlag(facts: Facts, {kind, name}: ObjectDrift, change: DriftChange): string | null {
	// What a controller set, such as an autoscaler's replica count, does not belong in the values.
	const edit =
		kind !== 'Secret' && /^(?:kubectl|helm$)/u.test(change.blame?.manager ?? '') ? toValueEdit(change) : null;
	const key = edit === null ? null : findValueKey(facts, name, edit);
	return key === null || getKeySensitivity(key.split('.').at(-1)!) !== 'none' ? null : formatSetFlag(key, edit!.to);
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
