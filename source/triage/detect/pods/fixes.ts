/** The fixes for a failing pod. Each rests on something that was observed in the cluster. */
import {listClaimMounts} from '../../../graph/claims.ts';
import {getAllContainers, getContainerStatuses, getName, listAt, textAt} from '../../../kubernetes/fields.ts';
import {buildChartFix, buildFix, formatResource} from '../../causes/cause.ts';
import type {Cause, PodFailure, SettingFix} from '../../causes/types.ts';
import {mentionsPath} from '../../facts/failure-kinds.ts';
import {listLiveResources} from '../../facts/workloads.ts';
import {buildKubectlCommand} from '../../options/options.ts';
import {getLatestRelease} from '../../options/upgrade-options.ts';
import {offerValueEdit} from '../../options/value-edits.ts';
import type {Facts, Option, Workload} from '../../types.ts';
import {offerMisplacedValues} from '../values/ignored-values.ts';

function offerSetting(facts: Facts, workload: Workload, {title, note, isGuess = false, edits}: SettingFix): Option {
	const offers = edits.flatMap(edit => offerValueEdit(facts, workload.name, edit) ?? []);
	const option = offers.find(({request}) => request !== undefined) ?? offers[0] ?? buildChartFix(title);
	return {
		...option,
		title,
		isGuess,
		effect: note === undefined ? option.effect : `${option.effect} ${note}`,
		candidates: offers.flatMap(({candidates = []}) => candidates),
	};
}

/** Example: `open /data/db: permission denied`. */
const deniedPathPattern = /permission denied|\bEACCES\b|not writ[ae]+ble|AccessDeniedException: \//iu;

/** The kubelet adds fsGroup to the groups of every process in the pod, so any number would do. */
export function offerFsGroup(facts: Facts, workload: Workload, error: NonNullable<Cause['error']>): Option | null {
	const pod = workload.pods?.find(item => getName(item) === error.pod);
	if (pod === undefined || textAt(pod, 'spec.securityContext.fsGroup') !== null) {
		return null;
	}

	const [spec, status] = [getAllContainers(pod), getContainerStatuses(pod)].map(items =>
		items.find(({name}) => name === error.container),
	);
	const user = Number(
		textAt(spec, 'securityContext.runAsUser') ??
			textAt(pod, 'spec.securityContext.runAsUser') ??
			textAt(status, 'user.linux.uid'),
	);
	const denials = error.text.split('\n').filter(line => deniedPathPattern.test(line));
	// The innermost mount holds the path.
	const [mount] = listAt(spec, 'volumeMounts')
		.map(item => ({path: textAt(item, 'mountPath') ?? '', isReadOnly: item['readOnly'] === true}))
		.filter(({path}) => denials.some(line => mentionsPath(line, path)))
		.toSorted((a, b) => b.path.length - a.path.length);
	const isClaim = listClaimMounts(pod).some(
		({container, path}) => container === error.container && path === mount?.path,
	);
	if (user === 0 || !isClaim || mount!.isReadOnly) {
		return null;
	}

	return offerSetting(facts, workload, {
		title: `Set fsGroup to ${user}, so that user ${user} can write to ${mount!.path}`,
		note: 'The kubelet then changes the group of every file. Some volume types, such as hostPath, ignore fsGroup.',
		edits: [{key: /pod.*fsGroup$/iu, field: 'securityContext.fsGroup', to: user}],
	});
}

/** What to do about a missing resource depends on where it is declared. */
function offerMissingResource(
	facts: Facts,
	workload: Workload,
	missing: NonNullable<PodFailure['dependency']>,
): Option | null {
	const name = formatResource(missing);
	const isMissing = (resource: typeof missing): boolean => formatResource(resource) === name;
	const hook = getLatestRelease(facts)?.hooks.find(item => isMissing(item));
	if (hook !== undefined) {
		return workload.isHook
			? null
			: buildChartFix(`Make ${name} an ordinary resource instead of a ${hook.events.join(', ')} hook`);
	}

	if (listLiveResources(facts).some(resource => isMissing(resource))) {
		return workload.isHook
			? buildChartFix(
					`Make ${name} a hook with a lower helm.sh/hook-weight`,
					`Helm applies ${name} only after its pre hooks succeed, so a retry fails the same way.`,
				)
			: null;
	}

	if (missing.kind !== 'ServiceAccount') {
		return buildChartFix(
			`Create ${name}, or correct the reference`,
			'Kubernetes retries by itself once it exists.',
		);
	}

	const create = buildFix(
		`Create ${name}`,
		buildKubectlCommand(facts, ['create', 'serviceaccount', missing.name], workload.namespace),
		'The controller creates the pods on its next retry. The new ServiceAccount has no RBAC permissions.',
		'Delete the ServiceAccount.',
	);
	return {...create, risk: 'low'};
}

export function offerPodFix(facts: Facts, workload: Workload, failure: PodFailure): Option | null {
	const {code, dependency, fix} = failure;
	const misplaced = offerMisplacedValues(facts, failure);
	if (misplaced !== null) {
		return misplaced;
	}

	if (fix !== undefined) {
		return offerSetting(facts, workload, fix);
	}

	const isMissing = dependency !== undefined && code === `missing-${dependency.kind.toLowerCase()}`;
	return isMissing ? offerMissingResource(facts, workload, dependency) : null;
}
