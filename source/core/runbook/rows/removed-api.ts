import {deployedRevision, lastRevision} from '../../ledger/believed.ts';
import type {Revision} from '../../ledger/types.ts';
import {joinAnd, revisionsInWords} from '../../ledger/words.ts';
import {groupOf} from '../../manifest/address.ts';
import type {GoneApi} from '../../manifest/stored-apis.ts';
import {wasTakenAway} from '../../manifest/successors.ts';
import {isMappedAnew} from '../../plan/repair/apis/apis.ts';
import {described, inRecord, seenAt, statusFor} from '../evidence.ts';
import {goneApis} from '../gone-apis.ts';
import {markFailedOption, repairOption, upgradeOption} from '../options.ts';
import {recommendRevision} from '../recommend.ts';
import {rollbackTarget} from '../rollback-target.ts';
import type {Evidence, Facts, Finding, Option, Row} from '../types.ts';

const most = 4;

const kindName = ({kind, apiVersion}: Pick<GoneApi, 'kind' | 'apiVersion'>): string => `${apiVersion} ${kind}`;

const liveWords = ({live, objects, successor}: GoneApi): string => {
	if (successor === null) {
		return 'it has no known replacement';
	}

	const there = live === null ? 'its resources were not checked' : (live === objects.length ? 'all its resources exist' : `${live} of its ${objects.length} resources exist`);
	return `it is replaced by ${successor.apiVersion}${objects.length === 0 ? '' : `, where ${there}`}`;
};

const ofApi = (gone: GoneApi): readonly Evidence[] => [
	seenAt(`the cluster no longer serves ${kindName(gone)}; ${liveWords(gone)}`, 'API discovery'),
	{
		what: `used by ${revisionsInWords(gone.revisions)}${gone.objects.length === 0 ? '' : `: ${joinAnd(gone.objects.slice(0, 3))}${gone.objects.length > 3 ? ` and ${gone.objects.length - 3} more` : ''}`}`,
		where: `record ${gone.revisions[0]}`,
		seen: true,
		revision: gone.revisions[0] ?? null,
	},
];

/** Describes how the repair rewrites stored documents that use a removed API. */
const mapping = (gone: GoneApi): string => gone.successor === null
	? `${kindName(gone)} documents are removed${wasTakenAway(gone) ? ', because Kubernetes has no replacement' : ', unless you reinstall the CRD first'}`
	: `every ${gone.apiVersion} ${gone.kind} is converted to ${gone.successor.apiVersion}, with the fields that version requires`;

const repair = (facts: Facts, gone: readonly GoneApi[], records: readonly number[]): Option => repairOption(facts, {
	fix: 'apis',
	more: isMappedAnew(facts, records) ? [] : ['--in-place'],
	title: `Migrate the API in ${revisionsInWords(records)}`,
	effect: `Rewrites the stored manifest and hooks so that Helm can build them: ${gone.map(each => mapping(each)).join('; ')}. Live resources do not change.`,
	revision: records[0] ?? null,
});

const next = (gone: readonly GoneApi[]): Option => ({
	...upgradeOption('The next revision uses only APIs that the cluster serves.'),
	needs: `your chart and values, with ${joinAnd(gone.map(each => each.successor === null ? `no ${each.kind}` : `${each.kind} in ${each.successor.apiVersion}`))}`,
});

const definitions = (gone: readonly GoneApi[]): readonly Option[] => {
	const absent = gone.filter(each => each.successor === null && !wasTakenAway(each) && groupOf(each.apiVersion).includes('.'));
	return absent.length === 0
		? []
		: [{
			id: 'wait',
			title: 'Reinstall the CRD',
			risk: 'medium',
			command: null,
			needs: `the CRD for ${joinAnd(absent.map(each => kindName(each)))}, from its chart or operator`,
			effect: 'Helm can build the stored manifest again. Resources that were deleted with the CRD are not restored.',
			undo: 'Delete the CRD, which also deletes all resources of that kind.',
			revision: null,
		}];
};

const unanswered = (facts: Facts, last: Revision): Finding | null => {
	const silent = facts.apis.known ? facts.apis.value.unanswered : [];
	return silent.length === 0
		? null
		: {
			row: 'removed-api',
			severity: 'info',
			confidence: 'cannot-tell',
			title: `Cannot determine whether ${joinAnd(silent)} is served: its API group is unavailable.`,
			meaning: 'Helm runs API discovery before every write. Upgrades and rollbacks may fail while the group is unavailable.',
			evidence: [inRecord(last, `the manifest uses ${joinAnd(silent)}`), seenAt('the API group is registered but does not respond', 'API discovery')],
			options: [],
			recommended: null,
			avoid: ['Do not roll back until the API group responds: find its server with kubectl get apiservices and check its pods.'],
		};
};

/** Warns if the revision that would otherwise be the rollback target uses a removed API. */
const foreseen = (facts: Facts, last: Revision): Finding | null => {
	const {revision: to} = recommendRevision(facts.history);
	const gone = goneApis(facts, to);
	const {revision: instead} = recommendRevision(facts.history, facts.apis);
	return to === null || gone.length === 0
		? null
		: {
			row: 'removed-api',
			severity: 'info',
			confidence: 'certain',
			title: `A rollback to revision ${to} would hang: ${kindName(gone[0]!)} is no longer served.`,
			meaning: `Revision ${last.revision} is not affected. ${instead === null ? 'No older revision is a usable rollback target.' : `Revision ${instead} is the latest usable rollback target.`}`,
			evidence: gone.slice(0, most).flatMap(each => ofApi(each)),
			options: [],
			recommended: null,
			avoid: [`Do not roll back to revision ${to}: Helm would fail to build the manifest and leave the release pending-rollback.`],
		};
};

const titleOf = (last: Revision, gone: readonly GoneApi[]): string => {
	const kind = kindName(gone[0]!);
	const more = gone.length === 1 ? '' : ` and ${gone.length - 1} more`;
	if (last.status !== 'pending-rollback') {
		return `The cluster no longer serves ${kind}${more}, used by ${revisionsInWords([...new Set(gone.flatMap(({revisions}) => revisions))].slice(0, 3))}.`;
	}

	const to = rollbackTarget(last);
	return `Rollback${to === null ? '' : ` to revision ${to}`} is stuck: the cluster no longer serves ${kind}${more}.`;
};

/** The removed APIs in the manifests that the next upgrade or rollback must build. */
type Blocked = {
	readonly last: Revision;
	/** The revision that an upgrade starts from. */
	readonly base: Revision;
	readonly gone: readonly GoneApi[];
	readonly records: readonly number[];
	/** The pending rollback, if there is one. */
	readonly pending: Revision | null;
	/** Whether marking the pending revision failed is enough to make upgrades work. */
	readonly frees: boolean;
};

const blockedBy = (facts: Facts, last: Revision): Blocked => {
	const base = deployedRevision(facts.history) ?? last;
	const pending = last.status === 'pending-rollback' ? last : null;
	const target = pending === null ? null : rollbackTarget(pending);
	const records = [...new Set([last.revision, base.revision, target])].filter(revision => revision !== null).filter(revision => goneApis(facts, revision).length > 0);
	return {
		last,
		base,
		gone: [...new Set(records.flatMap(revision => goneApis(facts, revision)))],
		records,
		pending,
		frees: pending !== null && goneApis(facts, base.revision).length === 0,
	};
};

const meaningOf = ({pending, frees}: Blocked, name: string): string => {
	if (pending === null) {
		return `Helm cannot build the stored manifest: the next upgrade fails with "unable to build kubernetes objects from current release manifest", and a rollback leaves ${name} pending.`;
	}

	const hangs = 'Helm builds both manifests before it applies anything, so every rollback that involves this API stays pending. Upgrades are rejected until the lock is cleared.';
	return frees ? hangs : `${hangs} The deployed revision also uses this API, so an upgrade would still fail.`;
};

const waysOut = (facts: Facts, {last, gone, records, pending, frees}: Blocked): readonly Option[] => {
	const mapped = repair(facts, gone, records);
	const freed = pending === null ? [] : [markFailedOption(facts, last.revision, deployedRevision(facts.history)?.revision ?? null)];
	return [...(frees ? [...freed, mapped] : [mapped, ...freed]), ...definitions(gone), next(gone)];
};

const judge = (facts: Facts): Finding | null => {
	const {history, lock} = facts;
	const last = lastRevision(history);
	if (last === null || lock?.verdict === 'held') {
		return null;
	}

	const blocked = blockedBy(facts, last);
	const {gone, pending, frees} = blocked;
	if (gone.length === 0) {
		return (last.status === 'deployed' ? foreseen(facts, last) : null) ?? unanswered(facts, last);
	}

	const unsure = lock?.verdict === 'cannot-tell';
	return {
		row: 'removed-api',
		// For an uninstalled release, a removed API only prevents a rollback.
		severity: last.status === 'uninstalled' ? 'info' : 'critical',
		confidence: unsure ? 'likely' : 'certain',
		title: titleOf(last, gone),
		meaning: meaningOf(blocked, history.release.name),
		evidence: [
			...gone.slice(0, most).flatMap(each => ofApi(each)),
			pending === null ? inRecord(last, `${last.status ?? 'no status'}: ${described(last)}`) : statusFor(pending, facts),
		],
		options: waysOut(facts, blocked),
		recommended: unsure || last.status === 'uninstalled' ? null : (frees ? 'mark-failed' : 'repair'),
		avoid: [
			'Do not roll back first: Helm creates the revision before it builds the manifest, so each attempt adds another pending-rollback.',
			'Do not uninstall: it fails on the removed API and leaves the release uninstalling.',
			'Do not rewrite the record without a backup: helm-mapkubeapis makes none, skips hooks and drops the apply method that Helm 4 stores.',
		],
	};
};

export const removedApi: Row = {
	id: 'removed-api',
	title: 'Manifest uses a removed API',
	severity: 'critical',
	words: {
		meaning: 'The stored manifest uses an API version that the cluster no longer serves: Kubernetes removed it, a CRD dropped the version, or the CRD was deleted. Live resources remain available under the replacement version.',
		impact: 'Helm builds the latest and target manifests with their stored API versions. An upgrade fails with "unable to build kubernetes objects from current release manifest", a rollback stays pending-rollback, and an uninstall stays uninstalling.',
		evidence: 'Run API discovery without a cache. Check which revisions use the API, which version replaces it, and whether the resources exist.',
		safe: 'Back up the records and migrate the API version in their manifests and hooks, then upgrade to a chart that uses the new version. If a rollback is stuck and the deployed revision is not affected, mark the pending revision failed and upgrade. Check all releases before a cluster upgrade.',
		dangerous: 'Rolling back, which adds a pending revision each time. Uninstalling. Editing a record without a backup. Trusting a stale discovery cache, which only delays the failure until Helm applies.',
		sources: ['helm/helm issues 7219, 11120, 12141, 12803 and 12516', 'the Kubernetes deprecated API migration guide', 'verified on Helm 3.22.0 and 4.3.1'],
	},
	judge,
};
