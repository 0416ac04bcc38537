/** Traces the failure of a client to the server that it uses. */
import {hasPort, isHeadless} from '../../../graph/ports.ts';
import type {LogEntry} from '../../../health/logs/entries.ts';
import {isError} from '../../../health/logs/errors.ts';
import {getContainerStartTime, getName, isPodReady, listAt, textAt, timeAt} from '../../../kubernetes/fields.ts';
import {formatReleaseAddress, type ReleaseAddress} from '../../../release/address.ts';
import {compact} from '../../../shared/compact.ts';
import {formatUtcTime, parseTimestamp} from '../../../shared/time.ts';
import {
	authenticationErrorPattern,
	connectionErrorPattern,
	nameResolutionErrorPattern,
} from '../../facts/failure-kinds.ts';
import {buildTriageCommand, buildWaitOption} from '../../options/options.ts';
import {
	findDependencies,
	findFormerAddress,
	isUnavailableError,
	type Dependency,
} from '../../resources/dependencies.ts';
import {findStored, findWorkload, isInManifest} from '../../resources/lookup.ts';
import type {Facts, Option, Change, Finding} from '../../types.ts';
import {buildChartFix, buildInspection, formatNames, formatResource, observe} from '../../causes/cause.ts';
import {getLogEntries} from '../../evidence/log-entries.ts';
import {isSameResource} from '../../facts/workloads.ts';
import {buildRestartFix} from '../rollouts/configuration.ts';
import type {Cause, ChangeSearch} from '../../causes/types.ts';
import {offerUpstreamRollback} from './changes.ts';
import {cannotReach} from './clients.ts';
import {explainFailure, quoteError} from './explain-failure.ts';

/** Errors that begin this long after a server's restart have another cause. */
const maxReconnectDelayMs = 10 * 60_000;
const maxRoutingDelayMs = 15_000;

/** `state` completes a sentence about the Service. */
function findServiceProblem(
	client: Cause,
	{live, port, pods, isConfirmed = false}: Dependency,
): {readonly code: string; readonly state: string} | null {
	if (live === null) {
		return nameResolutionErrorPattern.test(client.error?.text ?? '') || (isConfirmed && cannotReach(client))
			? {code: 'dependency-missing', state: 'does not exist'}
			: null;
	}

	if (!cannotReach(client) || pods === null) {
		return null;
	}

	const ports = listAt(live, 'spec.ports').flatMap(item => textAt(item, 'port') ?? []);
	if (!hasPort(live, port) && !isHeadless(live)) {
		return {code: 'dependency-port-missing', state: `has no port ${port}, only ${formatNames(ports)}`};
	}

	return pods.some(pod => isPodReady(pod)) ? null : {code: 'dependency-down', state: 'has no ready endpoints'};
}

function offerServerFix(
	facts: Facts,
	{service, upstream}: Dependency,
	code: string,
	target: number | null,
): Option | null {
	if (upstream !== null && target !== null) {
		return offerUpstreamRollback(facts, upstream, target);
	}

	if (code === 'dependency-port-missing') {
		return buildChartFix(`Connect to a port that ${formatResource(service)} has`);
	}

	if (upstream !== null && code !== 'dependency-missing') {
		return buildInspection(
			`Triage release ${formatReleaseAddress(upstream)}`,
			buildTriageCommand(facts, {action: 'triage', release: upstream}),
			'Shows what is wrong with that release, and how to fix it.',
		);
	}

	return null;
}

/** What another release did to its server. `target` is the revision to roll it back to. */
type UpstreamFault = {readonly changes: readonly Change[]; readonly target: number | null; readonly finding?: Finding};

/** Any change in the other release is a candidate if it came just before the failure. */
function listCloseChanges(client: Cause, upstream: ReleaseAddress, search: ChangeSearch): readonly Change[] {
	const {changes, server} = search.blameCause(client);
	return server?.release && formatReleaseAddress(server.release) === formatReleaseAddress(upstream) ? changes : [];
}

/** Takes the diagnosis of the other release. If that finds its server healthy, a change may still break this client. */
function findUpstreamFault(facts: Facts, client: Cause, dependency: Dependency, search: ChangeSearch): UpstreamFault {
	const {service, port, upstream} = dependency;
	const isDown = findServiceProblem(client, dependency)?.code === 'dependency-down';
	const {findings = []} = (upstream && facts.upstreams?.get(formatReleaseAddress(upstream))) ?? {};
	const finding = findings.find(
		({cause, impact}) =>
			cause !== undefined &&
			['outage', 'degraded'].includes(impact.level) &&
			(isDown ? impact.level === 'outage' : cannotReach(client) && isSameResource(cause.resource, service)),
	);
	if (finding !== undefined) {
		const rollback = finding.options.find(({id}) => id === 'rollback' && id === finding.recommended);
		const changes = (finding.changes ?? []).map(change => ({...change, release: upstream!}));
		return {changes, target: rollback?.revision ?? null, finding};
	}

	const blame =
		upstream &&
		search.blameServer({
			release: upstream,
			service,
			error: `${port ?? ''} ${client.error?.text}`,
			since: client.since ?? null,
		});
	// The server's pod may just be slow to start. Report the suspected change, but do not offer a rollback yet.
	if (blame && isDown && findings.some(({cause}) => cause?.code === 'pod-starting')) {
		return {changes: blame.changes, target: null};
	}

	// Only these changes leave a Service without endpoints and its release without a finding.
	if (blame && (!isDown || blame.changes.some(({path}) => /^$|^spec\.(?:replicas|selector)/u.test(path)))) {
		const target = blame.survivesRollback === null ? (blame.baselines[0]?.revision.revision ?? null) : null;
		return {changes: blame.changes, target};
	}

	return {changes: upstream === null ? [] : listCloseChanges(client, upstream, search), target: null};
}

function detectServerFailure(facts: Facts, client: Cause, dependency: Dependency, search: ChangeSearch): Cause | null {
	const {service} = dependency;
	const unreachable = findServiceProblem(client, dependency);
	const {changes, target, finding} = findUpstreamFault(facts, client, dependency, search);
	const [change] = changes;
	const problem = unreachable ?? (finding && {code: 'dependency-down', state: 'is unreachable'});
	// The other detectors report why a Service of this release is down or missing.
	const isOwn = isInManifest(facts, service) || findStored(facts, service) !== null;
	if (problem === undefined || (isOwn && problem.code !== 'dependency-port-missing')) {
		return null;
	}

	// A client that changed last is at fault, unless the server is down at an address that it used before.
	const {code, state} = problem;
	const isClientAtFault = search
		.listLikelyChanges(client)
		.filter(({release}) => release === undefined)
		.some(({time, before, after}) =>
			code === 'dependency-down'
				? after?.includes(service.name) && !before?.includes(service.name)
				: (parseTimestamp(time) ?? 0) > (parseTimestamp(change?.time ?? null) ?? 0),
		);
	if (isClientAtFault) {
		return null;
	}

	const isServerAtFault = change !== undefined || code === 'dependency-down';
	const upstream = isServerAtFault ? dependency.upstream : null;
	const owner = upstream && formatReleaseAddress(upstream);
	const server = formatResource(service) + (owner === null ? '' : ` of release ${owner}`);
	return explainFailure(client, {
		code,
		rule: 'dependency-failed',
		summary: `${formatResource(client.resource)} fails because ${server} ${state}${finding ? `: ${finding.cause!.summary}` : ''}`,
		setting: 'call',
		evidence: finding?.evidence.filter(({seen, revision}) => seen && revision === null) ?? [],
		fixes: compact([offerServerFix(facts, dependency, code, target)]),
		changes,
		avoid: isServerAtFault ? [`Do not roll back ${facts.release.name}: the cause is outside this release.`] : [],
		...(upstream && {upstream}),
	});
}

const listLoggedErrors = (facts: Facts, {resource}: Cause): readonly LogEntry[] =>
	(findWorkload(facts, resource)?.logs ?? [])
		.flatMap(log => getLogEntries(facts, log))
		.filter(entry => isError(entry));

/** Only a new connection can be refused, so a restart of this client would change nothing. */
function isReconnecting(facts: Facts, client: Cause, readyAt: number): boolean {
	return listLoggedErrors(facts, client).some(
		({time, message}) =>
			(time ?? 0) > readyAt + maxRoutingDelayMs && /connection refused|ECONNREFUSED/iu.test(message),
	);
}

/** A Service takes a moment to route to a new pod, so the first connection errors after `readyAt` prove nothing. */
const hasFailedSince = (facts: Facts, client: Cause, readyAt: number): boolean =>
	listLoggedErrors(facts, client).some(({time, message, request}) => {
		const mayBeRouting = request !== null || isUnavailableError(message) || /starting up|loading/iu.test(message);
		return (time ?? Infinity) > readyAt + (mayBeRouting ? maxRoutingDelayMs : 1000);
	});

/** Wording about a connection that was open. A client that connects for each request reports a refusal or a timeout. */
const lostConnectionPattern =
	/connection (?:\w+ )?(?:reset|closed|lost|terminat)|closed the connection|lost connection|broken pipe|gone away|\bECONNRESET|\bEPIPE|link failure|closed (?:network )?connection|(?:client|socket|channel) (?:is |was )?closed/iu;

/** A client that connects only at startup stays broken after its server restarts. */
function detectLostConnection(
	facts: Facts,
	client: Cause,
	{service, pods, live}: Dependency,
	search: ChangeSearch,
): Cause | null {
	const {rule, resource, error, since} = client;
	const pod = findWorkload(facts, resource)?.pods?.find(item => getName(item) === error?.pod);
	const started = getContainerStartTime(pod ?? {}, error?.container ?? '') ?? Infinity;
	const restarted = Math.max(
		...(pods ?? [])
			.filter(server => isPodReady(server))
			.flatMap(server => listAt(server, 'status.conditions').filter(({type}) => type === 'Ready'))
			.map(condition => timeAt(condition, 'lastTransitionTime') ?? 0),
	);
	const text = error?.text ?? '';
	// If the errors began at startup, the client's own configuration may be wrong, and a restart would not help.
	const hasWorked = (since ?? started) - started > maxRoutingDelayMs;
	if (
		rule !== 'log-errors' ||
		!connectionErrorPattern.test(text) ||
		authenticationErrorPattern.test(text) ||
		restarted <= started ||
		Math.abs((since ?? restarted) - restarted) > maxReconnectDelayMs ||
		search.listLikelyChanges(client).some(({time}) => !hasWorked || (parseTimestamp(time) ?? Infinity) > started)
	) {
		return null;
	}

	const name = formatResource(resource);
	if (!hasFailedSince(facts, client, restarted)) {
		return explainFailure(client, {
			code: 'dependency-restarted',
			rule: 'dependency-failed',
			summary: `${name} failed while ${formatResource(service)} restarted, and may have reconnected since`,
			fixes: [
				buildWaitOption(
					'another request to the client',
					'Run triage again. If the errors continue, restart the client.',
				),
			],
		});
	}

	const former = findFormerAddress(text, live, pods);
	if (former === undefined && (!lostConnectionPattern.test(text) || isReconnecting(facts, client, restarted))) {
		return null;
	}

	return explainFailure(client, {
		code: 'connection-lost',
		quote: client.quote,
		rule: 'dependency-failed',
		summary:
			former === undefined
				? `${name} lost its connection to ${formatResource(service)} and still fails: ${quoteError(client)}`
				: `${name} still connects to ${former}, which no pod of the headless ${formatResource(service)} has: ${quoteError(client)}`,
		evidence: [
			observe(
				service,
				`ready again since ${formatUtcTime(restarted)}; the client has run since ${formatUtcTime(started)}`,
			),
		],
		fixes: [buildRestartFix(facts, [resource], 'The new pods open new connections.')],
	});
}

export function traceToServer(facts: Facts, client: Cause, search: ChangeSearch): Cause | null {
	const dependencies = findDependencies(facts, client);
	return (
		[detectServerFailure, detectLostConnection].flatMap(detect =>
			dependencies.flatMap(dependency => detect(facts, client, dependency, search) ?? []),
		)[0] ?? null
	);
}
