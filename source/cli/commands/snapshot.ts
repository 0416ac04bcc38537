import {packSnapshot} from '../../report/snapshot/archive.ts';
import {takeSnapshot} from '../../report/snapshot/collect.ts';
import {saveFile} from '../../shared/files.ts';
import {defineBooleanFlag, defineValueFlag} from '../../shared/flags.ts';
import {formatBytes, formatCount} from '../../shared/format.ts';
import type {ExitCode} from '../../shared/result.ts';
import {safeText} from '../../shared/safe-text.ts';
import {CommandError, unwrap} from '../command-error.ts';
import type {Command, CommandContext} from '../command.ts';
import {resolveReleaseArgument} from '../parse/arguments.ts';
import {readTriageLog} from './triage.ts';

async function saveSnapshot(context: CommandContext): Promise<ExitCode> {
	const {positionals, flags, format, open, output, signal} = context;
	const release =
		positionals.length === 0
			? null
			: unwrap(resolveReleaseArgument(context, snapshotCommand, {revisions: 'ignore'}));
	const file = flags.text('file') ?? '';
	if (file === '' || file === '-') {
		throw new CommandError('usage', 'snapshot needs a file to write to.', 'Pass --file FILE.tar.gz.');
	}

	if (flags.given('log') && release === null) {
		throw new CommandError('usage', '--log applies to one release.', 'Pass its name.');
	}

	const files = flags.given('log') ? await context.openLocal() : null;
	const session = unwrap(await open());
	const log = await readTriageLog(session, files, context);
	const snapshot = await output.finish(takeSnapshot(session, release && {...release, log}, signal));
	const archive = unwrap(packSnapshot(snapshot));
	const saved = unwrap(await saveFile(file, archive, flags.isSet('overwrite')));
	const counts = {
		releases: snapshot.releases.length,
		records: snapshot.records.filter(({result}) => result.ok).length,
		objects: snapshot.objects.length,
		logs: snapshot.logs.filter(({result}) => result.ok && result.value !== null).length,
	};
	const warnings = snapshot.warnings.map(warning => output.line(warning));
	if (format === 'json') {
		output.json({file: output.command(saved), bytes: archive.length, ...counts, warnings});
		return 0;
	}

	const contents = [
		formatCount(counts.releases, 'release'),
		formatCount(counts.records, 'record'),
		formatCount(counts.objects, 'object'),
		formatCount(counts.logs, 'log'),
	];
	output.print(
		safeText`Saved ${output.command(file)} (${formatBytes(archive.length)}): ${output.line(contents.join(', '))}.`,
	);
	output.print(safeText`Open it with --from. Outside Secrets, redaction is heuristic: share it with care.`);
	for (const warning of warnings) {
		output.remark(warning);
	}

	return 0;
}

export const snapshotCommand: Command = {
	name: 'snapshot',
	summary: 'Save releases and their live state to a redacted archive',
	usage: ['snapshot --file FILE.tar.gz', 'snapshot NAME --file FILE.tar.gz'],
	examples: ['snapshot payments/api --file before.tar.gz', 'snapshot -n payments --file payments.tar.gz'],
	notes: [
		'Saves release records, live objects, events, the logs of failing pods, API discovery and the server time. ' +
			'Open the file with --from, or pass it to `report --compare`.',
		'A snapshot is not a backup: its secrets are removed, and it cannot be written to a cluster.',
	],
	flags: [
		defineValueFlag('file FILE', 'text', 'Archive to create, with mode 0600'),
		defineValueFlag('log FILE', 'text', 'Also save the resources that `triage --log FILE` reads'),
		defineBooleanFlag('overwrite', 'Replace an existing file'),
	],
	outputs: ['text', 'json'],
	run: saveSnapshot,
};
