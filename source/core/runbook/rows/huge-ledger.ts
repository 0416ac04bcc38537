import {deployedRevision, readByHelm} from '../../ledger/believed.ts';
import {pruneOffers} from '../../plan/repair/prune.ts';
import {bytes, thousands} from '../../text/numbers.ts';
import {counted} from '../../text/plural.ts';
import {deployedNow, inRecord, notSeen, seenAt} from '../evidence.ts';
import {lineOf, logFault} from '../log-faults.ts';
import {repairOption, upgradeOption} from '../options.ts';
import {sizesOf} from '../record-sizes.ts';
import type {Facts, Finding, Row} from '../types.ts';

/** The default `--history-max` of Helm 3 and 4. helm-triage rolls back without pruning, so a few more are normal. */
const byDefault = 10;

/** Twice Helm's default, which suggests that the history is never pruned. */
const many = 20;

/** The total size at which listing the records becomes slow, however few there are. */
const heavy = 8 * 1024 * 1024;

/** Pruning is recommended only if this many successful revisions remain. */
const kept = 3;

const judge = (facts: Facts): Finding | null => {
	const {history} = facts;
	const revisions = readByHelm(history);
	const sizes = sizesOf(history);
	const total = sizes.reduce((sum, {size}) => sum + size, 0);
	const said = logFault(facts, 'huge-ledger');
	if (revisions.length <= byDefault && total < heavy && (said === null || revisions.length === 0)) {
		return null;
	}

	const isHuge = revisions.length > many || total >= heavy || said !== null;
	const oldest = revisions.at(-1)!;
	const [biggest] = sizes.toSorted((a, b) => b.size - a.size);
	const isSafe = revisions.slice(0, byDefault).filter(({completed}) => completed === true).length >= kept;
	return {
		row: 'huge-ledger',
		severity: isHuge ? 'warning' : 'info',
		confidence: revisions.length > many || total >= heavy ? 'certain' : 'likely',
		title: `This release has ${counted(revisions.length, 'revision')}${sizes.length === 0 ? '' : ` totaling ${bytes(total)}`}.`,
		meaning: 'Helm reads every revision for each command. Nothing is broken, but list, upgrade and rollback slow down and eventually time out.',
		evidence: [
			inRecord(null, `${thousands(revisions.length)} records; Helm keeps ${byDefault} by default`),
			...(sizes.length < revisions.length ? [] : [inRecord(null, `total payload: ${bytes(total)}`)]),
			inRecord(oldest, `oldest record, created ${oldest.created ?? 'at an unknown time'}`),
			...(biggest === undefined ? [] : [inRecord(biggest.revision, `largest record, ${bytes(biggest.size)}`)]),
			...(said === null ? [] : [seenAt(`the log says: ${said.text.split('\n')[0]!}`, lineOf(facts, said))]),
			deployedNow(deployedRevision(history)),
			notSeen('other releases in this namespace, and records in other storage drivers', 'not read'),
		],
		options: [...pruneOffers(facts).map(({title, effect, risk}) => repairOption(facts, {
			fix: 'prune',
			more: [`--keep=${byDefault}`],
			title,
			effect,
			revision: null,
			risk,
		})), {
			...upgradeOption(`Helm prunes the oldest records, whatever their status, until ${byDefault} remain. The deployed revision is kept.`),
			title: 'Limit the history at the next upgrade',
			needs: `a backup of any old revisions you may need; then your chart and values: run helm upgrade with --history-max=${byDefault}`,
		}],
		recommended: isHuge && isSafe ? (pruneOffers(facts).length === 0 ? 'upgrade' : 'repair') : null,
		avoid: [
			'Do not delete records in bulk by the label owner=helm: that includes the latest and deployed revisions of every release.',
			'Do not set --history-max=1: it leaves nothing to roll back to.',
			...(isSafe ? [] : [`Do not prune now: fewer than ${kept} of the last ${byDefault} revisions succeeded.`]),
		],
	};
};

export const hugeLedger: Row = {
	id: 'huge-ledger',
	title: 'Release history too large',
	severity: 'warning',
	words: {
		meaning: 'The release has far more than Helm\'s default of ten revisions, or very large ones. --history-max=0 keeps every revision, as do some deployment tools.',
		impact: 'Every Helm command reads all records of the release, and helm list reads all in the namespace. Commands slow down and fail with "unable to return a response in the time allotted", and etcd fills up.',
		evidence: 'Check the number and size of the records, the oldest and the largest, and how many recent revisions succeeded.',
		safe: 'Back up and prune the oldest records with helm-triage repair, and set --history-max on the next upgrade. Keep at least three successful revisions. Never delete the latest revision, the deployed one or a rollback target.',
		dangerous: 'Deleting records in bulk by label. Setting --history-max=1.',
		sources: ['helm/helm issues 8008, 11875 and 7997', 'derailed/k9s issue 1618', 'verified on Helm 3.22.0 and 4.3.1'],
	},
	judge,
};
