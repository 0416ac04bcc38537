import {joinWithAnd} from '../../../ledger/words.ts';
import type {ApiMigration} from '../../../manifest/convert/map-versions.ts';
import {isRemovedBuiltInApi} from '../../../manifest/successors.ts';
import type {Blocker} from '../../stops/stop.ts';
import {formatRepairRecordLabel, createBlocker} from '../words.ts';
import type {MigratedRecord} from './map-record.ts';

const describeAffectedFields = ({flags}: ApiMigration, lossless: boolean): string => joinWithAnd(flags.filter(flag => flag.lossless === lossless).map(({path, what}) => `${path} ${what}`));

const findConversionBlockers = (migration: ApiMigration, recordLabel: string): readonly Blocker[] => {
	const {object, apiVersion, kind, to, why} = migration;
	const resourceLabel = `${recordLabel} ${object}`;
	if (why === 'definition-gone') {
		return [createBlocker('no-successor', `The CRD for ${apiVersion} ${kind} no longer exists. The resource will be removed from the manifest, and Helm will stop tracking it. Reinstall the CRD if you still need the resource, or acknowledge this blocker.`, resourceLabel)];
	}

	const converted = describeAffectedFields(migration, true);
	const lossyFields = describeAffectedFields(migration, false);
	return [
		...lossyFields === '' ? [] : [createBlocker('converted-by-hand', `From ${apiVersion} to ${to}: ${lossyFields}. This cannot be converted automatically. Upgrade to a chart that uses the new API version.`, resourceLabel)],
		...converted === '' ? [] : [createBlocker('needs-conversion', `From ${apiVersion} to ${to}: ${converted}. The fields will be converted to the ${to} schema. Review the diff.`, resourceLabel)],
	];
};

/** Reports fields that need conversion, kinds without a replacement and YAML that cannot be edited safely. */
export const findMigrationBlockers = ({revision, moves: migrations, unsure: uneditableLocation}: MigratedRecord): readonly Blocker[] => [
	...uneditableLocation === null ? [] : [createBlocker('not-repairable', `The value at ${uneditableLocation} uses a YAML anchor or other syntax that cannot be edited safely.`, revision.record.object.name)],
	...migrations.flatMap(migration => findConversionBlockers(migration, formatRepairRecordLabel(revision))),
];

export const buildMigrationNotes = ({revision, moves: migrations}: MigratedRecord): readonly string[] => migrations.map(migration => {
	const {object, kind, apiVersion, to} = migration;
	return to === null
		? `${formatRepairRecordLabel(revision)}: ${object} (${apiVersion}) is removed from the manifest.`
		: `${formatRepairRecordLabel(revision)}: ${object} is migrated from ${apiVersion} to ${to}.${isRemovedBuiltInApi(migration) ? '' : ` Check in the ${kind} CRD that both versions have the same fields.`}`;
});
