import {expect, it} from 'vitest';
import {getRule, listRuleSections, runbookRules} from '../../../source/explain/catalog/runbook.ts';
import type {KeyCommand} from '../../../source/tui/keys/table.ts';
import {nameKeys} from '../../../source/tui/keys/name-keys.ts';
import {uiVocabulary} from '../../../source/tui/keys/vocabulary.ts';

const available = new Set<KeyCommand>(['client-dead', 'force', 'options', 'keep-history', 'acknowledge', 'recreate']);

it.each([
	['If it has stopped, pass --client-dead REASON.', 'If it has stopped, press K.'],
	['Plan again with --force-conflicts to see the fields.', 'Press F to see the fields.'],
	['Use --no-hooks to skip hooks.', 'Press O (Hooks: skip) to skip hooks.'],
	['Pass --wait=ordered to keep it.', 'Press O (Wait: ordered) to keep it.'],
	['To create it again, add --recreate=deployment/web.v2.', 'To create it again, press +.'],
	['Or continue with --acknowledge helm-unsupported.', 'Or continue with the key a.'],
])('names the key in "%s"', (text, expected) => {
	expect(nameKeys(text, available)).toBe(expected);
});

it.each([
	'Add --suspend to suspend it first.',
	'Choose another Helm with --helm PATH.',
	'It was uninstalled with --keep-history.',
	'Run helm-triage adopt NAME OBJECT --keep.',
])('leaves "%s" as it is', text => {
	expect(nameKeys(text, available)).toBe(text);
});

it.each([
	['Undo: helm-triage undo restores the record.', 'Undo: the key Z restores the record.'],
	['Saved. `helm-triage undo 20261102T03-shop-web` restores them.', 'Saved. The key Z restores them.'],
	['Roll back, or run helm-triage upgrade.', 'Roll back, or press V.'],
	['Run `helm-triage undo 2026 --values` first.', 'Run `helm-triage undo 2026 --values` first.'],
])('names the key of a release in "%s"', (text, expected) => {
	expect(nameKeys(text)).toBe(expected);
});

it('leaves no flag of its own in the runbook', () => {
	const pages = runbookRules.flatMap(rule =>
		listRuleSections(getRule(rule.id, uiVocabulary)).map(([, text]) => text),
	);
	expect(pages.filter(text => /--client-dead|--watch-for|--values-from/v.test(text))).toEqual([]);
});
