import {fixCodes, type FixCode} from '../../core/command/fix-codes.ts';
import {defineChoiceFlag, defineValueFlag, defineBooleanFlag, type Flag, type FlagValues} from '../../core/command/flags.ts';
import type {RepairOptions} from '../../core/plan/repair/types.ts';
import {fail, ok, type Result} from '../../core/problem/problem.ts';
import {executeRepair} from '../../use-cases/execute-repair.ts';
import {planRepair} from '../../use-cases/rehearse-repair.ts';
import type {Action} from '../action.ts';

type RepairRequest = {readonly kind: 'repair'; readonly choice: RepairOptions};

const repairLabels: Readonly<Record<FixCode, string>> = {
	labels: 'sync labels', deployed: 'keep one deployed', apis: 'map API versions', keep: 'keep resources', aside: 'remove record', 'hook-jobs': 'delete hook Jobs', finalizer: 'finalizer', prune: 'prune',
};

const repairFlags: readonly Flag[] = [
	{...defineChoiceFlag('fix', fixCodes, 'what to repair'), value: 'CODE'},
	defineValueFlag('record REVISION', 'text', 'revision or name of the release record to remove, keep deployed or correct'),
	defineChoiceFlag('believe', ['body', 'label'], 'which part of the record to trust, for --fix labels'),
	defineValueFlag('object ADDRESS', 'list', 'resource such as Deployment.apps/NAMESPACE/NAME, for --fix keep, hook-jobs or finalizer; repeatable'),
	defineValueFlag('finalizer NAME', 'text', 'finalizer to remove, for --fix finalizer'),
	defineBooleanFlag('in-place', 'edit the existing record instead of creating a revision, for --fix apis'),
	defineValueFlag('keep N', 'text', 'number of revisions to keep, for --fix prune'),
];

const flagsByFix: Readonly<Record<FixCode, readonly string[]>> = {
	labels: ['record', 'believe'],
	deployed: ['record'],
	apis: ['in-place', 'record'],
	keep: ['object'],
	aside: ['record'],
	'hook-jobs': ['object'],
	finalizer: ['object', 'finalizer'],
	prune: ['keep'],
};

const fixSpecificFlags = ['record', 'believe', 'object', 'finalizer', 'in-place', 'keep'] as const;

const parseKeepLimit = (text: string | null): Result<number | null> => {
	if (text === null) {
		return ok(null);
	}

	const limit = Number(text);
	return /^\d{1,6}$/v.test(text) && limit > 0 ? ok(limit) : fail('usage', `"${text}" is not a valid number of revisions to keep.`, 'Pass a positive integer, such as --keep 10.');
};

/** Returns null without `--fix`, and a `usage` error if a flag is missing or does not apply to the selected repair. */
const parseRepairChoice = (flags: FlagValues): Result<RepairOptions | null> => {
	const fix = fixCodes.find(code => code === flags.text('fix')) ?? null;
	const unexpectedFlag = fixSpecificFlags.find(name => flags.given(name) && (fix === null || !flagsByFix[fix].includes(name)));
	if (unexpectedFlag !== undefined) {
		return fail('usage', fix === null ? `--${unexpectedFlag} requires --fix.` : `--${unexpectedFlag} does not apply to --fix ${fix}.`, 'See `helm-triage repair --help` for the flags of each repair.');
	}

	if (fix === null) {
		return ok(null);
	}

	if (fix === 'apis' && flags.given('record') && !flags.isSet('in-place')) {
		return fail('usage', '--record requires --in-place, because a new revision is always based on the deployed one.', 'Add --in-place or remove --record.');
	}

	const limit = parseKeepLimit(flags.text('keep'));
	if (!limit.ok) {
		return limit;
	}

	return fix === 'prune' && limit.value === null
		? fail('usage', '--fix prune requires the number of revisions to keep.', 'Pass --keep N. Helm\'s default is 10.')
		: ok({
			fix,
			record: flags.text('record'),
			believe: (['body', 'label'] as const).find(side => side === flags.text('believe')) ?? null,
			inPlace: flags.isSet('in-place'),
			limit: limit.value,
			objects: flags.list('object'),
			finalizer: flags.text('finalizer'),
		});
};

export const repair: Action<RepairRequest> = {
	name: 'repair',
	summary: 'List or fix problems in the records of a release',
	usage: ['repair NAME', 'repair NAMESPACE/NAME --fix labels'],
	examples: ['repair shop/web', 'repair shop/web --fix prune --keep 10'],
	notes: [
		'Without --fix, lists the available repairs with evidence and changes nothing. With --fix, shows the plan, backs up all release records, and writes only if nothing has changed since planning. `helm-triage undo` restores the records.',
		'`--fix labels` makes a record\'s labels and body match. `--fix deployed` keeps one revision deployed and marks the others superseded. `--fix apis` replaces removed API versions in the manifest and hooks, in a new revision or, with --in-place, in the existing record. `--fix keep --object ADDRESS` protects a resource from uninstall. `--fix aside` backs up and deletes an unreadable, duplicate or misplaced record. `--fix prune --keep N` deletes old revisions, except the latest, deployed revisions, the rollback target and the last three successful ones.',
		'`--fix hook-jobs` saves the logs of finished hook Jobs and deletes the Jobs. `--fix finalizer --object ADDRESS --finalizer NAME` removes a finalizer from a terminating resource if there is evidence that its controller is gone.',
		'Repairs are blocked while the Helm client that locked the release may still be running. Pass --client-dead REASON to confirm that it has stopped.',
	],
	flags: repairFlags,
	key: {key: 'X', label: 'list repairs for the release records', hint: 'repair', opens: {kind: 'screen', screen: 'repairs'}},
	parse({flags}): Result<RepairRequest | null> {
		const parsed = parseRepairChoice(flags);
		return parsed.ok ? ok(parsed.value === null ? null : {kind: 'repair', choice: parsed.value}) : parsed;
	},
	plan: planRepair,
	execute: executeRepair,
	describe: ({choice: {fix}}, {name}) => ({
		label: `repair: ${repairLabels[fix]}`,
		running: `Repairing the records of ${name}`,
		notStarted: `The records of ${name} were not changed`,
		failed: `The records of ${name} were not repaired as planned`,
		done: `Repaired the records of ${name}`,
	}),
	describePlan({from, steps}) {
		const isLive = steps.some(({patch}) => patch?.subject === 'object');
		return {
			title: `Repair ${isLive ? 'live resources' : 'release records'}${from === null ? '' : `, revision ${from}`}`,
			confirm: isLive ? 'update the resources' : 'update the records',
		};
	},
};
