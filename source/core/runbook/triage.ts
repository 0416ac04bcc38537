import {isResourceIgnored} from '../drift/ignore/ignore-fold.ts';
import {getRevisionByNumber} from '../ledger/believed.ts';
import {chainComparisons} from '../ledger/compare.ts';
import {guardMisplacedRecords, guardExternalOwners} from './guards.ts';
import {mergeLogErrors} from './log-join.ts';
import {contextOnlyRuleIds, supportingRuleIds, topPriorityRuleIds, severitiesDescending, ruleSuppressions} from './precedence.ts';
import {recommendTarget} from './recommend.ts';
import {runbookRules} from './rows.ts';
import {guardForeignOwnedResources} from './taken.ts';
import type {Facts, Finding, Triage} from './types.ts';
import {listUncheckedItems} from './unknown.ts';
import {applyUpgradePolicy} from './upgrade-policy.ts';

/** Whether the finding's primary evidence comes from a release record. */
const isBackedByRecord = ({evidence}: Finding): boolean => (evidence[0]?.revision ?? null) !== null;

const isSymptom = (finding: Finding, all: readonly Finding[]): boolean => ruleSuppressions.some(({of, from, recorded, rows: hidden}) =>
	hidden.includes(finding.row) && all.some(other => other.row === of && severitiesDescending.indexOf(other.severity) <= severitiesDescending.indexOf(from) && (recorded !== true || isBackedByRecord(other))));

/**
 * Lower ranks sort first: findings that require waiting or block every Helm action, then the rest by severity, then
 * findings that only add context. Ties keep the rule order.
 */
const rankFinding = ({row: rule, severity}: Finding, facts: Facts): number => {
	const blocksHelm = rule === 'history-hole' && facts.history.anomalies.some(({code}) => code === 'elsewhere');
	return blocksHelm || topPriorityRuleIds.includes(rule) ? -1 : (supportingRuleIds.includes(rule) ? severitiesDescending.length : severitiesDescending.indexOf(severity));
};

const countLiveResources = ({drift}: Facts): Triage['live'] => {
	if (!drift.known) {
		return null;
	}

	const {report: {objects, summary}, scores} = drift.value;
	const [newest] = scores;
	return {
		objects: newest?.objects ?? 0,
		ready: newest?.ready ?? 0,
		differs: objects.filter(object => object.state !== 'equal' && !isResourceIgnored(object)).length,
		folded: summary.folded,
		added: summary.extras,
	};
};

/**
 * Evaluates every rule, drops findings that are symptoms of another, and sorts the root cause first.
 *
 * The recommended option comes from the first finding, and is null if no action is needed or the evidence is
 * inconclusive. The function is pure, so the UI, the `triage` command and reports always agree.
 */
export function triage(facts: Facts): Triage {
	const found: Finding[] = [];
	for (const rule of runbookRules) {
		const finding = rule.evaluate(facts);
		if (finding !== null) {
			found.push(finding);
		}
	}

	const causes = mergeLogErrors(facts, found.filter(finding => !isSymptom(finding, found)));
	const hasOnlyContext = causes.every(({row: rule, severity}) => supportingRuleIds.includes(rule) || (severity === 'info' && contextOnlyRuleIds.includes(rule)));
	const findings = (hasOnlyContext ? causes.filter(({row: rule}) => !supportingRuleIds.includes(rule)) : causes)
		.map((finding, index) => ({finding, index, weight: rankFinding(finding, facts)}))
		.toSorted((a, b) => chainComparisons(a.weight - b.weight, a.index - b.index))
		.map(({finding}) => guardExternalOwners(guardForeignOwnedResources(applyUpgradePolicy(guardMisplacedRecords(finding, facts), facts), facts), facts));
	const [first] = findings;
	return {
		release: facts.history.release,
		verdict: facts.lock?.verdict ?? 'none',
		lock: facts.lock,
		findings,
		recommended: first === undefined || first.recommended === null ? null : first.options.find(({id}) => id === first.recommended) ?? null,
		target: recommendTarget(facts),
		match: facts.drift.known ? facts.drift.value.scores.map(score => ({...score, status: getRevisionByNumber(facts.history, score.revision)?.status ?? null})) : [],
		live: countLiveResources(facts),
		unknown: listUncheckedItems(facts),
	};
}
