import assert from 'node:assert/strict';
import {drainSteps} from '../../../source/shared/progress.ts';
import {collectReleaseFacts} from '../../../source/triage/pipeline.ts';
import type {Facts} from '../../../source/triage/types.ts';
import type {RevisionSpec} from '../../actions/plan/release.ts';
import {openStuckRelease} from '../../sequence/manifests.ts';

const collect = async (spec: Partial<RevisionSpec>): Promise<Facts> => {
	const {session} = await openStuckRelease(spec);
	const query = {namespace: 'shop', name: 'web', live: true};
	const result = await drainSteps(collectReleaseFacts(session, query, new AbortController().signal));
	assert.ok(result.ok);
	return result.value.facts;
};

export const sequenceCases = {
	'sequence-stuck': {
		fires: [
			['a failed install', await collect({}), {recommended: 'upgrade'}],
			[
				'a pending install',
				await collect({status: 'pending-install'}),
				{title: 'Install is waiting at batch 2 of 3 (api).', recommended: null},
			],
		],
		quiet: [
			['a deployed revision', await collect({status: 'deployed'})],
			['a record that is not sequenced', await collect({body: {}})],
		],
	},
} as const;
