import {getDeployedRevision} from '../../ledger/believed.ts';
import {findLastUpgrade, type DecodedRevision, type RevisionPair} from '../base.ts';
import {buildDeployedEvidence, summarizeDescription, createRecordEvidence, createUncheckedEvidence, buildWriterEvidence} from '../evidence.ts';
import {findLostValues, type LostValue} from '../lost-values.ts';
import {formatLostValue} from '../lost-words.ts';
import {buildRollbackOption, buildUpgradeOption, describeValuesRecovery} from '../options.ts';
import {hasSameUserValues} from '../same-config.ts';
import type {Evidence, Facts, Finding, Rule} from '../types.ts';

const maxListedLostValues = 12;

const formatChartVersion = ({revision: {chart, chartVersion}}: DecodedRevision): string => `${chart ?? 'chart'} ${chartVersion ?? '(unknown version)'}`;

const buildLostValueEvidence = (lost: readonly LostValue[], {before, after}: RevisionPair): readonly Evidence[] => [
	...lost.slice(0, maxListedLostValues).map(value => createRecordEvidence(after.revision, formatLostValue(value, before.revision.revision, after.revision.revision))),
	...(lost.length > maxListedLostValues ? [createRecordEvidence(after.revision, `and ${lost.length - maxListedLostValues} more keys`)] : []),
	...(formatChartVersion(before) === formatChartVersion(after) ? [] : [createRecordEvidence(after.revision, `chart changed from ${formatChartVersion(before)} to ${formatChartVersion(after)}`)]),
];

const evaluateValuesLost = (facts: Facts): Finding | null => {
	const {history} = facts;
	const upgrade = findLastUpgrade(history, (before, after) => !hasSameUserValues(before.release, after.release));
	const lost = upgrade === null ? [] : findLostValues(upgrade.before.release, upgrade.after.release);
	const lastGoodRevision = upgrade?.before.revision.revision ?? null;
	if (upgrade === null || lastGoodRevision === null || lost.length === 0) {
		return null;
	}

	const {revision} = upgrade.after;
	const countLabel = `${lost.length} ${lost.length === 1 ? 'value' : 'values'}`;
	return {
		row: 'values-lost',
		severity: 'warning',
		confidence: 'likely',
		title: `${countLabel} set in revision ${lastGoodRevision} ${lost.length === 1 ? 'is' : 'are'} missing from revision ${revision.revision}.`,
		meaning: `The release now uses the chart ${lost.length === 1 ? 'default' : 'defaults'} instead. Check whether that was intended.`,
		evidence: [
			...buildLostValueEvidence(lost, upgrade),
			createRecordEvidence(upgrade.before.revision, `last successful revision with different values: ${summarizeDescription(upgrade.before.revision)}`),
			buildDeployedEvidence(getDeployedRevision(history)),
			...buildWriterEvidence(revision),
			createUncheckedEvidence('whether the values were omitted on purpose', 'ask whoever ran the upgrade'),
		],
		options: [
			{
				...buildUpgradeOption(`Restores the values of revision ${lastGoodRevision} and applies the intended change.`),
				title: `Upgrade with the values of revision ${lastGoodRevision}`,
				needs: `${describeValuesRecovery(facts, lastGoodRevision)}; then your chart: run helm upgrade -f with that file and the intended change, without --reuse-values, --reset-values or --reset-then-reuse-values`,
			},
			buildRollbackOption(facts, {to: lastGoodRevision, risk: 'medium', warning: `This also reverts the intended changes in revision ${revision.revision}.`}),
		],
		recommended: 'upgrade',
		avoid: [
			'Do not use --reset-then-reuse-values: it reuses the current, incomplete values.',
			'Do not use --reuse-values with a different chart version: it ignores the new defaults.',
			'Do not pass only some values: once you pass any, Helm discards those of the previous revision.',
		],
	};
};

export const valuesLostRule: Rule = {
	id: 'values-lost',
	title: 'Values were lost',
	severity: 'warning',
	page: {
		meaning: 'The latest revision omits values that the last successful one set, so the chart defaults apply. If an upgrade receives any value or --reset-values, Helm discards all previous values.',
		impact: 'The release runs with unintended settings, such as fewer replicas, a different image or a disabled feature. Helm still reports success.',
		evidence: 'Compare the user-supplied values and chart versions of the latest and the last successful revision. Check whether the computed values fell back to chart defaults.',
		safe: 'Recover the values of the last successful revision into a private file (helm-triage show NAME@REVISION values --recover=FILE). Upgrade with that file and the intended change, without any flag that reuses values.',
		dangerous: 'Using --reuse-values across chart versions, which ignores new defaults and can break templates. Using --reset-then-reuse-values, which reuses the incomplete values. Passing only some values again.',
		sources: ['helm/helm issues 8085 and 6899', 'cilium/cilium issue 18115', 'pkg/action/upgrade.go of Helm 3 and 4', 'verified on Helm 3.22.0 and 4.3.1'],
	},
	evaluate: evaluateValuesLost,
};
