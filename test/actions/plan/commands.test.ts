import {expect, it} from 'vitest';
import {completeCommands, formatHelmCommand} from '../../../source/actions/plan/commands.ts';

it('names a storage driver other than the default in Helm commands', () => {
	expect(formatHelmCommand({release: {driver: 'sql'}}, ['helm', 'list'])).toBe('HELM_DRIVER=sql helm list');
	expect(formatHelmCommand({release: {driver: 'secret'}}, ['helm', 'list'])).toBe('helm list');
});

it('adds missing flags to quoted commands only', () => {
	expect(
		completeCommands(
			{release: {driver: 'sql'}, clientDead: 'job\n$&'},
			'helm-triage suggests `helm-triage repair web`, then `helm-triage undo --driver=sql`.',
		),
	).toBe(
		"helm-triage suggests `helm-triage repair web --driver=sql --client-dead='job $&'`, " +
			"then `helm-triage undo --driver=sql --client-dead='job $&'`.",
	);
});
