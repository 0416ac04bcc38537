import {isIgnoredWhole} from '../drift/ignore/ignore-fold.ts';
import {revisionByNumber} from '../ledger/believed.ts';
import {firstDifference} from '../ledger/compare.ts';
import {guardElsewhere, guardOwners} from './guards.ts';
import {joinLog} from './log-join.ts';
import {circumstances, companions, leading, severities, symptoms} from './precedence.ts';
import {recommendTarget} from './recommend.ts';
import {rows} from './rows.ts';
import {guardTaken} from './taken.ts';
import type {Facts, Finding, Triage} from './types.ts';
import {unknownOf} from './unknown.ts';
import {shapeUpgrades} from './upgrade-policy.ts';

/** Whether the finding's primary evidence comes from a release record. */
const isRecorded = ({evidence}: Finding): boolean => (evidence[0]?.revision ?? null) !== null;

const isSymptom = (finding: Finding, all: readonly Finding[]): boolean => symptoms.some(({of, from, recorded, rows: hidden}) =>
	hidden.includes(finding.row) && all.some(other => other.row === of && severities.indexOf(other.severity) <= severities.indexOf(from) && (recorded !== true || isRecorded(other))));

/**
 * Lower ranks sort first: findings that require waiting or block every Helm action, then the rest by severity, then
 * findings that only add context. Ties keep the rule order.
 */
const weightOf = ({row, severity}: Finding, facts: Facts): number => {
	const stops = row === 'history-hole' && facts.history.anomalies.some(({code}) => code === 'elsewhere');
	return stops || leading.includes(row) ? -1 : (companions.includes(row) ? severities.length : severities.indexOf(severity));
};

const liveCounts = ({drift}: Facts): Triage['live'] => {
	if (!drift.known) {
		return null;
	}

	const {report: {objects, summary}, scores} = drift.value;
	const [newest] = scores;
	return {
		objects: newest?.objects ?? 0,
		ready: newest?.ready ?? 0,
		differs: objects.filter(object => object.state !== 'equal' && !isIgnoredWhole(object)).length,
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
	for (const row of rows) {
		const finding = row.judge(facts);
		if (finding !== null) {
			found.push(finding);
		}
	}

	const causes = joinLog(facts, found.filter(finding => !isSymptom(finding, found)));
	const isAlone = causes.every(({row, severity}) => companions.includes(row) || (severity === 'info' && circumstances.includes(row)));
	const findings = (isAlone ? causes.filter(({row}) => !companions.includes(row)) : causes)
		.map((finding, index) => ({finding, index, weight: weightOf(finding, facts)}))
		.toSorted((a, b) => firstDifference(a.weight - b.weight, a.index - b.index))
		.map(({finding}) => guardOwners(guardTaken(shapeUpgrades(guardElsewhere(finding, facts), facts), facts), facts));
	const [first] = findings;
	return {
		release: facts.history.release,
		verdict: facts.lock?.verdict ?? 'none',
		lock: facts.lock,
		findings,
		recommended: first === undefined || first.recommended === null ? null : first.options.find(({id}) => id === first.recommended) ?? null,
		target: recommendTarget(facts),
		match: facts.drift.known ? facts.drift.value.scores.map(score => ({...score, status: revisionByNumber(facts.history, score.revision)?.status ?? null})) : [],
		live: liveCounts(facts),
		unknown: unknownOf(facts),
	};
}
