import {groupOf} from '../manifest/address.ts';
import {recordResource} from '../object/record-resource.ts';
import type {Driver} from '../object/stored-object.ts';
import type {Right} from './types.ts';

/** A permission that has not been checked yet. */
type WantedRight = Omit<Right, 'allowed'>;

/** A kind from the manifest, with the plural resource name that RBAC uses. */
type StoredResource = {readonly apiVersion: string; readonly kind: string; readonly plural: string; readonly namespaced: boolean};

/** Keeps the permission report readable for charts with many kinds. */
const mostKinds = 20;

const resourceOf = ({apiVersion, plural}: StoredResource): string => groupOf(apiVersion) === '' ? plural : `${plural}.${groupOf(apiVersion)}`;

/**
 * Lists the permissions needed to diagnose and roll back a release. `kinds` are the distinct kinds in the latest
 * revision.
 */
export const wantedRights = (namespace: string, driver: Driver, kinds: readonly StoredResource[]): readonly WantedRight[] => {
	const records = recordResource(driver);
	const judging = (verb: string, resource: string, without: string, where: string | null = namespace): WantedRight => ({
		verb, resource, namespace: where, needed: 'triage', without,
	});
	const rollingBack = (verb: string, resource: string, without: string, where: string | null = namespace): WantedRight => ({
		verb, resource, namespace: where, needed: 'rollback', without,
	});
	const asked = kinds.slice(0, mostKinds);
	return [
		judging('list', records, 'which releases and revisions exist'),
		judging('get', records, 'what a revision contains and whether its status label is correct'),
		...asked.map(kind => judging('get', resourceOf(kind), `whether the ${kind.kind} resources exist, match the manifest and belong to the release`, kind.namespaced ? namespace : null)),
		judging('list', 'pods', 'why a resource is not ready, and whether a pod is running Helm'),
		judging('get', 'pods/log', 'what a failing container last logged'),
		judging('list', 'events', 'which warning events were recorded'),
		...['create', 'update', 'delete'].map(verb => rollingBack(verb, records, `whether Helm can ${verb} release records with your credentials`)),
		...asked.map(kind => rollingBack('patch', resourceOf(kind), `whether Helm can patch ${kind.kind} resources with your credentials`, kind.namespaced ? namespace : null)),
	];
};

/** Splits a name such as `deployments.apps`, `pods/log` or `secrets` into resource and group at the first dot. */
export const partsOf = (resource: string): {readonly group: string; readonly resource: string} => {
	const [plural = '', ...group] = resource.split('.');
	return {group: group.join('.'), resource: plural};
};
