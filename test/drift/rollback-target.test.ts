import {describe, expect, it} from 'vitest';
import {selectPredictedRollbackTarget} from '../../source/drift/compare-object.ts';
import {notRequested, toKnown} from '../../source/shared/result.ts';
import type {Facts} from '../../source/triage/types.ts';
import {buildHistory, type RecordInput} from '../support/builders/record.ts';

const target = (apis: Facts['apis'], ...inputs: readonly RecordInput[]): number | null =>
	selectPredictedRollbackTarget(buildHistory(...inputs), apis);

describe('selectPredictedRollbackTarget', () => {
	it('selects the recommended revision', () => {
		expect(
			target(
				notRequested,
				{revision: 1, status: 'superseded', manifest: 'other'},
				{revision: 2, status: 'superseded', manifest: 'same'},
				{revision: 3, manifest: 'same'},
			),
		).toBe(1);
	});

	it('skips a revision that uses a removed API', () => {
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

	it('falls back to the latest successful revision with the same manifest', () => {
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

	it('returns null when no earlier revision succeeded', () => {
		expect(target(notRequested, {revision: 4})).toBeNull();
		expect(
			target(notRequested, {revision: 3, status: 'failed', manifest: 'same'}, {revision: 4, manifest: 'same'}),
		).toBeNull();
	});
});
