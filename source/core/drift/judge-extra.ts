import {isMapping} from '../record/json-kinds.ts';
import type {JsonValue} from '../record/types.ts';
import type {Difference} from './difference.ts';
import {blameOf} from './fields/blame.ts';
import {valueAt} from './fields/steps.ts';
import type {ManagedEntry} from './fields/types.ts';
import {defaultNames} from './folds/defaults/is-default.ts';
import {rootTypeOf} from './folds/shapes/kinds.ts';
import {placeOf} from './folds/shapes/place-of.ts';
import {isHolder, isPiece} from './next/claims.ts';
import type {Blame, Extra} from './types.ts';

export type ExtraGround = {
	readonly group: string;
	readonly kind: string;
	readonly desired: JsonValue;
	readonly managers: readonly ManagedEntry[];
	readonly ours: string | null;
};

/**
 * `change` means drift. `left` marks a field with an API default that an earlier revision set and that client-side
 * apply leaves behind.
 */
type ExtraVerdict = {readonly as: 'change'} | {readonly as: 'extra'; readonly extra: Extra; readonly left: boolean};

const defaulted: ReadonlySet<string> = new Set(defaultNames);

const hasDefault = ({group, kind}: ExtraGround, shape: readonly string[]): boolean => {
	const place = placeOf(group, kind, shape);
	return place?.part === 'field' && defaulted.has(`${place.type}.${place.field}`);
};

const dataNames = ['data', 'binaryData', 'stringData'];

/** Whether a top-level field contains ConfigMap or Secret data. */
export const isDataName = (group: string, kind: string, name: string): boolean => group === '' && (kind === 'ConfigMap' || kind === 'Secret') && dataNames.includes(name);

/** Whether the chart leaves the data empty, typically for a controller to populate. */
const isLeftOpen = (desired: JsonValue): boolean => dataNames.every(name => {
	const data = valueAt(desired, [name])?.value ?? null;
	return !isMapping(data) || Object.keys(data).length === 0;
});

const isProgram = (blame: Blame | null, ours: string | null): boolean => blame !== null && blame.manager !== null && blame.manager !== ours && !blame.manager.startsWith('kubectl');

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
export const judgeExtra = ({change: {path, live}, shape, standing}: Difference, ground: ExtraGround): ExtraVerdict => {
	const {group, kind, desired, managers, ours} = ground;
	const blame = blameOf(managers, path, ours);
	const extra = (by: Blame | null, left = false): ExtraVerdict => ({as: 'extra', extra: {path, live, blame: by}, left});
	// Data keys are never defaulted, so someone must have added this one.
	if (shape.length === 2 && isDataName(group, kind, shape[0]!)) {
		return isLeftOpen(desired) && isProgram(blame, ours) ? extra(blame) : {as: 'change'};
	}

	const isKnown = rootTypeOf(group, kind) !== null || shape[0] === 'metadata';
	if (standing === 'piece') {
		return isKnown ? {as: 'change'} : extra(blame?.manager === ours ? null : blame);
	}

	const holders = managers.filter(entry => entry.subresource !== 'status' && isHolder(entry, path));
	const isOurs = ours !== null && holders.length > 0 && holders.every(({manager}) => manager === ours);
	if (!isOurs || isPiece(managers, path.slice(0, -1))) {
		return extra(isOurs || holders.length === 0 ? null : blame);
	}

	const isPerhapsDefault = !isKnown && holders.every(({operation}) => operation === 'Update');
	return isPerhapsDefault || hasDefault(ground, shape) ? extra(blame, !isPerhapsDefault) : {as: 'change'};
};
