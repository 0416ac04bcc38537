/** Replays a sample of the runs of `npm run bench -- faults`, and checks the generator. */
import path from 'node:path';
import {describe, expect, it} from 'vitest';
import {applications} from '../../../bench/faults/applications.ts';
import {drawUpgrade} from '../../../bench/faults/mutation.ts';
import {operators} from '../../../bench/faults/operators.ts';
import {readRuns} from '../../../bench/faults/runs.ts';
import {isMiss, isMutatedField, scoreRun} from '../../../bench/faults/score.ts';
import {lookupField} from '../../../source/shared/field-path.ts';

const runs = new Map(readRuns('fixtures/faults').map(run => [path.basename(run.folder), run]));

describe('recorded faults', {timeout: 60_000}, () => {
	it.each([...runs.keys()])('diagnoses %s', async name => {
		const outcome = await scoreRun(runs.get(name)!);
		expect(isMiss(outcome), outcome.firstChange?.description).toBe(false);
		expect(outcome.isBroken && outcome.triage.observed.status === 'working').toBe(false);
	});

	it('does not accept a harmless line of the same file, or another resource, as the cause', async () => {
		const {run, firstChange} = await scoreRun(runs.get('json-line-removed')!);
		expect(isMutatedField({...run.mutation, line: 6}, firstChange!)).toBe(false);
		expect(isMutatedField({...run.mutation, names: ['layouts']}, firstChange!)).toBe(false);
	});
});

describe('the generator', {timeout: 60_000}, () => {
	const draw = (index: number) => drawUpgrade(applications[index % applications.length]!, `test ${index}`);

	it('draws the same upgrade for the same seed', () => {
		expect(draw(1)).toEqual(draw(1));
	});

	it('uses every operator, always changes something and never floods the node with pods', () => {
		const upgrades = Array.from({length: 60}, (_, index) => draw(index));
		expect(new Set(upgrades.map(({mutation}) => mutation.operator))).toEqual(new Set(Object.keys(operators)));
		expect(upgrades.filter(({mutation}) => mutation.paths.length === 0)).toEqual([]);
		const replicas = upgrades.flatMap(({manifest}) =>
			manifest.map(item => Number(lookupField(item, ['spec', 'replicas'])?.value ?? 0)),
		);
		expect(Math.max(...replicas)).toBeLessThanOrEqual(4);
	});
});
