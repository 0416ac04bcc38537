import {getApiGroup} from '../../../kubernetes/resource-name.ts';
import {isRemovedBuiltInApi, type RemovedApi} from '../../../manifest/removed-apis.ts';
import {getDeployedRevision, getLastRevision, getRollbackTarget} from '../../../release/history/revisions.ts';
import {getRemovedApisForRevision, recommendRevision} from '../../../release/history/rollback-target.ts';
import type {Revision} from '../../../release/history/types.ts';
import {formatRevisionList, joinWithAnd} from '../../../shared/format.ts';
import {buildMarkFailedOption, buildRepairOption, buildUpgradeOption} from '../../options/options.ts';
import {findUnreachedTarget} from '../../revisions.ts';
import {canMigrateInNewRevision} from './repairs/records.ts';
import type {Evidence, Facts, Option} from '../../types.ts';
import {formatNames, reportState} from '../../causes/cause.ts';
import {
	buildStatusAgeEvidence,
	buildStatusEvidence,
	createEvidence,
	createRecordEvidence,
} from '../../causes/evidence.ts';
import type {Cause, Detector} from '../../causes/types.ts';

const maxListedApis = 4;

const formatApiKind = ({kind, apiVersion}: Pick<RemovedApi, 'kind' | 'apiVersion'>): string => `${apiVersion} ${kind}`;

const describeReplacementApi = ({live, objects, successor}: RemovedApi): string => {
	if (successor === null) {
		return 'it has no known replacement';
	}

	const liveStatus =
		live === null
			? 'its resources were not checked'
			: live === objects.length
				? 'all its resources exist'
				: `${live} of its ${objects.length} resources exist`;
	return `it is replaced by ${successor.apiVersion}${objects.length === 0 ? '' : `, where ${liveStatus}`}`;
};

function buildRemovedApiEvidence(removed: RemovedApi, isInTitle: boolean): readonly Evidence[] {
	const replacement = describeReplacementApi(removed);
	const users =
		`used by ${formatRevisionList(removed.revisions)}` +
		(removed.objects.length === 0 ? '' : `: ${formatNames(removed.objects)}`);
	return [
		{
			...createEvidence(
				`the cluster no longer serves ${formatApiKind(removed)}; ${replacement}`,
				'API discovery',
			),
			...(isInTitle && {brief: replacement}),
		},
		{
			what: users,
			brief: users,
			where: `revision ${removed.revisions[0]}`,
			seen: true,
			revision: removed.revisions[0] ?? null,
		},
	];
}

/** Describes how the repair rewrites stored documents that use a removed API. */
const describeApiMigration = (removed: RemovedApi): string =>
	removed.successor === null
		? `${formatApiKind(removed)} documents are ` +
			`removed${isRemovedBuiltInApi(removed) ? ', because Kubernetes has no replacement' : ', unless you reinstall the CRD first'}`
		: `every ${removed.apiVersion} ${removed.kind} is converted to ${removed.successor.apiVersion}, with the ` +
			'fields that version requires';

const buildMigrateApiOption = (facts: Facts, removed: readonly RemovedApi[], records: readonly number[]): Option =>
	buildRepairOption(facts, {
		fix: 'apis',
		choice: {inPlace: !canMigrateInNewRevision(facts, records)},
		title: `Migrate the API in ${formatRevisionList(records)}`,
		effect:
			'Rewrites the stored manifest and hooks so that Helm can build them: ' +
			`${removed.map(api => describeApiMigration(api)).join('; ')}. Live resources do not change.`,
		revision: records[0] ?? null,
	});

const buildApiUpgradeOption = (removed: readonly RemovedApi[]): Option => ({
	...buildUpgradeOption('The next revision uses only APIs that the cluster serves.'),
	needs: [
		'a chart with ' +
			joinWithAnd(
				removed.map(api =>
					api.successor === null ? `no ${api.kind}` : `${api.kind} in ${api.successor.apiVersion}`,
				),
			),
	],
});

const buildReinstallCrdOptions = (removed: readonly RemovedApi[]): readonly Option[] => {
	const absent = removed.filter(
		api => api.successor === null && !isRemovedBuiltInApi(api) && getApiGroup(api.apiVersion).includes('.'),
	);
	return absent.length === 0
		? []
		: [
				{
					id: 'wait',
					title: 'Reinstall the CRD',
					risk: 'medium',
					command: null,
					needs: [
						`the CRD for ${joinWithAnd(absent.map(api => formatApiKind(api)))}, from its chart or operator`,
					],
					effect: 'Helm can build the stored manifest again. Resources that were deleted with the CRD are not restored.',
					undo: 'Delete the CRD, which also deletes all resources of that kind.',
					revision: null,
				},
			];
};

const checkUnavailableApiGroups = (facts: Facts, last: Revision): readonly Cause[] => {
	const unavailable = facts.apis.known ? facts.apis.value.unavailableGroups : [];
	if (unavailable.length === 0) {
		return [];
	}

	return reportState(facts, {
		rule: 'removed-api',
		severity: 'info',
		confidence: 'cannot-tell',
		summary: `Cannot determine whether ${joinWithAnd(unavailable)} is served: its API group is unavailable`,
		meaning:
			'Helm runs API discovery before every write. Upgrades and rollbacks may fail while the group is unavailable.',
		evidence: [
			createRecordEvidence(last, `the manifest uses ${joinWithAnd(unavailable)}`),
			createEvidence('the API group is registered but does not respond', 'API discovery'),
		],
		avoid: [
			'Do not roll back until the API group responds: find its server with kubectl get apiservices and check its pods.',
		],
	});
};

/** Warns if the revision that would otherwise be the rollback target uses a removed API. */
const checkRollbackTargetApis = (facts: Facts, last: Revision): readonly Cause[] => {
	const {revision: to} = recommendRevision(facts.history);
	const removed = getRemovedApisForRevision(facts, to);
	const {revision: alternative} = recommendRevision(facts.history, facts.apis);
	if (to === null || removed.length === 0) {
		return [];
	}

	return reportState(facts, {
		rule: 'removed-api',
		severity: 'info',
		summary: `A rollback to revision ${to} would hang: ${formatApiKind(removed[0]!)} is no longer served`,
		meaning:
			`Revision ${last.revision} is not affected. ` +
			(alternative === null
				? 'No older revision is a usable rollback target.'
				: `Revision ${alternative} is the latest usable rollback target.`),
		evidence: removed.slice(0, maxListedApis).flatMap((api, index) => buildRemovedApiEvidence(api, index === 0)),
		avoid: [
			`Do not roll back to revision ${to}: Helm would fail to build the manifest and leave the release pending-rollback.`,
		],
	});
};

const formatRemovedApiTitle = (last: Revision, removed: readonly RemovedApi[]): string => {
	const kind = formatApiKind(removed[0]!);
	const more = removed.length === 1 ? '' : ` and ${removed.length - 1} more`;
	if (last.status !== 'pending-rollback') {
		return (
			`The cluster no longer serves ${kind}${more}, used by ` +
			formatRevisionList([...new Set(removed.flatMap(({revisions}) => revisions))].slice(0, 3))
		);
	}

	const to = getRollbackTarget(last);
	return `Rollback${to === null ? '' : ` to revision ${to}`} is stuck: the cluster no longer serves ${kind}${more}`;
};

/** The removed APIs in the manifests that the next upgrade or rollback must build. */
type RemovedApiImpact = {
	readonly last: Revision;
	/** The revision that an upgrade starts from. */
	readonly base: Revision;
	readonly gone: readonly RemovedApi[];
	readonly records: readonly number[];
	/** The pending rollback, if there is one. */
	readonly pending: Revision | null;
	/** Whether marking the pending revision failed is enough to make upgrades work. */
	readonly unblocks: boolean;
};

const assessRemovedApis = (facts: Facts, last: Revision): RemovedApiImpact => {
	const base = getDeployedRevision(facts.history) ?? last;
	const pending = last.status === 'pending-rollback' ? last : null;
	const records = [...new Set([last.revision, base.revision, findUnreachedTarget(facts.history)])]
		.filter(revision => revision !== null)
		.filter(revision => getRemovedApisForRevision(facts, revision).length > 0);
	return {
		last,
		base,
		gone: [...new Set(records.flatMap(revision => getRemovedApisForRevision(facts, revision)))],
		records,
		pending,
		unblocks: pending !== null && getRemovedApisForRevision(facts, base.revision).length === 0,
	};
};

const describeRemovedApiImpact = ({pending, unblocks: isUnlockEnough}: RemovedApiImpact, name: string): string => {
	if (pending === null) {
		return (
			'Helm cannot build the stored manifest: the next upgrade fails with "unable to build kubernetes ' +
			`objects from current release manifest", and a rollback leaves ${name} pending.`
		);
	}

	const explanation =
		'Helm builds both manifests before it applies anything, so every rollback that involves this API stays ' +
		'pending. Upgrades are rejected until the lock is cleared.';
	return isUnlockEnough
		? explanation
		: `${explanation} The deployed revision also uses this API, so an upgrade would still fail.`;
};

const buildRemovedApiOptions = (
	facts: Facts,
	{last, gone: removed, records, pending, unblocks: isUnlockEnough}: RemovedApiImpact,
): readonly Option[] => {
	const migrateOption = buildMigrateApiOption(facts, removed, records);
	const unlockOptions =
		pending === null
			? []
			: [buildMarkFailedOption(facts, last.revision, getDeployedRevision(facts.history)?.revision ?? null)];
	return [
		...(isUnlockEnough ? [...unlockOptions, migrateOption] : [migrateOption, ...unlockOptions]),
		...buildReinstallCrdOptions(removed),
		buildApiUpgradeOption(removed),
	];
};

export const detectRemovedApi: Detector = facts => {
	const {history, lock} = facts;
	const last = getLastRevision(history);
	if (last === null || lock?.verdict === 'held') {
		return [];
	}

	const impact = assessRemovedApis(facts, last);
	const {gone: removed, pending, unblocks: isUnlockEnough} = impact;
	if (removed.length === 0) {
		const target = last.status === 'deployed' ? checkRollbackTargetApis(facts, last) : [];
		return target.length > 0 ? target : checkUnavailableApiGroups(facts, last);
	}

	const isInconclusive = lock?.verdict === 'cannot-tell';
	return reportState(facts, {
		rule: 'removed-api',
		// For an uninstalled release, a removed API only prevents a rollback.
		severity: last.status === 'uninstalled' ? 'info' : 'critical',
		confidence: isInconclusive ? 'likely' : 'certain',
		symptoms: ['pending-rollback', 'no-deployed-release'],
		summary: formatRemovedApiTitle(last, removed),
		meaning: describeRemovedApiImpact(impact, history.release.name),
		evidence: [
			...removed.slice(0, maxListedApis).flatMap((api, index) => buildRemovedApiEvidence(api, index === 0)),
			pending === null ? buildStatusEvidence(last) : buildStatusAgeEvidence(pending, facts),
		],
		fixes: buildRemovedApiOptions(facts, impact),
		recommended: isInconclusive || last.status === 'uninstalled' ? null : isUnlockEnough ? 'mark-failed' : 'repair',
		avoid: [
			'Do not roll back first: Helm creates the revision before it builds the manifest, so each attempt ' +
				'adds another pending-rollback.',
			'Do not uninstall: it fails on the removed API and leaves the release uninstalling.',
			'Do not rewrite the record without a backup: helm-mapkubeapis makes none, skips hooks and drops ' +
				'the apply method that Helm 4 stores.',
		],
	});
};
