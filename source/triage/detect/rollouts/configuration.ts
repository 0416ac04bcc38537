import {Buffer} from 'node:buffer';
import {listClaimNames} from '../../../graph/claims.ts';
import {readConfigData, listConfigUses} from '../../../graph/config.ts';
import {getContainers, getPodTemplate, isPodReady, textAt} from '../../../kubernetes/fields.ts';
import {getLastRevision, getRollbackTarget} from '../../../release/history/revisions.ts';
import type {Revision} from '../../../release/history/types.ts';
import {readChartFiles} from '../../../release/record/chart-files.ts';
import type {ApiObject} from '../../../shared/json.ts';
import {
	isSettled,
	listChangedKeys,
	listUnreadWrites,
	usesKey,
	type UnreadWrite,
} from '../../evidence/settings/unread-writes.ts';
import {authenticationErrorPattern} from '../../facts/failure-kinds.ts';
import {buildRollbackOption, buildTriageCommand} from '../../options/options.ts';
import {findStored, getPreviousRevision, listReleaseResources, type ReleaseResource} from '../../resources/lookup.ts';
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
	staleUses: readonly UnreadWrite[],
	search: ChangeSearch,
): Cause | null {
	const last = getLastRevision(facts.history);
	const since = staleUses[0]?.readRevision ?? getPreviousRevision(facts.history);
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
		...buildRollbackOption(facts, {
			to,
			risk: 'medium',
			warning: `This restores the earlier data of ${name}. Pin it before the next upgrade.`,
		}),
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
		summary: `The chart regenerated ${formatNames(keys)} in ${name}${failing.length === 0 ? '' : `, and there are now errors in ${failingNames}`}`,
		impact: {
			level: failing.length === 0 ? 'risk' : isDown ? 'outage' : 'degraded',
			summary: 'New pods get the new value, while running pods and stored data still expect the old one.',
		},
		evidence: [
			observe(
				secret,
				`${formatNames(keys)} changed after revision ${since.revision}, but no chart value supplies the new data`,
			),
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
function buildReloadFix(facts: Facts, uses: readonly UnreadWrite[]): Option {
	const restartable = uses.filter(({workload}) => textAt(workload.live, 'spec.updateStrategy.type') !== 'OnDelete');
	const workloads = [...new Set(restartable.map(({workload}) => workload))];
	return workloads.length > 0
		? buildRestartFix(facts, workloads, 'A rollout restart replaces the pods, which then read the current data.')
		: buildDeletePodFix(facts, uses.at(-1)!.pod, new Set(uses.map(({pod}) => pod)).size - 1);
}

function detectStaleConfig(facts: Facts, config: ReleaseResource, staleUses: readonly UnreadWrite[]): Cause | null {
	const settled = staleUses.filter(use => isSettled(use, staleUses));
	const frozen = settled.filter(({isFrozen}) => isFrozen);
	const isCertain = frozen.length > 0;
	const uses = isCertain ? frozen : settled.filter(({pod}) => !hasReloader(pod));
	if (uses.length === 0 || getLastRevision(facts.history)?.status !== 'deployed') {
		return null;
	}

	const workloads = formatNames(uses.map(({workload}) => formatResource(workload)));
	return createCause({
		code: 'config-not-reloaded',
		rule: 'stale-config',
		setting: 'stale-config',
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
		evidence: [observe(config, `the pods started with the old ${formatNames(uses.flatMap(({keys}) => keys))}`)],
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
		const staleUses = listUnreadWrites(facts).filter(
			write => write.entry.source === 'revision' && isSameResource(write.config, config),
		);
		return (
			detectRegeneratedSecret(facts, config, staleUses, search) ??
			detectStaleConfig(facts, config, staleUses) ??
			[]
		);
	});
