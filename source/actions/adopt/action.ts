import {valued, yes} from '../../core/command/flags.ts';
import {fail, ok, type Result} from '../../core/problem/problem.ts';
import {isAddress} from '../../core/plan/adopt/parse-object.ts';
import type {AdoptChoice, AdoptPlan} from '../../core/plan/adopt/types.ts';
import {counted} from '../../core/text/plural.ts';
import {readSources, type AdoptSources, type SourceInput} from '../../use-cases/adopt/read-sources.ts';
import {executeAdopt} from '../../use-cases/execute-adopt.ts';
import {inside} from '../../use-cases/progress.ts';
import {rehearseAdopt} from '../../use-cases/rehearse-adopt.ts';
import type {Action} from '../action.ts';

type AdoptRequest = AdoptChoice & Pick<SourceInput, 'objects' | 'manifest' | 'log'> & {readonly kind: 'adopt'};

/** The plan keeps its parsed input, because standard input cannot be read again for the execution. */
type PlanWithSources = AdoptPlan & {readonly sources: AdoptSources};

export const adopt: Action<AdoptRequest, PlanWithSources> = {
	name: 'adopt',
	summary: 'Add or remove Helm ownership metadata on resources',
	usage: ['adopt NAME OBJECT…', 'adopt NAMESPACE/NAME --manifest FILE', 'adopt NAME --log FILE', 'adopt NAME OBJECT… --let-go'],
	examples: ['adopt shop/web deployment/web --dry-run'],
	notes: [
		'OBJECT is `Deployment.apps/NAME` or `Deployment.apps/NAMESPACE/NAME`, as every screen shows it, or `deployment/name` as kubectl has it. --manifest takes what `helm template` prints: every object in it that is there already. --log takes what Helm or a pipeline printed: the objects that were refused for "invalid ownership metadata".',
		'An object that nobody owns gets Helm\'s label and its two annotations, and nothing else of it changes. One that another release owns is refused, with the steps by which it is moved; one that a controller owns is refused. Who wrote it before by hand no longer holds its fields in managedFields, so that the next upgrade of Helm 4 meets no conflict there.',
		'From then on it goes when its release goes: an uninstall deletes it, and so does a rollback to a revision without it. A PersistentVolumeClaim, a Namespace or a CustomResourceDefinition is adopted with --keep alone, which puts helm.sh/resource-policy: keep on it. --keep on an object that is the release\'s already does only that.',
		'--let-go takes the marks off. While a revision lists the object the plan stops, and says what the next upgrade does to it.',
		'Every object is saved before it is written, and each write is held to what was shown; `helm-triage undo` puts the old values back.',
	],
	flags: [
		valued('manifest FILE', 'text', 'objects of a manifest, as helm template prints it; - is standard input'),
		valued('log FILE', 'text', 'objects that a log says Helm refused; - is standard input'),
		yes('keep', 'also put helm.sh/resource-policy: keep on the objects; of a manifest on claims, namespaces and definitions alone'),
		yes('let-go', 'take the marks off instead'),
	],
	maxPositionals: Infinity,
	key: {
		key: 'A',
		label: 'make a live object this release\'s: show the plan',
		hint: 'adopt',
		opens: {
			kind: 'prompt',
			title: release => `Which live object is to be ${release}'s?`,
			help: 'As Deployment.apps/NAME or deployment/name; several with a space between. The plan says whose each is now, and refuses what somebody else has.',
			prompt: 'object:',
		},
	},
	parse({positionals: objects, flags}): Result<AdoptRequest> {
		const [manifest, log] = [flags.text('manifest'), flags.text('log')];
		const invalid = objects.find(object => !isAddress(object));
		if (invalid !== undefined) {
			return fail('usage', `"${invalid}" names no object.`, 'Write Deployment.apps/NAME, Deployment.apps/NAMESPACE/NAME or deployment/name.');
		}

		if (objects.length === 0 && manifest === null && log === null) {
			return fail('usage', 'adopt needs to be told which objects.', 'Name them, or give --manifest FILE or --log FILE.');
		}

		return manifest === '-' && log === '-'
			? fail('usage', 'Standard input can be one file only.', 'Give the manifest or the log as a file.')
			: ok({kind: 'adopt', objects, manifest, log, direction: flags.yes('let-go') ? 'let-go' : 'adopt', keep: flags.yes('keep')});
	},
	async * plan(session, input, signal) {
		const sources = yield * inside(readSources(session, {...input, release: input.name, namespace: input.namespace ?? session.place.namespace}, signal));
		if (!sources.ok) {
			return sources;
		}

		const plan = yield * inside(rehearseAdopt(session, {...input, sources: sources.value}, signal));
		return plan.ok ? ok({...plan.value, sources: sources.value}) : plan;
	},
	execute: (session, input, signal) => executeAdopt(session, {...input, sources: input.plan.sources}, signal),
	describe({objects, direction}, {name}) {
		const subject = objects.length === 1 ? objects[0]! : counted(objects.length, 'object');
		return direction === 'adopt'
			? {label: 'adopt', running: `Making ${subject} ${name}'s`, notStarted: `Nothing was made ${name}'s`, failed: `Not all was made ${name}'s as planned`, done: `Made ${subject} ${name}'s`}
			: {label: 'let go', running: `Letting ${subject} go`, notStarted: 'Nothing was let go', failed: 'Not all was let go as planned', done: `Let ${subject} go`};
	},
	describePlan: ({action}) => action === 'adopt' ? {title: 'Adopt objects', confirm: 'adopt the objects'} : {title: 'Let objects go', confirm: 'let the objects go'},
	toggles: ({keep, ...request}) => request.direction === 'let-go'
		? []
		: [{
			verb: 'keep-history',
			request: {...request, keep: !keep},
			hint: keep ? 'without keep' : 'with keep',
			label: keep ? 'rehearse again without the policy to keep' : 'rehearse again with the policy to keep the objects at an uninstall (--keep)',
			message: keep ? 'Rehearsed again: an uninstall takes the objects along.' : 'Rehearsed again with --keep: an uninstall leaves the objects.',
		}],
};
