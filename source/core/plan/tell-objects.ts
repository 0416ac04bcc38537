import {printPath} from '../drift/path.ts';
import {redactedSides, type RedactedObject} from '../drift/redacted.ts';
import type {Blame} from '../drift/types.ts';
import {tellSide, told, type ToldLine} from '../print/told.ts';
import type {Redactor} from '../redact/redactor.ts';
import {tellManifestChange} from './tell-change.ts';
import type {Plan, PlannedChange, PlannedField, PlannedObject, PlannedPatch} from './types.ts';

type Redacting = Pick<Redactor, 'json' | 'fingerprint'>;

/** In the result, `live` gives the current value of a field and `stored` the desired value. */
export const redactedPlan = (redactor: Redacting, {apiVersion, kind, live, wanted}: PlannedObject): RedactedObject => redactedSides(redactor, {
	apiVersion,
	kind,
	document: {value: wanted},
	live,
});

const holder = ({words, manager, time}: Blame): string => `${words ?? manager ?? 'an unknown manager'}${time === null ? '' : `, ${time}`}`;

const heads = {survives: 'not restored', fails: 'rejected', unknown: 'unknown'} as const;

const headOf = ({outcome, live, wanted}: PlannedField): string => {
	if (outcome !== 'restored') {
		return heads[outcome];
	}

	return wanted === null ? 'removed' : (live === null ? 'added' : 'changed');
};

function fieldLines(field: PlannedField, sides: RedactedObject): readonly ToldLine[] {
	const {path, live, wanted, outcome, reason, owner, taken} = field;
	const name = printPath(path);
	const standing = live === null
		? []
		: tellSide({
			name,
			value: sides.live(path, live),
			mark: '-',
			first: true,
		});
	return [
		...standing,
		...wanted === null
			? []
			: tellSide({
				name,
				value: sides.stored(path, wanted),
				mark: '+',
				first: live === null,
			}),
		...live === null && wanted === null ? [told(`    ${name}`, 'plain', true)] : [],
		told(`      ${headOf(field)}${taken ? ' by force' : ''}${owner === null ? '' : `; owned by ${holder(owner)}`}`, outcome === 'restored' && !taken ? 'quiet' : 'attention'),
		...outcome === 'restored' ? [] : [told(`      ${reason}`, 'quiet')],
	];
}

/**
 * Formats each field as its live value (`-`), desired value (`+`), outcome and field manager. The live resource's
 * secrets must already be registered with the redactor.
 */
export function tellFields(object: PlannedObject, redactor: Redacting): readonly ToldLine[] {
	const {fields} = object;
	const lines: ToldLine[] = [];
	const sides = redactedPlan(redactor, object);
	for (const field of fields) {
		const both = fieldLines(field, sides);
		lines.push(...both);
	}

	return lines;
}

/** Returns the key of a manifest diff in a `FormattedPlan`. */
export const changeKey = ({object}: Pick<PlannedPatch, 'object'>, {path}: Pick<PlannedChange, 'path'>): string => `${object} ${path}`;

/**
 * A plan with formatted diffs, keyed by resource address or `getManifestDiffKey`. They are redacted in advance because
 * screens lack the context to do so.
 */
export type ToldPlan = Plan & {readonly told: Readonly<Record<string, readonly ToldLine[]>>};

export function toldPlan(plan: Plan, redactor: Redacting & Pick<Redactor, 'yaml'>): ToldPlan {
	const lines: Array<readonly [string, readonly ToldLine[]]> = [];
	for (const object of plan.objects) {
		lines.push([object.address, tellFields(object, redactor)]);
	}

	for (const {patch} of plan.steps) {
		for (const change of patch?.changes ?? []) {
			const changed = tellManifestChange(change, redactor);
			lines.push(...patch === null || changed === null ? [] : [[changeKey(patch, change), changed] as const]);
		}
	}

	return {...plan, told: Object.fromEntries(lines)};
}

const changes: ReadonlyArray<readonly [PlannedObject['change'], string]> = [
	['delete', 'deleted'],
	['create', 'created'],
	['patch', 'changed'],
	['keep', 'kept'],
	['unknown', 'unknown'],
	['same', 'unchanged'],
];

/** Returns one line of resource counts by type of change. */
export const tellPlanned = (objects: readonly PlannedObject[]): string => {
	const refused = objects.filter(({refusal}) => refusal !== null).length;
	const count = (change: PlannedObject['change']): number => objects.filter(object => object.refusal === null && object.change === change).length;
	return [
		...refused === 0 ? [] : [`${refused} rejected`],
		...changes.map(([change, word]) => ({number: count(change), word})).filter(({number, word}) => number > 0 || word === 'deleted' || word === 'created' || word === 'changed').map(({number, word}) => `${number} ${word}`),
	].join(', ');
};
