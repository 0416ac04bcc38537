import {readByHelm} from '../ledger/believed.ts';
import {describeText, type DescriptionKind} from '../ledger/description.ts';
import {isElsewhere} from '../ledger/elsewhere.ts';
import {isPending} from '../ledger/status.ts';
import type {History, Revision} from '../ledger/types.ts';
import {lastHelmWrite} from '../ledger/writers.ts';
import type {StoredApis} from '../manifest/stored-apis.ts';
import {notAsked, type Known} from '../problem/known.ts';
import {goneApis} from './gone-apis.ts';
import {rollbackTarget} from './rollback-target.ts';
import type {Recommendation} from './types.ts';

type Passed = Recommendation['passedOver'][number];

const manifestOf = ({record}: Revision): string | null => record.decoded?.release?.manifest ?? null;

/** How a revision ended according to its description, regardless of its status. */
const ends: Readonly<Partial<Record<DescriptionKind, string>>> = {
	'upgrade-failed': 'it failed',
	'rollback-failed': 'it failed',
	'release-failed': 'it failed',
	'marked-failed': 'it was marked failed',
	'install-underway': 'it was interrupted',
	'upgrade-preparing': 'it was interrupted',
	'unlocked-by-flux': 'it was interrupted, then unlocked by Flux',
	deleting: 'it was being uninstalled',
};

const howItEnded = ({status, description}: Revision): string => {
	const said = ends[describeText(description).kind] ?? (status === 'failed' ? 'it failed' : null);
	return said === null ? `it did not complete (${status ?? 'no status'})` : `${said}${status === 'superseded' || status === 'deployed' ? `, although its status is ${status}` : ''}`;
};

type Ground = {readonly apis: Known<StoredApis>} & {readonly last: Revision};

/** Explains why Helm cannot build a manifest on this cluster. Returns null if it can, or if discovery did not run. */
const unbuildable = ({revision}: Revision, ground: Ground): string | null => {
	const [gone] = goneApis(ground, revision);
	return gone === undefined ? null : `its manifest uses ${gone.apiVersion} ${gone.kind}, which the cluster no longer serves`;
};

/** Explains why a revision is not a suitable rollback target, or returns null if it is. */
const against = (revision: Revision, ground: Ground): string | null => {
	const {last} = ground;
	if (revision.record.decoded === null) {
		return 'its record body was not read';
	}

	if (isElsewhere(revision)) {
		return 'its record was moved or copied from elsewhere';
	}

	if (isPending(revision.status)) {
		return revision.scar === null ? 'it was interrupted' : `it was interrupted, then replaced by revision ${revision.scar.releasedBy}`;
	}

	if (revision.completed === false) {
		return howItEnded(revision);
	}

	if (revision.completed === null) {
		return 'its record does not show whether it succeeded';
	}

	return last.status === 'deployed' && manifestOf(revision) === manifestOf(last) ? `it has the same manifest as revision ${last.revision}` : unbuildable(revision, ground);
};

const passedOver = (revisions: readonly Revision[], ground: Ground): readonly Passed[] => revisions.flatMap(revision => revision.revision === null
	? []
	: [{
		revision: revision.revision,
		why: against(revision, ground) ?? 'it succeeded, but is not the intended target',
	}]);

/**
 * An uninstall supersedes deployed revisions as its last step. A revision superseded longer ago than this was
 * superseded by a successful upgrade instead.
 */
const uninstallEnd = 5000;

/**
 * Whether the uninstalled revision had succeeded, which is the case if it superseded its predecessor before the
 * uninstall.
 */
const ranUntilUninstall = (last: Revision, below: Revision | undefined): boolean => {
	const superseded = below?.status === 'superseded' ? lastHelmWrite(below.record.object) : null;
	const uninstalled = lastHelmWrite(last.record.object);
	return superseded !== null && uninstalled !== null && superseded < uninstalled - uninstallEnd;
};

const first = (revision: Revision, why: string, passed: readonly Passed[] = []): Recommendation => ({revision: revision.revision, why, passedOver: passed});

/** Handles the statuses of the latest revision that determine the target without a search through the history. */
const byState = (ground: Ground, below: readonly Revision[]): Recommendation | null => {
	const {last} = ground;
	if (last.status === 'pending-rollback') {
		const wanted = rollbackTarget(last);
		const index = below.findIndex(({revision}) => revision === wanted);
		const target = below[index];
		return target === undefined || against(target, ground) !== null
			? null
			: first(target, `revision ${wanted} succeeded and was the target of the interrupted rollback`, below.slice(0, index).map(revision => ({
				revision: revision.revision ?? 0,
				why: against(revision, ground) ?? 'the interrupted rollback was reverting it',
			})));
	}

	if (last.status === 'superseded' && last.completed === true) {
		return first(last, 'the latest readable revision; it succeeded, and its successor is missing');
	}

	const uninstalled = last.status === 'uninstalled' || last.status === 'uninstalling';
	return uninstalled && (below.length === 0 || ranUntilUninstall(last, below[0])) ? first(last, 'it was running until the uninstall') : null;
};

/**
 * Recommends a rollback target: the last successful revision before the latest, which is not always the previous one.
 *
 * If the latest revision is deployed, revisions with the same manifest are skipped because they would change nothing.
 * An interrupted rollback keeps the target that the user chose. A revision with an unknown outcome is the last resort.
 * Every skipped revision is listed with a reason, such as a removed API.
 */
export const recommendRevision = (history: History, apis: Known<StoredApis> = notAsked): Recommendation => {
	const [last, ...below] = readByHelm(history);
	if (last === undefined) {
		return {revision: null, why: 'Helm finds no readable record of this release', passedOver: []};
	}

	if (history.anomalies.some(({code}) => code === 'elsewhere')) {
		return {revision: null, why: 'a record was moved or copied, so Helm would act in the wrong place', passedOver: []};
	}

	const ground: Ground = {apis, last};
	const decided = byState(ground, below);
	if (decided !== null) {
		return decided;
	}

	const index = below.findIndex(revision => against(revision, ground) === null);
	if (index !== -1) {
		return first(below[index]!, last.status === 'deployed' ? 'the last successful revision with a different manifest' : 'the last successful revision', passedOver(below.slice(0, index), ground));
	}

	const unknown = below.findIndex(revision => revision.completed === null && revision.record.decoded !== null && !isElsewhere(revision) && unbuildable(revision, ground) === null);
	return unknown === -1
		? {revision: null, why: below.length === 0 ? 'there is no older revision' : 'no older revision succeeded', passedOver: passedOver(below, ground)}
		: first(below[unknown]!, 'no older revision is known to have succeeded, but this one may have', passedOver(below.slice(0, unknown), ground));
};

/**
 * Like `recommendRevision`, but returns no target if the latest manifest uses a removed API. Helm 3 and 4 build that
 * manifest for every rollback.
 */
export const recommendTarget = ({history, apis}: {readonly history: History; readonly apis: Known<StoredApis>}): Recommendation => {
	const [last] = readByHelm(history);
	const why = last === undefined ? null : unbuildable(last, {apis, last});
	return last === undefined || why === null
		? recommendRevision(history, apis)
		: {revision: null, why: `Helm builds the manifest of revision ${last.revision} for every rollback, and ${why.replace('its manifest', 'it')}`, passedOver: []};
};
