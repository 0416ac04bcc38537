import type {ExitCode} from '../../../core/problem/problem.ts';
import {joinShown, shownNumber, words, type Shown} from '../../../core/text/shown.ts';
import {describeBackups, type DescribedBackup} from '../../../use-cases/describe-backups.ts';
import type {Context} from '../../command.ts';
import type {Output} from '../../output/output.ts';
import type {ShownJson} from '../../output/shown-json.ts';
import {cell, table} from '../../output/table.ts';

const head = [
	{title: words('BACKUP'), align: 'left', least: null},
	{title: words('RELEASE'), align: 'left', least: null},
	{title: words('RECORDS'), align: 'right', least: null},
	{title: words('BEFORE'), align: 'left', least: null},
	{title: words('RESTORABLE'), align: 'left', least: 20},
] as const;

const unknown = words('·');

const mayBePutBack = ({plan}: DescribedBackup): Shown => plan === null ? words('manually: the saved plan is unreadable') : words(plan.writes.length === 0 ? 'no: Helm made the changes' : 'if the records have not changed since');

const backupsText = async (backups: readonly DescribedBackup[], output: Output): Promise<Shown> => backups.length === 0
	? words('No backups found: helm-triage has made no changes from this machine.')
	: joinShown([await table(head, backups.map(backup => [
		cell(output.command(backup.id), 'strong'),
		cell(backup.plan === null ? unknown : output.name(`${backup.plan.release.namespace}/${backup.plan.release.name}`)),
		cell(shownNumber(backup.records)),
		cell(backup.plan === null ? unknown : output.name(backup.plan.action)),
		cell(mayBePutBack(backup)),
	]), output)], words('\n'));

const backupsJson = (backups: readonly DescribedBackup[], output: Output): ShownJson => ({
	backups: backups.map(({id, plan, records}) => ({
		id: output.command(id),
		action: plan === null ? null : output.name(plan.action),
		release: plan === null ? null : {namespace: output.name(plan.release.namespace), name: output.name(plan.release.name), driver: output.name(plan.release.driver)},
		context: typeof plan?.cluster.context === 'string' ? output.command(plan.cluster.context) : null,
		records,
		writes: plan === null ? null : plan.writes.map(({object}) => output.text(object)),
	})),
});

export const showBackups = async ({output, open, format}: Context): Promise<ExitCode> => {
	const session = await open();
	const backups = session.ok ? await describeBackups(session.value) : session;
	if (!backups.ok) {
		return output.problem(backups.problem);
	}

	if (format === 'json') {
		output.json(backupsJson(backups.value, output));
	} else {
		output.print(await backupsText(backups.value, output));
	}

	return 0;
};
