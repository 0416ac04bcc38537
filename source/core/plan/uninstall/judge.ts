import {lastRevision} from '../../ledger/believed.ts';
import type {History} from '../../ledger/types.ts';
import {joinAnd} from '../../ledger/words.ts';
import {timeoutCause} from '../../policy/timeout-cause.ts';
import {counted} from '../../text/plural.ts';
import {capitalised} from '../capitalised.ts';
import {stateNow} from '../ending.ts';
import {howHelmEnded} from '../helm-error.ts';
import type {HelmJudge} from '../helm-judge.ts';
import type {LeftObject, Stranger} from '../outcome.ts';
import type {UninstallOutcome, UninstallPlan} from './types.ts';

const words = (revision: number | null): string => revision === null ? 'an unnumbered revision' : `revision ${revision}`;

/** Any other status must have been written by another client. */
const ours = new Set<string | null>(['uninstalling', 'uninstalled', 'superseded']);

const atFirstWrite: HelmJudge<UninstallPlan>['atFirstWrite'] = ({records}, now) => {
	const before = new Map(records.map(record => [record.name, record]));
	return now.flatMap(({name, resourceVersion, revision, status}): Stranger[] => {
		const old = before.get(name);
		if (old === undefined) {
			return [{revision, what: `Another client created ${words(revision)} (${status ?? 'no status'}) between the preview and Helm's first write.`}];
		}

		return old.resourceVersion === resourceVersion || ours.has(status) ? [] : [{revision, what: `Another client updated ${words(revision)} (${status ?? 'no status'}) between the preview and Helm's first write.`}];
	});
};

/** An uninstall never creates a revision, so a new one came from another client. */
const added = ({records}: UninstallPlan, after: History): readonly Stranger[] => {
	const known = new Set(records.map(({name}) => name));
	return after.revisions.filter(({record}) => !known.has(record.object.name)).map(({revision, status, description}): Stranger => ({
		revision,
		what: `Another client created ${words(revision)} during the uninstall (${status ?? 'no status'}${description === null ? '' : `: ${description.split('\n', 1)[0]!}`}).`,
	}));
};

/** Finds status changes that an uninstall cannot cause, such as a client presumed dead completing its operation. */
const rewritten = (before: History, after: History): readonly Stranger[] => {
	const old = new Map(before.revisions.map(({record, status}) => [record.object.name, status]));
	return after.revisions
		.filter(({record, status}) => old.has(record.object.name) && old.get(record.object.name) !== status && !ours.has(status))
		.map(({revision, record, status}): Stranger => ({revision, what: `Another client changed ${words(revision)} from ${old.get(record.object.name) ?? 'no status'} to ${status ?? 'no status'} during the uninstall.`}));
};

/** Helm deletes only the records that it can decode. */
const takenRecords = ({before}: UninstallOutcome): ReadonlySet<string> => new Set(before.revisions.filter(({record}) => record.decoded?.ok !== false).map(({record}) => record.object.name));

const recordsAreRight = (outcome: UninstallOutcome): boolean => {
	const {plan, after} = outcome;
	if (after === null || added(plan, after).length > 0) {
		return false;
	}

	const taken = takenRecords(outcome);
	return plan.keepHistory ? lastRevision(after)?.status === 'uninstalled' : after.revisions.every(({record}) => !taken.has(record.object.name));
};

/** Returns the resources for which the user acknowledged that a finalizer may block deletion. */
const expected = ({reasons}: UninstallPlan): ReadonlySet<string | null> => new Set(reasons.filter(({code, acknowledged}) => code === 'finalizer-may-hang' && acknowledged).map(({object}) => object));

const unexpected = ({plan, left}: UninstallOutcome): readonly LeftObject[] => {
	const known = expected(plan);
	return (left ?? []).filter(({address, deletedAt}) => deletedAt === null || !known.has(address));
};

const leftWords = ({address, deletedAt, finalizers}: LeftObject): string => deletedAt === null
	? `${address} still exists and is not being deleted.`
	: `${address} has been terminating since ${deletedAt}${finalizers.length === 0 ? '.' : `, waiting for finalizer${finalizers.length === 1 ? '' : 's'} ${joinAnd(finalizers)}.`}`;

const most = 10;

const leftLines = (left: readonly LeftObject[]): readonly string[] => [
	...left.slice(0, most).map(object => leftWords(object)),
	...left.length > most ? [`${left.length - most} more resources still exist.`] : [],
];

const stays = ({objects}: UninstallPlan): readonly string[] => {
	const kept = objects.filter(({change, live}) => change === 'keep' && live !== null).map(({address}) => address);
	return kept.length === 0 ? [] : [`${kept.length === 1 ? 'One resource was kept' : `${kept.length} resources were kept`}: ${kept.slice(0, most).join(', ')}${kept.length > most ? ' …' : ''}.`];
};

const backupWords = ({plan, backup, backupId}: UninstallOutcome): readonly string[] => {
	if (backup === null) {
		return [];
	}

	return [plan.keepHistory || backupId === null
		? `The previous release records are backed up in ${backup}.`
		: `The previous release records are backed up in ${backup}; \`helm-triage undo ${backupId}\` restores them, but not the resources.`];
};

const goneWords = (gone: number, going: number): string => {
	if (gone === 0) {
		return going === 1 ? 'The resource still exists.' : `All ${going} resources still exist.`;
	}

	return `${gone} of ${counted(going, 'resource')} ${gone === 1 ? 'was' : 'were'} deleted.`;
};

const goodEnd: HelmJudge<UninstallPlan>['goodEnd'] = outcome => {
	const {plan, after, left, strangers} = outcome;
	const going = plan.objects.filter(({change}) => change === 'delete').length;
	const still = left ?? [];
	const gone = going - still.length;
	return [
		plan.keepHistory
			? `${capitalised(words(plan.from))} is uninstalled, and the release history was kept.`
			: (after === null || lastRevision(after) === null ? `Helm no longer finds any record of ${plan.release.name}.` : `${plan.release.name} was uninstalled.`),
		...going === 0 ? [] : [still.length === 0 ? `${going === 1 ? 'The resource was' : `All ${going} resources were`} deleted.` : goneWords(gone, going)],
		...leftLines(still),
		...still.length === 0 ? [] : ['Helm will not retry; deletion completes when the controller removes its finalizer.'],
		...stays(plan),
		...strangers.map(({what}) => what),
		...backupWords(outcome),
	];
};

const recordsNow = ({after, plan}: UninstallOutcome): readonly string[] => {
	if (after === null) {
		return ['The release records could not be read afterward.'];
	}

	return after.revisions.length === 0 ? [`The release records of ${plan.release.name} were deleted.`] : stateNow(after);
};

const whyBad = (outcome: UninstallOutcome): string => {
	const {plan: {release}, exitCode, after} = outcome;
	if (exitCode === 0) {
		return after !== null && recordsAreRight(outcome)
			? `Helm reported uninstalling ${release.name}, but ${counted(unexpected(outcome).length, 'resource')} still ${unexpected(outcome).length === 1 ? 'exists' : 'exist'}.`
			: `Helm reported uninstalling ${release.name}, but the release records do not confirm it.`;
	}

	return `The uninstall of ${release.name} failed: ${howHelmEnded(outcome)}`;
};

/**
 * Whether Helm succeeded but never deleted a planned resource. Nothing prevents a new revision from appearing between
 * our last check and Helm's read.
 */
const takenAnother = ({exitCode, left, plan}: UninstallOutcome): boolean => exitCode === 0 && !plan.keepHistory && (left ?? []).some(({deletedAt}) => deletedAt === null);

const badEnd: HelmJudge<UninstallPlan>['badEnd'] = outcome => {
	const {left, strangers, plan, exitCode, output} = outcome;
	const cause = exitCode === 0 ? null : timeoutCause(plan.policy, output.lines.join('\n'));
	const going = plan.objects.filter(({change}) => change === 'delete').length;
	return [
		whyBad(outcome),
		...cause === null ? [] : [cause],
		...recordsNow(outcome),
		...left === null || going === 0 ? [] : [left.length === 0 ? `${going === 1 ? 'The resource was' : `All ${going} resources were`} deleted.` : `${left.length} of ${counted(going, 'resource')} still ${left.length === 1 ? 'exists' : 'exist'}.`],
		...leftLines((left ?? []).filter(({deletedAt}) => deletedAt !== null || outcome.exitCode === 0)),
		...takenAnother(outcome) ? ['Helm uninstalls the latest revision. Another client may have created one after this plan was made; if so, its record was deleted too.'] : [],
		...strangers.map(({what}) => what),
	].join('\n');
};

const wayOn = ({after, left}: UninstallOutcome, name: string): string => {
	const judge = `\`helm-triage triage ${name}\``;
	if (after === null) {
		return `Run ${judge} for next steps once the release records are readable.`;
	}

	const last = lastRevision(after);
	if (last === null) {
		return left?.length === 0
			? 'The release was removed; only the step named in the error did not complete.'
			: `Helm will not retry. Run ${judge} to see what blocks deletion of the remaining resources.`;
	}

	return last.status === 'uninstalling'
		? `Fix the cause and run \`helm-triage uninstall ${name}\` to continue. If no resources are missing, \`helm-triage uninstall ${name} --bring-back\` cancels the uninstall.`
		: `Run ${judge} for next steps.`;
};

const afterBadEnd: HelmJudge<UninstallPlan>['afterBadEnd'] = outcome => {
	const {plan: {release, cluster}} = outcome;
	return [wayOn(outcome, `${release.namespace ?? cluster.namespace}/${release.name}`), ...backupWords(outcome)].join(' ');
};

/** An uninstall succeeded if its records and resources were removed and no other client wrote to the release. */
export const uninstallJudge: HelmJudge<UninstallPlan> = {
	atFirstWrite,
	afterwards: (plan, before, after) => ({revision: null, strangers: [...added(plan, after), ...rewritten(before, after)]}),
	hasSucceeded: outcome => recordsAreRight(outcome) && unexpected(outcome).length === 0,
	alive: ({before, after}) => after === null ? [] : rewritten(before, after),
	goodEnd,
	badEnd,
	afterBadEnd,
	wasDone: ({release}) => `${release.name} was uninstalled`,
};

/** Skips terminating resources for which the user acknowledged that a finalizer may block deletion. */
export const isAwaited = (plan: UninstallPlan, {address, deletedAt}: LeftObject): boolean => deletedAt === null || !expected(plan).has(address);
