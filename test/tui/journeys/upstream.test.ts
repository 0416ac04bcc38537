import {expect, it} from 'vitest';
import {triageRelease} from '../../../source/triage/pipeline.ts';
import {valueOf} from '../../scenarios/value-of.ts';
import {createRealSession} from '../../support/builders/session-options.ts';
import {releaseState, tab} from '../../support/ui/conditions.ts';
import {lineWith} from '../../support/ui/messages.ts';
import {openInTest} from '../../support/ui/open-in-test.ts';

it('opens the release that causes the problem with one key', async () => {
	const session = await createRealSession({from: 'fixtures/real/dependency-port-moved'});
	const {triage} = await valueOf(
		triageRelease(session, {namespace: 'payments', name: 'shop', live: true}, new AbortController().signal),
	);
	const {upstream} = triage.findings[0]!;
	expect(triage.recommended?.request).toMatchObject({action: 'rollback', release: upstream});
	const ui = openInTest(session);
	await ui.see('▸ down', 'payments/shop');
	ui.press('open');
	await ui.see(tab('decision'), lineWith('payments/cache'));
	ui.press('upstream');
	await ui.see(`› ${upstream!.name}`, releaseState('working'));
});
