import {adoptCommand, hasControl, quoteCommand, recoverCommand, repairCommand, rollbackCommand, takeAwayCommand, unlockCommand, whyNoCommand, whyNoOwnCommand, type CommandTarget, type OwnCommand} from '../command/command.ts';
import type {FixCode} from '../command/fix-codes.ts';
import type {UnlockWay} from '../command/unlock-way.ts';
import {lastRevision} from '../ledger/believed.ts';
import type {Revision} from '../ledger/types.ts';
import {policyValues} from '../policy/policy.ts';
import {inTheWay, setAsideFirst} from './blocked.ts';
import type {Facts, Option, Risk} from './types.ts';

type Made = Pick<Option, 'command' | 'needs'>;

/**
 * Builds a Helm command, or explains why there is none. Offline input has no cluster, so access becomes a prerequisite.
 */
const made = ({target, helm, release}: Facts, build: (target: CommandTarget) => readonly string[]): Made => {
	const place = target ?? {context: null, namespace: release.namespace ?? '', flags: []};
	const wrong = whyNoCommand({release: release.name, ...place});
	const command = wrong === null ? quoteCommand(build({helm: target !== null && helm.known ? helm.value : null, release: release.name, ...place})) : null;
	return target === null
		? {command: null, needs: `access to the cluster these records came from${command === null ? '' : `; then run: ${command}`}`}
		: {command, needs: wrong === null ? null : `names that are safe to use in a command: ${wrong}`};
};

/** Describes the record that must be removed before Helm can write the next revision, if there is one. */
const blockedBy = ({history}: Facts): string | null => {
	const broken = inTheWay(history);
	return broken === null ? null : `record ${broken.revision ?? broken.record.object.name} removed first: Helm cannot decode it and fails with "release: already exists"`;
};

type RollbackChoice = {readonly to: number; readonly risk: Risk; readonly warning: string | null};

/** `helm rollback` ignores a pending status, so this option also works on a locked release. */
export const rollbackOption = (facts: Facts, {to, risk, warning}: RollbackChoice): Option => ({
	id: 'rollback',
	title: `Roll back to revision ${to}`,
	risk,
	...(blockedBy(facts) === null ? made(facts, target => rollbackCommand({...target, to, policy: policyValues(facts.policies.rollback)})) : {command: null, needs: blockedBy(facts)}),
	effect: [`Helm creates revision ${(lastRevision(facts.history)?.revision ?? to) + 1} from revision ${to}, applies it and runs its rollback hooks.`, ...(warning === null ? [] : [warning])].join(' '),
	undo: 'Run another upgrade or rollback.',
	revision: to,
});

/** Describes how to recover a revision's user-supplied values from its record into a private file. */
export const valuesFile = ({target, release: {name, namespace: releaseNamespace}, ownFlags}: Facts, revision: number): string => {
	const namespace = target?.namespace ?? releaseNamespace ?? '';
	const wrong = whyNoOwnCommand({release: name, namespace, ownFlags});
	const what = `the values of revision ${revision} in a private file`;
	return wrong === null
		? `${what}: ${quoteCommand(recoverCommand({
			release: name, namespace, revision, ownFlags,
		}))}`
		: `${what} (${wrong})`;
};

/** The option has no command, because only the user has the chart and values. */
export const upgradeOption = (effect: string, flags = 'helm upgrade'): Option => ({
	id: 'upgrade',
	title: flags === 'helm upgrade' ? 'Upgrade again' : 'Upgrade with --install',
	risk: 'medium',
	command: null,
	needs: `your chart and values: run ${flags} as your pipeline does`,
	effect,
	undo: 'Run another upgrade or rollback.',
	revision: null,
});

export const waitOption = (needs: string, effect: string): Option => ({id: 'wait', title: 'Wait', risk: 'low', command: null, needs, effect, undo: 'Nothing to undo.', revision: null});

/**
 * Builds a helm-triage command, or explains why there is none. For offline input, `shortCommand` tells the user what to
 * run against the cluster.
 */
const own = ({target, release: {name}, ownFlags}: Facts, short: string, build: (place: OwnCommand) => readonly string[]): Made => {
	if (target === null) {
		return {command: null, needs: `access to the cluster these records came from; then run: helm-triage ${short}`};
	}

	const place = {release: name, namespace: target.namespace, ownFlags};
	const wrong = whyNoOwnCommand(place);
	return wrong === null ? {command: quoteCommand(build(place)), needs: null} : {command: null, needs: `names that are safe to use in a command: ${wrong}`};
};

const unlocking = (facts: Facts, way: UnlockWay): Made => own(facts, `unlock --to=${way}`, place => unlockCommand({...place, way}));

type UninstallChoice = {readonly title: string; readonly noHooks: boolean; readonly effect: string};

/** Uninstalling is never recommended based on the release records alone. */
export const uninstallOption = (facts: Facts, {title, noHooks, effect}: UninstallChoice): Option => ({
	id: 'uninstall',
	title,
	risk: 'high',
	...own(facts, `uninstall${noHooks ? ' --no-hooks' : ''}`, place => takeAwayCommand({...place, more: noHooks ? ['--no-hooks'] : []})),
	effect,
	undo: 'helm-triage undo restores only the release records. Deleted resources, including PVCs and their data, are lost.',
	revision: null,
});

/** Reverts an interrupted uninstall that has not deleted anything yet. */
export const bringBackOption = (facts: Facts, revision: number | null): Option => ({
	id: 'complete',
	title: `Restore revision ${revision}`,
	risk: 'low',
	...own(facts, 'uninstall --bring-back', place => takeAwayCommand({...place, more: ['--bring-back']})),
	effect: `Marks revision ${revision} deployed so that upgrades work again. Live resources do not change. Blocked if any resource is missing.`,
	undo: 'helm-triage undo restores the record, unless the release has changed since.',
	revision,
});

const repairing = ({target, release: {name}, ownFlags}: Facts, fix: FixCode, more: readonly string[]): Made => {
	if (target === null) {
		return {command: null, needs: `access to the cluster these records came from; then run: helm-triage repair --fix=${fix}`};
	}

	const place = {release: name, namespace: target.namespace, ownFlags};
	const wrong = whyNoOwnCommand(place);
	return wrong === null && !more.some(flag => hasControl(flag))
		? {
			command: quoteCommand(repairCommand({
				...place, fix, more,
			})),
			needs: null,
		}
		: {command: null, needs: `names that are safe to use in a command: ${wrong ?? 'one contains a control character'}`};
};

/** Sets the status to `failed` in both the body and the label of the pending record. */
export const markFailedOption = (facts: Facts, revision: number | null, base: number | null): Option => ({
	id: 'mark-failed',
	title: `Mark revision ${revision} failed`,
	risk: 'medium',
	...unlocking(facts, 'failed'),
	effect: `Marks revision ${revision} failed, which clears the lock. Live resources do not change. The next upgrade starts from ${base === null ? `revision ${revision}` : `deployed revision ${base}`}.`,
	undo: 'helm-triage undo restores the record, unless the release has changed since.',
	revision,
});

/** Performs the final status update that Helm missed. `needs` names any missing proof that the revision completed. */
export const completeOption = (facts: Facts, {revision, previous, needs}: {readonly revision: number | null; readonly previous: number | null; readonly needs: string | null}): Option => ({
	id: 'complete',
	title: `Mark revision ${revision} deployed`,
	risk: 'medium',
	...(needs === null ? unlocking(facts, 'deployed') : {command: null, needs}),
	effect: `Marks revision ${revision} deployed${previous === null ? '' : ` and revision ${previous} superseded`} to match what is running. Live resources do not change.`,
	undo: 'helm-triage undo restores the records, unless the release has changed since.',
	revision,
});

/**
 * Backs up and deletes a corrupt record, using `unlock` for the latest or blocking record and `repair` for any other.
 */
export const setAsideOption = (facts: Facts, {record: {object}, revision}: Revision, base: number | null): Option => {
	const isLock = setAsideFirst(facts.history)?.record.object.name === object.name;
	return {
		id: 'set-aside',
		title: `Back up and delete record ${revision ?? object.name}`,
		risk: 'medium',
		...(isLock ? unlocking(facts, 'aside') : repairing(facts, 'aside', [`--record=${object.name}`])),
		effect: base === null
			? 'Frees the revision number. Helm then has no record of this release.'
			: `Frees the revision number, and Helm continues from revision ${base}. Resources created only by the corrupt revision remain untracked.`,
		undo: 'helm-triage undo restores the record.',
		revision,
	};
};

/** `needs` describes any input that the user must provide first. */
type Repairing = {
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

export const repairOption = (facts: Facts, {fix, more = [], title, effect, revision, needs = null, risk = 'medium', undo = 'helm-triage undo restores the records, unless the release has changed since.'}: Repairing): Option => ({
	id: 'repair',
	title,
	risk,
	...needs === null ? repairing(facts, fix, more) : {command: null, needs},
	effect,
	undo,
	revision,
});

type Adopting = {readonly objects: readonly string[]; readonly title: string; readonly effect: string; readonly risk?: Risk; readonly needs?: string | null};

/**
 * Offers to adopt live resources by address. The plan shows each owner and blocks resources that are owned elsewhere.
 * If `needs` is set, the option has no command.
 */
export const adoptOption = (facts: Facts, {objects, title, effect, risk = 'medium', needs = null}: Adopting): Option => ({
	id: 'adopt',
	title,
	risk,
	...needs === null ? own(facts, `adopt ${facts.release.name} ${objects.join(' ')}`, place => adoptCommand({...place, more: objects})) : {command: null, needs},
	effect,
	undo: 'helm-triage undo removes the ownership metadata, unless the release has changed since. Later changes by Helm are not reverted.',
	revision: null,
});

/** Formats an `adopt` command for any release, for use inside a message. */
export const adoptWords = ({ownFlags}: Facts, {namespace, name}: {readonly namespace: string; readonly name: string}, more: readonly string[]): string => {
	const place = {release: name, namespace, ownFlags};
	return whyNoOwnCommand(place) === null ? quoteCommand(adoptCommand({...place, more})) : `helm-triage adopt ${more.join(' ')}`;
};
