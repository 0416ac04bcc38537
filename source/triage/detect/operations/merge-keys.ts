import {findKeylessEntries} from '../../../drift/keyless-entries.ts';
import {formatFieldPath} from '../../../shared/field-path.ts';
import {toJsonPointer} from '../../../shared/json-patch.ts';
import {buildFix, formatKubectlTarget, formatResource} from '../../causes/cause.ts';
import {createEvidence} from '../../causes/evidence.ts';
import {listLiveResources} from '../../facts/workloads.ts';
import {buildKubectlCommand} from '../../options/options.ts';
import {offerUpgrade} from '../../options/upgrade-options.ts';
import type {Facts} from '../../types.ts';
import type {FailureDetails} from './failure.ts';

/** Helm's error names neither the resource nor the list. Returns null if no live resource has such an entry. */
export function describeKeylessEntries(facts: Facts): FailureDetails | null {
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
	const retry = {
		needs: 'the live entry removed, and values that do not render it again',
		effect: 'Applies the chart.',
	};
	return {
		...retry,
		isObserved: true,
		problem: `the live ${formatResource(resource)} has an entry without ${key} in ${list.at(-1)}`,
		meaning: 'Every upgrade or rollback that sets this list fails, even with corrected values.',
		first: fixes,
		upgrade: offerUpgrade(facts, retry),
		recommended: 'fix',
		isRollbackIneffective: true,
		notChecked: 'the live resource',
		liveEvidence: affected.flatMap(item =>
			item.entries.map(entry =>
				createEvidence(
					`${formatFieldPath([...entry.list, entry.index])} has no ${entry.key}`,
					item.resource.address,
				),
			),
		),
		avoid: [],
	};
}
