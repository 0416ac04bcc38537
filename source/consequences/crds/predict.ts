/** Predicts what a change to a CRD does to its existing objects and their clients. */
import {getUid, textAt} from '../../kubernetes/fields.ts';
import {formatResourceAddress} from '../../manifest/address.ts';
import {compact} from '../../shared/compact.ts';
import {compareText, formatCount, joinWithAnd} from '../../shared/format.ts';
import type {ApiObject} from '../../shared/json.ts';
import {crdGroupKind} from '../deletions.ts';
import {describeEffect, getGroupKind} from '../lookup.ts';
import type {Consequence, RelatedLookup, ResourceChange} from '../types.ts';
import {checkObjects, listExistingObjects, type FieldEffect, type FieldFinding, type ObjectContext} from './objects.ts';
import {isNarrower} from './pruning.ts';
import {getConversionWebhook, listVersionChecks, listVersions, type VersionCheck} from './versions.ts';

const maxListed = 3;

type EffectDefinition = Pick<Consequence, 'kind' | 'impact'> & {
	/** `schema` is like `The new schema of Widget v1`, and `objects` like `1 object: shop/main (spec.size)`. */
	readonly describe: (schema: string, objects: string) => string;
};

const effects: Readonly<Record<FieldEffect, EffectDefinition>> = {
	pruned: {
		kind: 'pruned-fields',
		impact: 'data-loss',
		describe: (schema, objects) =>
			`${schema} prunes fields from ${objects}. Export the objects first: the backup does not include them.`,
	},
	'pruned-default': {
		kind: 'pruned-defaults',
		impact: 'note',
		describe: (schema, objects) => `${schema} prunes fields that have their default value from ${objects}.`,
	},
	'pruned-early': {
		kind: 'pruned-early',
		impact: 'note',
		describe: (schema, objects) =>
			`${schema} prunes fields that this plan also removes from ${objects}. They are gone even if a later step fails.`,
	},
	invalid: {
		kind: 'invalid-values',
		impact: 'note',
		describe: (schema, objects) =>
			`${schema} does not accept ${objects}. The values stay, but the API server may reject updates.`,
	},
	defaulted: {
		kind: 'new-defaults',
		impact: 'note',
		describe: (schema, objects) => `${schema} sets defaults in ${objects}.`,
	},
	'may-follow-default': {
		kind: 'new-defaults',
		impact: 'unknown',
		describe: (schema, objects) =>
			`${schema} changes the default of values in ${objects}. Not checked: whether they are stored or follow the default.`,
	},
	'not-validated': {
		kind: 'invalid-values',
		impact: 'unknown',
		describe: (schema, objects) => `${schema} has rules that were not checked against ${objects}.`,
	},
};

const listUnique = (items: readonly string[]): readonly string[] => [...new Set(items)].toSorted(compareText);

const formatSchema = (kind: string, versions: readonly string[]): string =>
	`The new schema of ${kind} ${joinWithAnd(listUnique(versions))}`;

function describeFindings(crd: ApiObject, kind: string, findings: readonly FieldFinding[]): readonly Consequence[] {
	return Array.from(
		Map.groupBy(findings, ({effect}) => effect),
		([effect, group]) => {
			const affected = [...Map.groupBy(group, ({resource}) => formatResourceAddress(resource))]
				.toSorted(([a], [b]) => compareText(a, b))
				.map(([, own]) => ({resource: own[0]!.resource, fields: listUnique(own.map(({field}) => field))}));
			const labels = affected.map(({resource, fields}) => {
				const {namespace, name} = resource;
				return `${namespace === null ? '' : `${namespace}/`}${name} (${joinWithAnd(fields, maxListed)})`;
			});
			const versions = group.map(({version}) => version);
			const definition = effects[effect];
			const message = definition.describe(
				formatSchema(kind, versions),
				`${formatCount(affected.length, 'object')}: ${joinWithAnd(labels, maxListed)}`,
			);
			return {...describeEffect(crd, definition.kind, definition.impact, message), affected};
		},
	);
}

/** Objects that cannot be listed block the plan only if a schema is narrower. */
function describeUnlistedObjects(
	crd: ApiObject,
	checks: readonly VersionCheck[],
	context: ObjectContext,
): readonly Consequence[] {
	const unlisted = checks.flatMap(({target, sources}) =>
		sources.filter(source => listExistingObjects(source, context) === null).map(source => ({source, target})),
	);
	const narrower = unlisted
		.filter(({source, target}) => isNarrower(source.pruningSchema, target.pruningSchema))
		.map(({target}) => target.name);
	if (narrower.length > 0) {
		const message =
			`${formatSchema(context.kind, narrower)} has fewer fields. ` +
			'Its objects could not be listed in all namespaces; any that use a removed field lose it.';
		return [describeEffect(crd, 'pruned-fields', 'unknown', message)];
	}

	const message = `Not checked: existing ${context.kind} objects against the new schema. They could not be listed in all namespaces.`;
	return unlisted.length === 0 ? [] : [describeEffect(crd, 'invalid-values', 'unknown', message)];
}

function describeUnservedVersions(before: ApiObject, after: ApiObject, kind: string): readonly Consequence[] {
	const kept = new Set(listVersions(after).flatMap(({name, isServed}) => (isServed ? [name] : [])));
	return listVersions(before)
		.filter(({name, isServed}) => isServed && !kept.has(name))
		.map(({apiVersion}) => {
			const message = `The cluster stops serving ${apiVersion} ${kind}. Clients and releases that use it will fail.`;
			return describeEffect(before, 'unserved-version', 'outage', message);
		});
}

function describeConversion(
	before: ApiObject,
	after: ApiObject,
	kind: string,
	checks: readonly VersionCheck[],
): readonly Consequence[] {
	const unchecked = checks.filter(({sources}) => sources.length === 0).map(({target}) => target.name);
	return compact([
		getConversionWebhook(before) !== getConversionWebhook(after) &&
			`Not checked: how ${kind} objects are converted between versions once the conversion webhook changes.`,
		unchecked.length > 0 &&
			`Not checked: existing ${kind} objects in ${joinWithAnd(unchecked)}, because they cannot be read in that form yet.`,
	]).map(message => describeEffect(before, 'conversion', 'unknown', message));
}

/** Covers every CRD that the writes update. Its objects are taken as the other writes leave them. */
export const describeCrdChanges = (writes: readonly ResourceChange[], lookup: RelatedLookup): readonly Consequence[] =>
	writes.flatMap(({before, after}) => {
		if (before === null || after === null || getGroupKind(before) !== crdGroupKind) {
			return [];
		}

		const kind = textAt(before, 'spec.names.kind') ?? '';
		const identified = writes.filter(write => getUid(write.before) !== null);
		const context = {kind, lookup, changes: new Map(identified.map(write => [getUid(write.before), write]))};
		const checks = listVersionChecks(before, after);
		const findings = checks.flatMap(check => checkObjects(check, context));
		return [
			...describeFindings(before, kind, findings),
			...describeUnlistedObjects(before, checks, context),
			...describeUnservedVersions(before, after, kind),
			...describeConversion(before, after, kind, checks),
		];
	});
