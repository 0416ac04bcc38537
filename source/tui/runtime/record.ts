/** The effects behind the Record tab. */
import {inspectSequence} from '../../drift/inspect-sequence.ts';
import type {Hook, Release} from '../../helm/types.ts';
import {listChartFiles} from '../../release/record/chart-files.ts';
import {formatSequence} from '../../sequence/format.ts';
import {loadUsername} from '../../session/identity.ts';
import {readRevisionPart, releaseParts, writeAuditEvent} from '../../session/show-part.ts';
import type {Session} from '../../session/types.ts';
import {formatBytes} from '../../shared/format.ts';
import {isEmptyMapping} from '../../shared/json.ts';
import {printYaml} from '../../shared/print-yaml.ts';
import {createProgressStep, forwardProgress, type AsyncTask} from '../../shared/progress.ts';
import {decodeTextFile} from '../../shared/read-input.ts';
import {ok, type Result} from '../../shared/result.ts';
import {buildMetadataLines} from '../screens/release/record/metadata.ts';
import type {EffectSignatures} from '../state/effect.ts';
import {withTone, type TonedText} from '../state/model.ts';
import type {RecordPart, RecordRequest, RecordText} from '../state/record.ts';
import {diffLineTones} from '../state/text-pane.ts';

const formatHook = ({name, kind, events, weight, deletePolicies: policies, lastRun, manifest}: Hook): string =>
	[
		`# ${kind}/${name}`,
		`# events: ${events.join(', ')}; weight: ${weight}${policies.length === 0 ? '' : `; delete policy: ${policies.join(', ')}`}`,
		'# last run: ' +
			(lastRun.phase === ''
				? 'none recorded'
				: `${lastRun.phase}${lastRun.startedAt === null ? '' : `, started ${lastRun.startedAt}`}` +
					(lastRun.completedAt === null ? '' : `, completed ${lastRun.completedAt}`)),
		manifest.trim(),
	].join('\n');

/** Other chart files are often keys or certificates, which no pattern recognizes reliably. */
const chartSourcePattern = /^(?:Chart\.(?:yaml|lock)$|values\.schema\.json$|templates\/|crds\/)/u;

function formatChartFiles(release: Release, {redactor}: Session, isRevealed: boolean): string {
	const files = listChartFiles(release).map(([name, content]) => ({name, bytes: Buffer.from(content)}));
	const formatContent = (name: string, text: string | null): string => {
		if (text === null || isRevealed) {
			return text ?? '# Binary file';
		}

		if (name === 'values.yaml') {
			return printYaml(redactor.json(release.chartValues, ['values']));
		}

		return chartSourcePattern.test(name) ? redactor.yaml(text) : redactor.fingerprint(text);
	};

	return files.length === 0
		? ''
		: [
				files.map(({name, bytes}) => `# ${formatBytes(bytes.length).padStart(9)}  ${name}`).join('\n'),
				...files.map(
					({name, bytes}) => `# File: ${name}\n${formatContent(name, decodeTextFile(bytes)).trimEnd()}`,
				),
			].join('\n---\n');
}

const emptyMessages: Readonly<Partial<Record<RecordPart, string>>> = {
	values: '# No values were set.',
	manifest: '# The manifest is empty.',
	hooks: '# This revision has no hooks.',
	notes: 'This revision has no notes.',
	files: '# The record does not contain the chart.',
};

async function formatStoredPart(
	session: Session,
	{history, revision, part, isAlternate, isRevealed}: RecordRequest,
	signal: AbortSignal,
): Promise<Result<string>> {
	const release = revision.record.decoded?.release ?? null;
	if (part === 'files' && release !== null) {
		return ok(formatChartFiles(release, session, isRevealed));
	}

	const storedPart = releaseParts.find(name => name === part) ?? 'record';
	const read = await readRevisionPart(
		session,
		{history, revision, part: storedPart, all: isAlternate, reveal: isRevealed},
		signal,
	);
	if (!read.ok) {
		return read;
	}

	const {value} = read.value;
	if (value === null || typeof value === 'string' || isEmptyMapping(value)) {
		return ok(typeof value === 'string' ? value : '');
	}

	if (part === 'hooks') {
		// For hooks, the value is the hook list of the release record.
		return ok((value as unknown as readonly Hook[]).map(hook => formatHook(hook)).join('\n---\n'));
	}

	return ok(part === 'json' ? JSON.stringify(value, null, 2) : printYaml(value));
}

const toRecordText = (lines: readonly TonedText[]): RecordText => ({
	text: lines.map(({text}) => text.replaceAll('\n', ' ')).join('\n'),
	tones: lines.map(({tone}) => tone),
	isRevealed: false,
});

/** Returns one part of a record as text. Secrets are revealed only after the journal has recorded it and `purpose`. */
export async function* readRecordPart(
	session: Session,
	request: RecordRequest,
	signal: AbortSignal,
	purpose: string | null = null,
): AsyncTask<RecordText> {
	const {history, revision, part, isAlternate, isRevealed} = request;
	if (part === 'metadata') {
		return ok(toRecordText(buildMetadataLines(revision)));
	}

	if (part === 'order') {
		const report = yield* forwardProgress(
			inspectSequence(session, {history, revision: revision.revision, reverse: isAlternate}, signal),
		);
		return report.ok
			? ok(toRecordText(formatSequence(report.value).map(({text, role}) => withTone(text, diffLineTones[role]))))
			: report;
	}

	yield createProgressStep('reading the release record');
	const text = await formatStoredPart(session, request, signal);
	if (!text.ok) {
		return text;
	}

	if (isRevealed) {
		await loadUsername(session);
		const step = `${part} of revision ${revision.revision ?? '·'}`;
		const entry = await writeAuditEvent(session, history.release, {
			person: null,
			action: 'reveal',
			step,
			result: 'shown',
			reason: purpose,
		});
		if (!entry.ok) {
			return entry;
		}
	}

	// Redacting the text as a whole finds secrets that span lines, and keeps a search from matching them.
	const content = isRevealed ? text.value : session.redactor.text(text.value);
	return ok({
		text: content === '' ? (emptyMessages[part] ?? '') : content,
		tones: part === 'notes' ? [] : null,
		isRevealed,
	});
}

export async function* saveRecordPart(
	session: Session,
	{path, ...request}: EffectSignatures['save-part']['input'],
	signal: AbortSignal,
): AsyncTask<string> {
	const part = yield* forwardProgress(readRecordPart(session, request, signal, `to save it as ${path}`));
	if (!part.ok) {
		return part;
	}

	const text = part.value.isRevealed ? part.value.text : session.redactor.text(part.value.text);
	return session.files.saveFile(path, text.endsWith('\n') ? text : `${text}\n`, false);
}
