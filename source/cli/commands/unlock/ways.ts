import type {RuleId} from '../../../core/explain/rule-id.ts';
import type {ExitCode} from '../../../core/problem/problem.ts';
import type {Triage} from '../../../core/runbook/types.ts';
import {safeText} from '../../../core/text/shown.ts';
import {triageRelease} from '../../../use-cases/triage-release.ts';
import type {CommandContext} from '../../command.ts';
import {formatReleaseReference} from '../../output/release.ts';
import type {ReleaseArgument} from '../../parse/release-name.ts';
import {serializeTriage} from '../triage/json.ts';
import {formatTriage} from '../triage/text.ts';

/** Rules about a lock, or about a release record that blocks the next revision. */
const lockRuleIds: ReadonlySet<RuleId> = new Set(['operation-in-progress', 'stale-upgrade-lock', 'first-install-stuck', 'pending-rollback', 'final-write-lost', 'removed-api', 'corrupt-record']);

const filterLockFindings = (triage: Triage): Triage => {
	const findings = triage.findings.filter(({row: ruleId}) => lockRuleIds.has(ruleId));
	const isOffered = findings.some(({options}) => options.some(({id, command}) => id === triage.recommended?.id && command === triage.recommended.command));
	return {...triage, findings, recommended: isOffered ? triage.recommended : null};
};

/** Prints only the lock-related findings of `triage`. Exits 3 if one needs attention. */
export const showUnlockOptions = async (context: CommandContext, {namespace, name}: ReleaseArgument): Promise<ExitCode> => {
	const {output, open, format, signal} = context;
	const session = await open();
	if (!session.ok) {
		return output.problem(session.problem);
	}

	const result = await output.drain(triageRelease(session.value, {namespace, name, live: true}, signal));
	if (!result.ok) {
		return output.problem(result.problem);
	}

	const triage = filterLockFindings(result.value.triage);
	const {runbook} = session.value.config;
	if (format === 'json') {
		output.json(serializeTriage(triage, output, runbook));
	} else {
		output.print(triage.findings.length === 0 ? safeText`${formatReleaseReference(triage.release, output)} is not locked, and no release record blocks the next revision.` : formatTriage(triage, output, runbook));
	}

	return triage.findings.some(({severity}) => severity !== 'info') ? 3 : 0;
};
