import type {ManifestDocument} from '../../../manifest/types.ts';
import {getUninstallPolicy} from '../../../manifest/uninstall-policy.ts';
import {checkManifestSyntax, checkKindsServed, type ManifestGroup} from '../../stops/built-parts.ts';
import type {Blocker} from '../../stops/stop.ts';
import {isAlreadyUninstalled, getRevisionToUninstall, getReleaseToUninstall, type UninstallFacts} from '../facts.ts';
import {isUninstallHook} from '../hooks.ts';

const uninstallLoadFailureEffect = 'Helm would delete nothing, report only "failed to delete release" and leave the release uninstalling';

/** Helm filters out documents with any resource policy before it loads the manifest. */
const isLoadedOnUninstall = (document: ManifestDocument): boolean => document.content === 'faulty' || getUninstallPolicy(document) === null;

/** Helm loads only the documents that it deletes and the hooks that it runs. */
const listUninstallManifests = (facts: UninstallFacts): readonly ManifestGroup[] => {
	if (isAlreadyUninstalled(facts)) {
		return [];
	}

	const storedHooks = getReleaseToUninstall(facts)?.hooks ?? [];
	const revision = getRevisionToUninstall(facts)?.revision ?? null;
	return [
		{where: `the manifest of revision ${revision ?? '?'}`, revision, documents: facts.documents.filter(document => isLoadedOnUninstall(document)), effect: uninstallLoadFailureEffect},
		...facts.policy.noHooks.value
			? []
			: [{where: 'a hook', revision, documents: facts.hooks.filter(({index}) => storedHooks[index] !== undefined && isUninstallHook(storedHooks[index])).flatMap(({documents}) => documents), effect: 'Helm would fail before deleting anything; use --no-hooks to skip hooks'}],
	];
};

/**
 * If the cluster does not serve a kind, Helm cannot load the manifest and deletes nothing (verified on Helm 3.22.0 and
 * 4.3.1 with a cold discovery cache).
 */
export const checkUninstallKinds = (facts: UninstallFacts): readonly Blocker[] => checkKindsServed(facts, listUninstallManifests(facts), `If the manifest uses a removed API, ${uninstallLoadFailureEffect}`);

/** An invalid document fails the uninstall in the same way as a removed API. */
export const checkUninstallManifests = (facts: UninstallFacts): readonly Blocker[] => checkManifestSyntax(listUninstallManifests(facts));
