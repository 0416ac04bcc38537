import {describe, expect, it} from 'vitest';
import {formatMarkdownTable, formatRuleIndexMarkdown, formatRuleMarkdown} from '../../source/triage/render/markdown.ts';
import {runbookRules} from '../../source/explain/catalog/runbook.ts';
import {wording} from '../support/wording.ts';

const note = {
	note: 'Ask first.\nThen | act.',
	links: ['https://wiki.example.com/a'],
	commands: ['echo ```', 'kubectl get pods'],
};

describe('the runbook in Markdown', () => {
	it('renders a table of all rules', () => {
		const lines = formatRuleIndexMarkdown(runbookRules, new Map()).split('\n');
		expect(lines.slice(0, 2)).toEqual(['| rule | severity | situation |', '| --- | --- | --- |']);
		expect(lines.slice(2)).toHaveLength(runbookRules.length);
		expect(lines).toEqual(wording());
	});

	it('adds a single-line column for team notes', () => {
		const lines = formatRuleIndexMarkdown(runbookRules, new Map([['drift', note]])).split('\n');
		expect(lines[0]).toMatchInlineSnapshot(`"| rule | severity | situation | team notes |"`);
		expect(lines.find(line => line.startsWith('| `drift`'))).toEqual(
			wording('| warning |', String.raw`| Ask first. Then \| act. |`),
		);
		expect(new Set(lines.map(line => line.replaceAll(String.raw`\|`, '').split('|').length))).toEqual(new Set([6]));
	});

	it.each(runbookRules.map(({id}) => id))('renders every section of the %s page', id => {
		const rule = runbookRules.find(candidate => candidate.id === id)!;
		const page = formatRuleMarkdown(rule, null);
		expect(page.startsWith(`# ${rule.title}\n\n\`${id}\`, ${rule.severity}\n\n## Meaning\n\n`)).toBe(true);
		for (const text of [
			rule.page.meaning,
			rule.page.impact,
			rule.page.evidence,
			rule.page.safe,
			rule.page.dangerous,
			...rule.page.sources,
		]) {
			expect(page).toContain(text);
		}

		expect(page).not.toContain('Team notes');
	});

	it('puts team notes first and fences commands that contain backticks', () => {
		const page = formatRuleMarkdown(runbookRules[0]!, note);
		expect(page).toEqual(wording());
	});

	it('escapes pipes and line breaks in table cells', () => {
		expect(formatMarkdownTable(['a'], [['x|y\n  z']])).toBe('| a |\n| --- |\n| x\\|y z |');
	});
});
