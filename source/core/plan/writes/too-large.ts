import type {Revision} from '../../ledger/types.ts';
import {rewriteRecord} from '../../record/rewrite-record.ts';
import type {Stop} from '../stops/stop.ts';
import type {PlanStep} from '../types.ts';
import {recordAddress} from './record-address.ts';
import {changesIn} from './record-patch.ts';

export const tooLargeStop = (name: string, bytes: number): Stop => ({code: 'record-too-large', message: `The release record would be ${bytes} bytes, which exceeds the API server limit of 1048576.`, object: name});

/** Reports release records that would exceed the API server's size limit after patching. */
export const tooLarge = (steps: readonly PlanStep[], records: readonly Revision[]): readonly Stop[] => steps.flatMap(({patch}): Stop[] => {
	const written = records.find(({record}) => patch?.subject === 'record' && patch.operation === 'patch' && patch.object === recordAddress(record.object));
	const release = written?.record.decoded?.release ?? null;
	if (patch?.subject !== 'record' || written === undefined || release === null) {
		return [];
	}

	const rewritten = rewriteRecord({object: written.record.object, json: release.json}, changesIn(patch));
	return rewritten.ok ? [] : [tooLargeStop(written.record.object.name, rewritten.bytes)];
});
