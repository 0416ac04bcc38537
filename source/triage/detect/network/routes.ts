import {getAnnotations, getName, hasLoadBalancerAddress, listAt, textAt} from '../../../kubernetes/fields.ts';
import {getConditions, hasStatus, parseConditions} from '../../../kubernetes/object-fields.ts';
import {getLastRevision} from '../../../release/history/revisions.ts';
import type {ApiObject} from '../../../shared/json.ts';
import {buildKubectlCommand} from '../../options/options.ts';
import {offerValueEdit} from '../../options/upgrade-options.ts';
import {
	findLive,
	findStored,
	isInManifest,
	isPastGracePeriod,
	listLive,
	listReleaseResources,
	listWarnings,
	type ReleaseResource,
} from '../../resources/lookup.ts';
import {
	getReferencedPort,
	isGatewayApi,
	isIngress,
	listReferences,
	type Reference,
} from '../../resources/references.ts';
import type {Facts, Option} from '../../types.ts';
import {
	buildChartFix,
	buildDescribeCommand,
	buildInspection,
	buildPatchFix,
	buildReapplyFix,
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

const backendFields = /^(?:spec\.(?:rules|defaultBackend)|webhooks)/u;

/** Finds the path of an object inside another by identity. */
function findPath(root: unknown, target: ApiObject): readonly string[] | null {
	if (root === target) {
		return [];
	}

	for (const [key, child] of Object.entries(typeof root === 'object' && root !== null ? root : {})) {
		const path = findPath(child, target);
		if (path !== null) {
			return [key, ...path];
		}
	}

	return null;
}

const isSameBackend = (a: Reference, b: Reference): boolean =>
	isSameResource(a, b) && getReferencedPort(a) === getReferencedPort(b);

const updateBackends = (
	route: ReleaseResource,
	backend: Reference,
	key: string,
	value: unknown,
): readonly FieldUpdate[] =>
	listReferences(route)
		.filter(other => isSameBackend(other, backend))
		.map(({source}) => [[...findPath(route.live, source)!, key], value]);

const hasPort = (service: ApiObject, port: string | null): boolean =>
	port === null ||
	textAt(service, 'spec.type') === 'ExternalName' ||
	listAt(service, 'spec.ports').some(item => [textAt(item, 'name'), textAt(item, 'port')].includes(port));

function describeBackendImpact(route: ReleaseResource, backend: Reference): Cause['impact'] {
	const isOnlyBackend = listReferences(route).every(
		other => other.kind !== 'Service' || isSameBackend(other, backend),
	);
	return route.kind.endsWith('WebhookConfiguration')
		? {
				level: 'blocked',
				summary:
					'The API server rejects matching requests, or skips the webhook if its failurePolicy is Ignore.',
			}
		: {level: isOnlyBackend ? 'outage' : 'degraded', summary: 'Requests routed to that backend fail.'};
}

function suggestReplacement(facts: Facts, route: ReleaseResource, reference: Reference): Option {
	const {kind, namespace} = reference;
	const services = listReleaseResources(facts, 'Service').filter(
		service =>
			service.namespace === namespace &&
			hasPort(service.live, getReferencedPort(reference)) &&
			textAt(service.live, 'spec.clusterIP') !== 'None' &&
			!listReferences(route).some(other => isSameResource(other, service)),
	);
	if (kind === 'Service' && services.length === 1) {
		return buildPatchFix(
			facts,
			`Route to ${formatResource(services[0]!)}`,
			route,
			...updateBackends(route, reference, 'name', services[0]!.name),
		);
	}

	return kind === 'Secret' && Object.keys(getAnnotations(route.live)).some(key => key.startsWith('cert-manager.io/'))
		? buildInspection(
				'Find out why cert-manager has not issued the certificate',
				buildKubectlCommand(facts, ['describe', `certificate.cert-manager.io/${reference.name}`], namespace),
				'Shows the state of the certificate request.',
			)
		: buildInspection(
				`Create ${formatResource(reference)}, or refer to an existing ${kind}`,
				buildKubectlCommand(facts, ['get', kind.toLowerCase()], namespace),
				'Lists the names that you can use.',
			);
}

function detectMissingReference(facts: Facts, route: ReleaseResource, reference: Reference): Cause | null {
	const isDeclared = isInManifest(facts, reference);
	const isSecret = reference.kind === 'Secret';
	const isIssued =
		/cert-manager\.io|tls-acme/u.test(Object.keys(getAnnotations(route.live)).join(',')) ||
		listReleaseResources(facts, 'Certificate').length > 0;
	// An unfinished operation or a certificate issuer may not have created it yet.
	if (
		(isDeclared && getLastRevision(facts.history)?.status !== 'deployed') ||
		(isSecret && isIssued && !isPastGracePeriod(facts, route.live))
	) {
		return null;
	}

	const [code, path, impact]: [string, RegExp, Cause['impact']] = isSecret
		? [
				'tls-secret-missing',
				/^spec\.(?:tls|listeners)/u,
				{level: 'risk', summary: "HTTPS fails or uses the controller's default certificate."},
			]
		: reference.kind === 'Service'
			? ['backend-service-missing', backendFields, describeBackendImpact(route, reference)]
			: [
					'gateway-missing',
					/^spec\.(?:parentRefs|gatewayClassName)/u,
					{level: 'outage', summary: 'No traffic arrives through that Gateway.'},
				];
	return createCause({
		code,
		rule: 'traffic-blocked',
		resource: route,
		summary: `${formatResource(route)} refers to ${isSecret ? 'TLS ' : ''}${formatResource(reference)}, which does not exist`,
		impact,
		evidence: [
			observe(
				reference,
				`not found in ${reference.namespace === null ? 'the cluster' : `namespace ${reference.namespace}`}`,
			),
		],
		suspects: [suspect(route, path), suspect(reference)],
		fixes: isDeclared
			? [buildReapplyFix(facts)]
			: [
					suggestReplacement(facts, route, reference),
					buildChartFix(`Correct the ${reference.kind} name in ${formatResource(route)}`),
				],
		prefersFix: isDeclared,
		explains: [route],
		symptoms: isDeclared ? ['drift'] : findStored(facts, reference) === null ? [] : ['objects-deleted-by-upgrade'],
	});
}

function detectMissingPort(facts: Facts, route: ReleaseResource, backend: Reference, service: ApiObject): Cause | null {
	const port = getReferencedPort(backend);
	if (hasPort(service, port)) {
		return null;
	}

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
				: describeBackendImpact(route, backend),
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
					...updateBackends(route, backend, 'port', isIngress(route) ? {number} : number),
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

function detectNoListener(route: ReleaseResource, parent: Reference, gateway: ApiObject): Cause | null {
	const {sectionName, port} = parent.source;
	const all = listAt(gateway, 'spec.listeners');
	const listeners = all.filter(
		item => (sectionName ?? item['name']) === item['name'] && (port ?? item['port']) === item['port'],
	);
	if (
		listeners.some(
			item =>
				parent.namespace === route.namespace ||
				(textAt(item, 'allowedRoutes.namespaces.from') ?? 'Same') !== 'Same',
		)
	) {
		return null;
	}

	const problem =
		listeners.length === 0 ? 'has no matching listener' : `does not allow routes from namespace ${route.namespace}`;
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
		fixes: [
			buildChartFix(
				`Match the parentRefs of ${formatResource(route)} to the listeners and allowedRoutes of the Gateway`,
			),
		],
		explains: [route],
	});
}

function checkReference(facts: Facts, route: ReleaseResource, reference: Reference): Cause | null {
	const target = findLive(facts, reference);
	if (!target) {
		return target === null ? detectMissingReference(facts, route, reference) : null;
	}

	if (reference.kind === 'Gateway') {
		return detectNoListener(route, reference, target);
	}

	return reference.kind === 'Service' ? detectMissingPort(facts, route, reference, target) : null;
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
				fixes: [
					buildInspection(
						problem.reason === 'RefNotPermitted'
							? 'Create a ReferenceGrant in the namespace of the target'
							: `Resolve ${problem.reason} on ${formatResource(route)}`,
						buildDescribeCommand(facts, route),
						'Shows everything that the controller reports.',
					),
				],
				explains: [route],
			});
}

export const detectBrokenRoutes: Detector = facts =>
	listReleaseResources(facts).flatMap(route => {
		const causes = [
			...listReferences(route).map(reference => checkReference(facts, route, reference)),
			isIngress(route) ? detectIngressClass(facts, route) : null,
		].filter(cause => cause !== null);
		return causes.length === 0 && (isIngress(route) || isGatewayApi(route))
			? (detectControllerRejection(facts, route) ?? [])
			: [...new Map(causes.map(cause => [cause.summary, cause])).values()];
	});
