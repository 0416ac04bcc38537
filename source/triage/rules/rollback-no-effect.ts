import {
	getDeployedRevision,
	getLastRevision,
	getRevisionByNumber,
	getRollbackTarget,
} from '../../release/history/revisions.ts';
import {recommendRevision} from '../../release/history/rollback-target.ts';
import {compareReleaseManifests, toDecodedRevision} from '../revisions.ts';
import {
	buildDeployedEvidence,
	buildWriterEvidence,
	createRecordEvidence,
	createUncheckedEvidence,
	summarizeDescription,
} from '../detect/evidence.ts';
import {buildRollbackOption, buildUpgradeOption} from '../recommend/options.ts';
import type {Facts, Finding, Rule} from '../types.ts';

const evaluateRollbackNoEffect = (facts: Facts): Finding | null => {
	const {history} = facts;
	const last = getLastRevision(history);
	const target = last?.status === 'deployed' ? getRollbackTarget(last) : null;
	// Do not skip undecodable records here, because one of them may be the revision that was rolled back.
	const before = last === null ? null : toDecodedRevision(history.revisions[history.revisions.indexOf(last) + 1]);
	const after = toDecodedRevision(last);
	if (last === null || target === null || before === null || after === null) {
		return null;
	}

	const {created, changed, dropped} = compareReleaseManifests(before.release, after.release);
	// Naming the current revision is the usual way to recreate deleted resources.
	if (created.length + changed.length + dropped.length > 0 || target === before.revision.revision) {
		return null;
	}

	// Repeating a rollback that did not finish completes it.
	if (before.revision.completed !== true && getRollbackTarget(before.revision) === target) {
		return null;
	}

	const {revision: to} = recommendRevision(history, facts.apis);
	const source = getRevisionByNumber(history, target);
	return {
		row: 'rollback-no-effect',
		severity: 'warning',
		confidence: 'likely',
		title: `Rollback to revision ${target} changed nothing: revision ${before.revision.revision} had the same manifest.`,
		meaning: 'The cause of the problem is in something that Helm does not store or does not patch.',
		evidence: [
			createRecordEvidence(last, `deployed: ${summarizeDescription(last)}`),
			createRecordEvidence(before.revision, 'the revision before the rollback has an identical manifest'),
			...(source === null
				? []
				: [createRecordEvidence(source, `rollback target: ${summarizeDescription(source)}`)]),
			buildDeployedEvidence(getDeployedRevision(history)),
			...buildWriterEvidence(last),
			createUncheckedEvidence(
				'manually edited custom resources, fields added outside Helm, and external configuration and data',
				'not read',
			),
		],
		options: [
			buildUpgradeOption(
				'Find the drift, then fix it in the chart or values: an upgrade patches the fields that it changes.',
			),
			...(to === null
				? []
				: [
						buildRollbackOption(facts, {
							to,
							risk: 'medium',
							warning: `Revision ${to} is the last successful one with a different manifest. It may have the same problem.`,
						}),
					]),
		],
		recommended: null,
		avoid: [
			'Do not repeat the rollback: client-side apply sends only the differences between two manifests, and there are none.',
			"Do not rely on Helm's success message: it appears even if nothing changed.",
		],
	};
};

export const rollbackNoEffectRule: Rule = {
	id: 'rollback-no-effect',
	title: 'A rollback changed nothing',
	severity: 'warning',
	page: {
		meaning:
			'The latest revision is a rollback with the same manifest as the revision before it. ' +
			'Helm changed nothing and reported success.',
		impact:
			'The problem remains. Its cause is in external configuration or data, a CRD, a manually edited custom ' +
			'resource, or fields added outside Helm. Client-side apply does not send fields that are the same in ' +
			'both manifests.',
		evidence: 'Diff the two manifests, check for drift, and see which field managers changed the drifted fields.',
		safe:
			'Check for drift first. Revert individual fields, or change the value in the chart so that Helm ' +
			'patches it. Roll back further only if an older revision differs.',
		dangerous: 'Repeating the rollback. Relying on the success message. Forcing replacement of all resources.',
		sources: [
			'helm/helm issues 13346 and 10363',
			'pkg/kube/client.go of Helm 3 and 4',
			'verified on Helm 3.22.0 and 4.3.1',
		],
	},
	evaluate: evaluateRollbackNoEffect,
};
