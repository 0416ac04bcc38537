import {deployedRevision, lastRevision, revisionByNumber} from '../../ledger/believed.ts';
import {readOf} from '../base.ts';
import {changesBetween} from '../dropped-objects.ts';
import {deployedNow, described, inRecord, notSeen, writtenBy} from '../evidence.ts';
import {rollbackOption, upgradeOption} from '../options.ts';
import {recommendRevision} from '../recommend.ts';
import {rollbackTarget} from '../rollback-target.ts';
import type {Facts, Finding, Row} from '../types.ts';

const judge = (facts: Facts): Finding | null => {
	const {history} = facts;
	const last = lastRevision(history);
	const target = last?.status === 'deployed' ? rollbackTarget(last) : null;
	// Do not skip undecodable records here, because one of them may be the revision that was rolled back.
	const before = last === null ? null : readOf(history.revisions[history.revisions.indexOf(last) + 1]);
	const after = readOf(last);
	if (last === null || target === null || before === null || after === null) {
		return null;
	}

	const {created, changed, dropped} = changesBetween(before.release, after.release);
	if (created.length + changed.length + dropped.length > 0) {
		return null;
	}

	const {revision: to} = recommendRevision(history, facts.apis);
	const source = revisionByNumber(history, target);
	return {
		row: 'rollback-no-effect',
		severity: 'warning',
		confidence: 'likely',
		title: `Rollback to revision ${target} changed nothing: revision ${before.revision.revision} had the same manifest.`,
		meaning: 'The cause of the problem is in something that Helm does not store or does not patch.',
		evidence: [
			inRecord(last, `deployed: ${described(last)}`),
			inRecord(before.revision, 'the revision before the rollback has an identical manifest'),
			...(source === null ? [] : [inRecord(source, `rollback target: ${described(source)}`)]),
			deployedNow(deployedRevision(history)),
			...writtenBy(last),
			notSeen('manually edited custom resources, fields added outside Helm, and external configuration and data', 'not read'),
		],
		options: [
			upgradeOption('Find the drift, then fix it in the chart or values: an upgrade patches the fields that it changes.'),
			...(to === null ? [] : [rollbackOption(facts, {to, risk: 'medium', warning: `Revision ${to} is the last successful one with a different manifest. It may have the same problem.`})]),
		],
		recommended: null,
		avoid: [
			'Do not repeat the rollback: client-side apply sends only the differences between two manifests, and there are none.',
			'Do not rely on Helm\'s success message: it appears even if nothing changed.',
		],
	};
};

export const rollbackNoEffect: Row = {
	id: 'rollback-no-effect',
	title: 'A rollback changed nothing',
	severity: 'warning',
	words: {
		meaning: 'The latest revision is a rollback with the same manifest as the revision before it. Helm changed nothing and reported success.',
		impact: 'The problem remains. Its cause is in external configuration or data, a CRD, a manually edited custom resource, or fields added outside Helm. Client-side apply does not send fields that are the same in both manifests.',
		evidence: 'Diff the two manifests, check for drift, and see which field managers changed the drifted fields.',
		safe: 'Check for drift first. Revert individual fields, or change the value in the chart so that Helm patches it. Roll back further only if an older revision differs.',
		dangerous: 'Repeating the rollback. Relying on the success message. Forcing replacement of all resources.',
		sources: ['helm/helm issues 13346 and 10363', 'pkg/kube/client.go of Helm 3 and 4', 'verified on Helm 3.22.0 and 4.3.1'],
	},
	judge,
};
