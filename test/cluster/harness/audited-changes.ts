import {getApiGroup} from '../../../source/kubernetes/resource-name.ts';
import type {ServedKind} from '../../../source/kubernetes/types.ts';
import {formatResourceAddress} from '../../../source/manifest/address.ts';
import {readEventsSince, type AuditEvent} from './audit-log.ts';

/** Addresses of the created and deleted resources, in order, excluding release records. */
export type AuditedChanges = {readonly created: readonly string[]; readonly deleted: readonly string[]};

const isRecord = ({objectRef}: AuditEvent): boolean =>
	objectRef?.resource === 'secrets' && objectRef.name?.startsWith('sh.helm.release.v1.') === true;

/** Counts helm-triage's requests in a namespace after an audit log offset, and lists those that store something. */
export const summarizeRequests = async (
	auditLog: string,
	position: number,
	namespace: string,
): Promise<{readonly requests: number; readonly writes: readonly string[]}> => {
	const all = await readEventsSince(auditLog, position);
	const events = all.filter(
		({userAgent, objectRef}) => userAgent === 'helm-triage' && objectRef?.namespace === namespace,
	);
	const isWrite = ({verb, requestURI}: AuditEvent): boolean =>
		!['get', 'list', 'watch'].includes(verb) && !requestURI.includes('dryRun=All');
	return {
		requests: events.length,
		writes: events.filter(event => isWrite(event)).map(({verb, requestURI}) => `${verb} ${requestURI}`),
	};
};

const isHelm = ({userAgent = ''}: AuditEvent): boolean => /^helm\b/iv.test(userAgent);

const getEventAddress = ({objectRef}: AuditEvent, kinds: readonly ServedKind[]): string => {
	const {resource = '', namespace = null, name = '', apiGroup = ''} = objectRef ?? {};
	const served = kinds.find(({apiVersion, plural}) => plural === resource && getApiGroup(apiVersion) === apiGroup);
	return formatResourceAddress({
		apiVersion: apiGroup === '' ? 'v1' : `${apiGroup}/v1`,
		kind: served?.kind ?? resource,
		namespace: served?.namespaced === false ? null : namespace,
		name,
	});
};

type AuditQuery = {
	readonly auditLog: string;
	readonly position: number;
	readonly namespace: string;
	readonly kinds: readonly ServedKind[];
	/** Whether a cluster-scoped resource belongs to the release. */
	readonly isOurs: (address: string) => boolean;
};

/**
 * Lists the resources that Helm created and deleted after an audit log offset, ignoring dry runs. A creation returns
 * 201 for both POST and server-side apply.
 */
export const listHelmChanges = async ({
	auditLog,
	position,
	namespace,
	kinds,
	isOurs,
}: AuditQuery): Promise<AuditedChanges> => {
	const all = await readEventsSince(auditLog, position);
	const events = all
		.filter(
			event =>
				isHelm(event) &&
				!isRecord(event) &&
				!event.requestURI.includes('dryRun=') &&
				(event.objectRef?.subresource ?? '') === '',
		)
		.map(event => ({...event, address: getEventAddress(event, kinds)}))
		.filter(
			({objectRef, address}) =>
				objectRef?.namespace === namespace ||
				(objectRef !== undefined && objectRef.namespace === undefined && isOurs(address)),
		);
	const code = ({responseStatus}: AuditEvent): number => responseStatus?.code ?? 0;
	return {
		created: events
			.filter(event => ['create', 'patch', 'update'].includes(event.verb) && code(event) === 201)
			.map(({address}) => address),
		deleted: events.filter(event => event.verb === 'delete' && code(event) < 300).map(({address}) => address),
	};
};
