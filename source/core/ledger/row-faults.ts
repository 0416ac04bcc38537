import {parseRecordName} from '../object/record-name.ts';
import type {StoredObject} from '../object/stored-object.ts';
import {isHelm2} from '../record/helm2.ts';
import type {Group} from './group.ts';
import {labelStatus, storedRevision} from './identity.ts';
import {isStatus} from './status.ts';
import type {LedgerRecord, ReleaseRow} from './types.ts';
import {listNumbers} from './words.ts';

type RowFault = ReleaseRow['faults'][number];

const fault = (code: string, message: string): RowFault => ({code, message});

/** Helm 3 and 4 set this type on their Secrets but ignore it when reading. */
const recordType = 'helm.sh/release.v1';

const objectFaults = (object: StoredObject, bodyRead: boolean): readonly RowFault[] => {
	const {name, version, owner} = object.labels;
	const parsed = parseRecordName(object.name);
	const status = labelStatus(object);
	// If the body is loaded, the decoder has already compared it with the labels and object name.
	const own = parsed === null || bodyRead
		? []
		: [
			...(name !== undefined && name !== parsed.release ? [fault('label-mismatch', `label name=${name} does not match ${object.name}`)] : []),
			...(version !== undefined && version !== String(parsed.revision) ? [fault('label-mismatch', `label version=${version} does not match ${object.name}`)] : []),
		];
	return [
		...(parsed === null ? [fault('foreign-name', `${object.name} is not a valid release record name`)] : []),
		...(object.type !== null && object.type !== recordType ? [fault('foreign-type', `type ${object.type} instead of ${recordType}`)] : []),
		...(owner === 'helm' ? [] : [fault('label-mismatch', 'missing owner=helm label: Helm ignores this record')]),
		...(name === undefined ? [fault('label-mismatch', 'missing name label: Helm cannot find this record')] : []),
		...own,
		...(status === null ? [fault('unknown-status', 'missing status label')] : []),
		...(status !== null && (!isStatus(status) || status === 'unknown') ? [fault('unknown-status', `status ${status} is not a valid Helm status`)] : []),
	];
};

const bodyFaults = ({decoded}: LedgerRecord): readonly RowFault[] => decoded === null
	? []
	: [
		...(decoded.fault === null ? [] : [fault(decoded.fault.code, decoded.fault.message)]),
		...decoded.mismatches.map(({field, body, label, object}) => object !== null && body !== null && object !== body && field !== 'status'
			? fault('elsewhere', `${field} is ${body} in the body and ${object} in the metadata`)
			: fault('label-mismatch', `${field} is ${body ?? 'missing'} in the body and ${label ?? 'missing'} in the label`)),
	];

const severalDeployed = ({records}: Group): readonly RowFault[] => {
	const deployed = records.filter(({object}) => object.labels['owner'] === 'helm' && object.labels['status'] === 'deployed').map(({object}) => storedRevision(object) ?? 0);
	return deployed.length < 2 ? [] : [fault('several-deployed', `revisions ${listNumbers(deployed)} are marked deployed`)];
};

const unique = (faults: readonly RowFault[]): readonly RowFault[] => new Map(faults.map(one => [`${one.code} ${one.message}`, one])).values().toArray();

/** Returns the errors in the latest record, and label conflicts across all records of the release. */
export const rowFaults = (group: Group, newest: LedgerRecord): readonly RowFault[] => isHelm2(newest.object) ? [fault('helm2', 'Helm 2 (Tiller) record: Helm 3 and 4 cannot read it')] : unique([...bodyFaults(newest), ...objectFaults(newest.object, (newest.decoded?.release ?? null) !== null), ...severalDeployed(group)]);
