import type {ReleaseReference} from '../core/ledger/types.ts';
import {printYaml} from '../core/print/yaml.ts';
import {ok, type Result} from '../core/problem/problem.ts';
import {isMapping} from '../core/record/json-kinds.ts';
import type {Fault} from '../core/record/types.ts';
import type {Session} from '../ports/session.ts';
import type {Steps} from '../ports/step.ts';
import {noteAct, type NotedAct} from './note-act.ts';
import {askPerson} from './person.ts';
import {inside} from './progress.ts';
import {showPart} from './show-part.ts';

export type RecoverInput = {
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
	readonly fault: Fault | null;
};

type Line = Pick<NotedAct, 'result' | 'reason'>;

/**
 * Writes a revision's user-supplied values to a file with mode 0600. The YAML is unredacted so that it can be passed to
 * `helm upgrade -f`. The export is journaled first, without the values.
 * Errors: read errors, `state-unwritable` for the journal, and `usage` if the file exists or cannot be written.
 */
export async function * recoverValues(session: Session, {namespace, name, revision, file, overwrite, person}: RecoverInput, signal: AbortSignal): Steps<RecoveredValues> {
	const shown = yield * inside(showPart(session, {
		namespace, name, revision, part: 'values', all: false, reveal: true, contents: false,
	}, signal));
	if (!shown.ok) {
		return shown;
	}

	const {release, value, fault} = shown.value;
	await askPerson(session);
	const note = async (line: Line): Promise<Result<null>> => noteAct(session, release, {
		person, action: 'recover', step: `values of revision ${release.revision}`, ...line,
	});
	const noted = await note({result: 'started', reason: `to ${file}`});
	if (!noted.ok) {
		return noted;
	}

	const saved = await session.files.saveFile(file, printYaml(value), overwrite);
	const ended = await note(saved.ok ? {result: 'written', reason: `to ${saved.value}`} : {result: 'not written', reason: saved.problem.message});
	if (!saved.ok) {
		return saved;
	}

	return ended.ok
		? ok({
			release, file: saved.value, keys: isMapping(value) ? Object.keys(value).length : 0, fault,
		})
		: ended;
}
