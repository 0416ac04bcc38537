import {joinWithAnd} from '../../shared/format.ts';
import type {MaybeKnown} from '../../shared/result.ts';
import {filterDeniedPermissions} from '../facts/rbac.ts';
import {formatResourceList} from '../detect/foreign-resources.ts';
import {isPartialHistory} from '../revisions.ts';
import type {Facts, Triage} from '../types.ts';

type UncheckedItem = Triage['unknown'][number];

const reportIfUnknown = (fact: MaybeKnown<unknown>, what: string): readonly UncheckedItem[] => {
	if (fact.known) {
		return [];
	}

	const {why, verb = null} = fact;
	const reason = {'not-asked': 'skipped', forbidden: 'permission denied', failed: 'read failed'}[why];
	return [{what: `${what}: ${reason}`, verb}];
};

/** Lists the failed or skipped searches for the Helm client's pod. Applies only to a locked release. */
const listUncheckedRunners = ({lock, runners}: Pick<Facts, 'lock' | 'runners'>): readonly UncheckedItem[] =>
	lock === null
		? []
		: runners.known
			? runners.value.readErrors
			: reportIfUnknown(runners, 'pods that may be running the Helm client');

/** Reports a fact only if reading it failed. Skipped reads are already covered by the entry for live resources. */
const reportIfReadFailed = (fact: MaybeKnown<unknown> | undefined, what: string): readonly UncheckedItem[] =>
	fact === undefined || (!fact.known && fact.why === 'not-asked') ? [] : reportIfUnknown(fact, what);

/** Lists the checks prevented by missing permissions, plus one entry for the permissions that a rollback would lack. */
const listPermissionGaps = ({permissions}: Pick<Facts, 'permissions'>): readonly UncheckedItem[] => {
	const missing = permissions.known ? filterDeniedPermissions(permissions.value) : [];
	const writes = missing.filter(({needed}) => needed === 'rollback').map(({verb, resource}) => `${verb} ${resource}`);
	return [
		...missing
			.filter(({needed}) => needed === 'triage')
			.map(({verb, resource, without}) => ({
				what: `${without}: you cannot ${verb} ${resource}`,
				verb: `${verb} ${resource}`,
			})),
		...(writes.length === 0
			? []
			: [{what: `whether you can complete a rollback: you cannot ${joinWithAnd(writes, 6)}`, verb: writes[0]!}]),
	];
};

/** Reports the resources that offline input does not cover, because the diagnosis does not apply to them. */
const reportUnsavedResources = ({drift}: Pick<Facts, 'drift'>): readonly UncheckedItem[] => {
	const unsavedResources = drift.known ? drift.value.report.objects.filter(({isUnsaved}) => isUnsaved) : [];
	return unsavedResources.length === 0
		? []
		: [
				{
					what:
						`the live state of ${formatResourceList(unsavedResources)}: ` +
						'the input has no resources of ' +
						(unsavedResources.length === 1 ? 'that kind' : 'those kinds'),
					verb: null,
				},
			];
};

/** Lists everything that was not checked, so that the user does not mistake missing data for health. */
export const listUncheckedItems = (facts: Facts): readonly UncheckedItem[] => {
	const {history, drift, health, permissions, helm, target} = facts;
	const isRelease = history.release.standIn === undefined;
	const cluster = facts.clusterContext.known ? facts.clusterContext.value : null;
	return [
		...(history.revisions.some(({record}) => (record.decoded?.helm2 ?? null) !== null)
			? [{what: 'the contents of Helm 2 records: they are not decoded, and Helm 3 and 4 ignore them', verb: null}]
			: []),
		...(history.complete
			? []
			: [{what: 'bodies of some records: only their labels were read', verb: 'get secrets'}]),
		...(isPartialHistory(facts) ? [{what: 'other revisions: they are not in the input', verb: null}] : []),
		...(history.revisions.some(({record}) => record.object.hasInferredLabels === true)
			? [{what: 'labels: the input has the release without its Secret', verb: null}]
			: []),
		...reportIfUnknown(drift, 'drift from the stored manifest'),
		...(drift.known ? drift.value.report.unknown : []),
		...reportUnsavedResources(facts),
		...reportIfUnknown(health, 'resource readiness and hook Jobs'),
		...(facts.related?.readErrors ?? []),
		...(facts.surroundings?.readErrors ?? []).filter(({verb}) => verb !== null),
		...listUncheckedRunners(facts),
		...(isRelease ? reportIfUnknown(permissions, 'your permissions') : []).map(item =>
			target === null ? {...item, isImplied: true as const} : item,
		),
		...listPermissionGaps(facts),
		...reportIfReadFailed(facts.ownership, 'ownership of live resources'),
		...reportIfReadFailed(facts.apis, 'removed APIs in stored manifests'),
		...reportIfReadFailed(facts.leftovers, 'leftover resources of the release'),
		...reportIfReadFailed(cluster?.namespace, 'whether the namespace is being deleted'),
		...reportIfReadFailed(cluster?.quotas, 'whether a quota is exhausted'),
		...reportIfReadFailed(cluster?.webhooks, 'whether required admission webhooks are available'),
		...(helm.known || !isRelease || target === null ? [] : reportIfUnknown(helm, 'the installed Helm version')),
	];
};
