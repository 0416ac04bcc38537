/** Which live resources an action backs up, and what its result may promise about them. */
import {isConfig} from '../../consequences/config-data.ts';
import {getUid} from '../../kubernetes/fields.ts';
import {formatResourceAddress} from '../../manifest/address.ts';
import {isMapping, type Mapping} from '../../shared/json.ts';
import {quoteTriageCommand} from './commands.ts';
import type {Plan} from './types.ts';

type PlannedChanges = Pick<Plan, 'objects' | 'consequences'>;

/** Everything that is deleted, by Helm or by a controller, and each Secret and ConfigMap that is changed. */
export const listResourceBackups = ({objects, consequences = []}: PlannedChanges): ReadonlyMap<string, Mapping> =>
	new Map([
		// Without a UID, it is a stand-in for a resource that could not be read.
		...consequences.flatMap(({resource, live}) =>
			getUid(live) === null ? [] : [[formatResourceAddress(resource), live as Mapping] as const],
		),
		...objects.flatMap(({address, change, live}) =>
			isMapping(live) &&
			(['delete', 'recreate'].includes(change) || (['patch', 'unknown'].includes(change) && isConfig(live)))
				? [[address, live] as const]
				: [],
		),
	]);

/** The addresses of the backed-up resources that `undo` can restore. */
export const listConfigBackups = (plan: PlannedChanges): readonly string[] =>
	[...listResourceBackups(plan)].flatMap(([address, live]) => (isConfig(live) ? [address] : []));

/** Says how to get back the values that only the backup has now. */
export function describeLostValues(plan: Plan, backupId: string | null): readonly string[] {
	const {consequences = []} = plan;
	const flags = consequences.flatMap(({resource, keys}) =>
		keys === undefined ? [] : [`--object=${formatResourceAddress(resource)}`],
	);
	return flags.length === 0 || backupId === null
		? []
		: [
				`To restore the values that are in no release record, run ${quoteTriageCommand(plan, `undo ${backupId} ${flags.join(' ')}`)}.`,
			];
}
