/** The effects behind the History tab, the namespace picker and the report prompt. */
import {describeRevisionChanges, type ChangePhrase} from '../../diff/revision-changes.ts';
import {toEventTarget} from '../../health/owned-pods.ts';
import {omitManagedFields} from '../../kubernetes/fields.ts';
import {buildListQuery} from '../../kubernetes/selectors.ts';
import type {History} from '../../release/history/types.ts';
import {createReleaseReport} from '../../report/collect.ts';
import {formatReportMarkdown} from '../../report/markdown.ts';
import type {Session} from '../../session/types.ts';
import {isApiObject, type JsonValue} from '../../shared/json.ts';
import {printYaml} from '../../shared/print-yaml.ts';
import {createProgressStep, forwardProgress, type AsyncTask} from '../../shared/progress.ts';
import {ok} from '../../shared/result.ts';
import type {ChangesByRevision} from '../state/diagnosis.ts';
import type {EffectSignatures} from '../state/effect.ts';

const appendToPhrase = ({text, brief = text, values}: ChangePhrase, suffix: string): ChangePhrase => ({
	text: text + suffix,
	brief: brief + suffix,
	values: values && {...values, after: values.after + suffix},
});

const revisionsPerUpdate = 20;

/**
 * Compares each readable revision with the readable one before it.
 * @yields The newest revisions of a long history first.
 */
export async function* readRevisionChanges({redactor}: Session, {revisions}: History): AsyncTask<ChangesByRevision> {
	const readable = revisions.flatMap(({revision, record}) => {
		const release = record.decoded?.release ?? null;
		return revision === null || release === null ? [] : [{revision, release}];
	});
	const changes = new Map<number, readonly ChangePhrase[]>();
	for (const [index, before] of readable.slice(1).entries()) {
		const {revision, release} = readable[index]!;
		const phrases = describeRevisionChanges(before.release, release, redactor);
		const baseline = before.revision === revision - 1 ? '' : ` since revision ${before.revision}`;
		const last = phrases.at(-1) ?? {text: 'no changes'};
		changes.set(revision, [...phrases.slice(0, -1), appendToPhrase(last, baseline)]);
		if (changes.size % revisionsPerUpdate === 0) {
			yield {kind: 'partial', value: new Map(changes)};
		}
	}

	return ok(changes);
}

export async function* listNamespaces({cluster}: Session, signal: AbortSignal): AsyncTask<readonly string[]> {
	yield createProgressStep('listing namespaces');
	const query = buildListQuery('v1', 'Namespace', null);
	const result = (await cluster?.list(query, signal)) ?? ok([]);
	return result.ok
		? ok(result.value.filter(item => isApiObject(item)).map(item => toEventTarget(item).name))
		: result;
}

export async function* writeReport(
	session: Session,
	{release, path}: EffectSignatures['write-report']['input'],
	signal: AbortSignal,
): AsyncTask<string> {
	const report = yield* forwardProgress(createReleaseReport(session, release, signal));
	return report.ok
		? session.files.saveFile(path, `${formatReportMarkdown(report.value, session.redactor)}\n`, false)
		: report;
}

export async function* formatLiveYaml({redactor}: Session, live: JsonValue): AsyncTask<string> {
	yield createProgressStep('formatting the resource');
	const object = omitManagedFields(live);
	redactor.learnJson(object);
	return ok(redactor.text(printYaml(redactor.json(object))));
}
