import {getUninstallPolicy} from '../../manifest/objects.ts';
import type {ManifestDocument} from '../../manifest/types.ts';
import {getLastRevision} from '../../release/history/revisions.ts';
import {compact} from '../../shared/compact.ts';
import {joinWithAnd} from '../../shared/format.ts';
import {quoteTriageCommand} from '../plan/commands.ts';
import {checkTargetNamespace} from '../preflight/flux.ts';
import type {PlannedObject} from '../plan/types.ts';
import type {Blocker} from '../plan/blocker.ts';
import {
	checkActiveLock,
	checkApplyMethodPreserved,
	checkHelmSupported,
	checkManagedByOtherTool,
	checkUninstallInProgress,
} from '../preflight/environment.ts';
import {checkExistingHookResource, type HookExecution} from '../preflight/hook-objects.ts';
import {type ManifestGroup, checkManifests} from '../preflight/manifest.ts';
import {
	checkLatestRecord,
	checkMisplacedRecords,
	checkRollbackArguments,
	checkRollbackRecordInfo,
} from '../preflight/records.ts';
import {checkFailedHooks, checkUnownedDeletions} from '../preflight/resources.ts';
import {checkOrderPreserved} from '../preflight/sequencing.ts';
import {findNewestRecord} from '../preflight/apply-facts.ts';
import {checkUnhandledFinalizers} from './finalizers.ts';
import {getUninstallHookMethod, isUninstallHook, listRetainedUninstallHooks, listUninstallHooks} from './objects.ts';
import {
	checkTerminatingNamespace,
	checkUninstallDataLoss,
	checkUninstallPermissions,
	checkUninstallResourcesReadable,
	suggestKeepPolicy,
} from './resource-checks.ts';
import {isAlreadyUninstalled, type UninstallFacts} from './types.ts';

/** If Helm cannot decode the latest record, it leaves that record and any resources that only that revision created. */
const checkUninstallRecordReadable = ({history}: UninstallFacts): readonly Blocker[] => {
	const newest = findNewestRecord(history);
	if (newest === null) {
		return [
			{
				code: 'target-missing',
				message: `${history.release.name} has no Helm 3 or Helm 4 release records, so there is nothing to uninstall.`,
			},
		];
	}

	const {last} = history.helmView;
	return checkLatestRecord(
		history,
		last === null
			? 'It would find no release to uninstall.'
			: `It would delete the resources of revision ${last} and the readable records, ` +
					`but leave revision ${newest.revision} and any resources that only it created.`,
	);
};

/**
 * A second uninstall with `--keep-history` fails with `the release named "X" is already deleted` (verified on Helm
 * 3.22.0 and 4.3.1).
 */
const checkAlreadyUninstalled = (facts: UninstallFacts): readonly Blocker[] =>
	getLastRevision(facts.history)?.status === 'uninstalled' && facts.keepHistory
		? [
				{
					code: 'already-uninstalled',
					message:
						'The release is already uninstalled. To delete its remaining records, do not keep the history.',
				},
			]
		: [];

const checkDependentReleases = (facts: UninstallFacts): readonly Blocker[] => {
	const {dependents} = facts;
	if (dependents.length === 0) {
		return [];
	}

	const unverified = dependents.filter(({seen}) => !seen).map(({release}) => release);
	const names = dependents.map(({release}) => release);
	return [
		{
			code: 'still-needed',
			message: compact([
				`${joinWithAnd(names)} ${names.length === 1 ? 'depends' : 'depend'} on this release according ` +
					'to the config file and will stay installed.',
				unverified.length > 0 &&
					`Could not check whether ${joinWithAnd(unverified)} ${unverified.length === 1 ? 'is' : 'are'} installed.`,
				`To uninstall dependents too, use ${quoteTriageCommand(facts, 'group uninstall')} with --with-dependents.`,
			]).join(' '),
		},
	];
};

const uninstallLoadFailureEffect =
	'Helm would delete nothing, report only "failed to delete release" and leave the release uninstalling';

/** Helm filters out documents with any resource policy before it loads the manifest. */
const isLoadedOnUninstall = (document: ManifestDocument): boolean =>
	document.content === 'invalid' || getUninstallPolicy(document) === null;

/** Helm loads only the documents that it deletes and the hooks that it runs. */
const listUninstallManifests = (facts: UninstallFacts): readonly ManifestGroup[] => {
	if (isAlreadyUninstalled(facts)) {
		return [];
	}

	const revision = getLastRevision(facts.history)?.revision ?? null;
	return compact([
		{
			where: `the manifest of revision ${revision ?? '?'}`,
			revision,
			documents: facts.documents.filter(document => isLoadedOnUninstall(document)),
			effect: uninstallLoadFailureEffect,
		},
		!facts.policy.noHooks.value && {
			where: 'a hook',
			revision,
			documents: facts.hooks.flatMap(({hook, documents}) => (isUninstallHook(hook) ? documents : [])),
			effect: 'Helm would fail before deleting anything, unless hooks are skipped',
		},
	]);
};

/**
 * With a kind that is not served or an invalid document, Helm cannot load the manifest and deletes nothing (verified on
 * Helm 3.22.0 and 4.3.1 with a cold discovery cache).
 */
function checkUninstallManifests(facts: UninstallFacts): readonly Blocker[] {
	const groups = listUninstallManifests(facts);
	return checkManifests(facts, groups, `If the manifest uses a removed API, ${uninstallLoadFailureEffect}`);
}

const checkFailedUninstallHooks = (facts: UninstallFacts): readonly Blocker[] =>
	checkFailedHooks(
		getLastRevision(facts.history)?.status === 'uninstalling' ? listUninstallHooks(facts) : [],
		'uninstall',
		'If it fails, nothing is deleted and the release stays uninstalling. ' +
			'--no-hooks skips hooks, including any backup or cleanup they perform.',
	);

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
export const uninstallChecks: readonly UninstallCheck[] = [
	checkRollbackArguments,
	checkUninstallRecordReadable,
	checkTargetNamespace,
	checkMisplacedRecords,
	checkRollbackRecordInfo,
	checkAlreadyUninstalled,
	checkActiveLock,
	checkUninstallInProgress,
	checkManagedByOtherTool,
	checkDependentReleases,
	checkUninstallManifests,
	(facts, objects) =>
		checkUnownedDeletions(facts, objects, `Helm 4.3 and later leave it. ${suggestKeepPolicy(facts)}`),
	checkUninstallPermissions,
	checkUninstallDataLoss,
	checkUnhandledFinalizers,
	checkTerminatingNamespace,
	checkFailedUninstallHooks,
	checkLeftoverUninstallHooks,
	checkUninstallResourcesReadable,
	facts => (facts.keepHistory ? checkApplyMethodPreserved(facts) : []),
	facts => checkOrderPreserved(facts, 'uninstall'),
	checkHelmSupported,
];
