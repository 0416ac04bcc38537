import {fail, type ExitCode} from '../../../core/problem/problem.ts';
import {plural} from '../../../core/text/plural.ts';
import {shown, words} from '../../../core/text/shown.ts';
import {recoverValues} from '../../../use-cases/recover-values.ts';
import type {Context} from '../../command.ts';
import {releaseJson, releaseWords} from '../../output/release.ts';
import type {NamedRelease} from '../../parse/release-name.ts';

/** Writes a revision's values to a file. Exits 8 if the values were recovered from a corrupt record. */
export const recover = async (release: NamedRelease, file: string, {open, output, flags, format, options: {environment}, signal}: Context): Promise<ExitCode> => {
	const session = await open();

	if (!session.ok) {
		return output.problem(session.problem);
	}

	const result = await output.drain(recoverValues(session.value, {
		...release, file, overwrite: flags.yes('overwrite'), person: environment['USER'] ?? environment['LOGNAME'] ?? null,
	}, signal));

	if (!result.ok) {
		return output.problem(result.problem);
	}

	const {release: of, file: written, keys, fault} = result.value;

	if (format === 'json') {
		output.json({
			release: releaseJson(of, output), part: words('values'), file: output.text(written), keys,
		});
	} else {
		output.print(shown`${releaseWords(of, output)}: wrote the values of revision ${of.revision ?? 0} (${plural(keys, 'key')}) to ${output.line(written)}. The file is unredacted and readable only by you.`);
	}

	return fault === null ? 0 : output.problem(fail('record-fault', fault.message, fault.hint).problem);
};
