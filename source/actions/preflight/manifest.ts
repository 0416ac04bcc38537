import {blocksHelmBuild} from '../../manifest/split.ts';
import type {ManifestDocument} from '../../manifest/types.ts';
import {capitalize} from '../../shared/format.ts';
import type {ApplyFacts} from './apply-facts.ts';
import type {Blocker} from '../plan/blocker.ts';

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

const formatMigrationHint = ({revision}: ManifestGroup, release: string): string =>
	revision === null
		? ''
		: ` If a replacement API exists, migrate to it with \`helm-triage repair ${release} --fix=apis ` +
			`--in-place --record=${revision}\`.`;

type ApiCheckFacts = Pick<ApplyFacts, 'served' | 'backend' | 'cluster' | 'history'>;

/**
 * Reports the first use of each kind that is not served or whose API group did not respond. `discoveryFailureImpact`
 * explains the risk if API discovery failed entirely.
 */
export const checkKindsServed = (
	{served, backend, cluster, history: {release}}: ApiCheckFacts,
	groups: readonly ManifestGroup[],
	discoveryFailureImpact: string,
): readonly Blocker[] => {
	if (!served.known) {
		return backend === 'folder'
			? []
			: [{code: 'discovery-failed', message: `API discovery failed. ${discoveryFailureImpact}.`, object: null}];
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
				return [
					served.value.unavailableGroups.includes(apiVersion)
						? {
								code: 'kind-unanswered',
								message: `The API group of ${object} (${where}, line ${line}) is not responding. Until it recovers, ${effect}.`,
								object,
							}
						: {
								code: 'kind-not-served',
								message:
									`The API server does not serve ${object} (${where}, line ${line}). ` +
									`${effect}.` +
									formatMigrationHint(
										group,
										`${release.namespace ?? cluster.namespace}/${release.name}`,
									),
								object,
							},
				];
			}),
		),
	);
};

/**
 * Reports documents that Helm cannot parse. This includes text on a `---` line, which causes `invalid Yaml document
 * separator` (verified on Helm 3.22.0 and 4.3.1).
 */
export const checkManifestSyntax = (groups: readonly ManifestGroup[]): readonly Blocker[] =>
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
