import type {ReleaseReference} from '../core/ledger/types.ts';
import {printYaml} from '../core/print/yaml.ts';
import {ok, type Result} from '../core/problem/problem.ts';
import {isMapping} from '../core/record/json-kinds.ts';
import type {DecodeError} from '../core/record/types.ts';
import type {Session} from '../ports/session.ts';
import type {AsyncTask} from '../ports/step.ts';
import {writeAuditEvent, type ReadOnlyAuditEvent} from './note-act.ts';
import {loadUsername} from './person.ts';
import {forwardProgress} from './progress.ts';
import {readReleasePart} from './show-part.ts';

export type RecoverValuesInput = {
	readonly namespace: string | null;
	readonly name: string;
	/** Null selects the latest revision. */
	readonly revision: number | null;
	readonly file: string;
	readonly overwrite: boolean;
	/** The username for the journal. Null falls back to the operating system user. */
	readonly person: string | null;
};

type RecoveredValues = {
	readonly release: ReleaseReference;
	readonly file: string;
	/** The number of top-level keys. */
	readonly keys: number;
	/** A decode error that did not prevent reading the values. */
	readonly fault: DecodeError | null;
};

type RecoveryAuditFields = Pick<ReadOnlyAuditEvent, 'result' | 'reason'>;

/**
 * Writes a revision's user-supplied values to a file with mode 0600. The YAML is unredacted so that it can be passed to
 * `helm upgrade -f`. The export is journaled first, without the values.
 * Errors: read errors, `state-unwritable` for the journal, and `usage` if the file exists or cannot be written.
 */
export async function * recoverValues(session: Session, {namespace, name, revision, file, overwrite, person: user}: RecoverValuesInput, signal: AbortSignal): AsyncTask<RecoveredValues> {
	const valuesPart = yield * forwardProgress(readReleasePart(session, {
		namespace, name, revision, part: 'values', all: false, reveal: true, contents: false,
	}, signal));
	if (!valuesPart.ok) {
		return valuesPart;
	}

	const {release, value, fault: decodeError} = valuesPart.value;
	await loadUsername(session);
	const audit = async (fields: RecoveryAuditFields): Promise<Result<null>> => writeAuditEvent(session, release, {
		person: user, action: 'recover', step: `values of revision ${release.revision}`, ...fields,
	});
	const startEntry = await audit({result: 'started', reason: `to ${file}`});
	if (!startEntry.ok) {
		return startEntry;
	}

	const saved = await session.files.saveFile(file, printYaml(value), overwrite);
	const endEntry = await audit(saved.ok ? {result: 'written', reason: `to ${saved.value}`} : {result: 'not written', reason: saved.problem.message});
	if (!saved.ok) {
		return saved;
	}

	return endEntry.ok
		? ok({
			release, file: saved.value, keys: isMapping(value) ? Object.keys(value).length : 0, fault: decodeError,
		})
		: endEntry;
}
