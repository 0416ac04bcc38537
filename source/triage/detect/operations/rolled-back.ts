import type {ManifestObject} from '../../../manifest/objects.ts';
import {getLastRevision, getRollbackTarget} from '../../../release/history/revisions.ts';
import type {ApiObject} from '../../../shared/json.ts';
import {parseTimestamp} from '../../../shared/time.ts';
import type {Detector} from '../../causes/types.ts';
import {createRecordEvidence} from '../../causes/evidence.ts';
import {isAbout} from '../../facts/events.ts';
import {getAllContainers, getPodTemplate, textAt} from '../../../kubernetes/fields.ts';
import {listManifestResources, listStored} from '../../resources/lookup.ts';
import {findUndoneUpgrade, maxRollbackDelayMs} from '../../revisions.ts';
import type {Evidence, Facts} from '../../types.ts';
import {createCause, formatResource, observe, quoteEvent} from '../../causes/cause.ts';
import {offerRecreation} from './recreate.ts';

/** Most specific first. Probes and scheduling also fail briefly during healthy rollouts. */
const eventPriority = [
	/^Failed Failed to pull/u,
	/^(?:Failed|FailedCreate|ProvisioningFailed) /u,
	/^BackOff /u,
	/^Failed(?:Mount|Attach)/u,
	/^Unhealthy /u,
	/^FailedScheduling /u,
	/^(?!FailedToUpdateEndpoint|FailedGet|FailedCompute)/u,
];

const listImages = (workload: unknown): readonly string[] =>
	getAllContainers(getPodTemplate(workload as ApiObject | null)).flatMap(
		container => textAt(container, 'image') ?? [],
	);

function describeNewImages(facts: Facts, attempted: readonly ManifestObject[]): readonly Evidence[] {
	const current = new Set(listManifestResources(facts).flatMap(({document}) => listImages(document?.value)));
	return attempted.flatMap(resource =>
		listImages(resource.document.value)
			.filter(image => !current.has(image))
			.map(image => observe(resource, `the failed revision introduced image ${image}`)),
	);
}

/** Recovers the reason for an upgrade that `--atomic` or `--rollback-on-failure` has undone. */
export const detectRolledBackUpgrade: Detector = facts => {
	const last = getLastRevision(facts.history);
	const target = last?.status === 'deployed' ? getRollbackTarget(last) : null;
	const failed = findUndoneUpgrade(facts.history);
	if (!facts.related || last === null || failed === null || target === null) {
		return [];
	}

	const started = parseTimestamp(failed.created) ?? 0;
	const rolledBack = parseTimestamp(last.created) ?? 0;
	const {namespace, name} = facts.release;
	const attempted = listStored(facts, failed);
	const resources = [
		...attempted,
		...(failed.record.decoded?.release?.hooks ?? []).map(hook => ({...hook, namespace})),
	];
	const ended = rolledBack + (last.took ?? 0) * 1000 + maxRollbackDelayMs;
	const events = facts.related.events.filter(
		event => event.at >= started && event.at <= ended && resources.some(resource => isAbout(event, resource)),
	);
	const ranked = [
		...new Set(
			eventPriority.flatMap(
				pattern => events.find(({reason, message}) => pattern.test(`${reason} ${message}`)) ?? [],
			),
		),
	];
	// Redact first: a secret is no longer recognized once it has been cut or its whitespace has changed.
	const error = facts.redactor
		.text(failed.description ?? '')
		.replace(/^Upgrade "[^"]*" failed: /u, '')
		.replaceAll(/\s+/gu, ' ');
	const event = /timed out|deadline|not ready|hook/iu.test(error) ? ranked[0] : undefined;
	const resource = event && resources.find(candidate => isAbout(event, candidate));
	return [
		createCause({
			code: 'upgrade-rolled-back',
			rule: 'upgrade-rolled-back',
			resource: resource ?? {kind: 'Release', namespace, name},
			reason: event?.reason ?? null,
			confidence: 'likely',
			summary:
				`Revision ${failed.revision} failed and was rolled back: ` +
				truncateReason(
					event && resource ? `${formatResource(resource)}: ${facts.redactor.text(event.message)}` : error,
				),
			impact: {
				level: 'info',
				summary:
					`The release is back at the content of revision ${target}. ` +
					`The changes of revision ${failed.revision} are not deployed.`,
			},
			evidence: [
				...ranked.slice(0, 2).map(item => quoteEvent(item)),
				createRecordEvidence(failed, error),
				...describeNewImages(facts, attempted).slice(0, 3),
			],
			// The release works. Under Flux, another finding has this option.
			fixes: [!facts.gitops?.flux && offerRecreation(facts, failed)],
			recommended: null,
			avoid: [
				`Do not run helm rollback without a revision: it would return to failed revision ${failed.revision}.`,
			],
		}),
	];
};

const maxReasonLength = 160;

/** Wrapped errors start with the subject and end with the reason. The evidence has the full text. */
const truncateReason = (text: string): string =>
	(text.length > maxReasonLength
		? `${text.slice(0, maxReasonLength / 2)}…${text.slice(-maxReasonLength / 2)}`
		: text
	).replace(/\.$/u, '');
