import type {Subject} from '../../causes/types.ts';
import {detectCorruptRecord, detectHistoryGap, detectRecordMismatch} from './integrity.ts';
import {detectNameInUse, detectNoDeployedRelease, detectUninstalledKept} from './not-deployed.ts';
import {detectRemovedApi} from './removed-apis.ts';
import {detectLargeHistory, detectRecordTooLarge} from './size.ts';

export const records: Subject = {
	detectors: [
		detectCorruptRecord,
		detectRemovedApi,
		detectNoDeployedRelease,
		detectRecordMismatch,
		detectRecordTooLarge,
		detectNameInUse,
		detectHistoryGap,
		detectUninstalledKept,
		detectLargeHistory,
	],
};
