/** Reports references to resources that do not exist. What a reference is for decides how much that matters. */
import {listControllers} from '../../../graph/queries.ts';
import type {Reference, ReferenceType} from '../../../graph/types.ts';
import {getAnnotations, getPodTemplate, listAt, textAt} from '../../../kubernetes/fields.ts';
import {getLastRevision} from '../../../release/history/revisions.ts';
import {formatResource, buildChartFix, createCause, observe, suspect, buildReapplyFix} from '../../causes/cause.ts';
import type {Cause, Detector} from '../../causes/types.ts';
import {getLiveGraph} from '../../resources/graphs.ts';
import {
	listManifestResources,
	isInManifest,
	findStored,
	isPastGracePeriod,
	listReleaseResources,
	type ReleaseResource,
} from '../../resources/lookup.ts';
import type {Facts} from '../../types.ts';
import {backendFields, describeBackendImpact, suggestReplacement} from './routes.ts';

/** Null if the missing target does no harm, or another detector reports it. */
type Assessment = (Pick<Cause, 'code' | 'impact'> & Partial<Cause>) | null;

type Assessor = (facts: Facts, resource: ReleaseResource, target: Reference) => Assessment;

const assessGateway: Assessor = () => ({
	code: 'gateway-missing',
	impact: {level: 'outage', summary: 'No traffic arrives through that Gateway.'},
});

/** The kubelet reports the reference once a pod fails on it. Until then, only the graph knows. */
const assessPodInput: Assessor = (_facts, {health, live}, target) => {
	// The Secrets Store CSI driver keeps a synced Secret only while a pod mounts its volume.
	const mayBeCreatedOnMount =
		target.kind === 'Secret' &&
		listAt(getPodTemplate(live), 'spec.volumes').some(
			volume => textAt(volume, 'csi.driver') === 'secrets-store.csi.k8s.io',
		);
	return target.isOptional === true || health?.status !== 'ready' || mayBeCreatedOnMount
		? null
		: {
				code: `missing-${target.kind.toLowerCase()}`,
				rule: 'not-ready',
				impact: {level: 'risk', summary: 'Running pods continue, but no new pod can start.'},
			};
};

/** Many StatefulSets never use pod DNS names, so the Service must have been removed or be in use. */
const assessGoverningService: Assessor = (facts, statefulSet, service) => {
	const {name, health} = statefulSet;
	const usesPodDns = (text: string): boolean =>
		text
			.split(`${name}-`)
			.slice(1)
			.some(rest => /^\d+\.[a-z]/u.test(rest));
	const isFailing = health !== null && health.status !== 'ready' && health.log.some(line => usesPodDns(line));
	const isUsed = isFailing || listManifestResources(facts).some(({document}) => usesPodDns(document!.text));
	return isInManifest(facts, service) || (!isUsed && findStored(facts, service) === null)
		? null
		: {
				code: 'governing-service-missing',
				summary: `${formatResource(statefulSet)} needs headless ${formatResource(service)}, which does not exist`,
				impact: {level: isUsed ? 'degraded' : 'risk', summary: 'The DNS names of its pods do not resolve.'},
				fixes: [
					buildChartFix(
						`Add a headless Service named ${service.name}`,
						'serviceName is immutable, so the Service has to take that name.',
					),
				],
				explains: isFailing ? [statefulSet] : [],
			};
};

const assessCertificate: Assessor = (facts, route, secret) => {
	const isIssued =
		/cert-manager\.io|tls-acme/u.test(Object.keys(getAnnotations(route.live)).join(',')) ||
		listControllers(getLiveGraph(facts), secret).length > 0;
	return isIssued && !isPastGracePeriod(facts, route.live)
		? null
		: {
				code: 'tls-secret-missing',
				summary: `${formatResource(route)} refers to TLS ${formatResource(secret)}, which does not exist`,
				impact: {level: 'risk', summary: "HTTPS fails or uses the controller's default certificate."},
			};
};

/** Each type of reference, with the fields that hold it. */
const assessors: ReadonlyArray<readonly [type: ReferenceType, fields: RegExp, assess: Assessor]> = [
	[
		'backend',
		backendFields,
		(facts, route, service) => ({
			code: 'backend-service-missing',
			impact: describeBackendImpact(facts, route, service),
		}),
	],
	['tls-secret', /^spec\.(?:tls|listeners)/u, assessCertificate],
	['gateway', /^spec\.parentRefs/u, assessGateway],
	['gateway-class', /^spec\.gatewayClassName/u, assessGateway],
	['governing-service', /^spec\.serviceName/u, assessGoverningService],
	['config', /(?:Ref\.name|configMap\.name|secretName)$/u, assessPodInput],
	['service-account', /\.serviceAccount/u, assessPodInput],
];

function reportMissingTarget(
	facts: Facts,
	resource: ReleaseResource,
	target: Reference,
	fields: RegExp,
): Omit<Parameters<typeof createCause>[0], 'code' | 'impact'> {
	const isDeclared = isInManifest(facts, target);
	return {
		rule: 'traffic-blocked',
		resource,
		summary: `${formatResource(resource)} refers to ${formatResource(target)}, which does not exist`,
		evidence: [
			observe(
				target,
				`not found in ${target.namespace === null ? 'the cluster' : `namespace ${target.namespace}`}`,
			),
		],
		suspects: [suspect(resource, fields), suspect(target)],
		fixes: isDeclared
			? [buildReapplyFix(facts)]
			: [
					suggestReplacement(facts, resource, target),
					buildChartFix(
						`Create ${formatResource(target)}, or correct the name in ${formatResource(resource)}`,
					),
				],
		prefersFix: isDeclared,
		explains: 'spec' in getPodTemplate(resource.live) ? [] : [resource],
		symptoms: isDeclared ? ['drift'] : findStored(facts, target) === null ? [] : ['objects-deleted-by-upgrade'],
	};
}

export const detectMissingTargets: Detector = facts => {
	const graph = getLiveGraph(facts);
	// An unfinished operation may not have created a resource of its manifest yet.
	const isDue = (target: Reference): boolean =>
		getLastRevision(facts.history)?.status === 'deployed' || !isInManifest(facts, target);
	const causes = listReleaseResources(facts).flatMap(resource =>
		assessors.flatMap(([type, fields, assess]) =>
			graph.edgesFrom(resource.live, type).flatMap(({to, problem}) => {
				const assessment = problem === 'missing' && isDue(to) ? assess(facts, resource, to) : null;
				// A resource that was deleted by hand is drift, which says more about pods that still run.
				return assessment === null || (assessment.rule === 'not-ready' && isInManifest(facts, to))
					? []
					: createCause({...reportMissingTarget(facts, resource, to, fields), ...assessment});
			}),
		),
	);
	return [...new Map(causes.map(cause => [cause.summary, cause])).values()];
};
