import type {ExitCode} from '../../../core/problem/problem.ts';
import {joinSafeText, formatSafeNumber, safeLiteral, type SafeText} from '../../../core/text/shown.ts';
import {listBackupSummaries, type BackupSummary} from '../../../use-cases/describe-backups.ts';
import type {CommandContext} from '../../command.ts';
import type {Output} from '../../output/output.ts';
import type {SafeJson} from '../../output/shown-json.ts';
import {createTableCell, formatTerminalTable} from '../../output/table.ts';

const backupColumns = [
	{title: safeLiteral('BACKUP'), align: 'left', least: null},
	{title: safeLiteral('RELEASE'), align: 'left', least: null},
	{title: safeLiteral('RECORDS'), align: 'right', least: null},
	{title: safeLiteral('BEFORE'), align: 'left', least: null},
	{title: safeLiteral('RESTORABLE'), align: 'left', least: 20},
] as const;

const unknownPlaceholder = safeLiteral('·');

const describeRestorability = ({plan}: BackupSummary): SafeText => plan === null ? safeLiteral('manually: the saved plan is unreadable') : safeLiteral(plan.writes.length === 0 ? 'no: Helm made the changes' : 'if the records have not changed since');

const formatBackupTable = async (backups: readonly BackupSummary[], output: Output): Promise<SafeText> => backups.length === 0
	? safeLiteral('No backups found: helm-triage has made no changes from this machine.')
	: joinSafeText([await formatTerminalTable(backupColumns, backups.map(backup => [
		createTableCell(output.command(backup.id), 'strong'),
		createTableCell(backup.plan === null ? unknownPlaceholder : output.name(`${backup.plan.release.namespace}/${backup.plan.release.name}`)),
		createTableCell(formatSafeNumber(backup.records)),
		createTableCell(backup.plan === null ? unknownPlaceholder : output.name(backup.plan.action)),
		createTableCell(describeRestorability(backup)),
	]), output)], safeLiteral('\n'));

const serializeBackups = (backups: readonly BackupSummary[], output: Output): SafeJson => ({
	backups: backups.map(({id, plan, records}) => ({
		id: output.command(id),
		action: plan === null ? null : output.name(plan.action),
		release: plan === null ? null : {namespace: output.name(plan.release.namespace), name: output.name(plan.release.name), driver: output.name(plan.release.driver)},
		context: typeof plan?.cluster.context === 'string' ? output.command(plan.cluster.context) : null,
		records,
		writes: plan === null ? null : plan.writes.map(({object}) => output.text(object)),
	})),
});

export const showBackups = async ({output, open, format}: CommandContext): Promise<ExitCode> => {
	const session = await open();
	const backups = session.ok ? await listBackupSummaries(session.value) : session;
	if (!backups.ok) {
		return output.problem(backups.problem);
	}

	if (format === 'json') {
		output.json(serializeBackups(backups.value, output));
	} else {
		output.print(await formatBackupTable(backups.value, output));
	}

	return 0;
};
