/** Works out what the user pasted or typed: a Secret's name, a release record, Helm's output or the path of a file. */
import {homedir} from 'node:os';
import {getRule} from '../../explain/catalog/runbook.ts';
import {findErrorCause, getCauseConfidence, summarizeCause} from '../../explain/causes.ts';
import {explainLogFile, maxExplainLogBytes} from '../../explain/collect.ts';
import {findFailureOutcome} from '../../explain/error-text.ts';
import type {ExplainedLog} from '../../explain/line-errors.ts';
import type {ExplainFinding} from '../../explain/types.ts';
import type {StoredObject} from '../../kubernetes/object-metadata.ts';
import {belongsToRelease} from '../../release/history/identity.ts';
import {parseRecordReference} from '../../release/record/storage-object.ts';
import {buildRecordHistory, decodeFile} from '../../session/decode-file.ts';
import type {Session} from '../../session/types.ts';
import {compact} from '../../shared/compact.ts';
import {drainSteps, forwardProgress, type AsyncTask} from '../../shared/progress.ts';
import {fail, ok, type Result} from '../../shared/result.ts';
import {confidenceLabels} from '../../triage/render/view.ts';
import type {EffectSignatures, InspectedInput, ReleaseName} from '../state/effect.ts';
import {withTone, type TonedText} from '../state/model.ts';

/** Finds the releases of a name in the namespaces that the session covers. */
async function findReleasesByName(
	{store, location}: Session,
	name: string,
	signal: AbortSignal,
): Promise<Result<readonly StoredObject[]>> {
	const listed = await drainSteps(
		store.list({namespace: location.allNamespaces ? null : location.namespace, name}, signal),
	);
	return listed.ok ? ok(listed.value.objects.filter(object => belongsToRelease(object, name))) : listed;
}

async function findRecord(
	session: Session,
	{objectName, release: name, revision}: NonNullable<ReturnType<typeof parseRecordReference>>,
	signal: AbortSignal,
): Promise<Result<InspectedInput>> {
	const found = await findReleasesByName(session, name, signal);
	if (!found.ok) {
		return found;
	}

	const releases = found.value.filter(object => object.name === objectName).map(({namespace}) => ({namespace, name}));
	return releases.length === 0
		? fail(
				'not-found',
				`Release record ${objectName} was not found.`,
				'It may have been pruned. Press ctrl-n to switch the namespace, or ctrl-k to switch the context.',
			)
		: ok({kind: 'name', releases, revision});
}

function describeFinding(finding: ExplainFinding): readonly TonedText[] {
	const rule = getRule(finding.row);
	const cause = findErrorCause(finding);
	const outcome = findFailureOutcome(finding.text);
	return [
		withTone(`✖ ${cause?.title ?? rule.title} (${confidenceLabels[getCauseConfidence(finding)]})`, 'bad'),
		withTone([cause?.meaning ?? rule.page.meaning, outcome?.summary].filter(Boolean).join(' ')),
		withTone(''),
		withTone(`Line ${finding.line}: ${finding.text.replaceAll(/\s+/gu, ' ')}`, 'quiet'),
		withTone(''),
		withTone(`Fix: ${cause === null ? rule.page.safe : `${cause.fix}.`}`),
		...(cause === null ? [withTone(`Avoid: ${rule.page.dangerous}`, 'attention')] : []),
		withTone(''),
	];
}

function describeLog({findings, otherErrors, isWhole}: ExplainedLog): readonly TonedText[] {
	const isRecognized = findings.length > 0 || otherErrors.some(({cause}) => cause !== null);
	return compact([
		!isRecognized &&
			withTone(
				'▲ This is neither a release record nor a known Helm error. It may still contain other errors.',
				'attention',
			),
		...findings.flatMap(finding => describeFinding(finding)),
		...otherErrors.flatMap(({line, text, cause}, index) => [
			index > 0 && withTone(''),
			isRecognized &&
				withTone(`✖ ${cause === null ? 'This error is not recognized.' : summarizeCause(cause)}`, 'bad'),
			withTone(''),
			withTone(`Line ${line}: ${text}`, 'quiet'),
		]),
		!isWhole && withTone('The log has too many distinct errors, so its end was not analyzed.', 'attention'),
	]);
}

/** Helm rarely names the namespace. If the log names no release either, it is taken to be about `current`. */
async function listLogReleases(
	session: Session,
	{findings}: ExplainedLog,
	current: ReleaseName | null,
	signal: AbortSignal,
): Promise<readonly ReleaseName[]> {
	const named = new Map(
		findings.flatMap(({namespace, release: name}) =>
			name === null ? [] : [[`${namespace}/${name}`, {namespace, name}] as const],
		),
	);
	const releases: ReleaseName[] = named.size === 0 && findings.length > 0 && current !== null ? [current] : [];
	for (const {namespace, name} of named.values()) {
		const found = namespace === null ? await findReleasesByName(session, name, signal) : ok([]);
		const namespaces =
			found.ok && found.value.length > 0
				? found.value.map(object => object.namespace)
				: [namespace ?? session.location.namespace];
		releases.push(...namespaces.map(other => ({namespace: other, name})));
	}

	return [...new Map(releases.map(release => [`${release.namespace}/${release.name}`, release])).values()];
}

/** A single line is a path if that file exists. It is never standard input, which is the terminal. */
async function readInputBytes(
	{files}: Session,
	text: string,
	signal: AbortSignal,
): Promise<Result<{readonly name: string; readonly bytes: Uint8Array}>> {
	const pasted = ok({name: 'the pasted text', bytes: Buffer.from(text)});
	if (text.includes('\n') || text.length > 250) {
		return pasted;
	}

	if (text === '-' || text.startsWith('/dev/')) {
		return fail('usage', 'The UI cannot read standard input or a device.', 'Enter the path of a file.');
	}

	const read = await files.readInput(
		text.replace(/^~(?=\/)/u, () => homedir()),
		maxExplainLogBytes,
		signal,
	);
	if (read.ok) {
		return ok({name: text, bytes: read.value});
	}

	// A sentence or a short payload is not a mistyped path.
	return /\s|^[\w+/=]{80,}$/u.test(text) && !/^[./~]/u.test(text) ? pasted : read;
}

export async function* inspectInput(
	session: Session,
	{text: rawText, release}: EffectSignatures['inspect-input']['input'],
	signal: AbortSignal,
): AsyncTask<InspectedInput> {
	// Terminals send a pasted line break as a carriage return.
	const text = rawText.replaceAll(/\r\n?/gu, '\n');
	const record = /\s/u.test(text.trim()) ? null : parseRecordReference(text.trim());
	if (record !== null) {
		return findRecord(session, record, signal);
	}

	const input = await readInputBytes(session, text.trim().includes('\n') ? text : text.trim(), signal);
	if (!input.ok) {
		return input;
	}

	const {name, bytes} = input.value;
	const local = {...session, files: {...session.files, readInput: async () => ok(bytes)}};
	const file = yield* forwardProgress(decodeFile(local, {path: name}, signal));
	if (file.ok && file.value.records.length > 0) {
		const {records, stored, syntaxErrors, problems, notes} = file.value;
		const histories = stored.map(({object}, index) => {
			const decoded = records[index]!;
			if (decoded.release !== null) {
				session.redactor.learnRelease(decoded.release);
			}

			return buildRecordHistory(object, decoded);
		});
		const warnings = [
			...syntaxErrors.map(({line, message}) => `Line ${line}: ${message}`),
			...problems.map(({message}) => message),
			...notes,
		];
		return histories.length > 0
			? ok({kind: 'records', histories, warnings})
			: fail('record-fault', records[0]!.decodeError!.message, records[0]!.decodeError!.hint);
	}

	const log = yield* forwardProgress(explainLogFile(local, {path: name}, signal));
	return log.ok
		? ok({
				kind: 'log',
				log: {name, findings: log.value.findings},
				lines: describeLog(log.value).map(item => withTone(session.redactor.text(item.text), item.tone)),
				releases: await listLogReleases(session, log.value, release, signal),
			})
		: log;
}
