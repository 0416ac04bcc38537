import {expect, it} from 'vitest';
import {formatHelmCommand, quoteTriageCommand} from '../../../source/actions/plan/commands.ts';

it('names a storage driver other than the default in Helm commands', () => {
	expect(formatHelmCommand({release: {driver: 'sql'}}, ['helm', 'list'])).toMatchInlineSnapshot(
		`"HELM_DRIVER=sql helm list"`,
	);
	expect(formatHelmCommand({release: {driver: 'secret'}}, ['helm', 'list'])).toBe('helm list');
});

it('adds the storage driver and --client-dead to helm-triage commands', () => {
	expect(quoteTriageCommand({release: {driver: 'sql'}, clientDead: 'job\n$&'}, 'repair web')).toBe(
		"`helm-triage repair web --driver=sql --client-dead='job $&'`",
	);
	expect(quoteTriageCommand({release: {driver: 'secret'}}, 'repair web')).toBe('`helm-triage repair web`');
});
