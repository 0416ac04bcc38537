import {summarizeError} from '../../explain/error-text.ts';
import {getAgeSeconds} from '../../release/history/timeout.ts';
import type {Anomaly, Revision} from '../../release/history/types.ts';
import type {SameNameRelease} from '../../session/find-release.ts';
import {joinWithAnd} from '../../shared/format.ts';
import {formatShortDuration, parseTimestamp} from '../../shared/time.ts';
import type {Evidence, Facts} from '../types.ts';

export const createRecordEvidence = (revision: Revision | null, what: string): Evidence => ({
	what,
	where:
		revision === null
			? 'records'
			: revision.revision === null
				? revision.record.object.name
				: `revision ${revision.revision}`,
	seen: true,
	revision: revision?.revision ?? null,
});

/** Creates evidence from a source other than a release record, such as the cluster, a log or an RBAC review. */
export const createEvidence = (what: string, where = 'live resources'): Evidence => ({
	what,
	where,
	seen: true,
	revision: null,
});

/** Reports that something was not checked, so that the user does not assume it is absent. */
export const createUncheckedEvidence = (what: string, where = 'not read'): Evidence => ({
	what,
	where,
	seen: false,
	revision: null,
});

/** Returns the first line without truncating it, because the redactor cannot recognize a partial secret. */
export const getFirstLine = (text: string | null): string => text?.split('\n')[0]?.trim() ?? '';

export const summarizeDescription = ({description}: Revision): string => {
	const line = summarizeError(description);
	return line === '' ? 'no description' : line;
};

/** After a success, the description only repeats the status. */
export const buildStatusEvidence = (revision: Revision): Evidence => ({
	...createRecordEvidence(revision, `${revision.status ?? 'no status'}: ${summarizeDescription(revision)}`),
	...((revision.status === 'deployed' || revision.status === 'uninstalled') && {kind: 'status'}),
});

/** Keeps the first items and counts the rest: `3 more differences`. */
export const limitEvidence = (
	items: readonly Evidence[],
	limit: number,
	rest: string,
	where?: string,
): readonly Evidence[] =>
	items.length > limit
		? [...items.slice(0, limit), createEvidence(`${items.length - limit} more ${rest}`, where)]
		: items;

/** Converts a history anomaly to evidence, linked to its record if it concerns exactly one that exists. */
export const buildAnomalyEvidence = ({code, message, revisions}: Anomaly): Evidence => {
	const revision = code === 'gap' || revisions.length !== 1 ? null : revisions[0]!;
	return {what: message, where: revision === null ? 'records' : `revision ${revision}`, seen: true, revision};
};

export const buildLatestRevisionEvidence = (last: Revision | null): Evidence =>
	last === null
		? createRecordEvidence(null, 'Helm finds no readable record of this release')
		: {
				...createRecordEvidence(last, `latest revision according to Helm: ${last.status ?? 'no status'}`),
				kind: 'status',
			};

/** Examples: `41 min`, `at least 41 min`. Returns null if the age is unknown. */
export const formatRevisionAge = (revision: Revision, {now, nowIsFloor}: Facts): string | null => {
	const age = getAgeSeconds(parseTimestamp(revision.record.object.createdAt), now);
	// If the record has the newest timestamp in a dump, its age cannot be inferred.
	return age === null || (nowIsFloor && age === 0)
		? null
		: `${nowIsFloor ? 'at least ' : ''}${formatShortDuration(age, 'sentence')}`;
};

export const buildStatusAgeEvidence = (revision: Revision, facts: Facts): Evidence => {
	const age = formatRevisionAge(revision, facts);
	const duration = age === null ? 'an unknown time' : `${age} (server time)`;
	return {...createRecordEvidence(revision, `${revision.status} for ${duration}`), kind: 'status'};
};

export const buildDeployedEvidence = (deployed: Revision | null): Evidence =>
	deployed === null
		? {...createRecordEvidence(null, 'no revision is labeled deployed'), kind: 'status'}
		: {...createRecordEvidence(deployed, `deployed revision: ${summarizeDescription(deployed)}`), kind: 'status'};

/** Reports the last writer of a record, unless it was Helm. */
export const buildWriterEvidence = (revision: Revision): readonly Evidence[] =>
	revision.writer === null || revision.writer === 'Helm'
		? []
		: [createRecordEvidence(revision, `last modified by ${revision.writer}`)];

const maxListedLocations = 5;

const formatReleaseLocation = ({namespace, driver}: SameNameRelease): string =>
	(namespace === null ? 'no namespace' : `namespace ${namespace}`) +
	(driver === 'secret' ? '' : ` as ${driver === 'configmap' ? 'ConfigMaps' : driver}`);

/** Returns releases of the same name in other namespaces or storage drivers. Empty if that was not checked. */
export const getSameNameReleases = ({elsewhere}: Pick<Facts, 'elsewhere'>): readonly SameNameRelease[] =>
	elsewhere.known ? elsewhere.value : [];

/** Example: `namespace staging and namespace shop as ConfigMaps`. */
export const formatSameNameLocations = (facts: Pick<Facts, 'elsewhere'>): string => {
	const locations = getSameNameReleases(facts).map(found => formatReleaseLocation(found));
	return joinWithAnd(locations, maxListedLocations);
};

/** Reports where else the release name exists, or which permission is missing to check that. */
export const buildSameNameEvidence = (facts: Pick<Facts, 'elsewhere' | 'release'>): readonly Evidence[] => {
	const {elsewhere, release} = facts;
	const where = 'other namespaces and drivers';
	if (!elsewhere.known) {
		const permission = elsewhere.verb === undefined ? '' : ` (missing permission: ${elsewhere.verb})`;
		return [createUncheckedEvidence(`whether release ${release.name} exists elsewhere${permission}`, where)];
	}

	return elsewhere.value.length === 0
		? [createEvidence(`release ${release.name} was not found in any other location that was checked`, where)]
		: elsewhere.value
				.slice(0, maxListedLocations)
				.map(found =>
					createEvidence(
						`release ${release.name} exists in ${formatReleaseLocation(found)}` +
							(found.revision === null
								? ''
								: `: revision ${found.revision}, ${found.status ?? 'no status'}`),
						where,
					),
				);
};
