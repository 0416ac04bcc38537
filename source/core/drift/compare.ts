import {groupOf} from '../manifest/address.ts';
import {isMapping} from '../record/json-kinds.ts';
import type {JsonValue} from '../record/types.ts';
import type {Difference} from './difference.ts';
import {oursOf} from './fields/ours.ts';
import type {ManagedEntry} from './fields/types.ts';
import {foldDifference, type FoldGround} from './fold-difference.ts';
import type {Fold, Surroundings} from './fold.ts';
import {judgeExtra, type ExtraGround} from './judge-extra.ts';
import {leavesOf} from './leaves.ts';
import {isCollection, partsOf} from './parts.ts';
import type {FieldPath} from './path.ts';
import {provenLists} from './proven-lists.ts';
import {servedSecret} from './served-secret.ts';
import type {DriftWarning, Extra, Folded, RawChange} from './types.ts';
import {createWalk, type Ground} from './walk.ts';
import {duplicateWarnings, leftWarning, objectWarnings} from './warnings.ts';

export type Sides = {
	/** The stored document plus the metadata that Helm adds on apply. See `buildDesiredObject`. */
	readonly desired: JsonValue;
	readonly live: JsonValue;
	/** The parsed `managedFields` of the live resource. */
	readonly managers: readonly ManagedEntry[];
	/** Tried in order. The first one to return a reason marks the difference as ignored. */
	readonly folds: readonly Fold[];
	readonly surroundings: Surroundings;
};

export type Comparison = {
	/** The differences that count as drift, in manifest order. */
	readonly changes: readonly RawChange[];
	readonly folded: readonly Folded[];
	/** Live-only fields that do not count as drift, usually added by other field managers. */
	readonly extras: readonly Extra[];
	readonly warnings: readonly DriftWarning[];
	/** The field manager that applies the release, or null if it cannot be determined. */
	readonly ours: string | null;
};

type Judged =
	| {readonly as: 'change'; readonly change: RawChange}
	| {readonly as: 'folded'; readonly folded: Folded}
	| {readonly as: 'extra'; readonly extra: Extra; readonly left: boolean};

/** Returns the string at `key`, or an empty string if there is none. */
export const textOf = (object: JsonValue, key: string): string => {
	const value = isMapping(object) && Object.hasOwn(object, key) ? object[key] : null;
	return typeof value === 'string' ? value : '';
};

const holderOf = (judged: Judged): string => judged.as === 'extra' ? `extra ${judged.extra.blame?.manager ?? ''}` : judged.as;

/** Whether all children of a live-only field have the same owner, so they can be reported as one difference. */
const isOne = (parts: readonly Judged[], {change: {path}}: Difference, managers: readonly ManagedEntry[]): boolean => {
	const rest = parts.filter(({as}) => as !== 'folded');
	const isUniform = new Set(rest.map(holderOf)).size === 1 && !rest.some(part => part.as === 'extra' && part.left);
	return isUniform && (rest.length === parts.length || managers.some(({owns}) => owns(path)));
};

/** Creates a function that classifies each difference as drift, an ignored difference or an extra field. */
const createJudge = (ground: ExtraGround & Ground, context: FoldGround, folds: readonly Fold[]) => {
	const judge = (difference: Difference): readonly Judged[] => {
		const {change, standing} = difference;
		const folded = foldDifference(difference, context, folds);
		if (folded !== null) {
			return [{as: 'folded', folded}];
		}

		if (standing === 'stored' || standing === 'counted') {
			return [{as: 'change', change}];
		}

		const parts = partsOf(difference, ground).flatMap(part => judge(part));
		if (parts.length > 0 && (isCollection(ground, difference) || !isOne(parts, difference, ground.managers))) {
			return parts;
		}

		const verdict = judgeExtra(difference, ground);
		return [verdict.as === 'change' ? {as: 'change', change} : verdict];
	};

	return judge;
};

/**
 * Compares a live resource with its stored manifest and separates drift from ignored differences and extra fields.
 *
 * The comparison is structural and makes no API calls: it uses the Kubernetes 1.37.2 schema and `managedFields`. Values
 * are compared by JSON type. Live-only fields are classified by their owner; see `classifyExtraField`.
 */
export function compareObjects({desired, live, managers, folds, surroundings}: Sides): Comparison {
	const [apiVersion, kind] = [textOf(desired, 'apiVersion'), textOf(desired, 'kind')];
	const group = groupOf(apiVersion);
	const proven = provenLists(managers);
	const stored: FieldPath[] = [];
	for (const {path} of leavesOf(desired, {group, kind, proven})) {
		stored.push(path);
	}

	const ours = oursOf(managers, stored);
	const ground = {
		group,
		kind,
		proven,
		desired,
		managers,
		ours,
	};
	const judge = createJudge(ground, {
		group,
		apiVersion,
		kind,
		desired,
		live,
		managers,
		ours,
		surroundings,
	}, folds);

	const served = servedSecret(group, kind, desired, live);
	const {walk, duplicates} = createWalk(ground);
	const judged: Judged[] = [];
	for (const difference of walk(served.desired, live)) {
		judged.push(...judge(difference));
	}

	judged.push(...served.arrived.flatMap(difference => judge(difference)));
	const extras = judged.filter(one => one.as === 'extra');
	return {
		changes: judged.filter(one => one.as === 'change').map(({change}) => change),
		folded: judged.filter(one => one.as === 'folded').map(({folded}) => folded),
		extras: extras.map(({extra}) => extra),
		warnings: [
			...objectWarnings(desired, live),
			...duplicateWarnings(duplicates),
			...extras.filter(({left}) => left).map(({extra}) => leftWarning(extra.path, ours ?? 'the release')),
		],
		ours,
	};
}
