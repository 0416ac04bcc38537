import {describe, expect, it} from 'vitest';
import {workload} from '../../support/builders/manifests.ts';
import type {RecordInput} from '../../support/builders/record.ts';
import {diagnose, run, warning} from '../causes/situation.ts';

const original = {tag: '1', replicas: 3};
const corrected = {config: {tag: '2', replicas: 3}};
const late = {...corrected, created: 9000};

describe('removing a value that the previous revision introduced', () => {
	it.each<[string, Partial<RecordInput>, number | null, readonly string[]]>([
		['is deliberate if its pods were failing', late, 2500, []],
		['is deliberate in a quick correction', corrected, null, []],
		['is a loss if the revision worked for hours', late, null, ['limit']],
		['is a loss if pods failed only before it was set', late, 1500, ['limit']],
		['is a loss if pods failed only after its removal', late, 9500, ['limit']],
		['is a loss if all other values were dropped too', {config: {tag: '2'}}, null, ['replicas', 'limit']],
		['does not hide the loss of older values', {config: {tag: '2'}}, 2500, ['replicas']],
	])('%s', async (_title, latest, failedAt, expected) => {
		const {findings} = await diagnose({
			live: [
				...run(workload({kind: 'StatefulSet'})),
				...(failedAt === null ? [] : [warning('BackOff', 'Back-off restarting failed container', failedAt)]),
			],
			revisions: [{config: original}, {config: {...original, limit: '1Mi'}}, latest],
		});
		const evidence = findings.find(({row}) => row === 'values-lost')?.evidence ?? [];
		expect(evidence.filter(({what}) => what.includes('not set')).map(({what}) => what.split(':')[0])).toEqual(
			expected,
		);
	});
});
