import {getObjectList, getSpec} from '../../health/read.ts';
import {formatResourceAddress} from '../../manifest/address.ts';
import type {ManifestObject} from '../../manifest/objects.ts';
import {getNonEmptyStringField, isApiObject, getObjectField, getStringField} from '../../object/api-value.ts';
import type {JsonValue} from '../../record/types.ts';
import type {StatefulSetPvc} from './facts.ts';

/**
 * Finds a StatefulSet's PVCs by the controller's naming scheme, `TEMPLATE-NAME-ORDINAL`. They outlive the StatefulSet
 * unless `whenDeleted` is `Delete`.
 */
export const findStatefulSetPvcs = ({address, namespace, name}: Pick<ManifestObject, 'address' | 'namespace' | 'name'>, live: JsonValue, pvcs: readonly JsonValue[]): readonly StatefulSetPvc[] => {
	if (!isApiObject(live)) {
		return [];
	}

	const spec = getSpec(live);
	const prefixes = getObjectList(spec, 'volumeClaimTemplates').flatMap(template => {
		const claimName = getNonEmptyStringField(getObjectField(template, 'metadata'), 'name');
		return claimName === null ? [] : [`${claimName}-${name}-`];
	});
	const deleted = getStringField(getObjectField(spec, 'persistentVolumeClaimRetentionPolicy'), 'whenDeleted') === 'Delete';
	return pvcs.flatMap(pvc => {
		const claimName = isApiObject(pvc) ? getNonEmptyStringField(getObjectField(pvc, 'metadata'), 'name') : null;
		return claimName !== null && prefixes.some(prefix => claimName.startsWith(prefix) && /^\d+$/v.test(claimName.slice(prefix.length)))
			? [{
				address: formatResourceAddress({
					apiVersion: 'v1',
					kind: 'PersistentVolumeClaim',
					namespace,
					name: claimName,
				}), statefulSet: address, deleted,
			}]
			: [];
	});
};
