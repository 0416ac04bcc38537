import {fail, type ExitCode} from '../../../core/problem/problem.ts';
import {formatSafeCount} from '../../../core/text/plural.ts';
import {safeText, safeLiteral} from '../../../core/text/shown.ts';
import {recoverValues} from '../../../use-cases/recover-values.ts';
import type {CommandContext} from '../../command.ts';
import {serializeReleaseReference, formatReleaseReference} from '../../output/release.ts';
import type {ReleaseArgument} from '../../parse/release-name.ts';

/** Writes a revision's values to a file. Exits 8 if the values were recovered from a corrupt record. */
export const runRecoverValues = async (release: ReleaseArgument, file: string, {open, output, flags, format, options: {environment}, signal}: CommandContext): Promise<ExitCode> => {
	const session = await open();

	if (!session.ok) {
		return output.problem(session.problem);
	}

	const result = await output.drain(recoverValues(session.value, {
		...release, file, overwrite: flags.isSet('overwrite'), person: environment['USER'] ?? environment['LOGNAME'] ?? null,
	}, signal));

	if (!result.ok) {
		return output.problem(result.problem);
	}

	const {release: recoveredRelease, file: outputFile, keys, fault: decodeError} = result.value;

	if (format === 'json') {
		output.json({
			release: serializeReleaseReference(recoveredRelease, output), part: safeLiteral('values'), file: output.text(outputFile), keys,
		});
	} else {
		output.print(safeText`${formatReleaseReference(recoveredRelease, output)}: wrote the values of revision ${recoveredRelease.revision ?? 0} (${formatSafeCount(keys, 'key')}) to ${output.line(outputFile)}. The file is unredacted and readable only by you.`);
	}

	return decodeError === null ? 0 : output.problem(fail('record-fault', decodeError.message, decodeError.hint).problem);
};
