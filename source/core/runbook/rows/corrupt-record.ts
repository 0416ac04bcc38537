import {lastRevision} from '../../ledger/believed.ts';
import type {Anomaly, AnomalyCode, Revision} from '../../ledger/types.ts';
import {inTheWay} from '../blocked.ts';
import {deployedNow, lastOne, notSeen, ofAnomaly, seenAt, writtenBy} from '../evidence.ts';
import {setAsideOption} from '../options.ts';
import type {Evidence, Facts, Finding, Row} from '../types.ts';

const codes: readonly AnomalyCode[] = ['newest-undecodable', 'no-info', 'undecodable', 'unknown-status'];

const titles: Readonly<Record<string, (anomaly: Anomaly) => string>> = {
	'newest-undecodable': ({revisions}) => `The latest release record (revision ${revisions[0] ?? 'unknown'}) cannot be decoded.`,
	'no-info': ({revisions}) => `The record of revision ${revisions[0] ?? 'unknown'} has no info field, which crashes helm list.`,
	undecodable: ({revisions}) => `An older release record (revision ${revisions[0] ?? 'unknown'}) cannot be decoded.`,
	'unknown-status': ({revisions}) => `Revision ${revisions[0] ?? 'unknown'} has a status that Helm does not recognize.`,
};

/**
 * Whether the readable manifest lists every live resource that has this release's ownership metadata. If so, the
 * corrupt revision left nothing behind. Only common kinds are searched.
 */
const nothingUnlisted = ({drift}: Facts): boolean => drift.known && drift.value.report.unknown.length === 0 && drift.value.report.objects.every(({state}) => state !== 'unlisted');

const leftBehind = (facts: Facts): Evidence => nothingUnlisted(facts)
	? seenAt('no live resource of a common kind belongs only to this revision', 'live resources')
	: notSeen('resources created only by this revision', 'not read');

const judge = (facts: Facts): Finding | null => {
	const {history} = facts;
	const found = codes.flatMap(code => history.anomalies.filter(anomaly => anomaly.code === code));
	const [first] = found;
	if (first === undefined) {
		return null;
	}

	const last = lastRevision(history);
	const blocking = inTheWay(history);
	const grave = first.code === 'newest-undecodable' || first.code === 'no-info';
	const broken = blocking ?? history.revisions.find(({revision, fault, record}) => (revision === (first.revisions[0] ?? null)) && (fault !== null || record.decoded?.ok === false)) ?? null;
	const unreadable = broken !== null && broken.record.decoded?.ok === false;
	return {
		row: 'corrupt-record',
		severity: grave ? 'critical' : 'warning',
		confidence: 'certain',
		title: titles[first.code]?.(first) ?? first.message,
		meaning: meaning(first, last, blocking),
		evidence: [
			...found.map(anomaly => ofAnomaly(anomaly)),
			lastOne(last),
			deployedNow(last === null ? null : history.revisions.find(({revision}) => revision === history.believed.deployed && revision !== null) ?? null),
			...(broken === null ? [] : writtenBy(broken)),
			leftBehind(facts),
		],
		options: unreadable ? [setAsideOption(facts, broken, last?.revision ?? null)] : [],
		recommended: unreadable && last !== null && (grave || nothingUnlisted(facts)) ? 'set-aside' : null,
		avoid: [
			'Do not rely on helm list: it hides this record.',
			'Do not delete all records of this release: Helm needs the readable ones.',
		],
	};
};

const meaning = (first: Anomaly, last: Revision | null, blocking: Revision | null): string => {
	if (first.code === 'no-info') {
		return 'helm list panics and shows no releases for the whole namespace.';
	}

	if (last === null) {
		return 'Helm cannot read any record of this release: the history is empty, upgrade finds no revision, and install treats the name as unused.';
	}

	if (blocking !== null) {
		return `Helm treats revision ${last.revision} as the latest. Upgrade and rollback fail with "release: already exists" because revision ${last.revision! + 1} exists.`;
	}

	return first.code === 'unknown-status' ? 'helm list never shows a record with this status.' : 'Helm silently skips this record. Nothing currently depends on it.';
};

export const corruptRecord: Row = {
	id: 'corrupt-record',
	title: 'Corrupt release record',
	severity: 'critical',
	words: {
		meaning: 'The payload of a release record is truncated, damaged, empty or not a release. Helm skips the record and reports it only in debug logs.',
		impact: 'If the latest record is corrupt, helm list and helm history show an older revision as the latest, and every upgrade and rollback fails with "release: already exists". If the body has no info field, helm list panics for the whole namespace.',
		evidence: 'Check the encoding layer and byte offset where decoding fails, who last modified the record, whether the other revisions are intact, and whether the Secret has a backup.',
		safe: 'Restore the record from a backup, including its labels and type. Otherwise, if another revision is usable, check for resources that only the corrupt revision created, then back up and delete the record.',
		dangerous: 'Relying on helm list, which hides the record. Deleting all records of the release.',
		sources: ['helm/helm issues 8409, 8951 and 9912', 'rancher/rancher issue 36214', 'pkg/storage/driver of Helm 3 and 4', 'verified on Helm 3.22.0 and 4.3.1'],
	},
	judge,
};
