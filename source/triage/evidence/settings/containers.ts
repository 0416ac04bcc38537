/** The fields of a failing container that its symptom makes relevant. */
import {getClaimsByVolume, listClaimNames} from '../../../graph/claims.ts';
import {getProbeTiming} from '../../../health/probes.ts';
import type {ProbeType} from '../../../health/types.ts';
import {getAllContainers, getName, listAt, objectAt, textAt, timeAt} from '../../../kubernetes/fields.ts';
import {getStringList} from '../../../kubernetes/object-fields.ts';
import {formatCount} from '../../../shared/format.ts';
import {isSameResource} from '../../facts/workloads.ts';
import {type ApiObject, type JsonValue} from '../../../shared/json.ts';
import {formatShortDuration} from '../../../shared/time.ts';
import {formatResource, toReference} from '../../causes/cause.ts';
import {listPaths, mentionsPath} from '../../facts/failure-kinds.ts';
import type {Facts, Setting} from '../../types.ts';
import {getLogEntries} from '../log-entries.ts';
import {wasStillStarting, isCommandTimeout} from '../slow-start.ts';
import type {Symptom} from '../symptoms.ts';
import {getTimeline} from '../timeline.ts';

type FailingContainer = {readonly pod: ApiObject; readonly spec: ApiObject};

function findContainer({workload, pod: evaluated, errors}: Symptom): FailingContainer | null {
	const pod = evaluated?.live ?? workload.pods?.find(item => getName(item) === errors?.log.source.pod);
	const name = evaluated?.container ?? errors?.log.source.container;
	const spec = getAllContainers(pod).find(container => container['name'] === name);
	return pod && spec ? {pod, spec} : null;
}

const formatSeconds = (milliseconds: number): string => `${Math.round(milliseconds / 1000)}s`;

export function describeProbe(facts: Facts, {workload, pod}: Symptom): readonly Setting[] {
	const type = (['liveness', 'startup'] satisfies ProbeType[]).find(item => pod?.problem?.code === `${item}-probe`);
	const container = pod?.containers.find(({name}) => name === pod.container);
	// More time does not help a probe that the application rejects.
	const isRejected = /statuscode: 4\d\d/u.test(pod?.problem?.detail ?? '');
	if (type === undefined || container === undefined || isRejected) {
		return [];
	}

	const {spec, lastRun} = container;
	const budget = getProbeTiming(spec, type).maxBudget;
	const startup =
		'startupProbe' in spec
			? `after a startupProbe of ${formatSeconds(getProbeTiming(spec, 'startup').maxBudget)}`
			: 'and there is no startupProbe';
	const parts = [
		`The ${type}Probe allows about ${formatSeconds(budget)}${type === 'liveness' ? `, ${startup}` : ''}`,
		typeof lastRun?.durationMs === 'number' && `the last run ended after ${formatSeconds(lastRun.durationMs)}`,
	];
	// Otherwise the probe may have passed for a while, or may never pass however long it waits.
	const log = workload.logs?.find(({purpose}) => purpose === 'failure');
	const isDecisive =
		log !== undefined &&
		!isCommandTimeout(pod!.problem!.detail ?? '') &&
		wasStillStarting(container, type, getLogEntries(facts, log));
	const summary = parts.filter(Boolean).join('; ');
	return [{topic: 'probe', resource: toReference(workload), summary, isMismatch: false, isDecisive}];
}

/** A container that now exits by itself may fail on what an interrupted run left behind. */
export function describeEarlierProbeFailures(_facts: Facts, {workload, pod}: Symptom): readonly Setting[] {
	const container = pod?.containers.find(({name}) => name === pod.container);
	if (container === undefined || pod?.problem?.code !== 'crash-loop') {
		return [];
	}

	const {spec, events, lastRun} = container;
	const count = events
		.filter(({message}) => message.startsWith('Liveness probe failed'))
		.reduce((sum, event) => sum + event.count, 0);
	const {minBudget, maxBudget} = getProbeTiming(spec, 'liveness');
	if (
		count < Number(textAt(spec, 'livenessProbe.failureThreshold') ?? 3) ||
		(lastRun?.durationMs ?? Infinity) >= minBudget
	) {
		return [];
	}

	const startup = 'startupProbe' in spec ? '' : ', with no startupProbe';
	const summary = `Its livenessProbe, which stops it after about ${formatSeconds(maxBudget)}${startup}, failed ${formatCount(count, 'time')} earlier`;
	// Short runs add up failures too, unless they end before the first check.
	const isDecisive =
		count > pod.restarts + 1 ||
		lastRun!.durationMs! < 1000 * Number(textAt(spec, 'livenessProbe.initialDelaySeconds'));
	return [{topic: 'probe', resource: toReference(workload), summary, isMismatch: false, isDecisive}];
}

/** Matches `open /data/db: permission denied`, but not `permission denied for table items`. */
const fileAccessPattern =
	/permission denied(?! (?:for|to) )|\bEACCES|\bEPERM|not permitted|not writ[ae]+ble|read-only file|\bEROFS|AccessDeniedException: \//iu;

function describeMount({pod, spec}: FailingContainer, path: string): string {
	const mount = listAt(spec, 'volumeMounts')
		.filter(item => mentionsPath(path, textAt(item, 'mountPath') ?? ''))
		.toSorted((a, b) => textAt(b, 'mountPath')!.length - textAt(a, 'mountPath')!.length)[0];
	if (mount === undefined) {
		const isReadOnly = objectAt(spec, 'securityContext')['readOnlyRootFilesystem'] === true;
		return `${path} is in no volume mount${isReadOnly ? ', and the root file system is read-only' : ''}`;
	}

	const claim = getClaimsByVolume(pod).get(mount['name']);
	const volume = listAt(pod, 'spec.volumes').find(({name}) => name === mount['name']) ?? {};
	const source =
		claim === undefined
			? `${Object.keys(volume).find(key => key !== 'name')} volume ${textAt(mount, 'name')}`
			: `PersistentVolumeClaim/${claim}`;
	return `${textAt(mount, 'mountPath')} is ${source}${mount['readOnly'] === true ? ', read-only' : ''}`;
}

/** Root is refused only for lack of a capability, and any other user for lack of a group. */
function describeAccess({pod, spec}: FailingContainer, user: string | null): string {
	const [dropped = [], added = []] = ['drop', 'add'].map(key =>
		getStringList(objectAt(spec, 'securityContext.capabilities'), key),
	);
	if (user === '0' && dropped.length > 0) {
		return `with capabilities ${dropped.join(', ')} dropped${added.length === 0 ? '' : ` and only ${added.join(', ')} added`}`;
	}

	const group = textAt(pod, 'spec.securityContext.fsGroup');
	return group === null ? 'without fsGroup' : `with fsGroup ${group}`;
}

export function describeUser(_facts: Facts, symptom: Symptom): readonly Setting[] {
	const message = symptom.messages.find(text => fileAccessPattern.test(text));
	const container = findContainer(symptom);
	if (message === undefined || container === null) {
		return [];
	}

	const {pod, spec} = container;
	const user = textAt(spec, 'securityContext.runAsUser') ?? textAt(pod, 'spec.securityContext.runAsUser');
	const paths = listPaths(message);
	const mounted = paths.find(path =>
		listAt(spec, 'volumeMounts').some(item => mentionsPath(path, textAt(item, 'mountPath') ?? '')),
	);
	const path = mounted ?? paths.at(-1);
	const parts = [
		`It runs as ${user === null ? "the image's user" : `user ${user}`}, ${describeAccess(container, user)}`,
		path !== undefined && describeMount(container, path),
	];
	return [
		{
			topic: 'user',
			resource: toReference(symptom.workload),
			summary: parts.filter(Boolean).join('; '),
			isMismatch: false,
			isDecisive: mounted !== undefined || (path !== undefined && user !== null),
		},
	];
}

/** Runtimes rarely say why they cannot create a temporary file. */
export function describeReadOnlyRoot(_facts: Facts, symptom: Symptom): readonly Setting[] {
	const {workload, messages} = symptom;
	const spec = findContainer(symptom)?.spec;
	const isReadOnly =
		textAt(spec, 'securityContext.readOnlyRootFilesystem') === 'true' &&
		!listAt(spec, 'volumeMounts').some(mount => mentionsPath(textAt(mount, 'mountPath') ?? '', '/tmp'));
	if (
		!isReadOnly ||
		!messages.some(text => mentionsPath(text, '/tmp')) ||
		messages.some(text => fileAccessPattern.test(text))
	) {
		return [];
	}

	const summary = 'It has readOnlyRootFilesystem and no volume at /tmp';
	return [{topic: 'user', resource: toReference(workload), summary, isMismatch: false, isDecisive: true}];
}

/** The kubelet expands `$(NAME)` only from earlier variables and `envFrom`, and otherwise leaves the text as it is. */
export function describeUnexpandedVariables(_facts: Facts, symptom: Symptom): readonly Setting[] {
	const spec = findContainer(symptom)?.spec;
	const variables = listAt(spec, 'envFrom').length === 0 ? listAt(spec, 'env') : [];
	const names = variables.map(variable => textAt(variable, 'name'));
	return variables.flatMap((variable, index) =>
		Array.from((textAt(variable, 'value') ?? '').matchAll(/(?<!\$)\$\((\w+)\)/gu), ([, name]) => name!)
			.filter(name => names.indexOf(name) > index)
			.map((name): Setting => ({
				topic: 'variable',
				resource: toReference(symptom.workload),
				summary: `$(${name}) in ${names[index]} is not expanded, because ${name} is defined after it`,
				isMismatch: true,
				isDecisive: symptom.messages.some(text => text.includes(`$(${name})`)),
			})),
	);
}

/** What a pod that was replaced without a change does differently from its predecessor, or inherits from it. */
export function describeReplacement(facts: Facts, symptom: Symptom): readonly Setting[] {
	const {workload} = symptom;
	const container = findContainer(symptom);
	const isReplaced = getTimeline(facts).some(
		entry => entry.source === 'pod' && isSameResource(entry.resource!, workload),
	);
	if (container === null || !isReplaced) {
		return [];
	}

	const created = timeAt(container.pod, 'metadata.creationTimestamp') ?? 0;
	// A command is redacted as a list, in which a password follows its flag.
	const lifecycle = facts.redactor.json(objectAt(container.spec, 'lifecycle') as JsonValue);
	const hooks = ['postStart', 'preStop'].flatMap(hook => {
		const handler = objectAt(lifecycle, hook);
		return Object.keys(handler).length === 0 ? [] : `${hook} hook ${JSON.stringify(handler)}`;
	});
	const claims = (facts.related?.claims ?? [])
		.filter(claim => listClaimNames(container.pod).includes(getName(claim)))
		.map(claim => {
			const older = (created - (timeAt(claim, 'metadata.creationTimestamp') ?? created)) / 1000;
			const age = older < 5 ? 'as new as the pod' : `${formatShortDuration(older)} older than the pod`;
			return `${formatResource({kind: 'PersistentVolumeClaim', name: getName(claim)})} is ${age}`;
		});
	return [...hooks, ...claims].map(summary => ({
		topic: 'replacement',
		resource: toReference(workload),
		summary,
		isMismatch: false,
	}));
}
