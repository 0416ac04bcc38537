import {hasDrifted, isAdopted} from '../../../drift/object-state.ts';
import type {ApplyOutcomeStatus, DriftChange, ObjectDrift} from '../../../drift/types.ts';
import {getLastRevision} from '../../../release/history/revisions.ts';
import {formatFieldPath} from '../../../shared/field-path.ts';
import {formatCount} from '../../../shared/format.ts';
import {getObjectField, isApiObject} from '../../../shared/json.ts';
import {wasDeletedByPlan} from '../../facts/unfinished-plan.ts';
import {offerKeepAllEdits, offerKeepEdit} from '../../edits/keep-edits.ts';
import {buildUpgradeOption} from '../../options/options.ts';
import {offerEditRevert} from '../../edits/revert-edits.ts';
import {offerUpgrade} from '../../options/upgrade-options.ts';
import type {Evidence, Facts, Option} from '../../types.ts';
import {formatNames, formatResource, reportState} from '../../causes/cause.ts';
import {createEvidence, createRecordEvidence, limitEvidence} from '../../causes/evidence.ts';
import {getForeignOwnedResources} from '../foreign-resources.ts';
import {buildUnreadyEvidence} from '../live-state.ts';
import type {Cause, Detector} from '../../causes/types.ts';

const maxListedDifferences = 6;

/** The Drift tab has the options of every resource. */
const maxResourcesWithOptions = 3;

const upgradeOutcomeLabels: Readonly<Record<ApplyOutcomeStatus, string>> = {
	restored: 'the next upgrade reverts the change',
	survives: 'the next upgrade keeps the change',
	fails: 'the next upgrade will fail',
	unknown: 'the effect of the next upgrade is unknown',
};

/** A Job with `ttlSecondsAfterFinished` is expected to disappear. */
const isSelfDeletingJob = ({kind, document}: ObjectDrift): boolean => {
	const stored = document?.value ?? null;
	return (
		kind === 'Job' &&
		isApiObject(stored) &&
		Object.hasOwn(getObjectField(stored, 'spec'), 'ttlSecondsAfterFinished')
	);
};

/** Resources owned elsewhere are reported by the `stolen-object` rule instead. */
const isForeignOwned = (facts: Facts, {address}: ObjectDrift): boolean =>
	getForeignOwnedResources(facts).some(object => object.address === address);

const reportAdoption = (facts: Facts, adopted: readonly ObjectDrift[]): readonly Cause[] =>
	reportState(facts, {
		rule: 'drift',
		severity: 'info',
		summary: `${formatNames(adopted.map(object => formatResource(object)))} ${adopted.length === 1 ? 'was' : 'were'} adopted: run the upgrade again`,
		meaning: 'Helm manages an adopted resource from the first revision that lists it.',
		evidence: adopted.map(({address}) => createEvidence('helm-triage added the ownership metadata', address)),
		fixes: [buildUpgradeOption('Repeat the upgrade that Helm rejected.')],
	});

const isDrift = (object: ObjectDrift, facts: Facts): boolean =>
	hasDrifted(object) &&
	!(object.state === 'missing' && isSelfDeletingJob(object)) &&
	!isForeignOwned(facts, object) &&
	!wasDeletedByPlan(facts, object);

const formatChangeAuthor = ({blame}: DriftChange): string => {
	const author = blame?.label ?? blame?.manager ?? null;
	return [
		author === null ? null : `by ${author}`,
		blame?.time === undefined || blame.time === null ? null : `at ${blame.time}`,
	]
		.filter(part => part !== null)
		.join(' ');
};

const buildFieldDriftEvidence = (object: ObjectDrift, change: DriftChange): Evidence => ({
	what:
		`${[`${formatResource(object)} ${formatFieldPath(change.path)}`, change.change, formatChangeAuthor(change)].filter(part => part !== '').join(' ')}: ` +
		upgradeOutcomeLabels[change.next.upgrade.outcome],
	where: object.address,
	seen: true,
	revision: null,
});

const buildResourceDriftEvidence = (object: ObjectDrift): readonly Evidence[] => {
	const {address, state, why, changes} = object;
	return state === 'differs'
		? changes.map(change => buildFieldDriftEvidence(object, change))
		: [createEvidence(`${formatResource(object)}: ${(why ?? state).replace(/\.$/u, '')}`, address)];
};

const formatDriftTitle = (revision: number | null, objects: readonly ObjectDrift[], worst: string): string => {
	const count = (state: ObjectDrift['state']): number => objects.filter(object => object.state === state).length;
	const [missing, unlisted, foreign] = [count('missing'), count('unlisted'), count('foreign')];
	const resources = formatCount(objects.length, 'resource');
	if (missing === objects.length) {
		return `${resources} of revision ${revision} ${missing === 1 ? 'is' : 'are'} missing: ${worst}`;
	}

	if (unlisted === objects.length) {
		return `${resources} of this release ${unlisted === 1 ? 'exists but is' : 'exist but are'} not in revision ${revision}`;
	}

	return foreign === objects.length
		? `${resources} of revision ${revision} ${foreign === 1 ? 'has' : 'have'} another release's ownership metadata`
		: `${resources} drifted from revision ${revision}: ${worst}`;
};

const describeUpgradeEffect = (outcome: ApplyOutcomeStatus): string =>
	({
		fails: 'First copy intended changes into your values and revert the live edits. Otherwise the upgrade fails with a conflict.',
		restored: 'First copy intended changes into your values: the upgrade reverts everything else.',
		survives: 'An upgrade keeps the change. Add it to the chart or revert it manually.',
		unknown: 'Do a dry run first: the effect of an upgrade on these differences is unknown.',
	})[outcome];

const reportUnknownDrift = (facts: Facts, revision: number | null, unsaved: readonly ObjectDrift[]): readonly Cause[] =>
	reportState(facts, {
		rule: 'drift',
		severity: 'info',
		confidence: 'cannot-tell',
		summary:
			`Cannot determine whether ${formatCount(unsaved.length, 'resource')} of ` +
			`revision ${revision} ${unsaved.length === 1 ? 'exists' : 'exist'}`,
		meaning: 'The input has no resources of that kind: they were either deleted or not saved.',
		evidence: unsaved.slice(0, maxListedDifferences).flatMap(object => buildResourceDriftEvidence(object)),
		avoid: [
			'Do not assume that a resource exists or was deleted: check with kubectl get, or add that kind to the input.',
		],
	});

const offerKeepingAll = (facts: Facts, objects: readonly ObjectDrift[]): Option | null =>
	buildUnreadyEvidence(facts).length === 0 ? offerKeepAllEdits(facts, objects) : null;

/** `keep` keeps the manual edits of all resources. With one edited resource, it would duplicate that resource's option. */
function listEditOptions(facts: Facts, objects: readonly ObjectDrift[], keep: Option | null): readonly Option[] {
	const edited = objects.filter(({state}) => state === 'differs').slice(0, maxResourcesWithOptions);
	return [
		...(keep !== null && objects.length > 1 ? [keep] : []),
		...edited.flatMap(resource => [offerKeepEdit(facts, resource, objects), offerEditRevert(facts, [resource])]),
	];
}

/** Reports only the edits of the resource at `address`, with the options to revert or keep them. */
export function detectEdit(facts: Facts, address: string): readonly Cause[] {
	const isDeployed = getLastRevision(facts.history)?.status === 'deployed';
	const objects = facts.drift.known ? facts.drift.value.report.objects.filter(item => isDrift(item, facts)) : [];
	const resource = objects.find(object => object.address === address && object.state === 'differs');
	if (resource === undefined || !isDeployed) {
		return [];
	}

	return reportState(facts, {
		rule: 'drift',
		summary: `${formatResource(resource)} was edited`,
		meaning: 'Helm does not record these changes.',
		evidence: buildResourceDriftEvidence(resource),
		fixes: [
			offerEditRevert(facts, [resource]),
			offerKeepEdit(facts, resource, objects),
			objects.length > 1 ? offerKeepingAll(facts, objects) : null,
		],
		recommended: null,
	});
}

export const detectDrift: Detector = facts => {
	const last = getLastRevision(facts.history);
	const report = facts.drift.known ? facts.drift.value.report : null;
	if (last?.status !== 'deployed' || report === null) {
		return [];
	}

	const objects = report.objects.filter(object => isDrift(object, facts));
	const adopted = report.objects.filter(object => isAdopted(object));
	if (objects.length === 0 && adopted.length > 0) {
		return reportAdoption(facts, adopted);
	}

	if (objects.length === 0) {
		const unsaved = report.objects.filter(({isUnsaved}) => isUnsaved);
		return unsaved.length === 0 ? [] : reportUnknownDrift(facts, last.revision, unsaved);
	}

	const upgradeOutcomes = new Set(objects.flatMap(({changes}) => changes.map(({next}) => next.upgrade.outcome)));
	const worst =
		(['fails', 'restored', 'survives'] as const).find(outcome => upgradeOutcomes.has(outcome)) ?? 'unknown';
	const lines = objects.flatMap(object => buildResourceDriftEvidence(object));
	const keep = offerKeepingAll(facts, objects);
	const isInTimeline = objects.every(({state}) => state === 'differs' || state === 'missing');
	const isSingleEdit = objects.length === 1 && objects[0]!.state === 'differs';
	return reportState(facts, {
		rule: 'drift',
		failsNextDeploy: worst === 'fails',
		confidence: report.summary.unknown === 0 ? 'certain' : 'likely',
		summary: formatDriftTitle(last.revision, objects, upgradeOutcomeLabels[worst]),
		meaning: 'Ask why before reverting: the changes may be keeping the service up.',
		evidence: [
			...limitEvidence(lines, maxListedDifferences, 'differences').map(item =>
				isInTimeline ? {...item, kind: 'status' as const} : item,
			),
			...buildUnreadyEvidence(facts),
			{...createRecordEvidence(last, 'deployed according to Helm'), kind: 'status'},
		],
		fixes: [
			keep === null && !isSingleEdit
				? offerUpgrade(facts, {
						title: 'Resolve the drift, then upgrade',
						effect: describeUpgradeEffect(worst),
						needs: 'a --set flag for each live change that you want to keep',
					})
				: null,
			...listEditOptions(facts, objects, keep),
		],
		recommended: keep?.id ?? null,
		avoid: [
			'Do not assume that a successful rollback fixed the drift: it may skip fields that are the same in both revisions.',
			'Do not force the upgrade: --force-conflicts overwrites every conflicting field, and ' +
				'--force-replace replaces whole resources.',
			...(objects.some(({state}) => state === 'foreign')
				? ['Do not upgrade, roll back or uninstall until you know which release owns the resource.']
				: []),
		],
	});
};
