/** Checks the existing objects of a CRD against one of its new versions. */
import {getUid, textAt} from '../../kubernetes/fields.ts';
import {getLiveObjectName, type ObjectName} from '../../kubernetes/resource-name.ts';
import type {ApiObject, Mapping} from '../../shared/json.ts';
import type {RelatedLookup, ResourceChange} from '../types.ts';
import {findNewDefaults, mayFollowDefault} from './defaults.ts';
import {findPrunedFields} from './pruning.ts';
import {walkSchema, type SchemaNode} from './schema.ts';
import {validateNode} from './validation.ts';
import type {CrdVersion, VersionCheck} from './versions.ts';

export type FieldEffect =
	| 'pruned'
	| 'pruned-default'
	| 'pruned-early'
	| 'defaulted'
	| 'may-follow-default'
	| 'invalid'
	| 'not-validated';

export type FieldFinding = {
	readonly effect: FieldEffect;
	/** The address of the custom resource. */
	readonly resource: ObjectName;
	/** The path, followed by the rule if it concerns validation. Example: `spec.size: maximum`. */
	readonly field: string;
	/** The name of the new version that has this effect. */
	readonly version: string;
};

export type ObjectContext = {
	readonly kind: string;
	readonly lookup: RelatedLookup;
	/** All writes of the plan, by the UID of the resource. */
	readonly changes: ReadonlyMap<string | null, ResourceChange>;
};

/** An object as it is now, and as the rest of the plan leaves it. */
type ExistingObject = {readonly live: Mapping; readonly planned: Mapping};

/** Leaves out the objects that the plan deletes. Returns null if they could not be listed. */
export function listExistingObjects(
	{apiVersion}: CrdVersion,
	{kind, lookup, changes}: ObjectContext,
): readonly ExistingObject[] | null {
	const isInVersion = (object: ApiObject): boolean => textAt(object, 'apiVersion') === apiVersion;
	const objects = lookup({apiVersion, kind, namespace: null})?.filter(object => isInVersion(object));
	return (
		objects?.flatMap(live => {
			const {after = live} = changes.get(getUid(live)) ?? {};
			return after === null ? [] : [{live, planned: isInVersion(after) ? after : live} as ExistingObject];
		}) ?? null
	);
}

type Finding = Pick<FieldFinding, 'effect' | 'field'>;

/** A field that the plan removes from the object anyway is no loss, unless the plan fails in between. */
function checkPruning({live, planned}: ExistingObject, source: CrdVersion, target: CrdVersion): readonly Finding[] {
	const schemas = {path: '', current: source.pruningSchema, target: target.pruningSchema};
	const remaining = new Set(findPrunedFields({...schemas, value: planned}).map(({field}) => field));
	return findPrunedFields({...schemas, value: live}).map(({field, isDefault}): Finding => {
		if (isDefault) {
			return {effect: 'pruned-default', field};
		}

		return {effect: remaining.has(field) ? 'pruned' : 'pruned-early', field};
	});
}

const checkNode = (node: SchemaNode): readonly Finding[] => [
	...findNewDefaults(node).map((field): Finding => ({effect: 'defaulted', field})),
	...(mayFollowDefault(node) ? [{effect: 'may-follow-default', field: node.path} as const] : []),
	...validateNode(node).map(({path, rule, isChecked}): Finding => ({
		effect: isChecked ? 'invalid' : 'not-validated',
		field: path === '' ? rule : `${path}: ${rule}`,
	})),
];

const checkValues = ({planned}: ExistingObject, source: CrdVersion, target: CrdVersion): readonly Finding[] =>
	[...walkSchema({path: '', value: planned, current: source.schema, target: target.schema})].flatMap(node =>
		checkNode(node),
	);

/** Only the closest source is validated, because the others may hide fields that the object has. */
export const checkObjects = ({target, sources}: VersionCheck, context: ObjectContext): readonly FieldFinding[] =>
	sources.flatMap((source, index) =>
		(listExistingObjects(source, context) ?? []).flatMap(object =>
			[...checkPruning(object, source, target), ...(index === 0 ? checkValues(object, source, target) : [])].map(
				finding => ({...finding, resource: getLiveObjectName(object.live), version: target.name}),
			),
		),
	);
