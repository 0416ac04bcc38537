import {isResourceIgnored} from '../../drift/ignore.ts';
import {getRevisionByNumber} from '../../release/history/revisions.ts';
import {recommendTarget} from '../../release/history/rollback-target.ts';
import {getWorkloadReadErrors, listRunningImages} from '../facts/workloads.ts';
import {subjects} from '../detect/registry.ts';
import type {Diagnosis} from '../link/types.ts';
import type {Preflight} from '../recommend/preflight.ts';
import {refineRollbackTarget} from '../recommend/undo.ts';
import type {Facts, Triage} from '../types.ts';
import {judgeRelease} from '../verdict.ts';
import {renderEvidence} from './evidence.ts';
import {renderFinding} from './finding.ts';
import {describeLastUpgrade} from './last-upgrade.ts';
import {listUncheckedItems} from './not-checked.ts';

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
		unread: summary.unknown,
		differs: objects.filter(object => !['equal', 'unknown'].includes(object.state) && !isResourceIgnored(object))
			.length,
		folded: summary.folded,
		added: summary.extras,
	};
};

export function renderTriage(facts: Facts, diagnoses: readonly Diagnosis[], check?: Preflight): Triage {
	const findings = diagnoses.map(diagnosis => renderFinding(facts, diagnosis, diagnoses));
	const [first] = findings;
	const offline = facts.target === null && ({isImplied: true} as const);
	const unknown = [
		...[...(check?.values() ?? [])].flatMap(({action, unchecked}) =>
			unchecked === null ? [] : [{what: `${action} preflight: ${unchecked}`, verb: null, ...offline}],
		),
		...listUncheckedItems(facts),
		...subjects.flatMap(({listUnchecked}) => listUnchecked?.(facts) ?? []),
	];
	const observed = {
		findings,
		live: countLiveResources(facts),
		hasUnreadWorkloads: getWorkloadReadErrors(facts).length > 0,
	};
	const verdicts = judgeRelease(facts, diagnoses, observed);
	let evidence: Triage['evidence'] | undefined;
	let lastUpgrade: Triage['lastUpgrade'] | undefined;
	return {
		release: facts.history.release,
		verdict: facts.lock?.verdict ?? 'none',
		lock: facts.lock,
		...observed,
		...verdicts,
		// These two are computed on first use, because they diff revisions and callers such as `scan` never read them.
		get evidence() {
			evidence ??= renderEvidence(facts, findings);
			return evidence;
		},
		get lastUpgrade() {
			lastUpgrade ??= describeLastUpgrade(facts, verdicts.observed);
			return lastUpgrade;
		},
		recommended: first?.options.find(({id}) => id === first.recommended) ?? null,
		target: refineRollbackTarget(recommendTarget(facts), first),
		match:
			facts.drift.known && facts.release.standIn === undefined
				? facts.drift.value.scores.map(score => ({
						...score,
						images: score.images.map(image => ({
							...image,
							running: listRunningImages(facts, image.address, image.container),
						})),
						status: getRevisionByNumber(facts.history, score.revision)?.status ?? null,
					}))
				: [],
		checked: subjects.flatMap(({listChecked}) => listChecked?.(facts) ?? []),
		unknown: [...new Map(unknown.map(item => [item.what, item])).values()],
	};
}
