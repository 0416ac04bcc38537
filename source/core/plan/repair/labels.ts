import {isElsewhere} from '../../ledger/elsewhere.ts';
import type {Revision} from '../../ledger/types.ts';
import {joinAnd} from '../../ledger/words.ts';
import type {Mismatch} from '../../record/types.ts';
import type {Facts} from '../../runbook/types.ts';
import type {Stop} from '../stops/stop.ts';
import type {PlanStep, RecordPatch} from '../types.ts';
import {changed, labelPrefix, recordPatch} from '../writes/record-patch.ts';
import {writeStep} from '../writes/write-step.ts';
import {isRead} from './find-record.ts';
import {offerOf} from './offer.ts';
import {statusTruth, type Truth} from './truth.ts';
import type {Fix, RepairChoice, RepairOffer} from './types.ts';
import {recordWords, stop, unplanned} from './words.ts';

/** A label that disagrees with the record's payload, and which of the two is correct. */
type Odd = {readonly field: 'name' | 'status' | 'version'; readonly body: string; readonly label: string | null; readonly truth: Truth};

const mismatchOf = (revision: Revision, field: Odd['field'], body: string, label: string | null): Mismatch => revision.mismatches.find(found => found.field === field) ?? {field, body, label, object: null};

/** The Secret or ConfigMap name also contains the release name and version, so it can confirm the payload. */
const byName = ({label}: Mismatch): Truth => ({side: 'body', why: [label === null ? 'the label is missing, but the payload has a value' : 'the record name matches the payload']});

const oddOf = (facts: Facts, revision: Revision): readonly Odd[] => {
	const release = revision.record.decoded?.release ?? null;
	if (release === null || !isRead(revision) || isElsewhere(revision)) {
		return [];
	}

	const {labels} = revision.record.object;
	const claims = [
		['name', release.name],
		['status', release.status],
		['version', release.version === null ? null : String(release.version)],
	] as const;
	return claims.flatMap(([field, body]): readonly Odd[] => {
		const label = labels[field] ?? null;
		if (body === null || body === label) {
			return [];
		}

		const mismatch = mismatchOf(revision, field, body, label);
		return [{field, body, label, truth: field === 'status' ? statusTruth(facts, revision, {...mismatch, label}) : byName(mismatch)}];
	});
};

/** Helm's queries do not find a record without the `owner=helm` label. */
const lacksOwner = (revision: Revision): boolean => isRead(revision) && !isElsewhere(revision) && revision.record.object.labels['owner'] !== 'helm';

type OddRecord = {readonly revision: Revision; readonly odd: readonly Odd[]};

const oddRecords = (facts: Facts): readonly OddRecord[] => facts.history.revisions
	.map(revision => ({revision, odd: oddOf(facts, revision)}))
	.filter(({revision, odd}) => odd.length > 0 || lacksOwner(revision));

const sideOf = ({truth}: Odd, {believe}: Pick<RepairChoice, 'believe'>): Truth['side'] => believe ?? truth.side;

const patchOf = ({revision, odd}: OddRecord, choice: RepairChoice): RecordPatch => {
	const {labels: own} = revision.record.object;
	return recordPatch(revision, [
		...odd.flatMap(one => {
			const {field, body, label} = one;
			// The payload's name and version identify the record to Helm, so only the status is ever copied from a
			// label.
			return field === 'status' && sideOf(one, choice) === 'label'
				? changed('info.status', body, label)
				: changed(`${labelPrefix}${field}`, label, body);
		}),
		...changed(`${labelPrefix}owner`, own['owner'] ?? null, 'helm'),
	]);
};

const saidOf = ({field, body, label}: Odd): string => `${field} is ${body} in the payload but ${label ?? 'unset'} in the label`;

const evidenceOf = ({revision, odd}: OddRecord): readonly string[] => [
	...odd.map(one => `${recordWords(revision)}: ${saidOf(one)}${one.truth.why.length === 0 ? '' : `; ${joinAnd(one.truth.why)}`}`),
	...lacksOwner(revision) ? [`${recordWords(revision)} has no owner=helm label, so Helm does not see it`] : [],
];

const undecided = ({revision, odd}: OddRecord, choice: Pick<RepairChoice, 'believe'>): readonly Stop[] => odd.filter(one => sideOf(one, choice) === null).map(one => stop(
	'truth-unknown',
	`Cannot determine the correct value: ${saidOf(one)}.${one.truth.why.length === 0 ? '' : ` Evidence: ${joinAnd(one.truth.why)}.`} Helm uses the payload for locking and display, and the label to find the revision to upgrade from. Pass --believe body (the payload) or --believe label.`,
	revision.record.object.name,
));

const stepOf = (odd: OddRecord, choice: RepairChoice): PlanStep => {
	const sides = new Set(odd.odd.filter(({field}) => field === 'status').map(one => sideOf(one, choice)));
	return writeStep(patchOf(odd, choice), {
		title: `sync the labels and payload of ${recordWords(odd.revision)}`,
		effect: `both get the value from the ${sides.has('label') ? 'label' : 'payload'}; live resources do not change`,
	});
};

/** Makes the labels of release records match their payloads. */
export const labels: Fix = {
	code: 'labels',
	offers: labelsOffers,
	plan({facts, choice}) {
		const found = oddRecords(facts).filter(({revision}) => choice.record === null || choice.record === revision.record.object.name || choice.record === String(revision.revision));
		if (found.length === 0) {
			return unplanned(stop('nothing-to-repair', `Labels and payload already match in ${choice.record === null ? 'every record that Helm reads' : `records matching --record ${choice.record}`}. For a moved or copied record, use --fix aside.`));
		}

		const one = found.length === 1 ? found[0]! : null;
		return {
			from: one?.revision.revision ?? null,
			writes: found.map(odd => stepOf(odd, choice)),
			stops: found.flatMap(odd => undecided(odd, choice)),
			notes: found.flatMap(odd => evidenceOf(odd)),
			check: 'check that labels and payload match',
		};
	},
};

export const labelsOffers = (facts: Facts): readonly RepairOffer[] => {
		const found = oddRecords(facts);
		return found.length === 0
			? []
			: [offerOf(facts, {
				fix: 'labels',
				title: `Sync the labels and payload of ${joinAnd(found.map(({revision}) => recordWords(revision)))}`,
				risk: 'medium',
				evidence: found.flatMap(one => evidenceOf(one)),
				effect: 'Labels and payload match again, so Helm finds the right records. Live resources do not change.',
				needs: found.some(({odd}) => odd.some(one => sideOf(one, {believe: null}) === null)) ? 'your choice of which value is correct: --believe body or --believe label' : null,
			})];
	};
