/** Opens the recordings of test/cluster/flux.test.ts. Their HelmReleases are in namespace `shop`. */
import {getLiveObjectName} from '../../source/kubernetes/resource-name.ts';
import type {Cluster} from '../../source/kubernetes/types.ts';
import type {Scenario} from '../../source/offline/scenario.ts';
import type {Mapping} from '../../source/shared/json.ts';
import {fail} from '../../source/shared/result.ts';
import type {Triage} from '../../source/triage/types.ts';
import {mergeValues} from '../../source/values/paths.ts';
import {cli} from '../cli/command-line.ts';
import {demoSession} from '../support/ui/demo-session.ts';

export type Variation = {
	/** Merged into the recorded objects, by `KIND/NAME`. */
	readonly patches?: Readonly<Record<string, Mapping>>;
	readonly added?: readonly Mapping[];
	/** A kind that cannot be read. */
	readonly denied?: string;
	readonly namespace?: string;
};

function vary(scenario: Scenario, {patches = {}, added = []}: Variation): Scenario {
	const additions = added.map(value => ({...getLiveObjectName(value), value}));
	const kinds = additions
		.filter(({kind}) => !scenario.kinds.some(served => served.kind === kind))
		.map(({apiVersion, kind}) => ({apiVersion, kind, plural: `${kind.toLowerCase()}s`, namespaced: true}));
	const objects = scenario.objects.map(object => ({
		...object,
		value: mergeValues(object.value as Mapping, patches[`${object.kind}/${object.name}`] ?? {}),
	}));
	return {...scenario, kinds: [...scenario.kinds, ...kinds], objects: [...objects, ...additions]};
}

export async function openRecording(name: string, variation: Variation = {}) {
	const {denied, namespace} = variation;
	const demo = await demoSession({}, scenario => vary(scenario, variation), `../flux/${name}`);
	const recorded = demo.memory.cluster;
	const denial = fail('forbidden', `No permission to read ${denied}.`);
	const cluster: Cluster = {
		...recorded,
		list: async (query, signal) => (query.kind === denied ? denial : recorded.list(query, signal)),
		async read(targets, signal) {
			const results = await recorded.read(targets, signal);
			return results.map((result, index) => (targets[index]!.kind === denied ? denial : result));
		},
	};
	const location = {...demo.session.location, ...(namespace !== undefined && {namespace, allNamespaces: false})};
	const session = {...demo.session, cluster, location};
	const run = async (line: string) => cli(line.split(' '), {session});
	const json = async <T>(line: string) => {
		const {code, stdout} = await run(`${line} -o json`);
		return {code, ...(JSON.parse(stdout) as T)};
	};

	return {...demo, session, run, json, triage: async (line = 'web') => json<Triage>(`triage ${line}`)};
}

export const withSpec = (spec: Mapping, name = 'web'): Variation => ({patches: {[`HelmRelease/${name}`]: {spec}}});
