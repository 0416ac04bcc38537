/** Rejections that a corrected chart does not end, because their cause remains in the cluster. */
import {findKeylessEntries} from '../../../drift/keyless-entries.ts';
import {findErrorCause} from '../../../explain/causes.ts';
import {getDeployedRevision} from '../../../release/history/revisions.ts';
import {formatFieldPath, lookupField} from '../../../shared/field-path.ts';
import {toJsonPointer} from '../../../shared/json-patch.ts';
import {buildFix, formatKubectlTarget, formatResource} from '../../causes/cause.ts';
import {createEvidence, createRecordEvidence} from '../../causes/evidence.ts';
import {listLiveResources} from '../../facts/workloads.ts';
import {buildKubectlCommand} from '../../options/options.ts';
import {offerUpgrade} from '../../options/upgrade-options.ts';
import {getReleaseResources} from '../../revisions.ts';
import type {Facts} from '../../types.ts';
import type {FailureDetails, OperationFailure} from './failure.ts';

const observed = {isObserved: true, notChecked: 'the live resource', effect: 'Applies the chart.', avoid: []} as const;

/** Helm also compares the deployed manifest, so an entry there outlasts any change to the live resource. */
function describeStoredEntry({history}: Facts): FailureDetails | null {
	const deployed = getDeployedRevision(history);
	const release = deployed?.record.decoded?.release;
	const [found] = (release ? getReleaseResources(release) : []).flatMap(resource =>
		findKeylessEntries(resource.document.value).map(entry => ({resource, ...entry})),
	);
	if (found === undefined) {
		return null;
	}

	const {resource, list, index, key} = found;
	return {
		...observed,
		problem: `${formatResource(resource)} of revision ${deployed!.revision} has an entry without ${key} in ${list.at(-1)}`,
		meaning:
			'Helm compares each upgrade with that revision, so one that sets this list fails, even with corrected values.',
		needs: `a chart or values that leave out ${list.at(-1)} for one upgrade`,
		isRollbackIneffective: true,
		liveEvidence: [createRecordEvidence(deployed, `${formatFieldPath([...list, index])} has no ${key}`)],
	};
}

/** Helm's error names neither the resource nor the list. Returns null if no live resource has such an entry. */
function describeKeylessEntries(facts: Facts): FailureDetails | null {
	const affected = listLiveResources(facts)
		.map(resource => ({resource, entries: findKeylessEntries(resource.live)}))
		.filter(({entries}) => entries.length > 0);
	if (affected.length === 0) {
		return null;
	}

	const fixes = affected.map(({resource, entries}) => {
		// Removing the last entry first keeps the other indexes valid.
		const patch = entries.toReversed().flatMap(({list, index, value}) => {
			const path = toJsonPointer([...list, index]);
			return [
				{op: 'test', path, value},
				{op: 'remove', path},
			];
		});
		return buildFix(
			`Remove the entry from ${formatResource(resource)}`,
			buildKubectlCommand(
				facts,
				['patch', formatKubectlTarget(resource), '--type=json', `--patch=${JSON.stringify(patch)}`],
				resource.namespace,
			),
			'Helm can patch the resource again. A change to a pod template starts a rollout.',
			'Patch the entry back in.',
		);
	});
	const {resource, entries} = affected[0]!;
	const {list, key} = entries[0]!;
	const needs = 'the live entry removed, and values that do not render it again';
	return {
		...observed,
		needs,
		problem: `the live ${formatResource(resource)} has an entry without ${key} in ${list.at(-1)}`,
		meaning: 'Every upgrade or rollback that sets this list fails, even with corrected values.',
		first: fixes,
		upgrade: offerUpgrade(facts, {effect: observed.effect, needs}),
		recommended: 'fix',
		isRollbackIneffective: true,
		liveEvidence: affected.flatMap(item =>
			item.entries.map(entry =>
				createEvidence(
					`${formatFieldPath([...entry.list, entry.index])} has no ${entry.key}`,
					item.resource.address,
				),
			),
		),
	};
}

function describeConversion(facts: Facts, {parsed, revision}: OperationFailure): FailureDetails | null {
	const path = ['spec', 'conversion'];
	const crd = listLiveResources(facts).find(
		({kind, name}) => kind === parsed.object?.kind && name === parsed.object.name,
	);
	if (
		revision === null ||
		!crd?.document ||
		lookupField(crd.document.value, path) !== null ||
		lookupField(crd.live, [...path, 'webhook']) === null
	) {
		return null;
	}

	const patch = JSON.stringify([{op: 'remove', path: toJsonPointer(path)}]);
	const fix = buildFix(
		'Remove spec.conversion from the live CRD',
		buildKubectlCommand(facts, ['patch', formatKubectlTarget(crd), '--type=json', `--patch=${patch}`], null),
		'As in the new chart, resources that are stored in another version are no longer converted.',
		'Roll back to a revision that sets it.',
	);
	const needs = 'spec.conversion removed from the live CRD';
	return {
		...observed,
		problem: `the live ${formatResource(crd)} keeps a conversion webhook that the chart dropped`,
		meaning: 'Helm removes only its own part of spec.conversion, and the rest is invalid by itself.',
		needs,
		first: [fix],
		upgrade: offerUpgrade(facts, {effect: observed.effect, needs}),
		recommended: 'fix',
		liveEvidence: [
			createEvidence(
				`spec.conversion.webhook is set, but revision ${revision.revision} has no spec.conversion`,
				crd.address,
			),
		],
	};
}

/** Returns null unless the cluster shows what the error complains about. */
export function describeLeftover(facts: Facts, failure: OperationFailure): FailureDetails | null {
	const code = findErrorCause(failure.parsed)?.code;
	if (code === 'merge-key-missing') {
		return describeStoredEntry(facts) ?? describeKeylessEntries(facts);
	}

	return code === 'crd-conversion-leftover' ? describeConversion(facts, failure) : null;
}
