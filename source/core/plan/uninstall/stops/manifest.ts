import type {ManifestDocument} from '../../../manifest/types.ts';
import {uninstallPolicy} from '../../../manifest/uninstall-policy.ts';
import {faultStops, kindStops, type BuiltPart} from '../../stops/built-parts.ts';
import type {Stop} from '../../stops/stop.ts';
import {onlyRecordsLeft, takenLast, takenRelease, type UninstallFacts} from '../facts.ts';
import {isUninstallHook} from '../hooks.ts';

const leavesUninstalling = 'Helm would delete nothing, report only "failed to delete release" and leave the release uninstalling';

/** Helm filters out documents with any resource policy before it loads the manifest. */
const isBuilt = (document: ManifestDocument): boolean => document.content === 'faulty' || uninstallPolicy(document) === null;

/** Helm loads only the documents that it deletes and the hooks that it runs. */
const builtParts = (facts: UninstallFacts): readonly BuiltPart[] => {
	if (onlyRecordsLeft(facts)) {
		return [];
	}

	const all = takenRelease(facts)?.hooks ?? [];
	const revision = takenLast(facts)?.revision ?? null;
	return [
		{where: `the manifest of revision ${revision ?? '?'}`, revision, documents: facts.documents.filter(document => isBuilt(document)), effect: leavesUninstalling},
		...facts.policy.noHooks.value
			? []
			: [{where: 'a hook', revision, documents: facts.hooks.filter(({index}) => all[index] !== undefined && isUninstallHook(all[index])).flatMap(({documents}) => documents), effect: 'Helm would fail before deleting anything; use --no-hooks to skip hooks'}],
	];
};

/**
 * If the cluster does not serve a kind, Helm cannot load the manifest and deletes nothing (verified on Helm 3.22.0 and
 * 4.3.1 with a cold discovery cache).
 */
export const kindNotServed = (facts: UninstallFacts): readonly Stop[] => kindStops(facts, builtParts(facts), `If the manifest uses a removed API, ${leavesUninstalling}`);

/** An invalid document fails the uninstall in the same way as a removed API. */
export const manifestUnreadable = (facts: UninstallFacts): readonly Stop[] => faultStops(builtParts(facts));
