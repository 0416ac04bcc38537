import {choice, valued, yes, type Flag, type FlagValues} from '../../core/command/flags.ts';
import {fail, ok, type Result} from '../../core/problem/problem.ts';
import {fixCodes, type FixCode} from '../../core/command/fix-codes.ts';
import type {RepairChoice} from '../../core/plan/repair/types.ts';
import {executeRepair} from '../../use-cases/execute-repair.ts';
import {rehearseRepair} from '../../use-cases/rehearse-repair.ts';
import type {Action} from '../action.ts';

type RepairRequest = {readonly kind: 'repair'; readonly choice: RepairChoice};

const labels: Readonly<Record<FixCode, string>> = {
	labels: 'label and body', deployed: 'one deployed', apis: 'map versions', keep: 'keep objects', aside: 'set aside', 'hook-jobs': 'hook jobs', finalizer: 'finalizer', prune: 'prune',
};

/** What a repair needs to know beyond its code. */
const choiceFlags: readonly Flag[] = [
	{...choice('fix', fixCodes, 'what to repair'), value: 'CODE'},
	valued('record REVISION', 'text', 'a record by its revision or by its object\'s name: the one to set aside, to keep deployed, or to bring in line'),
	choice('believe', ['body', 'label'], 'which side of a record is right, for --fix labels'),
	valued('object ADDRESS', 'list', 'an object, as Deployment.apps/NAMESPACE/NAME, for --fix keep, hook-jobs or finalizer; may be given more than once'),
	valued('finalizer NAME', 'text', 'a finalizer of that object, for --fix finalizer'),
	yes('in-place', 'map versions in the record that stores them instead of in a new revision, for --fix apis'),
	valued('keep N', 'text', 'how many revisions stay, for --fix prune'),
];

/** Which flags mean something to which repair. */
const meant: Readonly<Record<FixCode, readonly string[]>> = {
	labels: ['record', 'believe'],
	deployed: ['record'],
	apis: ['in-place', 'record'],
	keep: ['object'],
	aside: ['record'],
	'hook-jobs': ['object'],
	finalizer: ['object', 'finalizer'],
	prune: ['keep'],
};

const given = ['record', 'believe', 'object', 'finalizer', 'in-place', 'keep'] as const;

const limitOf = (text: string | null): Result<number | null> => {
	if (text === null) {
		return ok(null);
	}

	const limit = Number(text);
	return /^\d{1,6}$/v.test(text) && limit > 0 ? ok(limit) : fail('usage', `"${text}" is no number of revisions to keep.`, 'Give a whole number from 1 on: --keep 10.');
};

/** Reads which repair is wanted; null without `--fix`. Problem `usage`: a flag that means nothing to this repair, or one that it lacks. */
const readChoice = (flags: FlagValues): Result<RepairChoice | null> => {
	const fix = fixCodes.find(code => code === flags.text('fix')) ?? null;
	const stray = given.find(name => flags.given(name) && (fix === null || !meant[fix].includes(name)));
	if (stray !== undefined) {
		return fail('usage', fix === null ? `--${stray} goes with --fix.` : `--${stray} means nothing to --fix ${fix}.`, 'helm-triage repair --help says which flags go together.');
	}

	if (fix === null) {
		return ok(null);
	}

	if (fix === 'apis' && flags.given('record') && !flags.yes('in-place')) {
		return fail('usage', '--record goes with --in-place: a new revision is always made from the deployed one.', 'Pass --in-place too, or leave --record out.');
	}

	const limit = limitOf(flags.text('keep'));
	if (!limit.ok) {
		return limit;
	}

	return fix === 'prune' && limit.value === null
		? fail('usage', '--fix prune needs the number of revisions that stay.', 'Pass --keep N; Helm itself keeps 10.')
		: ok({
			fix,
			record: flags.text('record'),
			believe: (['body', 'label'] as const).find(side => side === flags.text('believe')) ?? null,
			inPlace: flags.yes('in-place'),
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
		'Without --fix it lists what can be repaired, with what was seen, and changes nothing. With it the plan is shown first, every record of the release is saved before the first write, and each write is held to the state that was shown; `helm-triage undo` puts the records back.',
		'`--fix labels` brings labels and body of a record together. `--fix deployed` leaves one revision deployed and calls the others superseded. `--fix apis` maps what the API server serves no more to what it serves, hooks too, in a new revision or with --in-place where it stands. `--fix keep --object ADDRESS` has an uninstall leave an object. `--fix aside` takes away a record that Helm cannot read, a copy, or one that belongs elsewhere. `--fix prune --keep N` takes old revisions away: never the newest, a deployed one, what a rollback goes to, or one of the three newest that completed.',
		'`--fix hook-jobs` deletes ended Jobs that hooks left behind, after their logs were saved. `--fix finalizer --object ADDRESS --finalizer NAME` takes one finalizer off an object that is being deleted, when its controller is shown gone.',
		'A lock whose client may live stops every repair; --client-dead REASON is your word that it does not.',
	],
	flags: choiceFlags,
	key: {key: 'X', label: 'what can be repaired in the records', hint: 'repair', opens: {kind: 'screen', screen: 'repairs'}},
	parse({flags}): Result<RepairRequest | null> {
		const parsed = readChoice(flags);
		return parsed.ok ? ok(parsed.value === null ? null : {kind: 'repair', choice: parsed.value}) : parsed;
	},
	plan: rehearseRepair,
	execute: executeRepair,
	describe: ({choice: {fix}}, {name}) => ({
		label: `repair: ${labels[fix]}`,
		running: `Repairing the records of ${name}`,
		notStarted: `The records of ${name} were not touched`,
		failed: `The records of ${name} were not repaired as planned`,
		done: `Repaired the records of ${name}`,
	}),
	describePlan({from, steps}) {
		const isLive = steps.some(({patch}) => patch?.subject === 'object');
		return {
			title: `Repair ${isLive ? 'live objects' : 'the records'}${from === null ? '' : `, revision ${from}`}`,
			confirm: isLive ? 'write the objects' : 'write the records',
		};
	},
};
