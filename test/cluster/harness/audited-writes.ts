import {readEventsSince, type AuditEvent} from './audit-log.ts';

export type Requests = {
	/** The total number of requests. */
	readonly count: number;
	/** The verb and URI of each request that stores something. */
	readonly writes: readonly string[];
	/** The verb and URI of each dry run and access review. */
	readonly harmless: readonly string[];
};

const reviewApiGroups: ReadonlySet<string | undefined> = new Set(['authorization.k8s.io', 'authentication.k8s.io']);

const isRead = ({verb}: AuditEvent): boolean => ['get', 'list', 'watch'].includes(verb);

const isHarmless = ({requestURI, objectRef}: AuditEvent): boolean =>
	new URL(requestURI, 'https://server').searchParams.get('dryRun') === 'All' ||
	reviewApiGroups.has(objectRef?.apiGroup);

/**
 * Summarizes the requests of Helm and helm-triage in a namespace, and the cluster-scoped requests of helm-triage, after
 * an audit log offset. Ignores controllers and simulated nodes.
 */
export const requestsSince = async (auditLog: string, position: number, namespace: string): Promise<Requests> => {
	const all = await readEventsSince(auditLog, position);
	// Tests that run at the same time put their namespace in the names of cluster-scoped resources.
	const isOfOtherTest = (name = ''): boolean => !namespace.startsWith(/trial-[\da-f]{8}/v.exec(name)?.[0] ?? '');
	const events = all.filter(
		({objectRef, userAgent = ''}) =>
			(objectRef?.namespace === namespace && /^helm/iv.test(userAgent)) ||
			(objectRef?.namespace === undefined && userAgent === 'helm-triage' && !isOfOtherTest(objectRef?.name)),
	);
	const others = events.filter(event => !isRead(event));
	const formatRequest = (event: AuditEvent): string => `${event.verb} ${event.requestURI}`;
	return {
		count: events.length,
		writes: others.filter(event => !isHarmless(event)).map(event => formatRequest(event)),
		harmless: others.filter(event => isHarmless(event)).map(event => formatRequest(event)),
	};
};
