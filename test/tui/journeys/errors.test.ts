import {describe, it} from 'vitest';
import type {ReleaseRecordListing} from '../../../source/release/storage/types.ts';
import type {Session} from '../../../source/session/types.ts';
import {fail, ok} from '../../../source/shared/result.ts';
import {offline, planVerdict, releaseList} from '../../support/ui/conditions.ts';
import {demoSession} from '../../support/ui/demo-session.ts';
import {lineWith} from '../../support/ui/messages.ts';
import {openInTest} from '../../support/ui/open-in-test.ts';

/** Creates a demo session whose record listings are transformed by `change`. */
const createSessionWithListing = async (
	change: (listing: ReleaseRecordListing) => ReturnType<typeof ok<ReleaseRecordListing>> | ReturnType<typeof fail>,
): Promise<Session> => {
	const {session} = await demoSession();
	return {
		...session,
		store: {
			...session.store,
			async *list(scope, signal) {
				const listed = yield* session.store.list(scope, signal);
				return listed.ok ? change(listed.value) : listed;
			},
		},
	};
};

describe('unreachable cluster', () => {
	it('shows the error with a hint and retries on ctrl-r', async () => {
		let isDown = true;
		const session = await createSessionWithListing(listing =>
			isDown
				? fail(
						'unreachable',
						'The API server at https://10.0.0.1 does not answer.',
						'Check the VPN, then read again with ctrl-r.',
					)
				: ok(listing),
		);
		const {store} = session;
		const ui = openInTest({
			...session,
			store: {
				...store,
				async *list(scope, signal) {
					return isDown
						? fail(
								'unreachable',
								'The API server at https://10.0.0.1 does not answer.',
								'Check the VPN, then read again with ctrl-r.',
							)
						: yield* store.list(scope, signal);
				},
			},
		});
		await ui.see('The API server at https://10.0.0.1 does not answer.', 'Check the VPN', 'load failed');
		isDown = false;
		ui.press('reload');
		await ui.see(releaseList);
	});

	it('keeps the previous list and reports the failed refresh', async () => {
		let isDown = false;
		const ui = openInTest(
			await createSessionWithListing(listing =>
				isDown ? fail('timed-out', 'No answer within 10 s.') : ok(listing),
			),
		);
		await ui.see(releaseList);
		isDown = true;
		ui.press('reload');
		await ui.see('No answer within 10 s.', 'payments/api', offline, 'offline');
	});
});

describe('missing RBAC permissions', () => {
	it('shows the error above the releases that could be listed', async () => {
		const ui = openInTest(
			await createSessionWithListing(listing =>
				ok({
					...listing,
					narrowedTo: 'payments',
					readErrors: [
						fail('forbidden', 'Cannot list Secrets in all namespaces: your user may not.').problem,
					],
				}),
			),
		);
		await ui.see('Cannot list Secrets in all namespaces', lineWith('namespace payments'), 'payments/api');
	});
});

describe('missing Helm binary', () => {
	it('shows a warning in the header and blocks a rollback', async () => {
		const {session} = await demoSession();
		const ui = openInTest({...session, helm: null});
		await ui.see('no Helm', 'payments/api');
		ui.press('filter');
		ui.type('payments/api\r');
		await ui.see('1 of 23');
		ui.press('rollback');
		await ui.see(planVerdict('stop'), 'helm-missing');
	});
});
