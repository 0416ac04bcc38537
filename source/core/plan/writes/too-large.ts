import type {Revision} from '../../ledger/types.ts';
import {rewriteRecord} from '../../record/rewrite-record.ts';
import type {Blocker} from '../stops/stop.ts';
import type {PlanStep} from '../types.ts';
import {formatRecordAddress} from './record-address.ts';
import {splitRecordChanges} from './record-patch.ts';

export const createRecordSizeBlocker = (name: string, bytes: number): Blocker => ({code: 'record-too-large', message: `The release record would be ${bytes} bytes, which exceeds the API server limit of 1048576.`, object: name});

/** Reports release records that would exceed the API server's size limit after patching. */
export const checkRecordSizes = (steps: readonly PlanStep[], records: readonly Revision[]): readonly Blocker[] => steps.flatMap(({patch}): Blocker[] => {
	const target = records.find(({record}) => patch?.subject === 'record' && patch.operation === 'patch' && patch.object === formatRecordAddress(record.object));
	const release = target?.record.decoded?.release ?? null;
	if (patch?.subject !== 'record' || target === undefined || release === null) {
		return [];
	}

	const rewritten = rewriteRecord({object: target.record.object, json: release.json}, splitRecordChanges(patch));
	return rewritten.ok ? [] : [createRecordSizeBlocker(target.record.object.name, rewritten.bytes)];
});
