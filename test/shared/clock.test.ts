import {expect, it} from 'vitest';
import {systemClock} from '../../source/shared/clock.ts';

it('returns the system time', () => {
	expect(Math.abs(systemClock.now() - Date.now())).toBeLessThan(1000);
});

it('sleeps for the given duration', async () => {
	const before = performance.now();
	await systemClock.sleep(15, new AbortController().signal);
	expect(performance.now() - before).toBeGreaterThan(10);
});

it('stops sleeping when aborted before or during the sleep', async () => {
	await systemClock.sleep(1_000_000, AbortSignal.abort());
	const controller = new AbortController();
	const asleep = systemClock.sleep(1_000_000, controller.signal);
	controller.abort();
	await expect(asleep).resolves.toBeUndefined();
});
