import {listRepairs} from '../../actions/repair/collect.ts';
import {listBackupSummaries, type BackupSummary} from '../../actions/undo/backups.ts';
import type {RuleId} from '../../explain/types.ts';
import {quoteCommand} from '../../helm/command.ts';
import {describeRestorable} from '../../session/backups.ts';
import type {ExitCode} from '../../shared/result.ts';
import {safeLiteral, safeText, type SafeText} from '../../shared/safe-text.ts';
import {triageRelease} from '../../triage/pipeline.ts';
import type {RepairSuggestion} from '../../triage/detect/records/repairs/offer.ts';
import type {Triage} from '../../triage/types.ts';
import {unwrap} from '../command-error.ts';
import type {CommandContext} from '../command.ts';
import {formatTriage, serializeTriage} from '../output/findings.ts';
import {formatReleaseReference, serializeReleaseReference} from '../output/json.ts';
import {joinBlocks} from '../output/layout.ts';
import type {Output, SafeJson} from '../output/output.ts';
import {createTableCell, formatTerminalTable} from '../output/table.ts';
import type {ReleaseArgument} from '../parse/arguments.ts';
import {wrapPlanText} from './plan-text.ts';

const formatRepairOption = (
	{fix, title, risk, evidence, effect, command, needs}: RepairSuggestion,
	output: Output,
): readonly SafeText[] => [
	safeText`${output.text(title)} (${output.name(fix)}, risk ${safeLiteral(risk)})`,
	...(command === null ? [] : [safeText`    ${output.command(quoteCommand(command))}`]),
	...(needs === null ? [] : wrapPlanText(`needs: ${needs}`, output, 4)),
	...evidence.flatMap(item => wrapPlanText(`evidence: ${item}`, output, 4)),
	...wrapPlanText(effect, output, 4),
];

/**
 * The documented JSON format of a repair option. `command` is a shell command line; if it is null, `needs` explains
 * what is missing.
 */
const serializeRepairOption = (
	{fix, title, risk, evidence, effect, command, needs}: RepairSuggestion,
	output: Output,
): SafeJson => ({
	fix: output.name(fix),
	title: output.text(title),
	risk: safeLiteral(risk),
	evidence: evidence.map(output.text),
	effect: output.text(effect),
	command: command === null ? null : output.command(quoteCommand(command)),
	needs: output.text(needs),
});

/** Lists the available repairs without changing anything. Exits 3 if there are any. */
export const showRepairs = async (
	{output, open, format, signal}: CommandContext,
	{namespace, name}: ReleaseArgument,
): Promise<ExitCode> => {
	const session = unwrap(await open());
	const {release, offers: repairs} = await output.finish(listRepairs(session, {namespace, name}, signal));
	if (format === 'json') {
		output.json({
			release: serializeReleaseReference(release, output),
			repairs: repairs.map(repair => serializeRepairOption(repair, output)),
		});
	} else {
		output.print(
			repairs.length === 0
				? safeText`${formatReleaseReference(release, output)}: no repairs are available for its release records. Run \`helm-triage triage\` to diagnose the release.`
				: joinBlocks(
						[formatReleaseReference(release, output)],
						...repairs.map(repair => formatRepairOption(repair, output)),
					),
		);
	}

	return repairs.length === 0 ? 0 : 3;
};

const describeRestorability = ({plan}: BackupSummary): string =>
	plan === null ? 'manually: the saved plan is unreadable' : (describeRestorable(plan) ?? 'nothing');

const formatBackupTable = (backups: readonly BackupSummary[], output: Output): SafeText =>
	formatTerminalTable(
		[
			{title: 'BACKUP', cell: ({id}) => createTableCell(output.command(id), 'strong')},
			{title: 'RELEASE', cell: ({plan}) => plan && output.name(`${plan.release.namespace}/${plan.release.name}`)},
			{title: 'RECORDS', align: 'right', cell: ({records}) => records},
			{title: 'BEFORE', cell: ({plan}) => plan && output.name(plan.action)},
			{title: 'RESTORABLE', minWidth: 20, cell: backup => output.text(describeRestorability(backup))},
		],
		backups,
		output,
	);

const serializeBackups = (backups: readonly BackupSummary[], output: Output): SafeJson => ({
	backups: backups.map(({id, plan, records}) => ({
		id: output.command(id),
		action: plan && output.name(plan.action),
		release: plan && {
			namespace: output.name(plan.release.namespace),
			name: output.name(plan.release.name),
			driver: output.name(plan.release.driver),
		},
		context: typeof plan?.cluster.context === 'string' ? output.command(plan.cluster.context) : null,
		records,
		writes: plan && plan.writes.map(({object}) => output.text(object)),
		configs: plan && (plan.configs ?? []).map(address => output.text(address)),
	})),
});

export const showBackups = async ({output, open, format}: CommandContext): Promise<ExitCode> => {
	const session = unwrap(await open());
	const backups = unwrap(await listBackupSummaries(session));
	if (format === 'json') {
		output.json(serializeBackups(backups, output));
	} else if (backups.length === 0) {
		output.print(safeLiteral('No backups found: helm-triage has made no changes from this machine.'));
	} else {
		output.print(formatBackupTable(backups, output));
	}

	return 0;
};

/** Rules about a lock, or about a release record that blocks the next revision. */
const lockRuleIds: ReadonlySet<RuleId> = new Set([
	'operation-in-progress',
	'stale-upgrade-lock',
	'first-install-stuck',
	'pending-rollback',
	'final-write-lost',
	'removed-api',
	'corrupt-record',
]);

const filterLockFindings = (triage: Triage): Triage => {
	const findings = triage.findings.filter(({row: ruleId}) => lockRuleIds.has(ruleId));
	const isOffered = findings.some(({options}) =>
		options.some(({id, command}) => id === triage.recommended?.id && command === triage.recommended.command),
	);
	return {...triage, findings, recommended: isOffered ? triage.recommended : null};
};

/** Prints only the lock-related findings of `triage`. Exits 3 if one needs attention. */
export const showUnlockOptions = async (
	context: CommandContext,
	{namespace, name}: ReleaseArgument,
): Promise<ExitCode> => {
	const {output, open, format, signal} = context;
	const session = unwrap(await open());
	const result = await output.finish(triageRelease(session, {namespace, name, live: true}, signal));
	const triage = filterLockFindings(result.triage);
	const {runbook} = session.config;
	if (format === 'json') {
		output.json(serializeTriage(triage, output, runbook));
	} else {
		output.print(
			triage.findings.length === 0
				? safeText`${formatReleaseReference(triage.release, output)} is not locked, and no release record blocks the next revision.`
				: formatTriage(triage, output, runbook),
		);
	}

	return triage.findings.some(({severity}) => severity !== 'info') ? 3 : 0;
};
