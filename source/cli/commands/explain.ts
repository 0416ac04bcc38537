import type {ExitCode} from '../../core/problem/problem.ts';
import {safeText} from '../../core/text/shown.ts';
import {explainLogFile} from '../../use-cases/explain-log.ts';
import type {Command, CommandContext} from '../command.ts';
import {checkArgumentCount} from '../parse/words.ts';
import {serializeLogFindings} from './explain/json.ts';
import {formatLogFindings} from './explain/text.ts';

export const explainCommand: Command = {
	name: 'explain',
	summary: 'Explain the Helm errors in a log',
	usage: ['explain FILE', 'explain -'],
	examples: ['explain deploy.log'],
	notes: [
		'Reads output from Helm, CI runners, Terraform, Argo CD, Flux or kubectl, including colors, timestamps and wrapped lines. Use - for standard input. Needs no cluster.',
		'Exits 3 if the log contains a known error, otherwise 0.',
	],
	flags: [],
	outputs: ['text', 'json'],
	async run(context) {
		const positionals = checkArgumentCount(context.positionals, 1, 1, explainCommand);
		return positionals.ok ? runExplain(positionals.value[0]!, context) : context.output.problem(positionals.problem);
	},
};

const runExplain = async (path: string, {output, openLocal, format, signal}: CommandContext): Promise<ExitCode> => {
	const result = await output.drain(explainLogFile(await openLocal(), {path}, signal));

	if (!result.ok) {
		return output.problem(result.problem);
	}

	const {findings, isWhole: isComplete} = result.value;

	if (format === 'json') {
		output.json(serializeLogFindings(findings, output));
	} else {
		output.print(formatLogFindings(result.value, output));
	}

	if (!isComplete) {
		output.remark(safeText`The log contains too many distinct errors, so the rest of it was not analyzed.`);
	}

	return findings.length === 0 ? 0 : 3;
};
