import {getPolicyValues} from '../../config/policy.ts';
import {
	buildHelmRollbackCommand,
	hasControlCharacters,
	quoteCommand,
	validateCommandTarget,
	validateTriageCommandTarget,
	type FixCode,
} from '../../helm/command.ts';
import type {ObjectName} from '../../kubernetes/resource-name.ts';
import {formatResourceAddress, type ResourceAddress} from '../../manifest/address.ts';
import {dataLossKinds} from '../../manifest/objects.ts';
import type {ReleaseAddress} from '../../release/address.ts';
import {
	findBlockingRecord,
	findRecordToRemove,
	getLastRevision,
	getRevisionByNumber,
} from '../../release/history/revisions.ts';
import {recommendRevision} from '../../release/history/rollback-target.ts';
import type {Revision} from '../../release/history/types.ts';
import {findStartedHooks, formatHookNames} from '../facts/hook-runs.ts';
import {clusterAccess, type Prerequisite} from '../prerequisites.ts';
import {formatArguments, getCommandName, type OptionRequest, type RepairArguments} from '../request.ts';
import type {Facts, Option, Risk} from '../types.ts';

export type OptionCommand = Pick<Option, 'command' | 'helmCommand' | 'needs' | 'request'>;

/** Offline input has no cluster, so access to it becomes a prerequisite. */
function formatCommand({target}: Facts, parts: readonly string[], invalidName: string | null = null): OptionCommand {
	const error =
		invalidName ?? (parts.some(part => hasControlCharacters(part)) ? 'one contains a control character' : null);
	if (target === null) {
		const next = error === null ? [{kind: 'run', command: quoteCommand(parts)} as const] : [];
		return {command: null, needs: [clusterAccess, ...next]};
	}

	return error === null
		? {command: quoteCommand(parts), needs: []}
		: {command: null, needs: [`names that are safe to use in a command: ${error}`]};
}

/** Other connection flags differ from Helm's only by the `kube-` prefix. */
const kubectlFlagNames: Readonly<Record<string, string>> = {
	apiserver: 'server',
	'as-user': 'as',
	'ca-file': 'certificate-authority',
};

/** Builds a kubectl command for the cluster that was read. Pass a null namespace for cluster-scoped resources. */
export const buildKubectlCommand = (
	facts: Facts,
	commandArguments: readonly string[],
	namespace: string | null = facts.release.targetNamespace ?? facts.target?.namespace ?? facts.release.namespace,
): OptionCommand => {
	const {target} = facts;
	const context = target?.context ?? null;
	const flags = [...(context === null ? [] : [`--kube-context=${context}`]), ...(target?.flags ?? [])].map(flag =>
		flag.replace(/^--kube-([^=]+)/u, (_match, name: string) => `--${kubectlFlagNames[name] ?? name}`),
	);
	const parts = [
		'kubectl',
		...commandArguments,
		...(namespace === null ? [] : [`--namespace=${namespace}`]),
		...new Set(flags),
	];
	return formatCommand(facts, parts);
};

/** Describes the record that must be removed before Helm can write the next revision, if there is one. */
const describeBlockingRecord = ({history}: Facts): string | null => {
	const broken = findBlockingRecord(history);
	return broken === null
		? null
		: `record ${broken.revision ?? broken.record.object.name} removed first: ` +
				'Helm cannot decode it and fails with "release: already exists"';
};

/** Plain Helm may fail on a sequenced revision, and ignores a separate target namespace. Those need the preflight. */
function buildRollbackCommand(facts: Facts, to: number, forceConflicts: boolean): OptionCommand {
	const {target, helm, release, history} = facts;
	const guided = buildTriageCommand(facts, {action: 'rollback', to, forceConflicts});
	const blockingRecord = describeBlockingRecord(facts);
	if (blockingRecord !== null) {
		return {...guided, command: null, needs: [blockingRecord]};
	}

	const isSequenced = getRevisionByNumber(history, to)?.record.decoded?.release?.sequenced;
	if (target === null || release.targetNamespace !== undefined || isSequenced) {
		return guided;
	}

	const location = {release: release.name, ...target};
	const policy = {...getPolicyValues(facts.policies.rollback), ...(forceConflicts && {forceConflicts})};
	const parts = buildHelmRollbackCommand({...location, helm: helm.known ? helm.value : null, to, policy});
	const environment = release.driver === 'secret' ? '' : `HELM_DRIVER=${release.driver} `;
	const {command} = formatCommand(facts, parts, validateCommandTarget(location));
	return command === null || guided.command === null ? guided : {...guided, helmCommand: environment + command};
}

type RollbackOptionInput = {
	readonly to: number;
	readonly risk?: Risk;
	readonly warning?: string | null;
	readonly forceConflicts?: boolean;
};

/** `helm rollback` ignores a pending status, so this option also works on a locked release. */
export const buildRollbackOption = (
	facts: Facts,
	{to, risk = 'medium', warning = null, forceConflicts = false}: RollbackOptionInput,
): Option => ({
	id: 'rollback',
	title: `Roll back to revision ${to}`,
	risk,
	...buildRollbackCommand(facts, to, forceConflicts),
	effect: [
		`Applies it as revision ${(getLastRevision(facts.history)?.revision ?? to) + 1} and runs its rollback hooks.`,
		...(warning === null ? [] : [warning]),
	].join(' '),
	undo: 'Run another upgrade or rollback.',
	revision: to,
});

/** Returns null if the history has no revision to return to. */
export function offerLastGoodRevision(
	facts: Facts,
	warning: string | null = null,
	risk: Risk = 'medium',
): Option | null {
	const {revision: to} = recommendRevision(facts.history, facts.apis);
	return to === null ? null : buildRollbackOption(facts, {to, risk, warning});
}

/** Warns if the latest revision started a hook for one of these events. */
export function warnAboutHooks({history}: Facts, events: readonly string[]): string | null {
	const last = getLastRevision(history);
	const hooks = last === null ? [] : findStartedHooks(history, last, events);
	return hooks.length === 0
		? null
		: `${formatHookNames(hooks)} may have run: a rollback does not undo the effects of hooks.`;
}

export const addWarning = (option: Option, warning: string): Option => ({
	...option,
	effect: `${option.effect} ${warning}`,
});

export const implicitTargetWarning =
	'Do not run helm rollback without a revision: it picks the previous one, even if that failed.';

/** An upgrade that needs input which no release record contains. `offerUpgrade` builds complete commands. */
export const buildUpgradeOption = (effect: string, helmCommand = 'helm upgrade'): Option => ({
	id: 'upgrade',
	title: helmCommand === 'helm upgrade' ? 'Upgrade again' : 'Upgrade with --install',
	risk: 'medium',
	command: null,
	needs: [
		helmCommand === 'helm upgrade'
			? {kind: 'new-values'}
			: 'the chart and values to install: pass them to helm-triage upgrade --install with --chart and -f',
	],
	effect,
	undo: 'Run another upgrade or rollback.',
	revision: null,
});

export const buildWaitOption = (until: Prerequisite, effect: string): Option => ({
	id: 'wait',
	title: 'Wait',
	risk: 'low',
	command: null,
	needs: [until],
	effect,
	undo: 'Nothing to undo.',
	revision: null,
});

/** Without this flag, the next command would take the lock for an active one. */
function listLockFlags({clientDead, lock, history}: Facts): readonly string[] {
	const isUnfinished = lock !== null || getLastRevision(history)?.status === 'uninstalling';
	return isUnfinished && clientDead !== null ? [`--client-dead=${clientDead.replaceAll(/\p{Control}+/gu, ' ')}`] : [];
}

export function buildTriageCommand(facts: Facts, request: OptionRequest): OptionCommand {
	const {release: other} = request;
	const action = getCommandName(request);
	const {target, connectionFlags} = facts;
	const {name, namespace} = other ?? {
		name: facts.release.name,
		namespace: target?.namespace ?? facts.release.namespace ?? 'default',
	};
	const flags = [
		...(other ? [] : listLockFlags(facts)),
		...(target === null ? [] : connectionFlags),
		...(target === null && !other && facts.release.namespace === null ? [] : [`--namespace=${namespace}`]),
	];
	return {
		...formatCommand(
			facts,
			// A backup names its release itself.
			['helm-triage', action, ...(action === 'undo' ? [] : [name]), ...formatArguments(request), ...flags],
			validateTriageCommandTarget({release: name, namespace, connectionFlags}),
		),
		helmCommand: undefined,
		request,
	};
}

/** An option that cannot run yet has no command, so that nobody pastes it. */
export function postpone({command, needs, request}: OptionCommand, first: string): OptionCommand {
	return {
		command: null,
		needs: command === null ? [first, ...needs] : [...needs, first, {kind: 'run', command}],
		...(request && {request: {...request, isBlocked: true}}),
	};
}

type UninstallOptionInput = {readonly title: string; readonly noHooks: boolean; readonly effect: string};

/** Uninstalling is never recommended based on the release records alone. */
export const buildUninstallOption = (facts: Facts, {title, noHooks, effect}: UninstallOptionInput): Option => ({
	id: 'uninstall',
	title,
	risk: 'high',
	...buildTriageCommand(facts, {action: 'uninstall', noHooks}),
	effect,
	undo: 'The undo action restores only the release records, Secrets and ConfigMaps. Other resources, including PVCs and their data, are lost.',
	revision: null,
});

/** Reverts an interrupted uninstall that has not deleted anything yet. */
export const buildRestoreOption = (facts: Facts, revision: number | null): Option => ({
	id: 'complete',
	title: `Restore revision ${revision}`,
	risk: 'low',
	...buildTriageCommand(facts, {action: 'uninstall', bringBack: true}),
	effect:
		`Marks revision ${revision} deployed so that upgrades work again. Live resources do not change. ` +
		'Blocked if any resource is missing.',
	undo: 'The undo action restores the record, unless the release has changed since.',
	revision,
});

/** Sets the status to `failed` in both the body and the label of the pending record. */
export const buildMarkFailedOption = (facts: Facts, revision: number | null, base: number | null): Option => ({
	id: 'mark-failed',
	title: `Mark revision ${revision} failed`,
	risk: 'medium',
	...buildTriageCommand(facts, {action: 'unlock', strategy: 'failed'}),
	effect:
		'Clears the lock. Live resources do not change. ' +
		`The next upgrade starts from ${base === null ? `revision ${revision}` : `deployed revision ${base}`}.`,
	undo: 'The undo action restores the record, unless the release has changed since.',
	revision,
});

/** Performs the final status update that Helm missed. `needs` names any missing proof that the revision completed. */
export const buildMarkDeployedOption = (
	facts: Facts,
	{
		revision,
		previous,
		needs,
	}: {readonly revision: number | null; readonly previous: number | null; readonly needs: string | null},
): Option => ({
	id: 'complete',
	title: `Mark revision ${revision} deployed`,
	risk: 'medium',
	...(needs === null
		? buildTriageCommand(facts, {action: 'unlock', strategy: 'deployed'})
		: {command: null, needs: [needs]}),
	effect:
		`Marks revision ${revision} deployed${previous === null ? '' : ` and revision ${previous} superseded`} to ` +
		'match what is running. Live resources do not change.',
	undo: 'The undo action restores the records, unless the release has changed since.',
	revision,
});

/**
 * Backs up and deletes a corrupt record, using `unlock` for the latest or blocking record and `repair` for any other.
 */
export const buildRemoveRecordOption = (
	facts: Facts,
	{record: {object}, revision}: Revision,
	base: number | null,
): Option => {
	const isLock = findRecordToRemove(facts.history)?.record.object.name === object.name;
	return {
		id: 'set-aside',
		title: `Back up and delete record ${revision ?? object.name}`,
		risk: 'medium',
		...(isLock
			? buildTriageCommand(facts, {action: 'unlock', strategy: 'aside'})
			: buildTriageCommand(facts, {action: 'repair', fix: 'aside', record: object.name})),
		effect:
			base === null
				? 'Frees the revision number. Helm then has no record of this release.'
				: `Frees the revision number, and Helm continues from revision ${base}. ` +
					'Resources created only by the corrupt revision remain untracked.',
		undo: 'The undo action restores the record.',
		revision,
	};
};

/** `needs` describes any input that the user must provide first. */
type RepairOptionInput = {
	readonly fix: FixCode;
	readonly choice?: RepairArguments;
	readonly title: string;
	readonly effect: string;
	readonly revision?: number | null;
	readonly needs?: string | null;
	readonly risk?: Risk;
	readonly undo?: string;
};

export const buildRepairOption = (
	facts: Facts,
	{
		fix,
		choice,
		title,
		effect,
		revision = null,
		needs = null,
		risk = 'medium',
		undo = 'The undo action restores the records, unless the release has changed since.',
	}: RepairOptionInput,
): Option => ({
	id: 'repair',
	title,
	risk,
	...(needs === null
		? buildTriageCommand(facts, {action: 'repair', fix, ...choice})
		: {command: null, needs: [needs]}),
	effect,
	undo,
	revision,
});

type AdoptOptionInput = {
	readonly objects: ReadonlyArray<ObjectName | ResourceAddress>;
	readonly title: string;
	readonly effect: string;
	readonly risk?: Risk;
	readonly needs?: string | null;
};

/** The adopt action requires a keep policy for the kinds that hold data. */
const holdsData = (objects: AdoptOptionInput['objects']): boolean => objects.some(({kind}) => dataLossKinds.has(kind));

/**
 * Offers to adopt live resources by address. The plan shows each owner and blocks resources that are owned elsewhere.
 * If `needs` is set, the option has no command.
 */
export const buildAdoptOption = (
	facts: Facts,
	{objects, title, effect, risk = 'medium', needs = null}: AdoptOptionInput,
): Option => ({
	id: 'adopt',
	title,
	risk,
	...(needs === null
		? buildTriageCommand(facts, {
				action: 'adopt',
				objects: objects.map(object => formatResourceAddress(object)),
				keep: holdsData(objects),
			})
		: {command: null, needs: [needs]}),
	effect,
	undo: 'The undo action removes the ownership metadata, unless the release has changed since. Later changes by Helm are not reverted.',
	revision: null,
});

/** Formats the command that has another release keep its resources, for use inside a message. */
export function formatKeepSuggestion(facts: Facts, release: ReleaseAddress, objects: readonly string[]): string {
	const request = {action: 'adopt', objects, keep: true, release} as const;
	return (
		buildTriageCommand(facts, request).command ??
		`helm-triage adopt ${release.namespace}/${release.name} ${formatArguments(request).join(' ')}`
	);
}
