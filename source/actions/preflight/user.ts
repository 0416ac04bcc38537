import type {Cluster} from '../../kubernetes/types.ts';

/** The user who runs the plan. Null values are unknown. */
export type UserIdentity = {readonly name: string | null; readonly groups: readonly string[] | null};

export async function readUserIdentity(cluster: Cluster, signal: AbortSignal): Promise<UserIdentity> {
	const [name, groups] = await Promise.all([cluster.whoAmI(signal), cluster.listGroups?.(signal)]);
	return {name: name.ok ? name.value : null, groups: groups?.ok === true ? groups.value : null};
}
