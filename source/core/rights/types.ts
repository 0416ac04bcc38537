/** An RBAC permission and whether the user has it. `without` describes what cannot be determined if it is denied. */
export type Permission = {
	readonly verb: string;
	/** Includes the API group, if any, as in `deployments.apps`. */
	readonly resource: string;
	/** Null for a cluster-scoped resource. */
	readonly namespace: string | null;
	/** Null if the access review gave no answer. */
	readonly allowed: boolean | null;
	readonly needed: 'triage' | 'rollback';
	readonly without: string;
};
