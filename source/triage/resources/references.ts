import {getApiGroup, type ObjectName} from '../../kubernetes/resource-name.ts';
import type {ApiObject} from '../../shared/json.ts';
import {getAllContainers, listAt, objectAt, textAt} from '../../kubernetes/fields.ts';

export type LiveResource = ObjectName & {readonly live: ApiObject};

/** A resource that another one depends on. `source` is the field that names it. */
export type Reference = ObjectName & {readonly source: ApiObject};

const gatewayGroup = 'gateway.networking.k8s.io';

export const isGatewayApi = ({apiVersion}: ObjectName): boolean => getApiGroup(apiVersion) === gatewayGroup;

export const isIngress = ({apiVersion, kind}: ObjectName): boolean =>
	kind === 'Ingress' && getApiGroup(apiVersion) === 'networking.k8s.io';

/** Lists the Services that a resource sends traffic to, and the other resources that it needs for that. */
export function listReferences(resource: LiveResource): readonly Reference[] {
	const {kind, namespace, live} = resource;
	const refer = (targetKind: string, sources: readonly ApiObject[], key = 'name', apiVersion = 'v1'): Reference[] =>
		sources.flatMap(source => {
			const name = textAt(source, key);
			const scope = targetKind === 'GatewayClass' ? null : (textAt(source, 'namespace') ?? namespace);
			return name === null || (textAt(source, 'kind') ?? targetKind) !== targetKind
				? []
				: [{apiVersion, kind: targetKind, namespace: scope, name, source}];
		});

	if (isIngress(resource)) {
		const backends = [
			objectAt(live, 'spec.defaultBackend.service'),
			...listAt(live, 'spec.rules')
				.flatMap(rule => listAt(rule, 'http.paths'))
				.map(path => objectAt(path, 'backend.service')),
		];
		// For the AWS Load Balancer Controller, this port marks the name as an action instead of a Service.
		const services = backends.filter(backend => textAt(backend, 'port.name') !== 'use-annotation');
		return [...refer('Service', services), ...refer('Secret', listAt(live, 'spec.tls'), 'secretName')];
	}

	if (isGatewayApi(resource)) {
		const backends = listAt(live, 'spec.rules')
			.flatMap(rule => listAt(rule, 'backendRefs'))
			.filter(backend => backend['weight'] !== 0 && textAt(backend, 'group') === null);
		const certificates = listAt(live, 'spec.listeners').flatMap(item => listAt(item, 'tls.certificateRefs'));
		return [
			...refer('Service', backends),
			...refer('Gateway', listAt(live, 'spec.parentRefs'), 'name', `${gatewayGroup}/v1`),
			...refer('GatewayClass', [objectAt(live, 'spec')], 'gatewayClassName', `${gatewayGroup}/v1`),
			...refer('Secret', certificates),
		];
	}

	return kind.endsWith('WebhookConfiguration')
		? refer(
				'Service',
				listAt(live, 'webhooks').map(webhook => objectAt(webhook, 'clientConfig.service')),
			)
		: [];
}

/** Returns the port name or number of a reference to a Service. */
export const getReferencedPort = ({source}: Reference): string | null =>
	textAt(source, 'port.number') ?? textAt(source, 'port.name') ?? textAt(source, 'port');

export const listClaimNames = (pod: ApiObject): readonly string[] =>
	listAt(pod, 'spec.volumes').flatMap(volume => textAt(volume, 'persistentVolumeClaim.claimName') ?? []);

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
