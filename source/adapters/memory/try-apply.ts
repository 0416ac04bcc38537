import {isApiObject, getObjectField, getStringField} from '../../core/object/api-value.ts';
import type {DryRunApplyResult, DryRunQuery, ServedKind} from '../../ports/cluster.ts';
import {applyServerSideInMemory} from './apply/apply.ts';
import {toApplyConflicts, formatApplyConflictMessage} from './apply/conflict-words.ts';
import {validateSimulatedUpdate} from './apply/refusal.ts';
import type {LiveObjects} from './live-objects.ts';

/** A dry run is never stored, so any timestamp will do. */
const dryRunTimestamp = '1970-01-01T00:00:00Z';

/** Simulates a server-side apply without changing the stored resource. */
export const simulateDryRunApply = (kinds: readonly ServedKind[], live: LiveObjects, {object, force}: DryRunQuery): DryRunApplyResult => {
	const value = isApiObject(object) ? object : {};
	const metadata = getObjectField(value, 'metadata');
	const target = {
		apiVersion: getStringField(value, 'apiVersion') ?? '',
		kind: getStringField(value, 'kind') ?? '',
		namespace: getStringField(metadata, 'namespace'),
		name: getStringField(metadata, 'name') ?? '',
	};
	if (!kinds.some(({apiVersion, kind}) => apiVersion === target.apiVersion && kind === target.kind)) {
		return {
			kind: 'refused',
			code: 'not-found',
			message: `no matches for kind "${target.kind}" in version "${target.apiVersion}"`,
			verb: null,
		};
	}

	const before = live.get(target);
	const result = applyServerSideInMemory({
		live: before,
		previous: null,
		desired: object,
		force,
		migrates: false,
		time: dryRunTimestamp,
	});
	if (!result.ok) {
		const conflicts = toApplyConflicts(result.conflicts);
		return {kind: 'conflict', conflicts, message: formatApplyConflictMessage(conflicts)};
	}

	const validationError = validateSimulatedUpdate(target, before, object, result.value);
	return validationError === null
		? {kind: 'applied', value: result.value}
		: {
			kind: 'refused',
			code: 'invalid',
			message: validationError,
			verb: null,
		};
};
