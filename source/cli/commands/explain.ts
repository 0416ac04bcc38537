import type {ExitCode} from '../../core/problem/problem.ts';
import {shown} from '../../core/text/shown.ts';
import {explainLogFile} from '../../use-cases/explain-log.ts';
import type {Command, Context} from '../command.ts';
import {expectWords} from '../parse/words.ts';
import {explainJson} from './explain/json.ts';
import {explainText} from './explain/text.ts';

export const explain: Command = {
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
		const named = expectWords(context.words, 1, 1, explain);
		return named.ok ? explainOne(named.value[0]!, context) : context.output.problem(named.problem);
	},
};

const explainOne = async (path: string, {output, openLocal, format, signal}: Context): Promise<ExitCode> => {
	const result = await output.drain(explainLogFile(await openLocal(), {path}, signal));

	if (!result.ok) {
		return output.problem(result.problem);
	}

	const {findings, isWhole} = result.value;

	if (format === 'json') {
		output.json(explainJson(findings, output));
	} else {
		output.print(explainText(result.value, output));
	}

	if (!isWhole) {
		output.remark(shown`The log contains too many distinct errors, so the rest of it was not analyzed.`);
	}

	return findings.length === 0 ? 0 : 3;
};
