import {describe, expect, it} from 'vitest';
import type {ReleaseRecordListing} from '../../source/release/storage/types.ts';
import {findSameNameReleases} from '../../source/session/find-release.ts';
import {fail} from '../../source/shared/result.ts';
import {buildStored} from '../support/builders/record.ts';
import {buildSession} from '../support/builders/session.ts';
import {wording} from '../support/wording.ts';

const {signal} = new AbortController();
const currentRelease = {namespace: 'shop', name: 'web', revision: null, driver: 'secret'} as const;

const records = [
	buildStored({revision: 1, namespace: 'staging', status: 'superseded'}),
	buildStored({revision: 2, namespace: 'staging'}),
	buildStored({revision: 7, namespace: 'shop'}),
	buildStored({revision: 3, namespace: 'shop', driver: 'configmap'}),
	buildStored({revision: 9, namespace: 'staging', name: 'other'}),
];

const findMatches = async (listing: Partial<ReleaseRecordListing> = {}, stored = records) => {
	const steps = findSameNameReleases(buildSession(stored, {listing}).session, currentRelease, signal);
	for (;;) {
		const step = await steps.next();
		if (step.done === true) {
			return step.value;
		}
	}
};

describe('findSameNameReleases', () => {
	it('finds the latest revision in each other namespace and storage driver', async () => {
		expect(await findMatches()).toEqual({
			known: true,
			value: [
				{namespace: 'staging', driver: 'secret', revision: 2, status: 'deployed'},
				{namespace: 'shop', driver: 'configmap', revision: 3, status: 'deployed'},
			],
		});
	});

	it('reports no matches only when every namespace could be searched', async () => {
		expect(await findMatches({}, [])).toEqual({known: true, value: []});
		expect(await findMatches({narrowedTo: 'shop'}, [])).toMatchObject({
			known: false,
			why: 'forbidden',
			verb: wording(),
		});
		expect(await findMatches({readErrors: [fail('forbidden', 'You may not.').problem]}, [])).toMatchObject({
			known: false,
		});
	});

	it('returns the matches of a partial search', async () => {
		expect(await findMatches({narrowedTo: 'staging'})).toMatchObject({known: true});
	});
});
