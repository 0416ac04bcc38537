import {getDeployedRevision, getLastRevision, getRevisionsVisibleToHelm} from '../../release/history/revisions.ts';
import {isPending} from '../../release/history/status.ts';
import type {Revision} from '../../release/history/types.ts';
import {formatCount} from '../../shared/format.ts';
import {buildFailureEvidence, findOperationFailure} from '../detect/operations/failure.ts';
import {
	buildDeployedEvidence,
	buildSameNameEvidence,
	buildStatusAgeEvidence,
	createRecordEvidence,
	createUncheckedEvidence,
	summarizeDescription,
} from '../detect/evidence.ts';
import {buildUpgradeOption} from '../recommend/options.ts';
import type {Facts, Finding, Rule} from '../types.ts';

/**
 * From this revision on, `upgrade --install` may mistake an older record for the latest, because Kubernetes lists
 * records by name (verified on Helm 3 and 4).
 */
const firstMisorderedRevision = 10;

const describeNameConflict = (last: Revision): string => {
	if (isPending(last.status)) {
		return 'Resolve the pending operation first.';
	}

	return last.status === 'uninstalled' || last.status === 'uninstalling'
		? 'The release was uninstalled with --keep-history, or only partly, so the name is still in use.'
		: 'Upgrade the existing release instead.';
};

const evaluateNameInUse = (facts: Facts): Finding | null => {
	const {history} = facts;
	const failure = findOperationFailure(facts, 'name-in-use');
	if (failure === null) {
		return null;
	}

	const last = getLastRevision(history);
	const isBusy = last === null || isPending(last.status) || last.status === 'uninstalling';
	const mayBeMisordered = last?.status === 'uninstalled' && (last.revision ?? 0) >= firstMisorderedRevision;
	return {
		row: 'name-in-use',
		severity: 'warning',
		confidence: last === null ? 'cannot-tell' : 'certain',
		title:
			last === null
				? 'Helm reported that the name is in use, but no such release exists here.'
				: `The release name is in use: revision ${last.revision} ` +
					`${last.status === null ? 'has no status' : `is ${last.status}`}.`,
		meaning:
			last === null
				? 'The install ran in another namespace or cluster, or the release has since been removed.'
				: `helm install rejects a name that has any release record in the namespace. ${describeNameConflict(last)}`,
		evidence: [
			...buildFailureEvidence(facts, failure).filter(({where}) => where === failure.where),
			...(last === null
				? buildSameNameEvidence(facts)
				: [
						buildStatusAgeEvidence(last, facts),
						createRecordEvidence(last, summarizeDescription(last)),
						createRecordEvidence(
							null,
							`${formatCount(getRevisionsVisibleToHelm(history).length, 'record')} with this release name`,
						),
						buildDeployedEvidence(getDeployedRevision(history)),
					]),
			createUncheckedEvidence('live resources from an earlier install', 'not read'),
		],
		options:
			last === null
				? []
				: [
						{
							...buildUpgradeOption(
								mayBeMisordered
									? 'With ten or more revisions, Helm may mistake an older record for the ' +
											'latest and fail. If so, roll back to the last working revision.'
									: `${last.status === 'uninstalled' ? 'Recreates the resources and continues the revision numbers' : 'Upgrades the existing release to the chart'}.`,
								'helm upgrade --install',
							),
							...(isBusy && {needs: 'the unfinished operation resolved first (see its finding)'}),
						},
					],
		recommended: isBusy || mayBeMisordered ? null : 'upgrade',
		avoid: [
			'Do not delete the records to free the name while the resources exist: the next install may conflict with them.',
			'Do not install under another name: both releases would claim the same resources.',
			"Do not uninstall to reinstall: the chart's PVCs and their data would be deleted. " +
				'In Terraform, import the release instead.',
		],
	};
};

export const nameInUseRule: Rule = {
	id: 'name-in-use',
	title: 'Release name in use',
	severity: 'warning',
	page: {
		meaning:
			'helm install failed because the namespace has a release record with this name. ' +
			'Failed, pending and uninstalled records count too. ' +
			'Helm stores nothing, so the error appears only in logs.',
		impact: 'Nothing was changed. A pipeline that runs install instead of upgrade fails on every run.',
		evidence:
			'Check the status and age of all records with this name (helm list hides some on Helm 3), and look ' +
			'for resources from an earlier install.',
		safe:
			'Check the latest revision. If it is pending, clear the lock first. ' +
			'If it is deployed, failed or uninstalled, run helm upgrade --install, which continues the revision ' +
			'numbers. In Terraform, import the release.',
		dangerous: 'Deleting records while the resources exist. Installing under another name.',
		sources: [
			'k3s-io/helm-controller issue 90',
			'helm/helm issue 30487',
			'pkg/action/install.go of Helm 3 and 4',
			'verified on Helm 3.22.0 and 4.3.1',
		],
	},
	evaluate: evaluateNameInUse,
};
