import {getLastRevision} from '../../release/history/revisions.ts';
import type {History} from '../../release/history/types.ts';
import {createCachedSession} from '../../session/cache.ts';
import type {Session} from '../../session/types.ts';
import {createProgressStep, forwardProgress, type AsyncTask} from '../../shared/progress.ts';
import {fail, ok, type Result} from '../../shared/result.ts';
import {createEmptyHistory} from '../../triage/pipeline.ts';
import {collectApplyFacts, collectBaseFacts, runPreflight} from '../apply/collect.ts';
import {collectFactsForPlan, openPlanningSession} from '../plan/facts.ts';
import type {PlanTarget} from '../plan/types.ts';
import {finishPlanning, type ReleaseState} from '../preflight/collect.ts';
import {findWriteBlockers} from '../preflight/permissions.ts';
import {planAdoption} from './adoption.ts';
import {withPendingKinds} from './crds.ts';
import {assembleUpgradePlan} from './plan.ts';
import {previewUpgrade} from './preview.ts';
import type {UpgradePlan, UpgradeRequest} from './types.ts';

/** Helm's dry run does not notice a missing namespace. */
const readNewRelease = async (
	session: Session,
	target: PlanTarget,
	signal: AbortSignal,
): Promise<Result<ReleaseState>> => {
	const name = target.namespace ?? session.location.namespace;
	const [namespace] = await session.cluster!.read(
		[{apiVersion: 'v1', kind: 'Namespace', namespace: null, name}],
		signal,
	);
	return namespace?.ok === true && namespace.value.found === 'absent'
		? fail('not-found', `Namespace ${name} does not exist.`, 'Create it first with `kubectl create namespace`.')
		: ok({...createEmptyHistory(session, target), facts: {lock: null, owners: []}});
};

const selectOperation = (
	history: History,
	{install = false, flags = {}}: UpgradeRequest,
): Result<'upgrade' | 'install'> => {
	const isMissing = history.revisions.length === 0;
	if (isMissing && !install) {
		return fail(
			'not-found',
			`Cannot upgrade ${history.release.name}: it has no release records.`,
			'Install it with --install --chart CHART.',
		);
	}

	const isInstall = install && (isMissing || getLastRevision(history)?.status === 'uninstalled');
	const [operation, recovery] = isInstall ? (['install', 'uninstall'] as const) : (['upgrade', 'rollback'] as const);
	return [undefined, 'keep', recovery].includes(flags.onFailure)
		? ok(operation)
		: fail(
				'usage',
				`--on-failure=${flags.onFailure} does not apply to an ${operation}.`,
				`Use ${recovery} or keep.`,
			);
};

/** Renders the new revision with Helm and runs the rollback's preflight on it. Makes no changes. */
export async function* planUpgrade(
	session: Session,
	input: UpgradeRequest & PlanTarget,
	signal: AbortSignal,
): AsyncTask<UpgradePlan> {
	if (session.backend === 'folder' || session.helm?.render === undefined) {
		return fail(
			'read-only',
			'An upgrade cannot be previewed from files, because Helm renders against the cluster.',
			'Connect to the cluster and run it again.',
		);
	}

	const {namespace: requested, name, acknowledge, ...request} = input;
	// An install must not turn into an upgrade of a release with the same name in another namespace.
	const namespace = requested ?? (request.install === true ? session.location.namespace : null);
	const cachedSession = openPlanningSession(session);
	const found = yield* collectFactsForPlan(cachedSession, {namespace, name}, signal);
	const read =
		!found.ok && found.problem.code === 'not-found' && request.install === true
			? await readNewRelease(session, input, signal)
			: found;
	if (!read.ok) {
		return read;
	}

	const operation = selectOperation(read.value.history, request);
	if (!operation.ok) {
		return operation;
	}

	const rendered = {operation: operation.value, release: null};
	const base = await collectBaseFacts(
		cachedSession,
		read.value,
		{to: (read.value.history.helmView.last ?? 0) + 1, rendered, recommendation: null, acknowledge, request},
		signal,
	);
	if (!base.ok) {
		return base;
	}

	yield createProgressStep('rendering the chart');
	const preview = await previewUpgrade({session: cachedSession, facts: base.value, signal}, request);
	if (!preview.ok) {
		return preview;
	}

	// The user may have spent minutes in the editor since the cached reads.
	const current = request.edit === true ? createCachedSession(session) : cachedSession;
	const {crds, release} = preview.value;
	const prepared = {...current, cluster: withPendingKinds(current.cluster!, crds.kinds)};
	const facts = yield* collectApplyFacts(prepared, {...base.value, rendered: {...rendered, release}}, signal);
	const adoption = yield* forwardProgress(planAdoption(prepared, facts, request.adopt ?? [], signal));
	if (!adoption.ok) {
		return adoption;
	}

	const {live, cluster} = adoption.value;
	const denied = await findWriteBlockers(current, {...base.value, steps: crds.steps}, signal);
	const preparations = [{...crds, blockers: [...crds.blockers, ...denied]}, adoption.value];
	const context = {request, preview: preview.value, preparations, redactor: session.redactor};
	return finishPlanning(
		yield* runPreflight(
			{...prepared, cluster},
			{...facts, live, crds: crds.objects},
			(...parts) => assembleUpgradePlan(context, ...parts),
			signal,
		),
		signal,
	);
}
