import {appliesTo} from '../../../graph/graph.ts';
import {getLabels, listAt, mapAt, objectAt, textAt} from '../../../kubernetes/fields.ts';
import {getStringList} from '../../../kubernetes/object-fields.ts';
import {listManifestResources, listReleaseResources, type ReleaseResource} from '../../resources/lookup.ts';
import type {Facts} from '../../types.ts';
import {
	buildChartFix,
	createCause,
	formatLabels,
	formatNames,
	formatResource,
	observe,
	suspect,
} from '../../causes/cause.ts';
import type {Detector} from '../../causes/types.ts';

/** Returns what keeps a ServiceMonitor from scraping the release's Services, and how to fix it. */
function findMismatch(
	facts: Facts,
	{live, namespace}: ReleaseResource,
	services: readonly ReleaseResource[],
): readonly [problem: string, fix: string] | null {
	const selected = services.filter(item => appliesTo(live, item.live));
	if (selected.length === 0) {
		// A monitor may be meant for the Service of another release, or for one that an operator creates.
		const labels = mapAt(live, 'spec.selector.matchLabels');
		const hasOperands = listManifestResources(facts).some(
			({apiVersion, kind}) =>
				/\.(?!k8s\.io\/)\w+\.\w+\/|^\w+\.\w+\//u.test(apiVersion) && !/Monitor$|Rule$/u.test(kind),
		);
		return !hasOperands && (labels['app.kubernetes.io/instance'] ?? labels['release']) === facts.release.name
			? [
					`no Service of the release has the labels ${formatLabels(labels)}`,
					"Match the selector to the Service's labels",
				]
			: null;
	}

	const scope = objectAt(live, 'spec.namespaceSelector');
	const names = getStringList(scope, 'matchNames');
	const namespaces: ReadonlyArray<string | null> = names.length > 0 ? names : [namespace];
	if (scope['any'] !== true && !selected.some(item => namespaces.includes(item.namespace))) {
		return [`it does not select namespace ${selected[0]!.namespace}`, 'Correct the namespaceSelector'];
	}

	const ports = selected.flatMap(item => listAt(item.live, 'spec.ports')).flatMap(port => textAt(port, 'name') ?? []);
	const wanted = listAt(live, 'spec.endpoints').map(endpoint => textAt(endpoint, 'port') ?? '');
	return wanted.length === 0 || wanted.some(port => port === '' || ports.includes(port))
		? null
		: [
				`${formatResource(selected[0]!)} has no port named ${wanted[0]}`,
				`Add port ${wanted[0]} to the Service, or scrape one of its named ports (${formatNames(ports)})`,
			];
}

/** Prometheus reports no error for a ServiceMonitor without targets. */
export const detectMonitorsWithoutTargets: Detector = facts =>
	listReleaseResources(facts, 'ServiceMonitor').flatMap(monitor => {
		const services = listReleaseResources(facts, 'Service');
		const isComplete =
			services.length === listManifestResources(facts).filter(({kind}) => kind === 'Service').length;
		const mismatch = isComplete ? findMismatch(facts, monitor, services) : null;
		if (mismatch === null) {
			return [];
		}

		return createCause({
			code: 'monitor-no-targets',
			rule: 'traffic-blocked',
			resource: monitor,
			confidence: 'likely',
			summary: `${formatResource(monitor)} has no targets: ${mismatch[0]}`,
			impact: {level: 'risk', summary: 'Prometheus collects no metrics through it.'},
			evidence: services.slice(0, 2).map(item => observe(item, `labels: ${formatLabels(getLabels(item.live))}`)),
			suspects: [
				suspect(monitor, /^spec\.(?:selector|namespaceSelector|endpoints)/u),
				...services.map(item => suspect(item, /^spec\.ports|^metadata\.labels(?!.*(?:chart|version))/u)),
			],
			fixes: [buildChartFix(mismatch[1])],
			prefersFix: true,
		});
	});
