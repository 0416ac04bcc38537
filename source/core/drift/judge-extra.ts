import {isMapping} from '../record/json-kinds.ts';
import type {JsonValue} from '../record/types.ts';
import type {Difference} from './difference.ts';
import {findFieldOwner} from './fields/blame.ts';
import {lookupField} from './fields/steps.ts';
import type {ManagedFieldsEntry} from './fields/types.ts';
import {defaultedFieldNames} from './folds/defaults/is-default.ts';
import {findGoType} from './folds/shapes/kinds.ts';
import {findSchemaNode} from './folds/shapes/place-of.ts';
import {ownsFieldOrDescendant, isOwnedAtomically} from './next/claims.ts';
import type {FieldOwner, ExtraField} from './types.ts';

export type ExtraFieldContext = {
	readonly group: string;
	readonly kind: string;
	readonly desired: JsonValue;
	readonly managers: readonly ManagedFieldsEntry[];
	readonly releaseManager: string | null;
};

/**
 * `change` means drift. `left` marks a field with an API default that an earlier revision set and that client-side
 * apply leaves behind.
 */
type ExtraFieldVerdict = {readonly as: 'change'} | {readonly as: 'extra'; readonly extra: ExtraField; readonly left: boolean};

const defaultedFields: ReadonlySet<string> = new Set(defaultedFieldNames);

const hasApiDefault = ({group, kind}: ExtraFieldContext, shape: readonly string[]): boolean => {
	const schemaNode = findSchemaNode(group, kind, shape);
	return schemaNode?.part === 'field' && defaultedFields.has(`${schemaNode.type}.${schemaNode.field}`);
};

const dataFieldNames = ['data', 'binaryData', 'stringData'];

/** Whether a top-level field contains ConfigMap or Secret data. */
export const isDataField = (group: string, kind: string, name: string): boolean => group === '' && (kind === 'ConfigMap' || kind === 'Secret') && dataFieldNames.includes(name);

/** Whether the chart leaves the data empty, typically for a controller to populate. */
const hasEmptyData = (desired: JsonValue): boolean => dataFieldNames.every(name => {
	const data = lookupField(desired, [name])?.value ?? null;
	return !isMapping(data) || Object.keys(data).length === 0;
});

const isOwnedByController = (blame: FieldOwner | null, releaseManager: string | null): boolean => blame !== null && blame.manager !== null && blame.manager !== releaseManager && !blame.manager.startsWith('kubectl');

/**
 * Decides whether a live-only field is drift, and finds its owner if it is not.
 *
 * These are drift:
 * - ConfigMap and Secret keys, unless the chart has no data and a controller populated it.
 * - Fields inside an atomic value, such as a selector or an RBAC rule.
 * - Fields owned only by the release's field manager that are no longer in the manifest.
 *
 * Fields with another owner or no owner are not drift. Neither are possible defaults: fields in an atomic list that the
 * release wrote, and custom resource fields that it wrote client-side, because the writer also becomes the owner of CRD
 * defaults (verified on Kubernetes 1.37.2).
 */
export const classifyExtraField = ({change: {path, live}, shape, relation: category}: Difference, context: ExtraFieldContext): ExtraFieldVerdict => {
	const {group, kind, desired, managers, releaseManager} = context;
	const blame = findFieldOwner(managers, path, releaseManager);
	const toExtra = (owner: FieldOwner | null, isLeftBehind = false): ExtraFieldVerdict => ({as: 'extra', extra: {path, live, blame: owner}, left: isLeftBehind});
	// Data keys are never defaulted, so someone must have added this one.
	if (shape.length === 2 && isDataField(group, kind, shape[0]!)) {
		return hasEmptyData(desired) && isOwnedByController(blame, releaseManager) ? toExtra(blame) : {as: 'change'};
	}

	const hasSchema = findGoType(group, kind) !== null || shape[0] === 'metadata';
	if (category === 'piece') {
		return hasSchema ? {as: 'change'} : toExtra(blame?.manager === releaseManager ? null : blame);
	}

	const owners = managers.filter(entry => entry.subresource !== 'status' && ownsFieldOrDescendant(entry, path));
	const isOwnedByRelease = releaseManager !== null && owners.length > 0 && owners.every(({manager}) => manager === releaseManager);
	if (!isOwnedByRelease || isOwnedAtomically(managers, path.slice(0, -1))) {
		return toExtra(isOwnedByRelease || owners.length === 0 ? null : blame);
	}

	const mayBeDefault = !hasSchema && owners.every(({operation}) => operation === 'Update');
	return mayBeDefault || hasApiDefault(context, shape) ? toExtra(blame, !mayBeDefault) : {as: 'change'};
};
