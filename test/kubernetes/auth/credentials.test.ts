import {describe, expect, it} from 'vitest';
import {createCredentialCache, type CredentialCache} from '../../../source/kubernetes/auth/credentials.ts';
import type {Credential} from '../../../source/kubernetes/auth/exec-credential.ts';
import {fail, ok, type Result} from '../../../source/shared/result.ts';

const neverAborted = new AbortController().signal;
const credential = (token: string, expires: number | null = null): Credential => ({token, certificate: null, expires});

type CacheHarness = {
	readonly kept: CredentialCache;
	readonly asked: AbortSignal[];
	readonly answer: (result: Result<Credential>) => void;
	readonly at: (time: number) => void;
};

/** Creates a cache whose fetches the test resolves manually. */
const createHarness = (): CacheHarness => {
	let time = 0;
	let pending: Array<(result: Result<Credential>) => void> = [];
	const asked: AbortSignal[] = [];
	return {
		asked,
		at(next) {
			time = next;
		},
		answer(result) {
			for (const resolve of pending) {
				resolve(result);
			}

			pending = [];
		},
		kept: createCredentialCache(
			async signal =>
				new Promise(resolve => {
					asked.push(signal);
					pending.push(resolve);
				}),
			() => time,
		),
	};
};

describe('createCredentialCache', () => {
	it('shares one fetch between concurrent callers', async () => {
		const {kept, asked, answer} = createHarness();
		const both = Promise.all([kept.get(neverAborted), kept.get(neverAborted)]);
		answer(ok(credential('one')));
		expect(await both).toEqual([ok(credential('one')), ok(credential('one'))]);
		expect(await kept.get(neverAborted)).toEqual(ok(credential('one')));
		expect(asked).toHaveLength(1);
	});

	it('fetches again after the credential expires or is rejected', async () => {
		const {kept, asked, answer, at} = createHarness();
		const first = kept.get(neverAborted);
		answer(ok(credential('one', 100)));
		await first;
		at(99);
		expect(await kept.get(neverAborted)).toEqual(ok(credential('one', 100)));
		at(100);
		const second = kept.get(neverAborted);
		answer(ok(credential('two')));
		expect(await second).toEqual(ok(credential('two')));
		kept.forget();
		const third = kept.get(neverAborted);
		answer(ok(credential('three')));
		expect(await third).toEqual(ok(credential('three')));
		expect(asked).toHaveLength(3);
	});

	it('does not cache a failure', async () => {
		const {kept, answer} = createHarness();
		const first = kept.get(neverAborted);
		answer(fail('unauthorized', 'no'));
		expect(await first).toMatchObject({ok: false});
		const second = kept.get(neverAborted);
		answer(ok(credential('two')));
		expect(await second).toEqual(ok(credential('two')));
	});

	it('aborts the fetch only after every caller has canceled', async () => {
		const {kept, asked} = createHarness();
		const [one, other] = [new AbortController(), new AbortController()];
		const first = kept.get(one.signal);
		const second = kept.get(other.signal);
		one.abort();
		expect(await first).toMatchObject({ok: false, problem: {code: 'interrupted'}});
		expect(asked[0]!.aborted).toBe(false);
		other.abort();
		expect(await second).toMatchObject({ok: false, problem: {code: 'interrupted'}});
		expect(asked[0]!.aborted).toBe(true);
		expect(await kept.get(AbortSignal.abort())).toMatchObject({ok: false, problem: {code: 'interrupted'}});
	});
});
