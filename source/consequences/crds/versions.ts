/** Decides which versions of a changed CRD must be checked, and through which version to read the objects for each. */
import {listAt, objectAt, textAt} from '../../kubernetes/fields.ts';
import {getResourceStatus, getSpec, getStringList} from '../../kubernetes/object-fields.ts';
import {isEmptyMapping, isJsonEqual, type ApiObject, type Mapping} from '../../shared/json.ts';
import {anySchema, toRootSchema} from './schema.ts';

export type CrdVersion = {
	readonly name: string;
	readonly apiVersion: string;
	readonly isServed: boolean;
	readonly isStorage: boolean;
	readonly schema: Mapping;
	/** Differs from `schema` if the CRD turns off pruning, which one created through v1beta1 can. */
	readonly pruningSchema: Mapping;
};

export const listVersions = (crd: ApiObject): readonly CrdVersion[] =>
	listAt(crd, 'spec.versions').map(version => {
		const name = textAt(version, 'name') ?? '';
		const declared = objectAt(version, 'schema.openAPIV3Schema') as Mapping;
		const schema = isEmptyMapping(declared) ? anySchema : toRootSchema(declared);
		return {
			name,
			apiVersion: `${textAt(crd, 'spec.group')}/${name}`,
			isServed: version['served'] === true,
			isStorage: version['storage'] === true,
			schema,
			pruningSchema: getSpec(crd)['preserveUnknownFields'] === true ? anySchema : schema,
		};
	});

/** Identifies the conversion webhook. Returns null if conversion changes only `apiVersion`. */
export function getConversionWebhook(crd: ApiObject): string | null {
	const config = objectAt(crd, 'spec.conversion.webhook.clientConfig');
	const address = ['url', 'service.namespace', 'service.name', 'service.path'].map(path => textAt(config, path));
	return textAt(crd, 'spec.conversion.strategy') === 'Webhook'
		? JSON.stringify([...address, textAt(config, 'service.port') ?? '443'])
		: null;
}

export type VersionCheck = {
	/** A version of the new CRD. */
	readonly target: CrdVersion;
	/**
	 * The versions served now whose objects reach the target unconverted, the closest first. Empty if there is none, so
	 * that the target cannot be checked.
	 */
	readonly sources: readonly CrdVersion[];
};

/**
 * An object passes through the schema of the version that it was stored in, of the version that a client requests, and
 * of the storage version. Each of them prunes it.
 */
export function listVersionChecks(before: ApiObject, after: ApiObject): readonly VersionCheck[] {
	const versions = listVersions(before);
	const served = versions.filter(({isServed}) => isServed);
	const stored = getStringList(getResourceStatus(before), 'storedVersions');
	const hasWebhook = getConversionWebhook(after) !== null;
	const losesWebhook = !hasWebhook && getConversionWebhook(before) !== null;
	return listVersions(after).flatMap((target): VersionCheck[] => {
		const current = versions.find(({name}) => name === target.name);
		const isUsed =
			target.isServed || target.isStorage || current?.isStorage === true || stored.includes(target.name);
		const becomesStorage = target.isStorage && current?.isStorage !== true;
		const isUnchanged =
			current !== undefined &&
			(current.isServed || !target.isServed) &&
			isJsonEqual(current.schema, target.schema) &&
			(current.pruningSchema === anySchema) === (target.pruningSchema === anySchema);
		if (!isUsed || (isUnchanged && !becomesStorage && !losesWebhook)) {
			return [];
		}

		const storage = served.filter(({isStorage}) => isStorage);
		if (losesWebhook) {
			return [{target, sources: storage}];
		}

		// What a served version already hides is not this change's doing, unless objects are now stored without it.
		const own = served.filter(({name}) => name === target.name);
		const needsOthers = !hasWebhook && (own.length === 0 || becomesStorage);
		return [{target, sources: needsOthers ? [...new Set([...own, ...storage, ...served])] : own}];
	});
}
