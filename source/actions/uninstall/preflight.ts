import {getUninstallPolicy} from '../../manifest/objects.ts';
import type {ManifestDocument} from '../../manifest/types.ts';
import {joinWithAnd} from '../../shared/format.ts';
import {checkTargetNamespace} from '../flux/preflight.ts';
import {formatHookLabel} from '../plan/hooks.ts';
import type {PlannedObject} from '../plan/types.ts';
import type {Blocker} from '../preflight/blocker.ts';
import {
	checkActiveLock,
	checkHelmSupported,
	checkManagedByOtherTool,
	checkUninstallInProgress,
} from '../preflight/environment.ts';
import {checkExistingHookResource, type HookExecution} from '../preflight/hook-objects.ts';
import {checkKindsServed, checkManifestSyntax, type ManifestGroup} from '../preflight/manifest.ts';
import {checkMisplacedRecords} from '../preflight/records.ts';
import {checkOrderPreserved} from '../preflight/sequencing.ts';
import {findNewestRecord} from '../rollback/facts.ts';
import {checkUnhandledFinalizers} from './finalizers.ts';
import {getUninstallHookMethod, isUninstallHook, listRetainedUninstallHooks, listUninstallHooks} from './objects.ts';
import {
	checkTerminatingNamespace,
	checkUninstallDataLoss,
	checkUninstallPermissions,
	checkUninstallResourcesReadable,
	checkUnownedUninstallDeletions,
} from './resource-checks.ts';
import {
	getReleaseToUninstall,
	getRevisionToUninstall,
	isAlreadyUninstalled,
	validateUninstallArguments,
	type UninstallFacts,
} from './types.ts';

/** Rejects names that Helm or a shell could misinterpret. */
const checkUninstallArguments = (facts: UninstallFacts): readonly Blocker[] => {
	const validationError = validateUninstallArguments(facts);
	return validationError === null
		? []
		: [
				{
					code: 'bad-name',
					message: `Cannot build a safe Helm command: ${validationError}.`,
					object: facts.history.release.name,
				},
			];
};

/** If Helm cannot decode the latest record, it leaves that record and any resources that only that revision created. */
const checkUninstallRecordReadable = ({history}: UninstallFacts): readonly Blocker[] => {
	const newest = findNewestRecord(history);
	if (newest === null) {
		return [
			{
				code: 'target-missing',
				message: `${history.release.name} has no Helm 3 or Helm 4 release records, so there is nothing to uninstall.`,
				object: null,
			},
		];
	}

	if (newest.record.decoded?.ok === true) {
		return [];
	}

	const {
		record: {object, decoded},
		revision,
	} = newest;
	if (decoded === null) {
		return [
			{
				code: 'record-unread',
				message: `The latest release record, revision ${revision}, could not be read, so the uninstall cannot be previewed.`,
				object: object.name,
			},
		];
	}

	const {last} = history.believed;
	return [
		{
			code: 'newest-undecodable',
			message:
				`Helm cannot read the latest release record, revision ${revision}. ` +
				`${last === null ? 'It would find no release to uninstall.' : `It would delete the resources of revision ${last} and the readable records, but leave revision ${revision} and any resources that only it created.`} ` +
				'Remove the record first with helm-triage repair --fix aside.',
			object: object.name,
		},
	];
};

/** Helm 3.22.0 and 4.3.1 panic on a record without `info`. */
const checkUninstallRecordInfo = (facts: UninstallFacts): readonly Blocker[] => {
	const last = getRevisionToUninstall(facts);
	return last?.record.decoded?.release?.hasInfo === false
		? [
				{
					code: 'record-without-info',
					message: `The release record of revision ${last.revision} has no "info" field, which crashes Helm.`,
					object: last.record.object.name,
				},
			]
		: [];
};

/**
 * A second uninstall with `--keep-history` fails with `the release named "X" is already deleted` (verified on Helm
 * 3.22.0 and 4.3.1).
 */
const checkAlreadyUninstalled = (facts: UninstallFacts): readonly Blocker[] =>
	getRevisionToUninstall(facts)?.status === 'uninstalled' && facts.keepHistory
		? [
				{
					code: 'already-uninstalled',
					message: 'The release is already uninstalled. Omit --keep-history to delete its remaining records.',
					object: null,
				},
			]
		: [];

/**
 * Helm 3 drops `apply_method` from every record it rewrites, which matters only with `--keep-history` (verified with
 * 3.22.0 on records from 4.3.1).
 */
const checkUninstallApplyMethodLoss = (facts: UninstallFacts): readonly Blocker[] => {
	const {
		helm,
		history: {revisions},
		keepHistory,
	} = facts;
	const helm4Revision = [
		getRevisionToUninstall(facts),
		...revisions.filter(({status}) => status === 'deployed'),
	].find(revision => revision !== null && revision.applyMethod !== null);
	return keepHistory && helm?.major === 3 && helm4Revision
		? [
				{
					code: 'helm3-drops-apply-method',
					message:
						`Helm 4 wrote revision ${helm4Revision.revision} (apply_method ` +
						`${helm4Revision.applyMethod}). Helm ${helm.version} would permanently drop that field ` +
						'from the kept record. Use Helm 4 if you can.',
					object: null,
				},
			]
		: [];
};

const checkDependentReleases = ({dependents}: Pick<UninstallFacts, 'dependents'>): readonly Blocker[] => {
	if (dependents.length === 0) {
		return [];
	}

	const unverified = dependents.filter(({seen}) => !seen).map(({release}) => release);
	const names = dependents.map(({release}) => release);
	return [
		{
			code: 'still-needed',
			message: [
				`${joinWithAnd(names)} ${names.length === 1 ? 'depends' : 'depend'} on this release according ` +
					'to the config file and will stay installed.',
				...(unverified.length === 0
					? []
					: [
							`Could not check whether ${joinWithAnd(unverified)} ${unverified.length === 1 ? 'is' : 'are'} installed.`,
						]),
				'To uninstall dependents too, use `helm-triage group uninstall` with --with-dependents.',
			].join(' '),
			object: null,
		},
	];
};

const uninstallLoadFailureEffect =
	'Helm would delete nothing, report only "failed to delete release" and leave the release uninstalling';

/** Helm filters out documents with any resource policy before it loads the manifest. */
const isLoadedOnUninstall = (document: ManifestDocument): boolean =>
	document.content === 'faulty' || getUninstallPolicy(document) === null;

/** Helm loads only the documents that it deletes and the hooks that it runs. */
const listUninstallManifests = (facts: UninstallFacts): readonly ManifestGroup[] => {
	if (isAlreadyUninstalled(facts)) {
		return [];
	}

	const storedHooks = getReleaseToUninstall(facts)?.hooks ?? [];
	const revision = getRevisionToUninstall(facts)?.revision ?? null;
	return [
		{
			where: `the manifest of revision ${revision ?? '?'}`,
			revision,
			documents: facts.documents.filter(document => isLoadedOnUninstall(document)),
			effect: uninstallLoadFailureEffect,
		},
		...(facts.policy.noHooks.value
			? []
			: [
					{
						where: 'a hook',
						revision,
						documents: facts.hooks
							.filter(
								({index}) => storedHooks[index] !== undefined && isUninstallHook(storedHooks[index]),
							)
							.flatMap(({documents}) => documents),
						effect: 'Helm would fail before deleting anything; use --no-hooks to skip hooks',
					},
				]),
	];
};

/**
 * If the cluster does not serve a kind, Helm cannot load the manifest and deletes nothing (verified on Helm 3.22.0 and
 * 4.3.1 with a cold discovery cache).
 */
const checkUninstallKinds = (facts: UninstallFacts): readonly Blocker[] =>
	checkKindsServed(
		facts,
		listUninstallManifests(facts),
		`If the manifest uses a removed API, ${uninstallLoadFailureEffect}`,
	);

/** An invalid document fails the uninstall in the same way as a removed API. */
const checkUninstallManifests = (facts: UninstallFacts): readonly Blocker[] =>
	checkManifestSyntax(listUninstallManifests(facts));

/**
 * Reports a hook at which the previous uninstall got stuck and which is likely to fail again.
 * Helm stores a hook as `Running` before creating it and writes nothing when it fails (verified on Helm 3.22.0 and
 * 4.3.1).
 */
const checkFailedUninstallHooks = (facts: UninstallFacts): readonly Blocker[] =>
	getRevisionToUninstall(facts)?.status === 'uninstalling'
		? listUninstallHooks(facts)
				.filter(({hook}) => hook.lastRun.phase === 'Running' || hook.lastRun.phase === 'Failed')
				.map(({event, hook}) => ({
					code: 'hook-failed-before',
					message:
						`The previous uninstall stopped at hook ${formatHookLabel(event, hook)}, which will run ` +
						'again. If it fails, nothing is deleted and the release stays uninstalling. ' +
						'--no-hooks skips hooks, including any backup or cleanup they perform.',
					object: `${hook.kind}/${hook.name}`,
				}))
		: [];

/** Reports leftover hook resources that no delete policy removes before the hook runs. */
const checkLeftoverUninstallHooks = (facts: UninstallFacts): readonly Blocker[] => {
	const execution: HookExecution = {
		method: getUninstallHookMethod(facts),
		leaves: event =>
			event === 'pre-delete'
				? 'nothing is deleted, and the release stays uninstalling'
				: 'all resources are already deleted, and Helm exits with an error',
	};
	return listRetainedUninstallHooks(facts).flatMap(retained => {
		const live = facts.live.get(retained.object.address);
		return live?.known === true
			? checkExistingHookResource(retained, execution, {
					live,
					dryRunResult: facts.hookDryRuns.get(retained.object.address) ?? null,
				})
			: [];
	});
};

type UninstallCheck = (facts: UninstallFacts, objects: readonly PlannedObject[]) => readonly Blocker[];

/** In display order: hard blockers first, then those that the user can acknowledge. */
const uninstallChecks: readonly UninstallCheck[] = [
	checkUninstallArguments,
	checkUninstallRecordReadable,
	checkTargetNamespace,
	checkMisplacedRecords,
	checkUninstallRecordInfo,
	checkAlreadyUninstalled,
	checkActiveLock,
	checkUninstallInProgress,
	checkManagedByOtherTool,
	checkDependentReleases,
	checkUninstallKinds,
	checkUninstallManifests,
	checkUnownedUninstallDeletions,
	checkUninstallPermissions,
	checkUninstallDataLoss,
	checkUnhandledFinalizers,
	checkTerminatingNamespace,
	checkFailedUninstallHooks,
	checkLeftoverUninstallHooks,
	checkUninstallResourcesReadable,
	checkUninstallApplyMethodLoss,
	facts => checkOrderPreserved(facts, 'uninstall'),
	checkHelmSupported,
];

export const findUninstallBlockers: UninstallCheck = (facts, objects) =>
	uninstallChecks.flatMap(check => check(facts, objects));
