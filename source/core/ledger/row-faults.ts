import {parseRecordName} from '../object/record-name.ts';
import type {StoredObject} from '../object/stored-object.ts';
import {isHelm2Record} from '../record/helm2.ts';
import type {ReleaseRecordGroup} from './group.ts';
import {getLabelStatus, getRevisionFromMetadata} from './identity.ts';
import {isReleaseStatus} from './status.ts';
import type {ReleaseRecord, ReleaseRow} from './types.ts';
import {formatNumberRanges} from './words.ts';

type ReleaseRowError = ReleaseRow['faults'][number];

const createReleaseRowError = (code: string, message: string): ReleaseRowError => ({code, message});

/** Helm 3 and 4 set this type on their Secrets but ignore it when reading. */
const expectedSecretType = 'helm.sh/release.v1';

const findRecordMetadataErrors = (object: StoredObject, isBodyLoaded: boolean): readonly ReleaseRowError[] => {
	const {name, version, owner} = object.labels;
	const parsed = parseRecordName(object.name);
	const status = getLabelStatus(object);
	// If the body is loaded, the decoder has already compared it with the labels and object name.
	const labelErrors = parsed === null || isBodyLoaded
		? []
		: [
			...(name !== undefined && name !== parsed.release ? [createReleaseRowError('label-mismatch', `label name=${name} does not match ${object.name}`)] : []),
			...(version !== undefined && version !== String(parsed.revision) ? [createReleaseRowError('label-mismatch', `label version=${version} does not match ${object.name}`)] : []),
		];
	return [
		...(parsed === null ? [createReleaseRowError('foreign-name', `${object.name} is not a valid release record name`)] : []),
		...(object.type !== null && object.type !== expectedSecretType ? [createReleaseRowError('foreign-type', `type ${object.type} instead of ${expectedSecretType}`)] : []),
		...(owner === 'helm' ? [] : [createReleaseRowError('label-mismatch', 'missing owner=helm label: Helm ignores this record')]),
		...(name === undefined ? [createReleaseRowError('label-mismatch', 'missing name label: Helm cannot find this record')] : []),
		...labelErrors,
		...(status === null ? [createReleaseRowError('unknown-status', 'missing status label')] : []),
		...(status !== null && (!isReleaseStatus(status) || status === 'unknown') ? [createReleaseRowError('unknown-status', `status ${status} is not a valid Helm status`)] : []),
	];
};

const findRecordBodyErrors = ({decoded}: ReleaseRecord): readonly ReleaseRowError[] => decoded === null
	? []
	: [
		...(decoded.fault === null ? [] : [createReleaseRowError(decoded.fault.code, decoded.fault.message)]),
		...decoded.mismatches.map(({field, body, label, object}) => object !== null && body !== null && object !== body && field !== 'status'
			? createReleaseRowError('elsewhere', `${field} is ${body} in the body and ${object} in the metadata`)
			: createReleaseRowError('label-mismatch', `${field} is ${body ?? 'missing'} in the body and ${label ?? 'missing'} in the label`)),
	];

const findMultipleDeployedLabels = ({records}: ReleaseRecordGroup): readonly ReleaseRowError[] => {
	const deployed = records.filter(({object}) => object.labels['owner'] === 'helm' && object.labels['status'] === 'deployed').map(({object}) => getRevisionFromMetadata(object) ?? 0);
	return deployed.length < 2 ? [] : [createReleaseRowError('several-deployed', `revisions ${formatNumberRanges(deployed)} are marked deployed`)];
};

const deduplicateRowErrors = (errors: readonly ReleaseRowError[]): readonly ReleaseRowError[] => new Map(errors.map(error => [`${error.code} ${error.message}`, error])).values().toArray();

/** Returns the errors in the latest record, and label conflicts across all records of the release. */
export const findReleaseRowErrors = (group: ReleaseRecordGroup, newest: ReleaseRecord): readonly ReleaseRowError[] => isHelm2Record(newest.object) ? [createReleaseRowError('helm2', 'Helm 2 (Tiller) record: Helm 3 and 4 cannot read it')] : deduplicateRowErrors([...findRecordBodyErrors(newest), ...findRecordMetadataErrors(newest.object, (newest.decoded?.release ?? null) !== null), ...findMultipleDeployedLabels(group)]);
