import {lastRevision, readByHelm} from '../../ledger/believed.ts';
import {isPending} from '../../ledger/status.ts';
import {capital} from '../../ledger/words.ts';
import {described, inRecord, notSeen, ofAnomaly, writtenBy} from '../evidence.ts';
import {scoreEvidence} from '../live-evidence.ts';
import {scoreOf} from '../live-whole.ts';
import {notHere, ranElsewhere} from '../not-here.ts';
import {rollbackOption, upgradeOption} from '../options.ts';
import {recommendRevision} from '../recommend.ts';
import type {Facts, Finding, OptionId, Row} from '../types.ts';
import {isPartialHistory} from '../unknown.ts';

/**
 * Whether Helm can upgrade from a revision with this status when none is deployed (`pkg/action/upgrade.go`, Helm 3 and
 * 4).
 */
const canBeBase = (status: string | null): boolean => status === 'failed' || status === 'superseded';

const judge = (facts: Facts): Finding | null => {
	const {history} = facts;
	const last = lastRevision(history);
	if (last === null) {
		return notHere(facts);
	}

	if (history.believed.deployed !== null || isPending(last.status) || last.status === 'deployed') {
		return ranElsewhere(facts);
	}

	if (isPartialHistory(facts)) {
		return {
			row: 'no-deployed-release',
			severity: 'warning',
			confidence: 'cannot-tell',
			title: `Revision ${last.revision} is ${last.status ?? 'without a status'}; whether another revision is deployed is unknown.`,
			meaning: 'The input has only part of the history. Save all records with `kubectl get secret -n NAMESPACE -l owner=helm -o yaml`.',
			evidence: [inRecord(last, `${last.status ?? 'no status'}: ${described(last)}`), notSeen('other revisions', 'not in the input')],
			options: [],
			recommended: null,
			avoid: ['Do not uninstall or reinstall based on a partial history: another revision may be serving.'],
		};
	}

	const {revision: to, why} = recommendRevision(history, facts.apis);
	const base = canBeBase(last.status);
	const rollback = to === null ? [] : [rollbackOption(facts, {to, risk: 'medium', warning: `${capital(why)}.`})];
	const upgrade = base ? [upgradeOption(`Helm upgrades from revision ${last.revision}. Resources that a failed revision created remain if they are not in the chart.`)] : [];
	// A newer revision whose record is missing may still be running, and a rollback would revert it.
	const isCut = last.status === 'superseded' && last.completed === true && scoreOf(facts, last.revision)?.whole !== 'yes';
	const best: OptionId | null = to === null || isCut ? (base ? 'upgrade' : null) : 'rollback';
	return {
		row: 'no-deployed-release',
		severity: 'critical',
		confidence: 'certain',
		title: readByHelm(history).length === 1
			? `Revision ${last.revision}, the only revision, ${last.status === 'failed' && last.revision === 1 ? 'failed: nothing was ever deployed' : `is ${last.status}`}.`
			: `No revision is deployed; the latest, revision ${last.revision}, ${last.status === null ? 'has no status' : `is ${last.status}`}.`,
		meaning: base ? `An upgrade still works: Helm starts from revision ${last.revision}.` : 'Upgrades fail with "has no deployed releases".',
		evidence: [
			inRecord(null, 'no revision is labeled deployed'),
			inRecord(last, `${last.status ?? 'no status'}: ${described(last)}`),
			...history.anomalies.filter(({code}) => code === 'none-deployed').map(anomaly => ofAnomaly(anomaly)),
			...writtenBy(last),
			notSeen('releases of the same name in other namespaces and storage drivers', 'not read'),
			...scoreEvidence(facts),
			...(facts.drift.known ? [] : [notSeen('which revision is live', 'not read')]),
		],
		options: best === 'upgrade' ? [...upgrade, ...rollback] : [...rollback, ...upgrade],
		recommended: best,
		avoid: [
			'Do not uninstall to clean up: it deletes resources that are still serving.',
			'Do not set the status label to deployed manually: the record body keeps the old status.',
		],
	};
};

export const noDeployedRelease: Row = {
	id: 'no-deployed-release',
	title: 'No deployed release',
	severity: 'critical',
	words: {
		meaning: 'No revision is labeled deployed. This follows a failed first install, a rollback that failed to apply (it supersedes the latest revision first), an uninstall, or edited or deleted records.',
		impact: 'If the latest revision is failed or superseded, an upgrade works and starts from it. Otherwise it fails with "has no deployed releases". A wrong namespace, context or storage driver gives the same error.',
		evidence: 'Check each revision\'s status in both label and body, look for the release in other namespaces and drivers, and see which revision best matches the live resources.',
		safe: 'First check whether the release exists elsewhere. Then roll back to the last successful revision, or upgrade with your chart and values.',
		dangerous: 'Uninstalling in production to clean up. Editing a label manually. Running upgrade --install when the release is in another namespace, which installs a duplicate.',
		sources: ['helm/helm issues 5595, 3208, 7914, 9548 and 11553', 'pkg/action/upgrade.go of Helm 3 and 4', 'verified on Helm 3.22.0 and 4.3.1'],
	},
	judge,
};
