import {hasPort, isHeadless} from '../../../graph/ports.ts';
import type {Edge, Reference} from '../../../graph/types.ts';
import {getAnnotations, getName, hasLoadBalancerAddress, listAt, textAt} from '../../../kubernetes/fields.ts';
import {getConditions, hasStatus, parseConditions} from '../../../kubernetes/object-fields.ts';
import {getApiGroup, type ObjectName} from '../../../kubernetes/resource-name.ts';
import {buildKubectlCommand} from '../../options/options.ts';
import {offerValueEdit} from '../../options/value-edits.ts';
import {getLiveGraph} from '../../resources/graphs.ts';
import {
	isPastGracePeriod,
	listLive,
	listReleaseResources,
	listWarnings,
	type ReleaseResource,
} from '../../resources/lookup.ts';
import type {Facts, Option} from '../../types.ts';
import {
	buildChartFix,
	buildInspection,
	buildPatchFix,
	createCause,
	formatNames,
	formatResource,
	observe,
	quoteEvent,
	suspect,
	type FieldUpdate,
} from '../../causes/cause.ts';
import {isSameResource} from '../../facts/workloads.ts';
import type {Cause, Detector} from '../../causes/types.ts';

export const backendFields =
	/^(?:spec\.(?:rules|defaultBackend|to\.|alternateBackends|(?:http|tls|tcp)\[.*\.destination)|webhooks|spec\.service)/u;

const isIngress = ({apiVersion, kind}: ObjectName): boolean =>
	kind === 'Ingress' && getApiGroup(apiVersion) === 'networking.k8s.io';

const listBackends = (facts: Facts, {live}: ReleaseResource): readonly Edge[] =>
	getLiveGraph(facts).edgesFrom(live, 'backend');

const isSameBackend = (a: Reference, b: Reference): boolean => isSameResource(a, b) && a.port === b.port;

const updateBackends = (
	edges: readonly Edge[],
	backend: Reference,
	key: string,
	value: unknown,
): readonly FieldUpdate[] =>
	edges.filter(({to}) => isSameBackend(to, backend)).map(({path}) => [[...path, key], value]);

export function describeBackendImpact(facts: Facts, route: ReleaseResource, backend: Reference): Cause['impact'] {
	const isOnlyBackend = listBackends(facts, route).every(({to}) => isSameBackend(to, backend));
	return route.kind.endsWith('WebhookConfiguration')
		? {
				level: 'blocked',
				summary:
					'The API server rejects matching requests, or skips the webhook if its failurePolicy is Ignore.',
			}
		: {level: isOnlyBackend ? 'outage' : 'degraded', summary: 'Requests routed to that backend fail.'};
}

export function suggestReplacement(facts: Facts, route: ReleaseResource, reference: Reference): Option | null {
	const {kind, namespace} = reference;
	const services = listReleaseResources(facts, 'Service').filter(
		service =>
			service.namespace === namespace &&
			hasPort(service.live, reference.port) &&
			!isHeadless(service.live) &&
			!listBackends(facts, route).some(({to}) => isSameResource(to, service)),
	);
	if (kind === 'Service' && services.length === 1) {
		return buildPatchFix(
			facts,
			`Route to ${formatResource(services[0]!)}`,
			route,
			...updateBackends(listBackends(facts, route), reference, 'name', services[0]!.name),
		);
	}

	return kind === 'Secret' && Object.keys(getAnnotations(route.live)).some(key => key.startsWith('cert-manager.io/'))
		? buildInspection(
				`Show the state of Certificate/${reference.name}`,
				buildKubectlCommand(facts, ['describe', `certificate.cert-manager.io/${reference.name}`], namespace),
				'An annotation asks cert-manager to issue it.',
			)
		: null;
}

function reportMissingPort(facts: Facts, route: ReleaseResource, {to: backend, targets: [service]}: Edge): Cause {
	const {port} = backend;
	const ports = listAt(service, 'spec.ports');
	const replacement = ports.length === 1 ? ports[0] : ports.find(item => textAt(item, 'targetPort') === port);
	const number = Number(replacement?.['port']);
	return createCause({
		code: 'backend-port-missing',
		rule: 'traffic-blocked',
		resource: route,
		summary: `${formatResource(route)} routes to port ${port}, which ${formatResource(backend)} does not have`,
		impact:
			isIngress(route) && textAt(replacement, 'targetPort') === port
				? {
						level: 'degraded',
						summary:
							'It is the targetPort, which only some ingress controllers accept. With others, requests fail.',
					}
				: describeBackendImpact(facts, route, backend),
		evidence: [
			observe(
				backend,
				`ports: ${formatNames(ports.map(item => `${textAt(item, 'port')} (${textAt(item, 'name') ?? 'unnamed'})`))}`,
			),
		],
		suspects: [suspect(route, backendFields), suspect(backend, /^spec\.ports/u)],
		fixes: [
			replacement &&
				buildPatchFix(
					facts,
					`Route to port ${number}`,
					route,
					...updateBackends(
						listBackends(facts, route),
						backend,
						'port',
						isIngress(route) ? {number} : number,
					),
				),
			offerValueEdit(facts, route.name, {
				key: /(?:ingress|route).*port/iu,
				from: port ?? '',
				to: replacement === undefined ? null : number,
			}) ?? buildChartFix(`Correct the backend port of ${formatResource(route)}`),
		],
		explains: [route],
	});
}

function reportNoListener(route: ReleaseResource, {to: parent, targets: [gateway], problem: code}: Edge): Cause {
	const all = listAt(gateway, 'spec.listeners');
	const problem =
		code === 'listener' ? 'has no matching listener' : `does not allow routes from namespace ${route.namespace}`;
	return createCause({
		code: 'route-not-accepted',
		rule: 'traffic-blocked',
		resource: route,
		summary: `${formatResource(route)} cannot attach: ${formatResource(parent)} ${problem}`,
		impact: {level: 'outage', summary: 'No traffic arrives through that Gateway.'},
		evidence: [
			observe(
				parent,
				`listeners: ${formatNames(all.map(item => `${textAt(item, 'name')} (port ${textAt(item, 'port')})`))}`,
			),
		],
		suspects: [suspect(route, /^spec\.parentRefs/u), suspect(parent, /^spec\.listeners/u)],
		explains: [route],
	});
}

/**
 * Controllers such as GKE's use the legacy annotation and have no IngressClass. An address proves that one is active.
 */
function detectIngressClass(facts: Facts, ingress: ReleaseResource): Cause | null {
	const {live} = ingress;
	const classes = listLive(facts, 'IngressClass');
	if (
		classes === undefined ||
		hasLoadBalancerAddress(live) ||
		Object.hasOwn(getAnnotations(live), 'kubernetes.io/ingress.class')
	) {
		return null;
	}

	const wanted = textAt(live, 'spec.ingressClassName');
	const names = classes.map(item => getName(item));
	const defaultClass = classes.find(
		item => getAnnotations(item)['ingressclass.kubernetes.io/is-default-class'] === 'true',
	);
	if (
		wanted === null
			? classes.length === 0 || defaultClass !== undefined || !isPastGracePeriod(facts, live)
			: names.includes(wanted)
	) {
		return null;
	}

	const replacement = classes.length === 1 ? classes[0] : defaultClass;
	return createCause({
		code: 'ingress-class-missing',
		rule: 'traffic-blocked',
		resource: ingress,
		confidence: 'likely',
		summary:
			`${formatResource(ingress)} ` +
			(wanted === null
				? 'has no ingressClassName, and there is no default IngressClass'
				: `uses IngressClass ${wanted}, which does not exist`),
		impact: {
			level: wanted === null ? 'risk' : 'degraded',
			summary: 'It has no address, so probably no ingress controller serves it.',
		},
		evidence: [observe(ingress, `available IngressClasses: ${formatNames(names)}`)],
		suspects: [suspect(ingress, /ingressClassName|ingress\.class/u)],
		fixes: [
			replacement &&
				buildPatchFix(facts, `Use IngressClass ${getName(replacement)}`, ingress, [
					['spec', 'ingressClassName'],
					getName(replacement),
				]),
			(classes.length === 0
				? null
				: offerValueEdit(facts, ingress.name, {
						key: /ingress.*class(?:Name)?$/iu,
						from: wanted ?? '',
						to: replacement === undefined ? null : getName(replacement),
					})) ??
				buildChartFix(
					classes.length === 0
						? 'Install an ingress controller, or disable the Ingress'
						: 'Set ingressClassName to an existing class',
				),
		],
	});
}

/** Reports what the controller says if the references do not explain it. */
function detectControllerRejection(facts: Facts, route: ReleaseResource): Cause | null {
	const {live} = route;
	const generation = Number(textAt(live, 'metadata.generation'));
	const nested = [...listAt(live, 'status.parents'), ...listAt(live, 'status.listeners')]
		.flatMap(item => listAt(item, 'conditions'))
		.filter(item => Number(item['observedGeneration'] ?? generation) >= generation);
	const condition = [...getConditions(live), ...parseConditions(nested)].find(
		item =>
			hasStatus(item, 'False') &&
			(['Accepted', 'ResolvedRefs'].includes(item.type) ||
				(item.type === 'Programmed' && isPastGracePeriod(facts, live))),
	);
	const event = isIngress(route) && !hasLoadBalancerAddress(live) ? listWarnings(facts, route)[0] : undefined;
	const problem = condition ?? event;
	return problem === undefined
		? null
		: createCause({
				code: 'route-not-accepted',
				rule: 'traffic-blocked',
				resource: route,
				reason: problem.reason,
				summary: `The controller cannot serve ${formatResource(route)} (${problem.reason})`,
				impact: {level: 'degraded', summary: 'Some or all of its traffic is not routed.'},
				evidence: [
					event === undefined ? observe(route, `${problem.reason}: ${problem.message}`) : quoteEvent(event),
				],
				suspects: [suspect(route, /^(?:spec|metadata\.annotations)/u)],
				explains: [route],
			});
}

export const detectBrokenRoutes: Detector = facts =>
	listReleaseResources(facts).flatMap(route => {
		const broken = getLiveGraph(facts)
			.edgesFrom(route.live, 'backend', 'tls-secret', 'gateway', 'gateway-class')
			.filter(({state}) => state === 'broken');
		const causes = [
			...broken
				.filter(({problem}) => problem !== 'missing')
				.map(edge =>
					edge.problem === 'port' ? reportMissingPort(facts, route, edge) : reportNoListener(route, edge),
				),
			isIngress(route) ? detectIngressClass(facts, route) : null,
		].filter(cause => cause !== null);
		return broken.length + causes.length === 0 &&
			(isIngress(route) || getApiGroup(route.apiVersion) === 'gateway.networking.k8s.io')
			? (detectControllerRejection(facts, route) ?? [])
			: [...new Map(causes.map(cause => [cause.summary, cause])).values()];
	});
