import type {ObjectName} from '../kubernetes/resource-name.ts';
import type {ApiObject} from '../shared/json.ts';

export type ReferenceType =
	| 'owner'
	| 'backend'
	| 'tls-secret'
	| 'gateway'
	| 'gateway-class'
	| 'selector'
	| 'target-port'
	| 'governing-service'
	| 'config'
	| 'debug-secret'
	| 'pull-secret'
	| 'claim'
	| 'service-account'
	| 'node'
	| 'subject'
	| 'role'
	| 'volume'
	| 'storage-class'
	| 'address'
	| 'controls'
	| 'produces';

/** Without an `apiVersion`, a name matches its kind in any API group. */
export type NodeName = Omit<ObjectName, 'apiVersion'> & {readonly apiVersion?: string};

export type ObjectPath = ReadonlyArray<string | number>;

/** What a resource says about another one. A selector has an empty name. */
export type Reference = ObjectName & {
	/** The name or number of a port that the target must have. */
	readonly port?: string | null;
	/** A key that the ConfigMap or Secret must have. */
	readonly key?: string | null;
	/** The pod starts without the target. */
	readonly isOptional?: boolean;
};

/** `missing` means that the target does not exist, or that a selector matches nothing. */
export type EdgeProblem = 'missing' | 'port' | 'protocol' | 'key' | 'listener' | 'namespace' | 'unbound' | 'not-ready';

export type Edge = {
	readonly type: ReferenceType;
	readonly from: ApiObject;
	readonly to: Reference;
	/** Where `from` has the reference, and the mapping at that path. */
	readonly path: ObjectPath;
	readonly source: ApiObject;
	/** The resources that the reference leads to. A selector leads to pods, and to workloads through their template. */
	readonly targets: readonly ApiObject[];
	/** An edge whose target was not read, or could not be, is `unknown`. */
	readonly state: 'resolved' | 'broken' | 'unknown';
	readonly problem: EdgeProblem | null;
	/** For a controller: the fields of the target that it may change, as path prefixes. `*` stands for any list item. */
	readonly mayChange: ReadonlyArray<readonly string[]>;
};

export type ResourceGraph = {
	readonly objects: readonly ApiObject[];
	/** Returns null if the resource does not exist, and undefined if that is unknown. */
	readonly find: (name: NodeName) => ApiObject | null | undefined;
	/** Lists the known resources of a kind, in every namespace if `namespace` is null. */
	readonly list: (kind: string, namespace?: string | null) => readonly ApiObject[];
	/** Whether `list` returns all that exist. */
	readonly isListed: (kind: string, namespace?: string | null) => boolean;
	/** Lists the references of a resource, which need not be in the graph. Without types, it lists all. */
	readonly edgesFrom: (object: ApiObject, ...types: readonly ReferenceType[]) => readonly Edge[];
	/** Lists the references to a resource, which need not exist. */
	readonly edgesTo: (name: NodeName, ...types: readonly [ReferenceType, ...ReferenceType[]]) => readonly Edge[];
};
