import {isResourceAddress} from '../../manifest/address.ts';
import {getTargetNamespace} from '../../release/history/identity.ts';
import {findSameNameReleases, suggestNamespaces} from '../../session/find-release.ts';
import type {Session} from '../../session/types.ts';
import {defineBooleanFlag, defineValueFlag} from '../../shared/flags.ts';
import {compact} from '../../shared/compact.ts';
import {formatCount} from '../../shared/format.ts';
import {createProgressStep, forwardProgress, type AsyncTask} from '../../shared/progress.ts';
import {fail, notRequested, ok, type Result} from '../../shared/result.ts';
import {createEmptyHistory} from '../../triage/pipeline.ts';
import type {Action} from '../action.ts';
import {createWriteExecutor} from '../execute/writes.ts';
import {collectFactsForPlan, openPlanningSession} from '../plan/facts.ts';
import type {PlanTarget} from '../plan/types.ts';
import {describeToggle} from '../toggles.ts';
import {planWrites} from '../writes/collect.ts';
import {buildAdoptPlan} from './plan.ts';
import {readAdoptionResources} from './read-objects.ts';
import {readAdoptSources, type AdoptSourceOptions, type AdoptSources} from './sources.ts';
import type {AdoptOptions, AdoptPlan} from './types.ts';

/** The resources to adopt or disown. The caller reads `sources` once and reuses them when replanning. */
type AdoptInput = PlanTarget & AdoptOptions & {readonly sources: AdoptSources};

/**
 * Plans adding or removing Helm ownership metadata, based on the release records and live resources. Makes no changes.
 */
export async function* planAdopt(session: Session, input: AdoptInput, signal: AbortSignal): AsyncTask<AdoptPlan> {
	const {namespace, name, sources} = input;
	const cachedSession = openPlanningSession(session);
	const read = yield* collectFactsForPlan(cachedSession, {namespace, name}, signal);
	// A missing release is not an error, because resources can be adopted before the first install.
	if (!read.ok && read.problem.code !== 'not-found') {
		return read;
	}

	const {history, owners, lock, gitops} = read.ok
		? read.value.facts
		: {...createEmptyHistory(session, input), owners: [], lock: null, gitops: undefined};
	const targetRelease = {namespace: getTargetNamespace(history.release) ?? session.location.namespace, name};
	yield createProgressStep('checking resource ownership');
	const objects = await readAdoptionResources(
		cachedSession,
		sources.wanted,
		{history, ownRelease: targetRelease},
		signal,
	);
	// If the resources are here, the namespace is no mistake and a release of the same name is unrelated.
	const mayBeMisplaced =
		history.revisions.length === 0 &&
		objects.objects.some(
			({found, name: resource}) =>
				found !== 'one' || ![null, targetRelease.namespace].includes(resource!.namespace),
		);
	const elsewhere = mayBeMisplaced ? yield* findSameNameReleases(session, history.release, signal) : notRequested;
	const otherNamespaces = elsewhere.known ? elsewhere.value.flatMap(other => other.namespace ?? []).toSorted() : [];
	const {clientDead, connectionFlags} = session;
	const remarks = compact([
		otherNamespaces.length > 0 && suggestNamespaces(name, otherNamespaces),
		objects.missing > 0 &&
			`${formatCount(objects.missing, 'resource')} in the manifest ` +
				`${objects.missing === 1 ? 'does' : 'do'} not exist yet. ` +
				`Helm will create ${objects.missing === 1 ? 'it' : 'them'}.`,
		...sources.remarks,
	]);
	const facts = {...input, ...objects, history, owners, gitops, lock, remarks, clientDead, connectionFlags};
	return planWrites(cachedSession, facts, context => buildAdoptPlan({...facts, ...context}), signal);
}

export const executeAdopt = createWriteExecutor(planAdopt);

type AdoptRequest = AdoptOptions & Pick<AdoptSourceOptions, 'objects' | 'manifest' | 'log'> & {readonly kind: 'adopt'};

/** Validates the input of the command or of the form in the UI. */
export const createAdoptRequest = (options: Omit<AdoptRequest, 'kind'>): Result<AdoptRequest> => {
	const {objects, manifest, log} = options;
	const invalid = objects.find(object => !isResourceAddress(object));
	if (invalid !== undefined) {
		return fail(
			'usage',
			`"${invalid}" is not a valid resource reference.`,
			'Use Deployment.apps/NAME, Deployment.apps/NAMESPACE/NAME or deployment/name.',
		);
	}

	if (objects.length === 0 && manifest === null && log === null) {
		return fail(
			'usage',
			'adopt requires at least one resource.',
			'List the resources, or pass --manifest FILE or --log FILE.',
		);
	}

	return manifest === '-' && log === '-'
		? fail('usage', '--manifest and --log cannot both read standard input.', 'Pass one of them as a file.')
		: ok({kind: 'adopt', ...options});
};

/** The plan keeps its parsed input, because standard input cannot be read again for the execution. */
type PlanWithSources = AdoptPlan & {readonly sources: AdoptSources};

export const adopt: Action<AdoptRequest, PlanWithSources> = {
	name: 'adopt',
	summary: 'Add or remove Helm ownership metadata on resources',
	usage: [
		'adopt NAME OBJECT…',
		'adopt NAMESPACE/NAME --manifest FILE',
		'adopt NAME --log FILE',
		'adopt NAME OBJECT… --let-go',
	],
	examples: ['adopt shop/web deployment/web --dry-run'],
	notes: [
		'OBJECT is `Deployment.apps/NAME`, `Deployment.apps/NAMESPACE/NAME`, or `deployment/name` as in ' +
			'kubectl. --manifest reads `helm template` output and selects the resources that already exist. ' +
			'--log reads Helm or CI output and selects the resources rejected for "invalid ownership metadata".',
		"An unowned resource gets Helm's ownership label and two annotations; its content does not change. " +
			'A resource owned by a controller is rejected. ' +
			'So is one owned by another release, with instructions for moving it. ' +
			'Field managers from manual edits lose their fields in managedFields, so the next Helm 4 upgrade does ' +
			'not conflict with them.',
		'An adopted resource is deleted by an uninstall, or by a rollback to a revision that does not include ' +
			'it. Adopting a PersistentVolumeClaim, Namespace or CustomResourceDefinition requires --keep, which ' +
			'sets helm.sh/resource-policy: keep. If the release already owns the resource, --keep only adds that ' +
			'annotation.',
		'--let-go removes the ownership metadata. If a revision still includes the resource, the plan is ' +
			'blocked and explains what the next upgrade would do to it.',
		'Each resource is backed up first and is written only if it has not changed since planning. ' +
			'`helm-triage undo` restores the previous values.',
	],
	flags: [
		defineValueFlag(
			'manifest FILE',
			'text',
			'select the resources in helm template output; - reads standard input',
		),
		defineValueFlag('log FILE', 'text', 'select the resources that Helm rejected in a log; - reads standard input'),
		defineBooleanFlag(
			'keep',
			'also set helm.sh/resource-policy: keep; with --manifest, only on PVCs, namespaces and CRDs',
		),
		defineBooleanFlag('let-go', 'remove the ownership metadata instead'),
	],
	maxPositionals: Infinity,
	key: {
		key: 'A',
		label: 'plan adopting a resource into this release',
		hint: 'adopt',
		opens: {kind: 'form', form: 'adopt'},
	},
	parse: ({positionals: objects, flags}) =>
		createAdoptRequest({
			objects,
			manifest: flags.text('manifest'),
			log: flags.text('log'),
			direction: flags.isSet('let-go') ? 'let-go' : 'adopt',
			keep: flags.isSet('keep'),
		}),
	async *plan(session, input, signal) {
		const sources = yield* forwardProgress(
			readAdoptSources(
				session,
				{...input, release: input.name, namespace: input.namespace ?? session.location.namespace},
				signal,
			),
		);
		if (!sources.ok) {
			return sources;
		}

		const plan = yield* forwardProgress(planAdopt(session, {...input, sources: sources.value}, signal));
		return plan.ok ? ok({...plan.value, sources: sources.value}) : plan;
	},
	execute: (session, input, signal) => executeAdopt(session, {...input, sources: input.plan.sources}, signal),
	describe({objects, manifest, log, direction}, {name}) {
		const file = manifest ?? log;
		const named = objects.length === 1 ? objects[0]! : formatCount(objects.length, 'resource');
		const subject = file ? `resources from ${file === '-' ? 'standard input' : file}` : named;
		return direction === 'adopt'
			? {label: 'adopt', running: `Adopting ${subject} into ${name}`, done: `Adopted ${subject} into ${name}`}
			: {
					label: 'remove ownership',
					running: `Removing Helm ownership from ${subject}`,
					done: `Removed Helm ownership from ${subject}`,
				};
	},
	describePlan: ({action}) =>
		action === 'adopt'
			? {title: 'Adopt resources', confirm: 'adopt the resources'}
			: {title: 'Remove Helm ownership', confirm: 'remove Helm ownership'},
	toggles: ({keep, ...request}) =>
		request.direction === 'let-go'
			? []
			: [
					{
						verb: 'keep-history',
						request: {...request, keep: !keep},
						...describeToggle('keep', keep, 'keep on uninstall', 'an uninstall keeps the resources'),
					},
				],
};
