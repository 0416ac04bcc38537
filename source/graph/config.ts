/** How containers read ConfigMaps and Secrets. */
import {Buffer} from 'node:buffer';
import {getAllContainers, listAt, mapAt, objectAt, textAt} from '../kubernetes/fields.ts';
import type {ObjectName} from '../kubernetes/resource-name.ts';
import type {ApiObject} from '../shared/json.ts';

export function readConfigData(config: ApiObject | null): ReadonlyMap<string, string> {
	const [encoded, plain] = config?.['kind'] === 'Secret' ? ['data', 'stringData'] : ['binaryData', 'data'];
	return new Map([
		...Object.entries(mapAt(config, encoded)).map(
			([key, value]) => [key, Buffer.from(value, 'base64').toString()] as const,
		),
		...Object.entries(mapAt(config, plain)),
	]);
}

/** How a container reads a ConfigMap or Secret. Only a `volume` is updated while the container runs. */
export type ConfigUse = {
	readonly container: string;
	readonly via: 'env' | 'subPath' | 'volume';
	/** Null if the container receives every key. */
	readonly keys: readonly string[] | null;
};

function listVolumeUses(
	volume: ApiObject | undefined,
	mount: ApiObject,
	field: string,
	name: string,
): Array<Omit<ConfigUse, 'container'>> {
	const subPath = textAt(mount, 'subPath');
	return [volume, ...listAt(volume, 'projected.sources')]
		.map(source => objectAt(source, field))
		.filter(source => (source['name'] ?? source['secretName']) === name)
		.map(source => {
			const items = listAt(source, 'items');
			const keys = items
				.filter(item => subPath === null || `${textAt(item, 'path')}/`.startsWith(`${subPath}/`))
				.flatMap(item => textAt(item, 'key') ?? []);
			return subPath === null
				? {via: 'volume', keys: items.length > 0 ? keys : null}
				: {via: 'subPath', keys: items.length > 0 ? keys : [subPath]};
		});
}

export function listConfigUses(pod: ApiObject, {kind, name}: Pick<ObjectName, 'kind' | 'name'>): readonly ConfigUse[] {
	const field = kind === 'Secret' ? 'secret' : 'configMap';
	const volumes = new Map(listAt(pod, 'spec.volumes').map(volume => [volume['name'], volume]));
	return getAllContainers(pod).flatMap(container =>
		[
			...listAt(container, 'envFrom')
				.filter(source => textAt(source, `${field}Ref.name`) === name)
				.map(() => ({via: 'env' as const, keys: null})),
			...listAt(container, 'env')
				.map(variable => objectAt(variable, `valueFrom.${field}KeyRef`))
				.filter(source => source['name'] === name)
				.map(source => ({via: 'env' as const, keys: [textAt(source, 'key') ?? '']})),
			...listAt(container, 'volumeMounts').flatMap(mount =>
				listVolumeUses(volumes.get(mount['name']), mount, field, name),
			),
		].map(use => ({...use, container: textAt(container, 'name') ?? ''})),
	);
}
