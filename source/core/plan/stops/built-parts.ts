import {stopsHelm} from '../../manifest/faults.ts';
import type {ManifestDocument} from '../../manifest/types.ts';
import {capitalised} from '../capitalised.ts';
import type {RollbackFacts} from '../facts.ts';
import type {Stop} from './stop.ts';

/**
 * Documents that Helm loads together. `where` names their source in messages, and `effect` describes what happens if
 * one fails to load.
 */
export type BuiltPart = {readonly where: string; readonly revision: number | null; readonly documents: readonly ManifestDocument[]; readonly effect: string};

/** Keeps only the first blocker for each code and kind. */
const firstOfEach = (stops: readonly Stop[]): readonly Stop[] => new Map(stops.toReversed().map(stop => [`${stop.code} ${stop.object ?? ''}`, stop])).values().toArray().toReversed();

const mends = ({revision}: BuiltPart, release: string): string => revision === null ? '' : ` If a replacement API exists, migrate to it with \`helm-triage repair ${release} --fix=apis --in-place --record=${revision}\`.`;

type Built = Pick<RollbackFacts, 'served' | 'world' | 'cluster' | 'history'>;

/**
 * Reports the first use of each kind that is not served or whose API group did not respond. `discoveryFailureImpact`
 * explains the risk if API discovery failed entirely.
 */
export const kindStops = ({served, world, cluster, history: {release}}: Built, parts: readonly BuiltPart[], unread: string): readonly Stop[] => {
	if (!served.known) {
		return world === 'folder' ? [] : [{code: 'discovery-failed', message: `API discovery failed. ${unread}.`, object: null}];
	}

	const kinds = new Set(served.value.kinds.map(({apiVersion, kind}) => `${apiVersion} ${kind}`));
	return firstOfEach(parts.flatMap(part => part.documents.flatMap(({apiVersion, kind, line}): Stop[] => {
		const {where, effect} = part;
		if (apiVersion === null || kind === null || kinds.has(`${apiVersion} ${kind}`)) {
			return [];
		}

		const object = `${apiVersion} ${kind}`;
		return [served.value.unanswered.includes(apiVersion)
			? {code: 'kind-unanswered', message: `The API group of ${object} (${where}, line ${line}) is not responding. Until it recovers, ${effect}.`, object}
			: {code: 'kind-not-served', message: `The API server does not serve ${object} (${where}, line ${line}). ${effect}.${mends(part, `${release.namespace ?? cluster.namespace}/${release.name}`)}`, object}];
	})));
};

/**
 * Reports documents that Helm cannot parse. This includes text on a `---` line, which causes `invalid Yaml document
 * separator` (verified on Helm 3.22.0 and 4.3.1).
 */
export const faultStops = (parts: readonly BuiltPart[]): readonly Stop[] => parts.flatMap(({where, documents, effect}) => documents.flatMap(({faults, source}): Stop[] => {
	const fault = faults.find(candidate => stopsHelm(candidate));
	return fault === undefined ? [] : [{code: 'manifest-unreadable', message: `${capitalised(where)}, line ${fault.line}: ${fault.message} ${effect}.`, object: source}];
}));
