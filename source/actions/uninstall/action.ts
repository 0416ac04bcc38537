import {yes, type Flag} from '../../core/command/flags.ts';
import {fail, ok, type Result} from '../../core/problem/problem.ts';
import type {PolicyFlags} from '../../core/policy/policy.ts';
import {isBringBack, type BringBackPlan, type UninstallPlan} from '../../core/plan/uninstall/types.ts';
import {executeBringBack, executeUninstall} from '../../use-cases/execute-uninstall.ts';
import {rehearseBringBack, rehearseUninstall} from '../../use-cases/rehearse-uninstall.ts';
import type {Action} from '../action.ts';
import {policyFlagsFor, readPolicyFor} from '../policy-flags.ts';

type UninstallRequest = {
	readonly kind: 'uninstall';
	readonly keepHistory: boolean;
	/** Reverts an unfinished uninstall instead. */
	readonly bringBack: boolean;
	readonly flags: PolicyFlags;
	/** The releases that are uninstalled in the same group. */
	readonly alongside?: readonly string[];
};

const helmFlags: readonly Flag[] = [
	yes('keep-history', 'keep the records, the newest of them uninstalled: a rollback brings the release back, and its name stays in use'),
	...policyFlagsFor('uninstall'),
];

export const uninstall: Action<UninstallRequest, UninstallPlan | BringBackPlan> = {
	name: 'uninstall',
	summary: 'Uninstall a release, or revert an unfinished uninstall',
	usage: ['uninstall NAME', 'uninstall NAMESPACE/NAME --keep-history', 'uninstall NAME --bring-back'],
	examples: ['uninstall shop/web --keep-history --dry-run'],
	notes: [
		'Helm deletes the objects of the newest revision that it can read, and all records. Objects whose stored manifest says helm.sh/resource-policy: keep stay, and so do definitions of crds/, claims of StatefulSet templates and most objects of hooks. Claims, namespaces and definitions in the manifest go with what is in them: each is a stop until it is acknowledged.',
		'Helm before 4.3 deletes by name, also what belongs to another release by now; the plan stops for that. An object whose finalizer nobody handles stays, being deleted, and the records are gone all the same; the plan names it before, the check names it after.',
		'It does not wait by itself: when a wait runs out, Helm fails and forgets the release. The check at the end looks for what was deleted, for a minute at most, and exits 9 where something is left that nobody has accepted.',
		'An uninstall that did not end leaves the release `uninstalling`; the same command goes on with it. `--bring-back` marks it deployed again, as long as every object is still there: it writes the record alone. Where something is missing, a rollback makes it anew.',
		'Without --keep-history the records go. They are saved before, and `undo` puts them back, without the objects; a rollback to the newest of them makes the objects anew, data of claims excepted.',
		'Several releases at once, those first that need others: `group uninstall`.',
	],
	flags: [yes('bring-back', 'take back an uninstall that did not end, where every object is still there'), ...helmFlags],
	key: {key: 'D', label: 'uninstall: rehearse it and show the plan', hint: 'uninstall', opens: {kind: 'plan', request: {kind: 'uninstall', keepHistory: false, bringBack: false, flags: {}}}},
	group: {
		verb: {base: 'uninstall', progressive: 'uninstalling', past: 'uninstalled'},
		removesRelease: true,
		flags: helmFlags,
		forMember: (request, {alongside}) => ({...request, alongside}),
		execute: executeUninstall,
	},
	parse({flags}): Result<UninstallRequest> {
		const policy = readPolicyFor('uninstall', flags);
		if (!policy.ok) {
			return policy;
		}

		const bringBack = flags.yes('bring-back');
		const keepHistory = flags.yes('keep-history');
		return bringBack && (keepHistory || Object.keys(policy.value).length > 0)
			? fail('usage', '--bring-back runs no Helm: flags that say how Helm is run do not go with it.', 'Give --bring-back alone, or leave it out to uninstall.')
			: ok({kind: 'uninstall', keepHistory, bringBack, flags: policy.value});
	},
	plan: (session, input, signal) => (input.bringBack ? rehearseBringBack : rehearseUninstall)(session, input, signal),
	execute: (session, {plan}, signal) => isBringBack(plan) ? executeBringBack(session, {plan}, signal) : executeUninstall(session, {plan}, signal),
	describe: ({bringBack, keepHistory}, {name}) => bringBack
		? {
			label: 'bring back',
			running: `Bringing ${name} back`,
			notStarted: `${name} was not brought back: nothing was written`,
			failed: `${name} was not brought back as planned`,
			done: `Brought ${name} back`,
		}
		: {
			label: `uninstall${keepHistory ? ', history kept' : ''}`,
			running: `Uninstalling ${name}`,
			notStarted: `The uninstall of ${name} was not started`,
			failed: `The uninstall of ${name} did not end as planned`,
			done: `Uninstalled ${name}${keepHistory ? ', its history is kept' : ''}`,
		},
	describePlan(plan) {
		const revision = plan.from === null ? 'revision' : `revision ${plan.from}`;
		return isBringBack(plan)
			? {title: `Take back the uninstall of ${revision}`, confirm: 'write the records'}
			: {
				title: `Uninstall, from ${revision}`,
				confirm: 'uninstall it',
				helm: {
					step: 'Helm uninstalls',
					progress: `Helm is uninstalling ${plan.release.name}`,
					interruptedState: 'uninstalling, with a part of its objects gone',
					interruptedDetail: 'the newest revision then stays uninstalling, with what was not deleted yet still there',
				},
			};
	},
	toggles: ({keepHistory, ...request}) => request.bringBack
		? []
		: [{
			verb: 'keep-history',
			request: {...request, keepHistory: !keepHistory},
			hint: keepHistory ? 'drop history' : 'keep history',
			label: keepHistory ? 'rehearse again with the records taken away' : 'rehearse again with the records kept (--keep-history)',
			message: keepHistory ? 'Rehearsed again: the records go.' : 'Rehearsed again with --keep-history: the records stay.',
		}],
};
