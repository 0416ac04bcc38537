import {quoteCommand} from '../../../core/command/command.ts';
import type {RepairSuggestion} from '../../../core/plan/repair/types.ts';
import type {ExitCode} from '../../../core/problem/problem.ts';
import {joinSafeText, repeatSafeText, safeText, safeLiteral, type SafeText} from '../../../core/text/shown.ts';
import {indentLines, wrapText} from '../../../core/text/wrap.ts';
import {listRepairs} from '../../../use-cases/list-repairs.ts';
import type {CommandContext} from '../../command.ts';
import type {Output} from '../../output/output.ts';
import {serializeReleaseReference, formatReleaseReference} from '../../output/release.ts';
import type {SafeJson} from '../../output/shown-json.ts';
import type {ReleaseArgument} from '../../parse/release-name.ts';
import {getPlanWidth} from '../plan/plan-text.ts';

const fourSpaces = repeatSafeText(safeLiteral(' '), 4);

const formatRepairOption = ({fix, title, risk, evidence, effect, command, needs}: RepairSuggestion, output: Output): SafeText => {
	const wrapDetail = (text: SafeText): readonly SafeText[] => indentLines(wrapText(text, getPlanWidth(output) - 4), fourSpaces);
	return joinSafeText([
		safeText`${output.text(title)} (${output.name(fix)}, risk ${safeLiteral(risk)})`,
		...command === null ? [] : [safeText`    ${output.command(quoteCommand(command))}`],
		...needs === null ? [] : wrapDetail(safeText`needs: ${output.text(needs)}`),
		...evidence.flatMap(item => wrapDetail(safeText`evidence: ${output.text(item)}`)),
		...wrapDetail(output.text(effect)),
	], safeLiteral('\n'));
};

/**
 * The documented JSON format of a repair option. `command` is a shell command line; if it is null, `needs` explains
 * what is missing.
 */
const serializeRepairOption = ({fix, title, risk, evidence, effect, command, needs}: RepairSuggestion, output: Output): SafeJson => ({
	fix: output.name(fix),
	title: output.text(title),
	risk: safeLiteral(risk),
	evidence: evidence.map(output.text),
	effect: output.text(effect),
	command: command === null ? null : output.command(quoteCommand(command)),
	needs: needs === null ? null : output.text(needs),
});

/** Lists the available repairs without changing anything. Exits 3 if there are any. */
export const showRepairs = async ({output, open, format, signal}: CommandContext, {namespace, name}: ReleaseArgument): Promise<ExitCode> => {
	const session = await open();
	if (!session.ok) {
		return output.problem(session.problem);
	}

	const result = await output.drain(listRepairs(session.value, {namespace, name}, signal));
	if (!result.ok) {
		return output.problem(result.problem);
	}

	const {release, offers: repairs} = result.value;
	if (format === 'json') {
		output.json({release: serializeReleaseReference(release, output), repairs: repairs.map(repair => serializeRepairOption(repair, output))});
	} else {
		output.print(repairs.length === 0
			? safeText`${formatReleaseReference(release, output)}: no repairs are available for its release records. Run \`helm-triage triage\` to diagnose the release.`
			: joinSafeText([formatReleaseReference(release, output), ...repairs.map(repair => formatRepairOption(repair, output))], safeLiteral('\n\n')));
	}

	return repairs.length === 0 ? 0 : 3;
};
