import {buildUpgradePolicyFlags} from '../config/describe-policy.ts';
import {isResourceIgnored} from '../drift/ignore.ts';
import {getRevisionByNumber} from '../release/history/revisions.ts';
import {recommendTarget} from '../release/history/rollback-target.ts';
import {chainComparisons} from '../shared/format.ts';
import {attachCauses} from './causes/findings.ts';
import {attachRejectionCause} from './causes/rejections.ts';
import {createEvidence, insertEvidence} from './detect/evidence.ts';
import {guardForeignOwnedResources} from './detect/foreign-resources.ts';
import {listRunningImages} from './detect/pods/workloads.ts';
import {
	contextOnlyRuleIds,
	getImpact,
	prerequisiteRuleIds,
	ruleSuppressions,
	severitiesDescending,
	supportingRuleIds,
	topPriorityRuleIds,
} from './link/rank.ts';
import {mergeLogErrors} from './log-findings.ts';
import {offerFluxStep} from './ownership/flux.ts';
import {pauseInstructions, toolDisplayNames} from './ownership/owner.ts';
import {applyRollbackCheck, type RollbackCheck} from './recommend/rollback-check.ts';
import {refineRollbackTarget} from './recommend/undo.ts';
import {listUncheckedItems} from './render/not-checked.ts';
import {releaseRules} from './rules/registry.ts';
import {impactLevels, type Facts, type Finding, type Option, type Triage} from './types.ts';

const runsHelm = ({id}: Option): boolean => ['rollback', 'upgrade', 'uninstall'].includes(id);

/**
 * Removes every option that runs Helm if a record was moved or copied from another namespace. Helm would report success
 * in the wrong namespace (verified on Helm 3 and 4).
 */
const guardMisplacedRecords = (finding: Finding, {history}: Facts): Finding => {
	if (!history.anomalies.some(({code}) => code === 'elsewhere')) {
		return finding;
	}

	const options = finding.options.filter(option => !runsHelm(option));
	return {
		...finding,
		options,
		recommended: options.some(({id}) => id === finding.recommended) ? finding.recommended : null,
	};
};

/**
 * Makes pausing an external owner, such as Flux, a prerequisite of every action and withdraws the recommendation. The
 * owner would revert manual changes or create a new revision.
 */
const guardExternalOwners = (finding: Finding, facts: Facts): Finding => {
	const owners = facts.owners.filter(({helmRelease}) => helmRelease?.isSuspended !== true);
	const [owner] = owners;
	if (owner === undefined || finding.severity === 'info') {
		return finding;
	}

	const step = owner.helmRelease === undefined ? null : offerFluxStep(facts, finding, owner.helmRelease);
	const pause = `${toolDisplayNames[owner.tool]} paused first: ${pauseInstructions[owner.tool]}`;
	return {
		...finding,
		evidence: insertEvidence(
			finding.evidence,
			owners.map(({tool, mark, where}) => createEvidence(`managed by ${toolDisplayNames[tool]}: ${mark}`, where)),
		),
		options: [
			...(step === null ? [] : [step]),
			...finding.options.map(option =>
				option.id === 'wait'
					? option
					: {...option, needs: option.needs === null ? pause : `${pause}; then ${option.needs}`},
			),
		],
		recommended: step?.id ?? null,
		avoid: [
			`Do not act until ${toolDisplayNames[owner.tool]} is paused: it will revert your changes or create a new revision.`,
			...finding.avoid,
		],
	};
};

/**
 * Adds the flags of the team's policy to each upgrade option. Flags that the option already mentions take precedence.
 */
export const applyUpgradePolicy = (finding: Finding, {policies, helm}: Pick<Facts, 'policies' | 'helm'>): Finding => {
	const policy = buildUpgradePolicyFlags(policies.upgrade, helm.known ? helm.value : null);
	if (policy === null) {
		return finding;
	}

	return {
		...finding,
		options: finding.options.map(option => {
			const needs = option.needs ?? '';
			const flags = policy.flags.filter(
				flag => !`${option.command ?? ''} ${needs}`.includes(flag.split('=', 1)[0]!),
			);
			const notes = [
				...(flags.length === 0 ? [] : [`your policy adds ${flags.join(' ')} (${policy.sources.join('; ')})`]),
				...policy.notes,
			];
			// A complete command needs no note, because the upgrade action applies the policy itself.
			return option.id === 'upgrade' && (option.command === null || needs !== '') && notes.length > 0
				? {...option, needs: [...(needs === '' ? [] : [needs]), ...notes].join('; ')}
				: option;
		}),
	};
};

/** Whether the finding's primary evidence comes from a release record. */
const isBackedByRecord = ({evidence}: Finding): boolean => (evidence[0]?.revision ?? null) !== null;

const isSymptom = (finding: Finding, all: readonly Finding[]): boolean =>
	ruleSuppressions.some(
		({of, from, recorded, rows: hidden}) =>
			hidden.includes(finding.row) &&
			all.some(
				other =>
					other.row === of &&
					severitiesDescending.indexOf(other.severity) <= severitiesDescending.indexOf(from) &&
					(recorded !== true || isBackedByRecord(other)),
			),
	);

/** Findings that require waiting or block Helm come first, and those that only add context come last. */
const getPriority = ({row: rule, severity, symptomOf}: Finding, facts: Facts): number => {
	const isMisplaced = rule === 'history-hole' && facts.history.anomalies.some(({code}) => code === 'elsewhere');
	if (isMisplaced || topPriorityRuleIds.includes(rule)) {
		return -2;
	}

	if (severity === 'critical' && prerequisiteRuleIds.includes(rule)) {
		return -1;
	}

	return symptomOf !== undefined || supportingRuleIds.includes(rule)
		? severitiesDescending.length
		: severitiesDescending.indexOf(severity);
};

const rankImpact = (finding: Finding): number => impactLevels.indexOf(getImpact(finding).level);

/** Such a finding says more than one that only names the revision to roll back to. */
const isUndoneByRollback = ({cause, recommended}: Finding): boolean =>
	cause !== undefined && recommended === 'rollback';

/** What an upgrade changed is only context, unless the change touches something that fails. */
const qualifyContext = (finding: Finding, all: readonly Finding[], {history}: Facts): Finding => {
	if (!supportingRuleIds.includes(finding.row)) {
		return finding;
	}

	return all.some(({changes = []}) => changes.some(({revision}) => revision === history.believed.last))
		? {...finding, confidence: 'likely'}
		: {
				...finding,
				confidence: 'cannot-tell',
				meaning: 'This is context: nothing links the change to the problem.',
				avoid: [],
			};
};

const countLiveResources = ({drift}: Facts): Triage['live'] => {
	if (!drift.known) {
		return null;
	}

	const {
		report: {objects, summary},
		scores,
	} = drift.value;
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
export function triage(facts: Facts, check?: RollbackCheck): Triage {
	const found = releaseRules
		.flatMap(detect => detect(facts))
		.map((cause): Finding => ({
			row: cause.rule,
			severity: cause.severity!,
			confidence: cause.confidence,
			title: `${cause.summary}.`,
			meaning: cause.impact.summary,
			evidence: cause.evidence,
			options: cause.fixes,
			recommended: cause.recommended ?? null,
			avoid: cause.avoid ?? [],
		}));
	const causes = attachCauses(
		facts,
		mergeLogErrors(
			facts,
			found.filter(finding => !isSymptom(finding, found)),
		),
	);
	const hasOnlyContext = causes.every(
		({row: rule, severity}) =>
			supportingRuleIds.includes(rule) || (severity === 'info' && contextOnlyRuleIds.includes(rule)),
	);
	const findings = (hasOnlyContext ? causes.filter(({row: rule}) => !supportingRuleIds.includes(rule)) : causes)
		.toSorted((a, b) =>
			chainComparisons(
				getPriority(a, facts) - getPriority(b, facts),
				rankImpact(a) - rankImpact(b),
				Number(isUndoneByRollback(b)) - Number(isUndoneByRollback(a)),
			),
		)
		.map(finding => qualifyContext(attachRejectionCause(facts, finding), causes, facts))
		.map(finding => (check === undefined ? finding : applyRollbackCheck(finding, facts, check)))
		.map(finding =>
			guardExternalOwners(
				guardForeignOwnedResources(applyUpgradePolicy(guardMisplacedRecords(finding, facts), facts), facts),
				facts,
			),
		);
	const [first] = findings;
	return {
		release: facts.history.release,
		verdict: facts.lock?.verdict ?? 'none',
		lock: facts.lock,
		findings,
		recommended:
			first === undefined || first.recommended === null
				? null
				: (first.options.find(({id}) => id === first.recommended) ?? null),
		target: refineRollbackTarget(recommendTarget(facts), first),
		match: facts.drift.known
			? facts.drift.value.scores.map(score => ({
					...score,
					images: score.images.map(image => ({
						...image,
						running: listRunningImages(facts, image.address, image.container),
					})),
					status: getRevisionByNumber(facts.history, score.revision)?.status ?? null,
				}))
			: [],
		live: countLiveResources(facts),
		unknown: [
			...(check?.unchecked ? [{what: `rollback preflight: ${check.unchecked}`, verb: null}] : []),
			...listUncheckedItems(facts),
		],
	};
}
