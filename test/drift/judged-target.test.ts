/** Which rollback the verdicts on a difference are about. */
import {describe, expect, it} from 'vitest';
import {selectPredictedRollbackTarget} from '../../source/drift/compare-object.ts';
import {notRequested, toKnown} from '../../source/shared/result.ts';
import type {Facts} from '../../source/triage/types.ts';
import {buildHistory, type RecordInput} from '../support/builders/record.ts';

const target = (apis: Facts['apis'], ...inputs: readonly RecordInput[]): number | null =>
	selectPredictedRollbackTarget(buildHistory(...inputs), apis);

describe('the rollback that is judged', () => {
	it('goes to the recommended revision', () => {
		expect(
			target(
				notRequested,
				{revision: 1, status: 'superseded', manifest: 'other'},
				{revision: 2, status: 'superseded', manifest: 'same'},
				{revision: 3, manifest: 'same'},
			),
		).toBe(1);
	});

	it('passes over a revision that the API server can build no more', () => {
		const apis: Facts['apis'] = toKnown({
			gone: [
				{
					apiVersion: 'policy/v1beta1',
					kind: 'PodDisruptionBudget',
					revisions: [2],
					objects: [],
					successor: null,
					live: null,
				},
			],
			unavailableGroups: [],
		});
		const inputs: readonly RecordInput[] = [
			{revision: 1, status: 'superseded', manifest: 'first'},
			{revision: 2, status: 'superseded', manifest: 'second'},
			{revision: 3, manifest: 'third'},
		];
		expect(target(notRequested, ...inputs)).toBe(2);
		expect(target(apis, ...inputs)).toBe(1);
	});

	it('goes to the newest with the same manifest where no other completed: Helm writes it anew all the same', () => {
		const manifest = 'same';
		expect(
			target(
				notRequested,
				{revision: 1, status: 'superseded', manifest},
				{revision: 2, status: 'superseded', manifest},
				{revision: 3, status: 'failed', manifest},
				{revision: 4, manifest},
			),
		).toBe(2);
	});

	it('is none where nothing older completed, nor where a record is not where its body says', () => {
		expect(target(notRequested, {revision: 4})).toBeNull();
		expect(
			target(notRequested, {revision: 3, status: 'failed', manifest: 'same'}, {revision: 4, manifest: 'same'}),
		).toBeNull();
	});
});
