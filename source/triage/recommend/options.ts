import {getPolicyValues} from '../../config/policy.ts';
import {
	buildAdoptCommand,
	buildHelmRollbackCommand,
	buildRepairCommand,
	buildTriageUninstallCommand,
	buildUnlockCommand,
	hasControlCharacters,
	quoteCommand,
	validateCommandTarget,
	validateTriageCommandTarget,
	type CommandTarget,
	type FixCode,
	type TriageCommandTarget,
	type UnlockStrategy,
} from '../../helm/command.ts';
import {
	findBlockingRecord,
	findRecordToRemove,
	getLastRevision,
	getRevisionByNumber,
} from '../../release/history/revisions.ts';
import type {Revision} from '../../release/history/types.ts';
import type {Facts, Option, Risk} from '../types.ts';

export type OptionCommand = Pick<Option, 'command' | 'needs'>;

/**
 * Builds a Helm command, or explains why there is none. Offline input has no cluster, so access becomes a prerequisite.
 */
const suggestHelmCommand = (
	{target, helm, release}: Facts,
	build: (target: CommandTarget) => readonly string[],
): OptionCommand => {
	const location = target ?? {context: null, namespace: release.namespace ?? '', flags: []};
	const invalidReason = validateCommandTarget({release: release.name, ...location});
	const command =
		invalidReason === null
			? quoteCommand(
					build({
						helm: target !== null && helm.known ? helm.value : null,
						release: release.name,
						...location,
					}),
				)
			: null;
	return target === null
		? {
				command: null,
				needs: `access to the cluster these records came from${command === null ? '' : `; then run: ${command}`}`,
			}
		: {command, needs: invalidReason === null ? null : `names that are safe to use in a command: ${invalidReason}`};
};

/** Other connection flags differ from Helm's only by the `kube-` prefix. */
const kubectlFlagNames: Readonly<Record<string, string>> = {
	apiserver: 'server',
	'as-user': 'as',
	'ca-file': 'certificate-authority',
};

/** Builds a kubectl command for the cluster that was read. Pass a null namespace for cluster-scoped resources. */
export const buildKubectlCommand = (
	{target, release}: Facts,
	commandArguments: readonly string[],
	namespace: string | null = target?.namespace ?? release.namespace,
): OptionCommand => {
	const context = target?.context ?? null;
	const flags = [...(context === null ? [] : [`--kube-context=${context}`]), ...(target?.flags ?? [])].map(flag =>
		flag.replace(/^--kube-([^=]+)/v, (_match, name: string) => `--${kubectlFlagNames[name] ?? name}`),
	);
	const parts = [
		'kubectl',
		...commandArguments,
		...(namespace === null ? [] : [`--namespace=${namespace}`]),
		...new Set(flags),
	];
	if (parts.some(part => hasControlCharacters(part))) {
		return {command: null, needs: 'names that are safe to use in a command: one contains a control character'};
	}

	return target === null
		? {command: null, needs: `access to the cluster these records came from; then run: ${quoteCommand(parts)}`}
		: {command: quoteCommand(parts), needs: null};
};

/** Describes the record that must be removed before Helm can write the next revision, if there is one. */
const describeBlockingRecord = ({history}: Facts): string | null => {
	const broken = findBlockingRecord(history);
	return broken === null
		? null
		: `record ${broken.revision ?? broken.record.object.name} removed first: ` +
				'Helm cannot decode it and fails with "release: already exists"';
};

/** A released Helm may fail on a sequenced revision, so that rollback goes through the preflight. */
const suggestRollbackCommand = (facts: Facts, to: number): OptionCommand =>
	getRevisionByNumber(facts.history, to)?.record.decoded?.release?.sequenced
		? suggestTriageCommand(facts, `rollback --revision=${to}`, ({release, namespace, connectionFlags}) => [
				'helm-triage',
				'rollback',
				release,
				String(to),
				...connectionFlags,
				`--namespace=${namespace}`,
			])
		: suggestHelmCommand(facts, target =>
				buildHelmRollbackCommand({...target, to, policy: getPolicyValues(facts.policies.rollback)}),
			);

type RollbackOptionInput = {readonly to: number; readonly risk: Risk; readonly warning: string | null};

/** `helm rollback` ignores a pending status, so this option also works on a locked release. */
export const buildRollbackOption = (facts: Facts, {to, risk, warning}: RollbackOptionInput): Option => ({
	id: 'rollback',
	title: `Roll back to revision ${to}`,
	risk,
	...(describeBlockingRecord(facts) === null
		? suggestRollbackCommand(facts, to)
		: {command: null, needs: describeBlockingRecord(facts)}),
	effect: [
		`Helm creates revision ${(getLastRevision(facts.history)?.revision ?? to) + 1} from revision ${to}, ` +
			'applies it and runs its rollback hooks.',
		...(warning === null ? [] : [warning]),
	].join(' '),
	undo: 'Run another upgrade or rollback.',
	revision: to,
});

/** An upgrade that needs input which no release record contains. `offerUpgrade` builds complete commands. */
export const buildUpgradeOption = (effect: string, helmCommand = 'helm upgrade'): Option => ({
	id: 'upgrade',
	title: helmCommand === 'helm upgrade' ? 'Upgrade again' : 'Upgrade with --install',
	risk: 'medium',
	command: null,
	needs:
		helmCommand === 'helm upgrade'
			? 'the corrected values or chart: pass them to helm-triage upgrade with --set, -f or --chart'
			: 'the chart and values to install: pass them to helm-triage upgrade --install with --chart and -f',
	effect,
	undo: 'Run another upgrade or rollback.',
	revision: null,
});

export const buildWaitOption = (needs: string, effect: string): Option => ({
	id: 'wait',
	title: 'Wait',
	risk: 'low',
	command: null,
	needs,
	effect,
	undo: 'Nothing to undo.',
	revision: null,
});

/**
 * Builds a helm-triage command, or explains why there is none. For offline input, `shortCommand` tells the user what to
 * run against the cluster.
 */
export const suggestTriageCommand = (
	{target, release: {name}, connectionFlags}: Facts,
	shortCommand: string,
	build: (location: TriageCommandTarget) => readonly string[],
): OptionCommand => {
	if (target === null) {
		return {
			command: null,
			needs: `access to the cluster these records came from; then run: helm-triage ${shortCommand}`,
		};
	}

	const location = {release: name, namespace: target.namespace, connectionFlags};
	const invalidReason = validateTriageCommandTarget(location);
	return invalidReason === null
		? {command: quoteCommand(build(location)), needs: null}
		: {command: null, needs: `names that are safe to use in a command: ${invalidReason}`};
};

export const buildTriageCommand = (facts: Facts, command: string, commandArguments: readonly string[]): OptionCommand =>
	suggestTriageCommand(
		facts,
		[command, facts.release.name, ...commandArguments]
			.map(part => (part.startsWith('--') ? quoteCommand([part]) : part))
			.join(' '),
		({release, namespace, connectionFlags}) => [
			'helm-triage',
			command,
			release,
			...commandArguments,
			...connectionFlags,
			`--namespace=${namespace}`,
		],
	);

const suggestUnlockCommand = (facts: Facts, strategy: UnlockStrategy): OptionCommand =>
	suggestTriageCommand(facts, `unlock --to=${strategy}`, location => buildUnlockCommand({...location, strategy}));

type UninstallOptionInput = {readonly title: string; readonly noHooks: boolean; readonly effect: string};

/** Uninstalling is never recommended based on the release records alone. */
export const buildUninstallOption = (facts: Facts, {title, noHooks, effect}: UninstallOptionInput): Option => ({
	id: 'uninstall',
	title,
	risk: 'high',
	...suggestTriageCommand(facts, `uninstall${noHooks ? ' --no-hooks' : ''}`, location =>
		buildTriageUninstallCommand({...location, more: noHooks ? ['--no-hooks'] : []}),
	),
	effect,
	undo: 'helm-triage undo restores only the release records. Deleted resources, including PVCs and their data, are lost.',
	revision: null,
});

/** Reverts an interrupted uninstall that has not deleted anything yet. */
export const buildRestoreOption = (facts: Facts, revision: number | null): Option => ({
	id: 'complete',
	title: `Restore revision ${revision}`,
	risk: 'low',
	...suggestTriageCommand(facts, 'uninstall --bring-back', location =>
		buildTriageUninstallCommand({...location, more: ['--bring-back']}),
	),
	effect:
		`Marks revision ${revision} deployed so that upgrades work again. Live resources do not change. ` +
		'Blocked if any resource is missing.',
	undo: 'helm-triage undo restores the record, unless the release has changed since.',
	revision,
});

const suggestRepairCommand = (
	{target, release: {name}, connectionFlags}: Facts,
	fix: FixCode,
	extraArguments: readonly string[],
): OptionCommand => {
	if (target === null) {
		return {
			command: null,
			needs: `access to the cluster these records came from; then run: helm-triage repair --fix=${fix}`,
		};
	}

	const location = {release: name, namespace: target.namespace, connectionFlags};
	const invalidReason = validateTriageCommandTarget(location);
	return invalidReason === null && !extraArguments.some(flag => hasControlCharacters(flag))
		? {command: quoteCommand(buildRepairCommand({...location, fix, more: extraArguments})), needs: null}
		: {
				command: null,
				needs: `names that are safe to use in a command: ${invalidReason ?? 'one contains a control character'}`,
			};
};

/** Sets the status to `failed` in both the body and the label of the pending record. */
export const buildMarkFailedOption = (facts: Facts, revision: number | null, base: number | null): Option => ({
	id: 'mark-failed',
	title: `Mark revision ${revision} failed`,
	risk: 'medium',
	...suggestUnlockCommand(facts, 'failed'),
	effect:
		`Marks revision ${revision} failed, which clears the lock. Live resources do not change. ` +
		`The next upgrade starts from ${base === null ? `revision ${revision}` : `deployed revision ${base}`}.`,
	undo: 'helm-triage undo restores the record, unless the release has changed since.',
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
	...(needs === null ? suggestUnlockCommand(facts, 'deployed') : {command: null, needs}),
	effect:
		`Marks revision ${revision} deployed${previous === null ? '' : ` and revision ${previous} superseded`} to ` +
		'match what is running. Live resources do not change.',
	undo: 'helm-triage undo restores the records, unless the release has changed since.',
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
			? suggestUnlockCommand(facts, 'aside')
			: suggestRepairCommand(facts, 'aside', [`--record=${object.name}`])),
		effect:
			base === null
				? 'Frees the revision number. Helm then has no record of this release.'
				: `Frees the revision number, and Helm continues from revision ${base}. ` +
					'Resources created only by the corrupt revision remain untracked.',
		undo: 'helm-triage undo restores the record.',
		revision,
	};
};

/** `needs` describes any input that the user must provide first. */
type RepairOptionInput = {
	readonly fix: FixCode;
	/** Additional flags, in `--name=value` form. */
	readonly more?: readonly string[];
	readonly title: string;
	readonly effect: string;
	readonly revision: number | null;
	readonly needs?: string | null;
	readonly risk?: Risk;
	readonly undo?: string;
};

export const buildRepairOption = (
	facts: Facts,
	{
		fix,
		more: extraArguments = [],
		title,
		effect,
		revision,
		needs = null,
		risk = 'medium',
		undo = 'helm-triage undo restores the records, unless the release has changed since.',
	}: RepairOptionInput,
): Option => ({
	id: 'repair',
	title,
	risk,
	...(needs === null ? suggestRepairCommand(facts, fix, extraArguments) : {command: null, needs}),
	effect,
	undo,
	revision,
});

type AdoptOptionInput = {
	readonly objects: readonly string[];
	readonly title: string;
	readonly effect: string;
	readonly risk?: Risk;
	readonly needs?: string | null;
};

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
		? suggestTriageCommand(facts, `adopt ${facts.release.name} ${objects.join(' ')}`, location =>
				buildAdoptCommand({...location, more: objects}),
			)
		: {command: null, needs}),
	effect,
	undo: 'helm-triage undo removes the ownership metadata, unless the release has changed since. Later changes by Helm are not reverted.',
	revision: null,
});

/** Formats an `adopt` command for any release, for use inside a message. */
export const formatAdoptSuggestion = (
	{connectionFlags}: Facts,
	{namespace, name}: {readonly namespace: string; readonly name: string},
	extraArguments: readonly string[],
): string => {
	const location = {release: name, namespace, connectionFlags};
	return validateTriageCommandTarget(location) === null
		? quoteCommand(buildAdoptCommand({...location, more: extraArguments}))
		: `helm-triage adopt ${extraArguments.join(' ')}`;
};
