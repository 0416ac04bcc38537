/** A webhook whose CA was replaced, while its server still presents the certificate that it read at startup. */
import {getLiveObjectName} from '../../../kubernetes/resource-name.ts';
import {createCause, formatResource, buildChartFix} from '../../causes/cause.ts';
import type {Cause, Detector} from '../../causes/types.ts';
import {listUnreadWrites} from '../../evidence/settings/unread-writes.ts';
import {getLiveGraph} from '../../resources/graphs.ts';
import {getLastWriteTime, listReleaseResources, findWorkload, type ReleaseResource} from '../../resources/lookup.ts';
import type {Facts, Workload} from '../../types.ts';
import {findLogEntry} from '../dependencies/log-search.ts';
import {quoteEntries} from '../pods/crash-output.ts';
import {buildRestartFix} from '../rollouts/configuration.ts';

const rejectedCertificatePattern =
	/bad certificate|unknown (?:certificate authority|authority|ca)\b|certificate unknown/iu;

function detectOldCertificate(facts: Facts, webhook: ReleaseResource, workload: Workload): Cause | null {
	const resource = listUnreadWrites(facts).find(
		write => write.workload === workload && write.config.kind === 'Secret',
	)?.config;
	// Many servers reload their certificate, so only a failed handshake shows that this one does not.
	const match = resource && findLogEntry(facts, workload, text => rejectedCertificatePattern.test(text));
	if (resource === undefined || match === undefined || (match.entry.time ?? Infinity) < getLastWriteTime(webhook)) {
		return null;
	}

	return createCause({
		code: 'webhook-certificate-stale',
		rule: 'stale-config',
		resource,
		confidence: 'likely',
		summary: `${formatResource(workload)} still serves the certificate from before the last change to ${formatResource(resource)}, and the API server rejects it`,
		impact: {
			level: 'degraded',
			summary: `Requests that ${formatResource(webhook)} matches fail, or skip the webhook if its failurePolicy is Ignore.`,
		},
		evidence: quoteEntries(facts, match.log, [match.entry]),
		fixes: [
			buildRestartFix(facts, [workload], 'The new pods read the current certificate.'),
			buildChartFix(
				'Keep the certificate across upgrades with lookup, or add a checksum annotation to the pod template',
			),
		],
		prefersFix: true,
		explains: [workload],
	});
}

export const detectOldWebhookCertificates: Detector = facts => {
	const graph = getLiveGraph(facts);
	return listReleaseResources(facts, 'MutatingWebhookConfiguration', 'ValidatingWebhookConfiguration', 'APIService')
		.flatMap(webhook =>
			graph
				.edgesFrom(webhook.live, 'backend')
				.flatMap(({targets}) => targets.flatMap(service => graph.edgesFrom(service, 'selector')))
				.flatMap(({targets}) => targets.flatMap(target => findWorkload(facts, getLiveObjectName(target)) ?? []))
				.flatMap(workload => detectOldCertificate(facts, webhook, workload) ?? []),
		)
		.slice(0, 1);
};
