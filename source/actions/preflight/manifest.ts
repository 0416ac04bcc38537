import {blocksHelmBuild} from '../../manifest/split.ts';
import type {ManifestDocument} from '../../manifest/types.ts';
import {capitalize} from '../../shared/format.ts';
import type {Blocker} from '../plan/blocker.ts';
import {formatReleaseArgument, quoteTriageCommand} from '../plan/commands.ts';
import type {HelmFacts} from '../plan/context.ts';

/**
 * Documents that Helm loads together. `where` names their source in messages, and `effect` describes what happens if
 * one fails to load.
 */
export type ManifestGroup = {
	readonly where: string;
	readonly revision: number | null;
	readonly documents: readonly ManifestDocument[];
	readonly effect: string;
};

/** Keeps only the first blocker for each code and kind. */
const deduplicateBlockers = (blockers: readonly Blocker[]): readonly Blocker[] =>
	new Map(blockers.toReversed().map(blocker => [`${blocker.code} ${blocker.object ?? ''}`, blocker]))
		.values()
		.toArray()
		.toReversed();

function formatMigrationHint({revision}: ManifestGroup, facts: HelmFacts): string {
	const command = `repair ${formatReleaseArgument(facts)} --fix=apis --in-place --record=${revision}`;
	return revision === null
		? ''
		: ` If a replacement API exists, migrate to it with ${quoteTriageCommand(facts, command)}.`;
}

/**
 * Reports the first use of each kind that is not served or whose API group did not respond. `discoveryFailureImpact`
 * explains the risk if API discovery failed entirely.
 */
const checkKindsServed = (
	facts: HelmFacts,
	groups: readonly ManifestGroup[],
	discoveryFailureImpact: string,
): readonly Blocker[] => {
	const {served, backend} = facts;
	if (!served.known) {
		return backend === 'folder'
			? []
			: [{code: 'discovery-failed', message: `API discovery failed. ${discoveryFailureImpact}.`}];
	}

	const kinds = new Set(served.value.kinds.map(({apiVersion, kind}) => `${apiVersion} ${kind}`));
	return deduplicateBlockers(
		groups.flatMap(group =>
			group.documents.flatMap(({apiVersion, kind, line}): Blocker[] => {
				const {where, effect} = group;
				if (apiVersion === null || kind === null || kinds.has(`${apiVersion} ${kind}`)) {
					return [];
				}

				const object = `${apiVersion} ${kind}`;
				const subject = `${object} (${where}, line ${line})`;
				if (served.value.unavailableGroups.includes(apiVersion)) {
					const message = `The API group of ${subject} is not responding. Until it recovers, ${effect}.`;
					return [{code: 'kind-unanswered', message, object}];
				}

				const message = `The API server does not serve ${subject}. ${effect}.${formatMigrationHint(group, facts)}`;
				return [{code: 'kind-not-served', message, object}];
			}),
		),
	);
};

/**
 * Reports documents that Helm cannot parse. This includes text on a `---` line, which causes `invalid Yaml document
 * separator` (verified on Helm 3.22.0 and 4.3.1).
 */
const checkManifestSyntax = (groups: readonly ManifestGroup[]): readonly Blocker[] =>
	groups.flatMap(({where, documents, effect}) =>
		documents.flatMap(({errors: parseErrors, source}): Blocker[] => {
			const parseError = parseErrors.find(candidate => blocksHelmBuild(candidate));
			return parseError === undefined
				? []
				: [
						{
							code: 'manifest-unreadable',
							message: `${capitalize(where)}, line ${parseError.line}: ${parseError.message} ${effect}.`,
							object: source,
						},
					];
		}),
	);

export const checkManifests: typeof checkKindsServed = (facts, groups, discoveryFailureImpact) => [
	...checkKindsServed(facts, groups, discoveryFailureImpact),
	...checkManifestSyntax(groups),
];
