import {expect, it} from 'vitest';
import type {RowWithHealth} from '../../../source/health/releases/rows.ts';
import {filterReleaseRows} from '../../../source/tui/screens/releases/filter.ts';
import {createStateLookup} from '../../../source/tui/screens/releases/row-state.ts';
import {initialReleases} from '../../../source/tui/screens/releases/state.ts';
import {createReleaseRow} from '../root/rows.ts';

const rows: readonly RowWithHealth[] = [
	{
		...createReleaseRow('web'),
		namespace: 'prod',
		status: 'failed',
		chartVersion: '0.1.0',
		description: 'nginx:1.27 missed its deadline',
	},
	{...createReleaseRow('api'), namespace: 'prod-eu', status: 'pending-upgrade'},
	{
		...createReleaseRow('failed-jobs'),
		namespace: 'nonprod',
		health: {
			status: 'down',
			ready: 0,
			desired: 1,
			problem: 'OOMKilled',
			version: '1',
			workloads: ['mailer'],
			isVerified: true,
		},
	},
];

const getState = createStateLookup(initialReleases, {now: null, nowIsFloor: true, staleAfter: 900});

it.each([
	['state:blocked', ['web', 'api']],
	['down', ['failed-jobs']],
	['locked !status:failed', ['api']],
	['status:failed ns:prod', ['web']],
	['status:failed,pending', ['web', 'api']],
	['NAMESPACE:Prod', ['web', 'api']],
	['!ns:prod', ['failed-jobs']],
	['health:down', ['failed-jobs']],
	['name:fail', ['failed-jobs']],
	['mailer', ['failed-jobs']],
	['oom', ['failed-jobs']],
	['PROD fail', ['web', 'failed-jobs']],
	['prod/web deadline 0.1.0', ['web']],
	['nginx:1.27', ['web']],
	['status: !', ['web', 'api', 'failed-jobs']],
	['web deployed', []],
	['constructor:x', []],
])('filters by %j', (filter, names) => {
	expect(filterReleaseRows(rows, filter, getState).map(({name}) => name)).toEqual(names);
});
