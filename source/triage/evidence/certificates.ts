import {readConfigData} from '../../graph/config.ts';
import {readValidity, type Validity} from '../../shared/certificates.ts';
import {listReleaseResources} from '../resources/lookup.ts';
import type {ResourceReference} from '../types.ts';
import {getWideGraph, referTo} from './calls.ts';
import {perFacts} from './per-facts.ts';

export type UsedCertificate = Validity & {
	readonly resource: ResourceReference;
	readonly key: string;
	/** The workloads, Ingresses and Gateways that refer to it. */
	readonly users: readonly ResourceReference[];
	/** It is stored beside a private key and is not named as a CA, so a server or client presents it. */
	readonly isPresented: boolean;
};

/** Lists the certificates that the release mounts or serves. Of a chain, only the first is read. */
export const listCertificates = perFacts((facts): readonly UsedCertificate[] => {
	const graph = getWideGraph(facts);
	const edges = listReleaseResources(facts)
		.flatMap(({live}) => graph.edgesFrom(live, 'config', 'tls-secret'))
		.filter(({targets}) => targets.length > 0);
	return [...Map.groupBy(edges, ({targets}) => targets[0]!)].flatMap(([config, uses]) => {
		const data = readConfigData(config);
		const hasPrivateKey = config['kind'] === 'Secret' && data.keys().some(key => /key/iu.test(key));
		return [...data].flatMap(([key, text]) => {
			const validity = readValidity(text);
			const users = new Set(uses.filter(({to}) => (to.key ?? key) === key).map(({from}) => from));
			if (validity === null || users.size === 0) {
				return [];
			}

			const isPresented = hasPrivateKey && !/(?<![a-z])ca(?![a-z])|root|bundle/iu.test(key);
			return {
				...validity,
				resource: referTo(config),
				key,
				users: [...users].map(user => referTo(user)),
				isPresented,
			};
		});
	});
});
