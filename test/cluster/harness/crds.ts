import {until, type Trial} from './trial.ts';

/**
 * Waits until the CRDs are established. One `kubectl wait` is not enough: it fails at once if it reads a new CRD whose
 * `status.conditions` is still null.
 */
export async function waitForCrds(kubectl: Trial['kubectl'], crds: readonly string[], input?: string): Promise<void> {
	await until('established CRDs', async () => {
		const {exitCode} = await kubectl(['wait', '--for=condition=Established', ...crds], {
			...(input !== undefined && {input}),
			mayFail: true,
		});
		return exitCode === 0;
	});
}
