import {dataLossKinds} from '../../manifest/objects.ts';
import {getLastRevision} from '../../release/history/revisions.ts';
import type {Revision} from '../../release/history/types.ts';
import {buildLockEvidence, getLockConfidence} from '../detect/locks/evidence.ts';
import {offerMarkDeployed} from '../detect/locks/pending-revision.ts';
import {createEvidence, formatRevisionAge} from '../detect/evidence.ts';
import {buildMarkFailedOption, buildRollbackOption, buildUninstallOption} from '../recommend/options.ts';
import type {Facts, Finding, Rule} from '../types.ts';

type DataLossResource = {readonly kind: string; readonly name: string; readonly there: boolean | null};

/**
 * Finds the resources whose deletion by an uninstall would lose data. `there` is whether each exists, or null if
 * unknown.
 *
 * Without live data this searches the manifest text, which errs toward reporting too many.
 */
const findDataLossResources = ({drift}: Facts, {record}: Revision): readonly DataLossResource[] =>
	drift.known
		? drift.value.report.objects
				.filter(({kind, state}) => dataLossKinds.has(kind) && state !== 'unlisted')
				.map(({kind, name, state}) => ({
					kind,
					name,
					there: state === 'unknown' ? null : state !== 'missing' && state !== 'waiting',
				}))
		: new Set(
				(record.decoded?.release?.manifest ?? '')
					.matchAll(manifestKindPattern)
					.map(match => match.groups!['kind']!)
					.filter(kind => dataLossKinds.has(kind)),
			)
				.values()
				.map(kind => ({kind, name: '', there: null}))
				.toArray();

/** Matches `kind:` at any indentation. */
const manifestKindPattern = /^[\t ]*["']?kind["']?[\t ]*:[\t ]*["']?(?<kind>[A-Za-z]+)\b/gmv;

const formatDataLossResource = ({kind, name}: DataLossResource): string => (name === '' ? kind : `${kind}/${name}`);

const evaluateFirstInstallStuck = (facts: Facts): Finding | null => {
	const {lock, history} = facts;
	const pending = getLastRevision(history);
	if (
		lock === null ||
		pending?.status !== 'pending-install' ||
		pending.revision === null ||
		(lock.verdict !== 'stale' && lock.verdict !== 'cannot-tell')
	) {
		return null;
	}

	const isInconclusive = lock.verdict === 'cannot-tell';
	const dataLossResources = findDataLossResources(facts, pending);
	const atRisk = dataLossResources.filter(({there: exists}) => exists !== false);
	const age = formatRevisionAge(pending, facts);
	const isDecoded = (pending.record.decoded?.release ?? null) !== null;
	return {
		row: 'first-install-stuck',
		severity: 'critical',
		confidence: getLockConfidence(lock, facts),
		title: isInconclusive
			? 'Install is pending: it was interrupted or is still running.'
			: `Install was interrupted${facts.clientDead === null && age !== null ? `: pending for ${age}` : ''}.`,
		meaning: `Helm cannot install or upgrade ${history.release.name} until this lock is cleared.`,
		evidence: [
			...buildLockEvidence(facts, lock, pending),
			...(facts.drift.known
				? atRisk
						.filter(({there: exists}) => exists)
						.map(object =>
							createEvidence(
								`${formatDataLossResource(object)} exists: an uninstall would delete it and its contents`,
								'live resources',
							),
						)
				: []),
		],
		options: [
			buildMarkFailedOption(facts, pending.revision, null),
			...offerMarkDeployed(facts, pending, null),
			buildRollbackOption(facts, {
				to: pending.revision,
				risk: 'medium',
				warning:
					'This reapplies the same manifest, including resources that the install did not reach. Install hooks do not run.',
			}),
			...(isDecoded && atRisk.length === 0
				? [
						buildUninstallOption(facts, {
							title: 'Uninstall, then install',
							noHooks: false,
							effect: "Deletes the release's resources and record. The next install starts from scratch.",
						}),
					]
				: []),
		],
		recommended: isInconclusive ? null : 'mark-failed',
		avoid: [
			...(atRisk.length === 0
				? []
				: [
						'Do not uninstall: it would delete ' +
							`${atRisk.map(object => formatDataLossResource(object)).join(', ')}, including all ` +
							'contents.',
					]),
			'Do not delete the namespace: that also deletes other releases and PVCs in it.',
			'Do not delete only the release record: the resources already created would be orphaned.',
		],
	};
};

export const firstInstallStuckRule: Rule = {
	id: 'first-install-stuck',
	title: 'First install interrupted',
	severity: 'critical',
	page: {
		meaning:
			"The release's only revision is pending-install: the Helm client exited before it could record the result.",
		impact:
			'helm install fails because the name is in use. ' +
			"helm upgrade fails because of the lock, even with --install. Some of the chart's resources may exist.",
		evidence:
			'Check the age of the record in server time, which resources exist, whether they include PVCs, ' +
			'CRDs or namespaces, and the state of the hooks.',
		safe:
			'Back up the record, mark it failed, then upgrade. Existing resources are kept. ' +
			'A rollback to revision 1 also clears the lock and reapplies the same manifest.',
		dangerous:
			'Uninstalling if the manifest has PVCs, CRDs or namespaces, which are deleted with their contents. ' +
			'Deleting the namespace. Deleting only the release record.',
		sources: [
			'helm/helm issues 5595 and 4174',
			'jupyterhub/zero-to-jupyterhub-k8s issue 2690',
			'pkg/action/install.go of Helm 3 and 4',
			'verified on Helm 3.22.0 and 4.3.1',
		],
	},
	evaluate: evaluateFirstInstallStuck,
};
