import {printYaml} from '../../core/print/yaml.ts';
import {ok} from '../../core/problem/problem.ts';
import {isList} from '../../core/record/json-kinds.ts';
import type {Hook, JsonValue} from '../../core/record/types.ts';
import type {Session} from '../../ports/session.ts';
import type {AsyncTask} from '../../ports/step.ts';
import {readRevisionPart} from '../../use-cases/show-part.ts';
import type {RecordPartName, RecordPartText, EffectSignatures} from '../state/effect.ts';

const formatHook = ({name, kind, events, weight, deletePolicies: policies, lastRun, manifest}: Hook): string => [
	`# ${kind}/${name}`,
	`# events: ${events.join(', ')}; weight: ${weight}${policies.length === 0 ? '' : `; delete policy: ${policies.join(', ')}`}`,
	`# last run: ${lastRun.phase === '' ? 'none recorded' : `${lastRun.phase}${lastRun.startedAt === null ? '' : `, started ${lastRun.startedAt}`}${lastRun.completedAt === null ? '' : `, completed ${lastRun.completedAt}`}`}`,
	manifest.trim(),
].join('\n');

const emptyPartMessages: Readonly<Record<RecordPartName, string>> = {
	values: 'No user-supplied values. The chart defaults apply.',
	'all-values': 'The chart has no values.',
	manifest: 'The manifest is empty.',
	hooks: 'This revision has no hooks.',
};

function formatRecordPart(part: RecordPartName, value: JsonValue): string {
	if (value === null || value === '' || (isList(value) && value.length === 0)) {
		return emptyPartMessages[part];
	}

	if (part === 'hooks') {
		// For hooks, the value is the hook list of the release record, with redacted manifests.
		return (value as unknown as readonly Hook[]).map(hook => formatHook(hook)).join('\n---\n');
	}

	if (typeof value === 'string') {
		return value;
	}

	const text = printYaml(value);
	return text === '{}\n' ? emptyPartMessages[part] : text;
}

/** Returns the values, manifest or hooks of a revision as redacted text. */
export async function * loadRecordPart(session: Session, {history, revision, part}: EffectSignatures['read-part']['input'], signal: AbortSignal): AsyncTask<RecordPartText> {
	yield {
		kind: 'progress', what: 'reading the release record', done: 0, total: null,
	};
	const all = part === 'all-values';
	const result = await readRevisionPart(session, {history, revision, part: all ? 'values' : part, all, reveal: false}, signal);
	if (!result.ok) {
		return result;
	}

	return ok({part, text: formatRecordPart(part, result.value.value)});
}
