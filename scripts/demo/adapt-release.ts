import type {ServedKind} from '../../source/kubernetes/types.ts';
import {createIdentifierMapper} from './identifiers.ts';
import {createTimeShifter} from './moves.ts';
import {adaptObject, type ApiObject, type DemoTransform} from './objects.ts';
import {readRecording} from './recording.ts';
import {adaptRecord, getRevisionLabel} from './records.ts';
import type {DemoRelease} from './releases.ts';

export type AdaptedRelease = {
	readonly records: readonly ApiObject[];
	readonly objects: readonly ApiObject[];
	readonly kinds: readonly ServedKind[];
};

/**
 * Converts a recording to a demo release. `order` is the release's 1-based position, which keeps resourceVersions
 * unique across recordings.
 */
export const adaptRelease = async (release: DemoRelease, order: number): Promise<AdaptedRelease> => {
	const {records, objects, facts} = await readRecording(release.recording);
	const intactRecording = release.sound === undefined ? null : await readRecording(release.sound);
	const recorded = records
		.map(record => ({revision: getRevisionLabel(record), created: record.metadata.creationTimestamp}))
		.toSorted((a, b) => a.revision - b.revision);
	const adaptation: DemoTransform = {
		names: release,
		writer: release.writer ?? null,
		moves: createTimeShifter(recorded, release),
		identifiers: createIdentifierMapper(release.recording, order),
	};
	// A namespace must be older than the resources in it.
	const firstCreatedAt = recorded[0]!.created;
	const namespaceTimeShifter = createTimeShifter([{revision: 1, created: firstCreatedAt}], {revisions: ['95w']});
	const newest = recorded.at(-1)!.revision;
	return {
		records: records.map(record => {
			const body =
				getRevisionLabel(record) === newest
					? intactRecording?.records.find(candidate => getRevisionLabel(candidate) === newest)
					: undefined;
			return adaptRecord(record, adaptation, {
				...(body !== undefined && {body}),
				isConfigMap: release.isConfigMap ?? false,
				records,
			});
		}),
		objects: objects.map(object =>
			adaptObject(
				object,
				object.kind === 'Namespace' ? {...adaptation, moves: namespaceTimeShifter} : adaptation,
			),
		),
		kinds: facts.kinds,
	};
};
