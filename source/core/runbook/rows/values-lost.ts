import {deployedRevision} from '../../ledger/believed.ts';
import {lastUpgrade, type Read, type Step} from '../base.ts';
import {deployedNow, described, inRecord, notSeen, writtenBy} from '../evidence.ts';
import {lostValues, type LostValue} from '../lost-values.ts';
import {lostInWords} from '../lost-words.ts';
import {rollbackOption, upgradeOption, valuesFile} from '../options.ts';
import {sameConfig} from '../same-config.ts';
import type {Evidence, Facts, Finding, Row} from '../types.ts';

const mostNamed = 12;

const chartOf = ({revision: {chart, chartVersion}}: Read): string => `${chart ?? 'chart'} ${chartVersion ?? '(unknown version)'}`;

const keyEvidence = (lost: readonly LostValue[], {before, after}: Step): readonly Evidence[] => [
	...lost.slice(0, mostNamed).map(value => inRecord(after.revision, lostInWords(value, before.revision.revision, after.revision.revision))),
	...(lost.length > mostNamed ? [inRecord(after.revision, `and ${lost.length - mostNamed} more keys`)] : []),
	...(chartOf(before) === chartOf(after) ? [] : [inRecord(after.revision, `chart changed from ${chartOf(before)} to ${chartOf(after)}`)]),
];

const judge = (facts: Facts): Finding | null => {
	const {history} = facts;
	const step = lastUpgrade(history, (before, after) => !sameConfig(before.release, after.release));
	const lost = step === null ? [] : lostValues(step.before.release, step.after.release);
	const good = step?.before.revision.revision ?? null;
	if (step === null || good === null || lost.length === 0) {
		return null;
	}

	const {revision} = step.after;
	const keys = `${lost.length} ${lost.length === 1 ? 'value' : 'values'}`;
	return {
		row: 'values-lost',
		severity: 'warning',
		confidence: 'likely',
		title: `${keys} set in revision ${good} ${lost.length === 1 ? 'is' : 'are'} missing from revision ${revision.revision}.`,
		meaning: `The release now uses the chart ${lost.length === 1 ? 'default' : 'defaults'} instead. Check whether that was intended.`,
		evidence: [
			...keyEvidence(lost, step),
			inRecord(step.before.revision, `last successful revision with different values: ${described(step.before.revision)}`),
			deployedNow(deployedRevision(history)),
			...writtenBy(revision),
			notSeen('whether the values were omitted on purpose', 'ask whoever ran the upgrade'),
		],
		options: [
			{
				...upgradeOption(`Restores the values of revision ${good} and applies the intended change.`),
				title: `Upgrade with the values of revision ${good}`,
				needs: `${valuesFile(facts, good)}; then your chart: run helm upgrade -f with that file and the intended change, without --reuse-values, --reset-values or --reset-then-reuse-values`,
			},
			rollbackOption(facts, {to: good, risk: 'medium', warning: `This also reverts the intended changes in revision ${revision.revision}.`}),
		],
		recommended: 'upgrade',
		avoid: [
			'Do not use --reset-then-reuse-values: it reuses the current, incomplete values.',
			'Do not use --reuse-values with a different chart version: it ignores the new defaults.',
			'Do not pass only some values: once you pass any, Helm discards those of the previous revision.',
		],
	};
};

export const valuesLost: Row = {
	id: 'values-lost',
	title: 'Values were lost',
	severity: 'warning',
	words: {
		meaning: 'The latest revision omits values that the last successful one set, so the chart defaults apply. If an upgrade receives any value or --reset-values, Helm discards all previous values.',
		impact: 'The release runs with unintended settings, such as fewer replicas, a different image or a disabled feature. Helm still reports success.',
		evidence: 'Compare the user-supplied values and chart versions of the latest and the last successful revision. Check whether the computed values fell back to chart defaults.',
		safe: 'Recover the values of the last successful revision into a private file (helm-triage show NAME@REVISION values --recover=FILE). Upgrade with that file and the intended change, without any flag that reuses values.',
		dangerous: 'Using --reuse-values across chart versions, which ignores new defaults and can break templates. Using --reset-then-reuse-values, which reuses the incomplete values. Passing only some values again.',
		sources: ['helm/helm issues 8085 and 6899', 'cilium/cilium issue 18115', 'pkg/action/upgrade.go of Helm 3 and 4', 'verified on Helm 3.22.0 and 4.3.1'],
	},
	judge,
};
