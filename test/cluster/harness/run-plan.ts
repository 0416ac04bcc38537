import {inject} from 'vitest';
import {listPlannedLosses} from '../../../source/actions/execute/audit.ts';
import type {Plan} from '../../../source/actions/plan/types.ts';
import type {Session} from '../../../source/session/types.ts';
import {getAuditLogOffset} from './audit-log.ts';
import {listHelmChanges, summarizeRequests, type AuditedChanges} from './audited-changes.ts';
import {asPlanned} from './guard-objects.ts';
import type {Major, Trial} from './trial.ts';

const {signal} = new AbortController();

/** Returns the plan. Throws if planning made no API requests or wrote anything. */
export const expectReadOnly = async <T>({namespace}: Trial, createPlan: () => Promise<T>): Promise<T> => {
	const {auditLog} = inject('cluster');
	const offset = await getAuditLogOffset(auditLog!);
	const plan = await createPlan();
	const {requests, writes} = await summarizeRequests(auditLog!, offset, namespace);
	if (requests === 0 || writes.length > 0) {
		throw new Error(`Planning made ${requests} requests, with these writes: ${writes.join(', ')}`);
	}

	return plan;
};

export const sortUnique = (addresses: readonly string[]): readonly string[] => [...new Set(addresses)].toSorted();

type Run = {
	readonly major: Major;
	readonly session: Session;
	readonly plan: Pick<Plan, 'objects' | 'hooks' | 'consequences'>;
	readonly command: readonly string[];
};

/**
 * Runs a plan's Helm command. Returns the resources it created and deleted, excluding hooks, and its stderr on failure.
 */
export const runPlannedCommand = async (
	trial: Trial,
	{major, session, plan, command}: Run,
): Promise<AuditedChanges & {readonly stderr: string}> => {
	const {auditLog} = inject('cluster');
	const discovery = await session.cluster!.discover(signal);
	const position = await getAuditLogOffset(auditLog!);
	const named = listPlannedLosses(plan);
	const {exitCode, stderr} = await trial.helm(major, asPlanned(command.slice(1), named), {mayFail: true});
	const planned = new Set(plan.objects.map(({address}) => address));
	const hooks = plan.hooks.map(({hook}) => `${hook.kind}/${hook.name}`);
	const isHook = (address: string): boolean =>
		hooks.some(hook => address.startsWith(hook.split('/')[0]!) && address.endsWith(`/${hook.split('/')[1]!}`));
	const {created, deleted} = await listHelmChanges({
		auditLog: auditLog!,
		position,
		namespace: trial.namespace,
		kinds: discovery.ok ? discovery.value.kinds : [],
		isOurs: address => planned.has(address),
	});
	return {
		created: sortUnique(created.filter(address => !isHook(address))),
		deleted: sortUnique(deleted.filter(address => !isHook(address))),
		stderr: exitCode === 0 ? '' : stderr,
	};
};
