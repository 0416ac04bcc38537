import {joinAnd} from '../../../ledger/words.ts';
import type {Move} from '../../../manifest/convert/map-versions.ts';
import {wasTakenAway} from '../../../manifest/successors.ts';
import type {Stop} from '../../stops/stop.ts';
import {recordWords, stop} from '../words.ts';
import type {MappedRecord} from './map-record.ts';

const fieldsOf = ({flags}: Move, lossless: boolean): string => joinAnd(flags.filter(flag => flag.lossless === lossless).map(({path, what}) => `${path} ${what}`));

const stopsOf = (move: Move, where: string): readonly Stop[] => {
	const {object, apiVersion, kind, to, why} = move;
	const named = `${where} ${object}`;
	if (why === 'definition-gone') {
		return [stop('no-successor', `The CRD for ${apiVersion} ${kind} no longer exists. The resource will be removed from the manifest, and Helm will stop tracking it. Reinstall the CRD if you still need the resource, or acknowledge this blocker.`, named)];
	}

	const converted = fieldsOf(move, true);
	const lost = fieldsOf(move, false);
	return [
		...lost === '' ? [] : [stop('converted-by-hand', `From ${apiVersion} to ${to}: ${lost}. This cannot be converted automatically. Upgrade to a chart that uses the new API version.`, named)],
		...converted === '' ? [] : [stop('needs-conversion', `From ${apiVersion} to ${to}: ${converted}. The fields will be converted to the ${to} schema. Review the diff.`, named)],
	];
};

/** Reports fields that need conversion, kinds without a replacement and YAML that cannot be edited safely. */
export const mappingStops = ({revision, moves, unsure}: MappedRecord): readonly Stop[] => [
	...unsure === null ? [] : [stop('not-repairable', `The value at ${unsure} uses a YAML anchor or other syntax that cannot be edited safely.`, revision.record.object.name)],
	...moves.flatMap(move => stopsOf(move, recordWords(revision))),
];

export const mappingNotes = ({revision, moves}: MappedRecord): readonly string[] => moves.map(move => {
	const {object, kind, apiVersion, to} = move;
	return to === null
		? `${recordWords(revision)}: ${object} (${apiVersion}) is removed from the manifest.`
		: `${recordWords(revision)}: ${object} is migrated from ${apiVersion} to ${to}.${wasTakenAway(move) ? '' : ` Check in the ${kind} CRD that both versions have the same fields.`}`;
});
