import {findBlockingRecord, getLastRevision} from '../../release/history/revisions.ts';
import type {Anomaly, AnomalyCode, Revision} from '../../release/history/types.ts';
import {
	buildAnomalyEvidence,
	buildDeployedEvidence,
	buildLatestRevisionEvidence,
	buildWriterEvidence,
	createEvidence,
	createUncheckedEvidence,
} from '../detect/evidence.ts';
import {buildRemoveRecordOption} from '../recommend/options.ts';
import type {Evidence, Facts, Finding, Rule} from '../types.ts';

const corruptionCodes: readonly AnomalyCode[] = ['newest-undecodable', 'no-info', 'undecodable', 'unknown-status'];

const corruptionTitles: Readonly<Record<string, (anomaly: Anomaly) => string>> = {
	'newest-undecodable': ({revisions}) =>
		`The latest release record (revision ${revisions[0] ?? 'unknown'}) cannot be decoded.`,
	'no-info': ({revisions}) =>
		`The record of revision ${revisions[0] ?? 'unknown'} has no info field, which crashes helm list.`,
	undecodable: ({revisions}) => `An older release record (revision ${revisions[0] ?? 'unknown'}) cannot be decoded.`,
	'unknown-status': ({revisions}) =>
		`Revision ${revisions[0] ?? 'unknown'} has a status that Helm does not recognize.`,
};

/**
 * Whether the readable manifest lists every live resource that has this release's ownership metadata. If so, the
 * corrupt revision left nothing behind. Only common kinds are searched.
 */
const hasNoUntrackedResources = ({drift}: Facts): boolean =>
	drift.known &&
	drift.value.report.unknown.length === 0 &&
	drift.value.report.objects.every(({state}) => state !== 'unlisted');

const buildUntrackedEvidence = (facts: Facts): Evidence =>
	hasNoUntrackedResources(facts)
		? createEvidence('no live resource of a common kind belongs only to this revision', 'live resources')
		: createUncheckedEvidence('resources created only by this revision', 'not read');

const evaluateCorruptRecord = (facts: Facts): Finding | null => {
	const {history} = facts;
	const anomalies = corruptionCodes.flatMap(code => history.anomalies.filter(anomaly => anomaly.code === code));
	const [first] = anomalies;
	if (first === undefined) {
		return null;
	}

	const last = getLastRevision(history);
	const blocking = findBlockingRecord(history);
	const isCritical = first.code === 'newest-undecodable' || first.code === 'no-info';
	const broken =
		blocking ??
		history.revisions.find(
			({revision, fault, record}) =>
				revision === (first.revisions[0] ?? null) && (fault !== null || record.decoded?.ok === false),
		) ??
		null;
	const unreadable = broken !== null && broken.record.decoded?.ok === false;
	return {
		row: 'corrupt-record',
		severity: isCritical ? 'critical' : 'warning',
		confidence: 'certain',
		title: corruptionTitles[first.code]?.(first) ?? first.message,
		meaning: describeCorruptionImpact(first, last, blocking),
		evidence: [
			...anomalies.map(anomaly => buildAnomalyEvidence(anomaly)),
			buildLatestRevisionEvidence(last),
			buildDeployedEvidence(
				last === null
					? null
					: (history.revisions.find(
							({revision}) => revision === history.believed.deployed && revision !== null,
						) ?? null),
			),
			...(broken === null ? [] : buildWriterEvidence(broken)),
			buildUntrackedEvidence(facts),
		],
		options: unreadable ? [buildRemoveRecordOption(facts, broken, last?.revision ?? null)] : [],
		recommended: unreadable && last !== null && (isCritical || hasNoUntrackedResources(facts)) ? 'set-aside' : null,
		avoid: [
			'Do not rely on helm list: it hides this record.',
			'Do not delete all records of this release: Helm needs the readable ones.',
		],
	};
};

const describeCorruptionImpact = (first: Anomaly, last: Revision | null, blocking: Revision | null): string => {
	if (first.code === 'no-info') {
		return 'helm list panics and shows no releases for the whole namespace.';
	}

	if (last === null) {
		return (
			'Helm cannot read any record of this release: the history is empty, upgrade finds no revision, and ' +
			'install treats the name as unused.'
		);
	}

	if (blocking !== null) {
		return (
			`Helm treats revision ${last.revision} as the latest. Upgrade and rollback fail with "release: ` +
			`already exists" because revision ${last.revision! + 1} exists.`
		);
	}

	return first.code === 'unknown-status'
		? 'helm list never shows a record with this status.'
		: 'Helm silently skips this record. Nothing currently depends on it.';
};

export const corruptRecordRule: Rule = {
	id: 'corrupt-record',
	title: 'Corrupt release record',
	severity: 'critical',
	page: {
		meaning:
			'The payload of a release record is truncated, damaged, empty or not a release. ' +
			'Helm skips the record and reports it only in debug logs.',
		impact:
			'If the latest record is corrupt, helm list and helm history show an older revision as the latest, and ' +
			'every upgrade and rollback fails with "release: already exists". ' +
			'If the body has no info field, helm list panics for the whole namespace.',
		evidence:
			'Check the encoding layer and byte offset where decoding fails, who last modified the record, ' +
			'whether the other revisions are intact, and whether the Secret has a backup.',
		safe:
			'Restore the record from a backup, including its labels and type. ' +
			'Otherwise, if another revision is usable, check for resources that only the corrupt revision created, ' +
			'then back up and delete the record.',
		dangerous: 'Relying on helm list, which hides the record. Deleting all records of the release.',
		sources: [
			'helm/helm issues 8409, 8951 and 9912',
			'rancher/rancher issue 36214',
			'pkg/storage/driver of Helm 3 and 4',
			'verified on Helm 3.22.0 and 4.3.1',
		],
	},
	evaluate: evaluateCorruptRecord,
};
