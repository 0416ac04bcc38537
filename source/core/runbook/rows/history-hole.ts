import {isElsewhere} from '../../ledger/elsewhere.ts';
import type {Anomaly, AnomalyCode} from '../../ledger/types.ts';
import {uselessIn} from '../../plan/repair/aside.ts';
import {elsewhereEvidence, elsewhereOf} from '../elsewhere.ts';
import {notSeen, ofAnomaly, seenAt} from '../evidence.ts';
import {recordsGone} from '../no-record-left.ts';
import {repairOption} from '../options.ts';
import type {Facts, Finding, Option, Row} from '../types.ts';

/** Ordered by severity. The first match determines the finding's title. */
const codes: readonly AnomalyCode[] = ['elsewhere', 'duplicate-revision', 'restored-copy', 'gap'];

const titles: Readonly<Record<string, string>> = {
	elsewhere: 'A release record was moved or copied from another location.',
	'duplicate-revision': 'Two release records have the same revision: one is a copy.',
	'restored-copy': 'Release records were restored or copied, so their ages are unreliable.',
	gap: 'Revisions are missing in the middle of the history.',
};

const meanings: Readonly<Record<string, string>> = {
	elsewhere: 'Helm would apply the copied release in this namespace and report success, so no Helm command is offered.',
	'duplicate-revision': 'Helm picks one of the two unpredictably.',
	'restored-copy': 'A lock may be older than its record appears. Helm itself ignores these timestamps.',
	gap: 'Helm cannot roll back to a missing revision. Everything else works.',
};

const repairs = (facts: Facts, {code}: Anomaly): readonly Option[] => code === 'elsewhere' || code === 'duplicate-revision'
	? uselessIn(facts.history).filter(({why}) => why !== 'unreadable').map(({revision, why}) => repairOption(facts, {
		fix: 'aside',
		more: [`--record=${revision.record.object.name}`],
		title: why === 'copy' ? 'Remove the duplicate record' : 'Remove the misplaced record',
		effect: why === 'copy' ? 'Backs up and deletes the copy.' : 'Backs up and deletes the record, so Helm no longer finds the release here. Live resources do not change.',
		revision: revision.revision,
	}))
	: [];

/**
 * Whether the misplaced records are unused copies: the release exists in its original namespace and has no resources
 * here.
 */
const isIdleCopy = (facts: Facts): boolean => {
	const homes = facts.history.revisions.filter(revision => isElsewhere(revision)).map(({record}) => record.decoded?.release?.namespace ?? null);
	const {namespace} = facts.release;
	return homes.every(home => home !== null && home !== namespace && elsewhereOf(facts).some(place => place.namespace === home))
		&& facts.ownership.known
		&& facts.ownership.value.every(({owner}) => owner.kind === 'absent');
};

const judge = (facts: Facts): Finding | null => {
	// A gap in saved files is reported as unknown, not as a finding.
	const found = codes.filter(code => code !== 'gap' || facts.history.mayBePartial !== true).flatMap(code => facts.history.anomalies.filter(anomaly => anomaly.code === code));
	const [first] = found;
	if (first === undefined) {
		return recordsGone(facts);
	}

	const elsewhere = first.code === 'elsewhere';
	return {
		row: 'history-hole',
		severity: 'warning',
		confidence: first.code === 'restored-copy' ? 'likely' : 'certain',
		title: titles[first.code]!,
		meaning: meanings[first.code]!,
		evidence: [
			...found.map(anomaly => ofAnomaly(anomaly)),
			...(elsewhere ? elsewhereEvidence(facts) : []),
			elsewhere && isIdleCopy(facts)
				? seenAt(`none of the record's resources exist in namespace ${facts.release.namespace}`, 'live resources')
				: notSeen('resources with this release\'s ownership metadata', 'not read'),
		],
		options: repairs(facts, first),
		recommended: elsewhere && isIdleCopy(facts) ? 'repair' : null,
		avoid: [elsewhere
			? 'Do not run helm rollback, upgrade or uninstall here: it would succeed in the wrong namespace.'
			: 'Do not fill a gap by copying another record: its body, labels and name must all match.'],
	};
};

export const historyHole: Row = {
	id: 'history-hole',
	title: 'Missing, copied or moved records',
	severity: 'warning',
	words: {
		meaning: 'Revisions are missing that pruning does not explain, resources exist without any release record, or records were restored, copied or moved by a backup tool, a namespace copy or a user.',
		impact: 'You cannot roll back to a missing revision. A restored record looks newer than it is. With a record in the wrong namespace, Helm acts in that namespace and reports success.',
		evidence: 'Compare revision numbers, creation times and last_deployed. Compare each record\'s namespace and name with those in its body. Look for resources with this release\'s ownership metadata.',
		safe: 'Leave gaps alone. If all records are missing but the resources exist, reinstall over them or restore the records. Restore only exact copies, including labels and type, and never as deployed if a newer revision exists. Do not run Helm on a moved record until it is back in its namespace.',
		dangerous: 'Copying a record without updating its body, labels and name together. Running Helm on a moved record.',
		sources: ['helm/helm issues 10531, 12598 and 8247', 'vmware-tanzu/velero issue 3029', 'verified on Helm 3.22.0 and 4.3.1'],
	},
	judge,
};
