/** Matches the names in an alert with resources. */
import {buildGraph, listEdges} from '../../graph/graph.ts';
import {listSelectedListeners} from '../../graph/reference-kinds.ts';
import type {ResourceGraph} from '../../graph/types.ts';
import {listAt, objectAt, textAt} from '../../kubernetes/fields.ts';
import {getStringList} from '../../kubernetes/object-fields.ts';
import {getApiGroup, getLiveObjectName, type KindVersion, type ObjectName} from '../../kubernetes/resource-name.ts';
import type {ApiObject, Mapping} from '../../shared/json.ts';

export type NamedResource = {readonly kind: string; readonly name: string};

/** Random suffixes and template hashes use no vowels and none of the digits 0, 1 and 3. */
const generated = '[bcdfghj-np-tv-xz24-9]';
const randomSuffix = `${generated}{5}`;
const templateHash = `${generated}{6,10}`;
const scheduledMinute = String.raw`\d{8,10}`;

/** What follows `OWNER-` in a resource's name, by the kind of the resource and then of the owner. */
const nameSuffixes: Readonly<Record<string, Readonly<Record<string, string>>>> = {
	Pod: {
		Deployment: `${templateHash}-${randomSuffix}`,
		StatefulSet: String.raw`\d+`,
		DaemonSet: randomSuffix,
		Job: String.raw`(?:\d+-)?${randomSuffix}`,
		CronJob: String.raw`${scheduledMinute}-(?:\d+-)?${randomSuffix}`,
	},
	ReplicaSet: {Deployment: templateHash},
	Job: {CronJob: scheduledMinute},
};

/** The API server cuts a `generateName` prefix to 58 characters, and appends five. */
const maxPrefixLength = 58;
const maxGeneratedNameLength = 63;

export const listOwnerKinds = (kind: string): readonly string[] => Object.keys(nameSuffixes[kind] ?? {});

export const looksLikePodName = (name: string): boolean =>
	name.length === maxGeneratedNameLength || new RegExp(String.raw`-(?:\d+|${randomSuffix})$`, 'u').test(name);

/** Whether the owner's controller could have given the resource its name. */
export const isNamedAfter = ({kind, name}: NamedResource, owner: NamedResource): boolean => {
	const suffix = nameSuffixes[kind]?.[owner.kind];
	const prefix = `${owner.name}-`.slice(0, maxPrefixLength);
	if (suffix === undefined || !name.startsWith(prefix)) {
		return false;
	}

	const rest = name.slice(prefix.length);
	const isCut = name.length === maxGeneratedNameLength && new RegExp(String.raw`^\d*${generated}+$`, 'u').test(rest);
	return isCut || new RegExp(`^${suffix}$`, 'u').test(rest);
};

/** Parses a URL, a dotted host name with an optional port and path, or a short name with a port. */
export const parseHost = (text: string): URL | null => {
	const url = text.includes('://') ? text : `http://${text}`;
	const parsed = URL.canParse(url) ? new URL(url) : null;
	// A plain number would parse as an IPv4 address.
	return (text.includes('.') && parsed?.hostname.includes('.') === true) ||
		/^(?:\w+:\/\/)?[a-z][\da-z-]*:\d+(?:\/|$)/u.test(text)
		? parsed
		: null;
};

type Route = {
	readonly object: Mapping;
	readonly host: string;
	readonly path: string;
	readonly service: ObjectName | null;
};

/** Finds the Service of the first of these entries that sends traffic to one. */
const findService = (route: Mapping, backends: readonly ApiObject[]): ObjectName | null =>
	listEdges(route, 'backend').find(({source}) => backends.includes(source))?.to ?? null;

/** Controllers accept regular expressions, of which only the literal start can be compared. */
const getLiteralStart = (path: string | null): string => (path ?? '/').replace(/(?:\.\*|[([*?$]).*/u, '');

const listIngressRoutes = (object: Mapping): readonly Route[] =>
	listAt(object, 'spec.rules').flatMap(rule => {
		const paths = listAt(rule, 'http.paths');
		return (paths.length > 0 ? paths : [{backend: objectAt(object, 'spec.defaultBackend')}]).map(entry => ({
			object,
			host: textAt(rule, 'host') ?? '',
			path: getLiteralStart(textAt(entry, 'path')),
			service: findService(object, [objectAt(entry, 'backend.service')]),
		}));
	});

/** A route without hostnames has those of the listeners that it attaches to. */
function listGatewayRoutes(object: Mapping, graph: ResourceGraph): readonly Route[] {
	const own = getStringList(objectAt(object, 'spec'), 'hostnames');
	const inherited = graph
		.edgesFrom(object, 'gateway')
		.flatMap(({source, targets}) => targets.flatMap(gateway => listSelectedListeners(source, gateway)))
		.flatMap(listener => textAt(listener, 'hostname') ?? []);
	return (own.length > 0 ? own : inherited).flatMap(host =>
		listAt(object, 'spec.rules').flatMap(rule => {
			const matches = listAt(rule, 'matches');
			return (matches.length > 0 ? matches : [{}]).map(match => ({
				object,
				host,
				path: textAt(match, 'path.value') ?? '/',
				service: findService(object, listAt(rule, 'backendRefs')),
			}));
		}),
	);
}

/** A host such as `web` or `web.shop.svc.cluster.local` names a Service, which is looked up directly. */
function listIstioRoutes(object: Mapping): readonly Route[] {
	const hosts = getStringList(objectAt(object, 'spec'), 'hosts').filter(
		host => host.includes('.') && !host.includes('.svc.'),
	);
	const rules = ['http', 'tls', 'tcp'].flatMap(protocol => listAt(object, `spec.${protocol}`));
	return rules.flatMap(rule => {
		const paths = listAt(rule, 'match').map(match =>
			getLiteralStart(textAt(match, 'uri.prefix') ?? textAt(match, 'uri.exact') ?? textAt(match, 'uri.regex')),
		);
		const service = findService(object, listAt(rule, 'route'));
		return hosts.flatMap(host => (paths.length > 0 ? paths : ['/']).map(path => ({object, host, path, service})));
	});
}

/** With `spec.subdomain`, only the status of each router has the host. */
function listOpenShiftRoutes(object: Mapping): readonly Route[] {
	const hosts = [objectAt(object, 'spec'), ...listAt(object, 'status.ingress')].flatMap(
		item => textAt(item, 'host') ?? [],
	);
	return Array.from(new Set(hosts), host => ({
		object,
		host: textAt(object, 'spec.wildcardPolicy') === 'Subdomain' ? host.replace(/^[^.]+/u, '*') : host,
		path: textAt(object, 'spec.path') ?? '/',
		service: listEdges(object, 'backend')[0]?.to ?? null,
	}));
}

/** Knative and Gloo have kinds of the same names. */
const routeReaders: Readonly<Record<string, typeof listGatewayRoutes>> = {
	'networking.k8s.io/Ingress': listIngressRoutes,
	'gateway.networking.k8s.io/HTTPRoute': listGatewayRoutes,
	'gateway.networking.k8s.io/GRPCRoute': listGatewayRoutes,
	'gateway.networking.k8s.io/TLSRoute': listGatewayRoutes,
	'networking.istio.io/VirtualService': listIstioRoutes,
	'route.openshift.io/Route': listOpenShiftRoutes,
};

const findRouteReader = ({apiVersion, kind}: KindVersion): typeof listGatewayRoutes | undefined =>
	routeReaders[`${getApiGroup(apiVersion)}/${kind}`];

export const isRouteKind = (type: KindVersion): boolean => findRouteReader(type) !== undefined;

/** A wildcard stands for one label in an Ingress or Route, and for one or more in the Gateway API and Istio. */
const matchesHost = ({object, host}: Route, hostname: string): boolean =>
	host === hostname ||
	(object['kind'] === 'Ingress' || object['kind'] === 'Route'
		? host === hostname.replace(/^[^.]+/u, '*')
		: host.startsWith('*.') && hostname.endsWith(host.slice(1)));

/** The most specific host wins. If the URL has a path, the longest prefix of it wins. */
export const findRoutes = (objects: readonly Mapping[], {hostname, pathname}: URL): readonly Route[] => {
	const graph = buildGraph(objects);
	const routes = objects
		.flatMap(object => findRouteReader(getLiveObjectName(object))?.(object, graph) ?? [])
		.filter(route => matchesHost(route, hostname));
	const getSpecificity = ({host}: Route): number => host.replace('*', '').length;
	const best = Math.max(...routes.map(route => getSpecificity(route)));
	const forHost = routes.filter(route => getSpecificity(route) === best);
	const forPath = forHost.filter(
		({path}) => pathname !== '/' && `${pathname}/`.startsWith(path.replace(/\/?$/u, '/')),
	);
	const longest = Math.max(...forPath.map(({path}) => path.length));
	return forPath.length > 0 ? forPath.filter(({path}) => path.length === longest) : forHost;
};
