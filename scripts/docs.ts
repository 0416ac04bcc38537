/**
 * Generates the marked sections of the docs from the program's registries and its output on the demo.
 * `npm run docs` writes them. `npm run docs -- --check`, which the tests run, fails if they are out of date.
 */
import {execFileSync} from 'node:child_process';
import {globSync, readFileSync, writeFileSync} from 'node:fs';
import process from 'node:process';
import {loadCommands} from '../source/cli/command.ts';
import {allCommands} from '../source/cli/registry.ts';
import {exitCodes} from '../source/cli/usage.ts';
import {causeCatalog} from '../source/explain/catalog/causes.ts';
import {runbookRules} from '../source/explain/catalog/runbook.ts';
import {
	formatCauseIndexMarkdown,
	formatMarkdownTable,
	formatRuleIndexMarkdown,
} from '../source/triage/render/markdown.ts';
import {keyGroups, keyTable} from '../source/tui/keys/table.ts';

/** Defaults to the output of `npm run build`. Override it with `--cli PATH`. */
const cli = process.argv.includes('--cli') ? process.argv[process.argv.indexOf('--cli') + 1]! : 'distribution/cli.js';

const formatInlineCode = (text: string): string => `\`${text}\``;

/** The output is reproducible because the demo clock always starts at the same time. */
const captureConsoleBlock = (arguments_: readonly string[]): string => {
	let text: string;
	try {
		text = execFileSync(process.execPath, [cli, ...arguments_], {
			encoding: 'utf8',
			env: {PATH: process.env['PATH']},
			stdio: ['ignore', 'pipe', 'inherit'],
		});
	} catch (error) {
		const {status, stdout} = error as {status: number; stdout: string};
		// Exit code 3 means that a problem was found, or that a plan is blocked.
		if (status !== 3 || arguments_.includes('--dry-run')) {
			throw error;
		}

		text = stdout;
	}

	return `\`\`\`console\n$ helm-triage ${arguments_.join(' ')}\n${text.trimEnd()}\n\`\`\``;
};

const formatKeyName = (name: string): string => formatInlineCode(name === ' ' ? 'space' : name);

const commands = await loadCommands(allCommands);

const sections: Readonly<Record<string, () => string>> = {
	commands: () =>
		formatMarkdownTable(
			['command', 'description', 'output'],
			commands.map(({usage, summary, outputs}) => [
				usage.map(line => formatInlineCode(line)).join('<br>'),
				summary,
				outputs.map(output => formatInlineCode(output)).join(', '),
			]),
		),
	keys: () =>
		formatMarkdownTable(
			['group', 'keys', 'action'],
			keyGroups.flatMap(group =>
				Object.values(keyTable)
					.filter(key => key.group === group)
					.map(({keys, label}) => [group, keys.map(key => formatKeyName(key)).join(' '), label]),
			),
		),
	runbook: () => formatRuleIndexMarkdown(runbookRules, new Map()),
	causes: () => formatCauseIndexMarkdown(causeCatalog),
	exits: () =>
		formatMarkdownTable(
			['exit code', 'when'],
			exitCodes.map(([number, meaning]) => [String(number), meaning]),
		),
	list: () => captureConsoleBlock(['list', '--demo']),
	triage: () => captureConsoleBlock(['triage', 'payments/fraud', '--demo']),
};

/** Ages in seconds are not compared, because the demo clock advances while a command runs. */
const maskSeconds = (text: string): string => text.replaceAll(/\b\d{1,4} ?s\b/gv, 'N s');

for (const file of ['readme.md', ...globSync('docs/*/*.md')]) {
	const before = readFileSync(file, 'utf8');
	const after = before.replaceAll(/<!-- ([^\n>]+) -->\n.*?<!-- end -->/gsv, (_match, name: string) => {
		// The marker `demo ARGUMENTS` stands for the output of that command.
		const [first, ...rest] = name.split(' ');
		const render = first === 'demo' ? () => captureConsoleBlock([...rest, '--demo']) : sections[name];
		if (render === undefined) {
			throw new Error(`${file}: unknown section "${name}". Use one of: ${Object.keys(sections).join(', ')}.`);
		}

		return `<!-- ${name} -->\n${render()}\n<!-- end -->`;
	});

	if (!process.argv.includes('--check')) {
		writeFileSync(file, after);
	} else if (maskSeconds(after) !== maskSeconds(before)) {
		process.stderr.write(`${file} is out of date. Run \`npm run docs\`.\n`);
		process.exitCode = 1;
	}
}
