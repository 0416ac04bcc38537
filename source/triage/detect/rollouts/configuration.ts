import {Buffer} from 'node:buffer';
import {listClaimNames} from '../../../graph/claims.ts';
import {readConfigData, listConfigUses, type ConfigUse} from '../../../graph/config.ts';
import {
	getContainers,
	getContainerStartTime,
	getName,
	getPodTemplate,
	isPodActive,
	isPodReady,
	textAt,
} from '../../../kubernetes/fields.ts';
import {getLastRevision, getRollbackTarget} from '../../../release/history/revisions.ts';
import type {Revision} from '../../../release/history/types.ts';
import {readChartFiles} from '../../../release/record/chart-files.ts';
import type {ApiObject} from '../../../shared/json.ts';
import {formatUtcTime, parseTimestamp} from '../../../shared/time.ts';
import {authenticationErrorPattern} from '../../facts/failure-kinds.ts';
import {buildRollbackOption, buildTriageCommand} from '../../options/options.ts';
import {
	findStored,
	getLastWriteTime,
	getPreviousRevision,
	listReleaseResources,
	listRevisionsLiveAt,
	type ReleaseResource,
} from '../../resources/lookup.ts';
import type {Facts, Option, ResourceReference, Workload} from '../../types.ts';
import {
	buildChartFix,
	buildFix,
	createCause,
	formatNames,
	formatResource,
	observe,
	suspect,
	toReference,
} from '../../causes/cause.ts';
import {detectPodFailures} from '../pods/pods.ts';
import {getWorkloads, isSameResource} from '../../facts/workloads.ts';
import type {Cause, Detector, ChangeSearch} from '../../causes/types.ts';
import {buildDeletePodFix} from './rollouts.ts';

/** Lists the keys that Helm has changed since a revision. Manual edits are drift and do not count. */
function listChangedKeys(facts: Facts, config: ReleaseResource, since: Revision): readonly string[] {
	const stored = findStored(facts, config, since);
	const [before, after, live] = [readConfigData(stored), readConfigData(config.desired), readConfigData(config.live)];
	return stored === null
		? []
		: [...new Set([...before.keys(), ...after.keys()])].filter(
				key => before.get(key) !== after.get(key) && after.get(key) === live.get(key),
			);
}

const usesKey = ({keys}: ConfigUse, key: string): boolean => keys === null || keys.includes(key);

/** A container that started under `revision`, before `keys` changed. */
type StaleUse = {
	readonly workload: Workload;
	readonly pod: ApiObject;
	readonly via: ConfigUse['via'];
	readonly keys: readonly string[];
	readonly started: number;
	readonly revision: Revision;
};

const listLongRunningWorkloads = (facts: Facts): readonly Workload[] =>
	getWorkloads(facts).filter(
		({kind, isHook}) => !isHook && ['Deployment', 'StatefulSet', 'DaemonSet'].includes(kind),
	);

function listStaleUses(facts: Facts, config: ReleaseResource): readonly StaleUse[] {
	const written = getLastWriteTime(config);
	const findInPod = (workload: Workload, pod: ApiObject): readonly StaleUse[] =>
		listConfigUses(pod, config).flatMap(use => {
			const started = getContainerStartTime(pod, use.container);
			if (started === null || started >= written) {
				return [];
			}

			// Timestamps are whole seconds, so an existing pod may have started just before a revision of the same second.
			const created = textAt(pod, 'metadata.creationTimestamp');
			const revisions = [started, parseTimestamp(created) === started ? started : started - 1].flatMap(time =>
				listRevisionsLiveAt(facts.history, time),
			);
			const [changed = [], ...others] = revisions.map(revision => listChangedKeys(facts, config, revision));
			const keys = changed.filter(key => usesKey(use, key) && others.every(other => other.includes(key)));
			return keys.length === 0 ? [] : [{workload, pod, via: use.via, keys, started, revision: revisions.at(-1)!}];
		});
	return listLongRunningWorkloads(facts)
		.flatMap(workload =>
			(workload.pods ?? []).filter(pod => isPodActive(pod)).flatMap(pod => findInPod(workload, pod)),
		)
		.toSorted((a, b) => a.started - b.started);
}

const describeStaleUse = ({pod, started, revision, workload}: StaleUse) =>
	observe(
		workload,
		`pod ${getName(pod)} has run since ${formatUtcTime(started)} and read the data of revision ${revision.revision}`,
	);

const randomFunctionPattern = /\b(?:rand(?:AlphaNum|Alpha|Numeric|Ascii|Bytes)|uuidv4)\b/u;

/** Lists the changed keys that no value accounts for. Certificates and salted hashes may change freely. */
function listRegeneratedKeys(facts: Facts, secret: ReleaseResource, since: Revision): readonly string[] {
	const release = getLastRevision(facts.history)?.record.decoded?.release;
	const changed = listChangedKeys(facts, secret, since);
	if (!release || changed.length === 0) {
		return [];
	}

	const values = JSON.stringify([release.config, release.chartValues]);
	const path = secret.document?.source?.replace(/^[^/]*\//u, '');
	const template = readChartFiles(release, name => name === path)[0]?.text;
	const isRandom = randomFunctionPattern.test(template ?? '');
	// Subcharts and library charts are not stored, so the shape of the value has to decide.
	const mayBeRandom = template === undefined || /\b(?:include|template) /u.test(template);
	const [before, after] = [readConfigData(findStored(facts, secret, since)), readConfigData(secret.desired)];
	return changed.filter(key => {
		const [old = '', value = ''] = [before.get(key), after.get(key)];
		const isSupplied = [JSON.stringify(value).slice(1, -1), Buffer.from(value).toString('base64')].some(text =>
			values.includes(text),
		);
		const isUnrelated =
			value.split('').filter((character, index) => character !== old[index]).length > value.length / 2;
		const looksRandom = old.length === value.length && /^[\w+/=-]{8,}$/u.test(value) && /[A-Z]/u.test(value);
		return (
			old !== '' &&
			!isSupplied &&
			isUnrelated &&
			!/\n|:\/\/|\$2[aby]\$/u.test(value) &&
			(isRandom || (mayBeRandom && looksRandom))
		);
	});
}

/** Without a login error, a crash is put down to the Secret only if something keeps the old value and no other change fits. */
function failsOnSecret(facts: Facts, workload: Workload, isOldValueKept: boolean, search: ChangeSearch): boolean {
	const failure = detectPodFailures(facts).find(
		({resource, error}) => error?.isApplication && isSameResource(resource, workload),
	);
	return (
		failure !== undefined &&
		(authenticationErrorPattern.test(failure.error!.text) ||
			(isOldValueKept &&
				!['oom-killed', 'log-errors'].includes(failure.code) &&
				search.listLikelyChanges(failure).every(({resource}) => resource.kind === 'Secret')))
	);
}

function detectRegeneratedSecret(
	facts: Facts,
	secret: ReleaseResource,
	staleUses: readonly StaleUse[],
	search: ChangeSearch,
): Cause | null {
	const last = getLastRevision(facts.history);
	const since = staleUses[0]?.revision ?? getPreviousRevision(facts.history);
	if (secret.kind !== 'Secret' || last === null || since === undefined || getRollbackTarget(last) !== null) {
		return null;
	}

	const keys = listRegeneratedKeys(facts, secret, since);
	const consumers = getWorkloads(facts).filter(({live}) =>
		listConfigUses(getPodTemplate(live), secret).some(use => keys.some(key => usesKey(use, key))),
	);
	const holders = staleUses.filter(use => use.keys.some(key => keys.includes(key)));
	const persistent = consumers.filter(({pods}) => pods?.some(pod => listClaimNames(pod).length > 0));
	const failing = consumers.filter(workload =>
		failsOnSecret(facts, workload, persistent.length > 0 || holders.some(use => use.workload !== workload), search),
	);
	if (
		failing.length === 0 &&
		persistent.length === 0 &&
		!holders.some(({workload}) => workload.health.status === 'ready')
	) {
		return null;
	}

	const name = formatResource(secret);
	const failingNames = formatNames(failing.map(workload => formatResource(workload)));
	const to = since.revision ?? 1;
	// The original value may be several revisions back, so the rollback goes through preflight.
	const rollback = {
		...buildRollbackOption(facts, {to, risk: 'medium', warning: `This restores the earlier data of ${name}.`}),
		...buildTriageCommand(facts, {action: 'rollback', to}),
	};
	const pin = buildChartFix(
		`Pin ${formatNames(keys)} of ${name}`,
		`Set the value from revision ${since.revision} explicitly, use an existing Secret, or have the template keep it with lookup.`,
	);
	const isDown = failing.some(({pods}) => !pods?.some(pod => isPodReady(pod)));
	return createCause({
		code: 'secret-regenerated',
		rule: 'secret-regenerated',
		resource: secret,
		confidence: 'likely',
		summary: `The chart regenerated ${formatNames(keys)} in ${name}${failing.length === 0 ? '' : `, and pods of ${failingNames} now fail`}`,
		impact: {
			level: failing.length === 0 ? 'risk' : isDown ? 'outage' : 'degraded',
			summary: 'New pods get the new value, while running pods and stored data still expect the old one.',
		},
		evidence: [
			observe(
				secret,
				`${formatNames(keys)} changed after revision ${since.revision}, but no chart value supplies the new data`,
			),
			...holders.slice(0, 2).map(use => describeStaleUse(use)),
			...persistent.map(workload =>
				observe(workload, 'has a persistent volume that may have been initialized with the old value'),
			),
		],
		suspects: [suspect(secret, /^(?:data|stringData)/u)],
		fixes: failing.length > 0 || persistent.length > 0 || consumers.length > 1 ? [rollback, pin] : [pin, rollback],
		prefersFix: true,
		explains: failing,
		avoid: [
			`Do not upgrade again before pinning the value: each upgrade generates another, and may prune revision ${since.revision}.`,
		],
	});
}

const hasReloader = (pod: ApiObject): boolean =>
	getContainers(pod).some(({name, image, args}) => /reload|watch/iu.test(JSON.stringify([name, image, args])));

export const buildRestartFix = (facts: Facts, workloads: readonly ResourceReference[], effect: string): Option => ({
	...buildFix(
		`Restart ${formatNames(workloads.map(workload => formatResource(workload)))}`,
		buildTriageCommand(facts, {action: 'restart', workloads: workloads.map(workload => toReference(workload))}),
		effect,
		'A restart cannot be undone.',
	),
	id: 'restart',
});

/** OnDelete ignores a rollout restart, so those pods are replaced one at a time. */
function buildReloadFix(facts: Facts, uses: readonly StaleUse[]): Option {
	const restartable = uses.filter(({workload}) => textAt(workload.live, 'spec.updateStrategy.type') !== 'OnDelete');
	const workloads = [...new Set(restartable.map(({workload}) => workload))];
	return workloads.length > 0
		? buildRestartFix(facts, workloads, 'A rollout restart replaces the pods, which then read the current data.')
		: buildDeletePodFix(facts, uses.at(-1)!.pod, new Set(uses.map(({pod}) => pod)).size - 1);
}

function detectStaleConfig(facts: Facts, config: ReleaseResource, staleUses: readonly StaleUse[]): Cause | null {
	// A workload with both old and new pods is already rolling out, or failing with the new data.
	const settled = staleUses.filter(
		({workload}) =>
			workload.health.status === 'ready' || workload.pods?.every(pod => staleUses.some(use => use.pod === pod)),
	);
	const frozen = settled.filter(({via}) => via !== 'volume');
	const isCertain = frozen.length > 0;
	const uses = isCertain ? frozen : settled.filter(({pod}) => !hasReloader(pod));
	if (uses.length === 0 || getLastRevision(facts.history)?.status !== 'deployed') {
		return null;
	}

	const workloads = formatNames(uses.map(({workload}) => formatResource(workload)));
	return createCause({
		code: 'config-not-reloaded',
		rule: 'stale-config',
		resource: config,
		confidence: isCertain ? 'certain' : 'likely',
		summary: `Pods of ${workloads} are older than the last change to ${formatResource(config)}`,
		impact: isCertain
			? {
					level: 'blocked',
					summary:
						'They still use the old data: environment variables and subPath mounts change only on a restart.',
				}
			: {
					level: 'info',
					summary:
						'The mounted files are updated, but the application needs a restart unless it reloads them.',
				},
		evidence: [
			observe(config, `${formatNames(uses.flatMap(({keys}) => keys))} changed`),
			...uses.slice(0, 2).map(use => describeStaleUse(use)),
		],
		fixes: [
			buildReloadFix(facts, uses),
			buildChartFix(
				'Add a checksum annotation to the pod template',
				'Future configuration changes then restart the pods.',
			),
		],
		prefersFix: true,
	});
}

export const detectConfigurationChanges: Detector = (facts, search) =>
	listReleaseResources(facts, 'Secret', 'ConfigMap').flatMap(config => {
		const staleUses = listStaleUses(facts, config);
		return (
			detectRegeneratedSecret(facts, config, staleUses, search) ??
			detectStaleConfig(facts, config, staleUses) ??
			[]
		);
	});
