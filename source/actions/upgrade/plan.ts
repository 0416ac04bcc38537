import {getPolicyValues} from '../../config/policy.ts';
import {limitItems, shortenAddress} from '../../diff/condense.ts';
import {createObjectDiffRedactor} from '../../diff/format.ts';
import type {ObjectDiff} from '../../diff/types.ts';
import {buildHelmUpgradeCommand} from '../../helm/command.ts';
import type {Release} from '../../helm/types.ts';
import type {ManifestChanges} from '../../manifest/objects.ts';
import type {Redactor} from '../../redact/types.ts';
import {recommendRevision} from '../../release/history/rollback-target.ts';
import {readChartCrds} from '../../release/record/chart-files.ts';
import {formatFieldPath} from '../../shared/field-path.ts';
import {compact} from '../../shared/compact.ts';
import {formatCount} from '../../shared/format.ts';
import {isJsonEqual} from '../../shared/json.ts';
import {withoutLockFiles} from '../../values/chart.ts';
import {readStoredValues, replaceValue} from '../../values/paths.ts';
import {buildApplyNotes} from '../apply/notes.ts';
import {predictApply} from '../apply/plan.ts';
import {planRecreationSteps} from '../apply/recreate.ts';
import {buildBasePlan, createBackupStep, createCheckStep, createHistoryBackupStep, hashJson} from '../plan/build.ts';
import {formatHookLabel, listHooksForEvents} from '../plan/hooks.ts';
import type {PlannedObject, PlannedValue, PlanStep} from '../plan/types.ts';
import {findStoredRelease, getOperation, type ApplyFacts} from '../preflight/apply-facts.ts';
import {findUpgradeBlockers, getDiffLabel} from './preflight.ts';
import type {Preparation, UpgradePlan, UpgradePreview, UpgradeRequest} from './types.ts';
import {listValueChanges} from './values.ts';

type UpgradeContext = {
	readonly request: UpgradeRequest;
	readonly preview: UpgradePreview;
	readonly preparations: readonly Preparation[];
	readonly redactor: Redactor;
};

/** Leaves out what differs between renders, so that a plan with an acknowledged unstable render can run. */
const hashRenderedOutput = (repeated: readonly ObjectDiff[]): string =>
	hashJson(
		repeated.map(({state, source, after, changes}) => {
			if (state === 'added' || after === null) {
				return source;
			}

			let {value} = after;
			for (const {locations} of changes.toReversed()) {
				value =
					locations.after === null
						? value
						: replaceValue(
								value,
								locations.after,
								typeof locations.after.at(-1) === 'number' ? null : undefined,
							);
			}

			return value;
		}),
	);

const listHookChanges = ({preview, redactor}: UpgradeContext): readonly PlannedValue[] =>
	preview.changes
		.filter(({hook}) => hook)
		.flatMap(difference => {
			const redact = createObjectDiffRedactor(redactor, difference);
			const label = shortenAddress(getDiffLabel(difference));
			return difference.changes.map(change => ({
				...redact(change),
				path: change.path.length === 0 ? label : `${label} ${formatFieldPath(change.path)}`,
			}));
		});

const selectRecovery = ({policy, history}: ApplyFacts): UpgradePlan['recovery'] => {
	if (policy.onFailure.value === 'uninstall') {
		return {kind: 'uninstall'};
	}

	const to = history.helmView.deployed ?? recommendRevision(history).revision;
	return policy.onFailure.value === 'rollback' && to !== null ? {kind: 'rollback', to} : null;
};

export const describeRecovery = (recovery: NonNullable<UpgradePlan['recovery']>): string =>
	recovery.kind === 'rollback' ? `rollback to revision ${recovery.to}` : 'uninstall';

const listRecoveryWarnings = (facts: ApplyFacts, objects: readonly PlannedObject[]): readonly string[] => {
	const recovery = selectRecovery(facts);
	if (recovery === null) {
		return facts.policy.onFailure.value === 'keep'
			? []
			: ['No revision has succeeded, so a failure cannot be rolled back.'];
	}

	const existing = objects.filter(({live}) => live !== null).length;
	return compact([
		facts.policy.wait.value === 'hookOnly' &&
			`With hookOnly, pods that never become ready do not trigger the ${recovery.kind}.`,
		recovery.kind === 'rollback' &&
			objects.some(({change}) => change === 'recreate') &&
			'The automatic rollback recreates nothing, so it is blocked if this plan changes an immutable field.',
		recovery.kind === 'uninstall' &&
			existing > 0 &&
			`An uninstall after a failure also deletes ${formatCount(existing, 'existing resource')}.`,
	]);
};

const listWarnings = (
	facts: ApplyFacts,
	{release, changes, inputs, ignored, crds: applied}: UpgradePreview,
	objects: readonly PlannedObject[],
): readonly string[] => {
	const {history} = facts;
	const stored = findStoredRelease(history, history.helmView.last);
	const warn = (text: string, items: readonly string[]): readonly string[] =>
		items.length === 0 ? [] : [`${text}: ${limitItems(items, 4).join(', ')}.`];
	if (release === null || stored === null || getOperation(facts) === 'install') {
		return [];
	}

	const orphans = changes.filter(
		({state, hook, address}) => state === 'removed' && !hook && objects.every(object => object.address !== address),
	);
	const installHooks = history.revisions.some(({completed}) => completed === true)
		? []
		: listHooksForEvents(release, ['pre-install', 'post-install']).filter(
				({hook}) => !hook.events.some(event => event.endsWith('-upgrade')),
			);
	return compact([
		ignored.length === 0 &&
			changes.every(({state}) => state === 'equal') &&
			!isJsonEqual(readStoredValues(stored), inputs.values) &&
			'The changed values have no effect on the manifest. Check the keys; enabling a subchart needs --chart.',
		...warn(
			`Helm does not delete what only revision ${history.helmView.last} created`,
			orphans.map(orphan => shortenAddress(getDiffLabel(orphan))),
		),
		...warn(
			'The install never completed, and an upgrade does not run its hooks',
			installHooks.map(run => formatHookLabel(run)),
		),
		applied.objects.length === 0 &&
			readChartCrds(stored) !== readChartCrds(release) &&
			"The chart's crds/ directory changed, but Helm does not upgrade CRDs. Add --apply-crds to apply them first.",
	]);
};

const buildRunStep = (facts: ApplyFacts, {flags}: UpgradePreview, effect: string): PlanStep => {
	const {helm, release, cluster, helmFlags, to} = facts;
	const {operation} = facts.rendered!;
	const recovery = selectRecovery(facts);
	const policy = getPolicyValues(facts.policy);
	return {
		id: 'run',
		title: `${operation} as revision ${to}`,
		command: buildHelmUpgradeCommand({
			operation,
			helm,
			...cluster,
			release: release.name,
			flags: [...helmFlags, ...flags],
			// The rollback deletes the new resources too, but only after their logs have been read.
			policy: {...policy, cleanupOnFail: policy.cleanupOnFail && recovery === null},
		}),
		patch: null,
		effect:
			`Helm creates revision ${to}, ${effect}` +
			(recovery === null ? '' : `; on failure: ${describeRecovery(recovery)}`),
		precondition: 'the cluster, release records, chart and rendered output are unchanged since planning',
		reverse: operation === 'install' ? 'uninstall the release' : 'roll back',
	};
};

const formatChart = (release: Release | null): string =>
	release === null ? 'none' : `${release.chart.name} ${release.chart.version}`;

const describeFoundChart = (
	{request, preview: {chartSource}}: UpgradeContext,
	from: number | null,
): readonly string[] =>
	chartSource === undefined || chartSource === request.chart
		? []
		: [
				`The release record lacks subcharts, so this plan uses ${chartSource}, which renders the manifest of revision ${from}.`,
			];

export const assembleUpgradePlan = (
	context: UpgradeContext,
	facts: ApplyFacts,
	changes: ManifestChanges,
	objects: readonly PlannedObject[],
): UpgradePlan => {
	const {request, preview, preparations, redactor} = context;
	const listed = [...preparations.flatMap(part => part.objects), ...objects];
	const {release, inputs, repeated} = preview;
	const {history, to, policy} = facts;
	const from = history.helmView.last;
	const stored = findStoredRelease(history, from);
	const {pods, shared, effect} = predictApply(facts, changes, objects);
	const recovery = selectRecovery(facts);
	const checksums = {
		chart: hashJson(withoutLockFiles(inputs.chart)),
		values: hashJson(inputs.values),
		'rendered output': hashRenderedOutput(repeated),
		'action on failure': hashJson(recovery),
	};
	const steps =
		release === null
			? []
			: [
					from === null ? createBackupStep('save the plan') : createHistoryBackupStep(history),
					...preparations.flatMap(part => part.steps),
					...planRecreationSteps(facts, objects),
					buildRunStep(facts, preview, effect),
					...pods.steps,
					createCheckStep(
						`check that revision ${to} is the latest, deployed, and as previewed`,
						'Helm has exited',
					),
				];
	const prepared = preparations.flatMap(({blockers}) => blockers);
	// A resource that cannot be adopted has a blocker that says why.
	const blockers = findUpgradeBlockers(facts, preview, changes, objects).filter(
		({code, object}) => code !== 'ownership-conflict' || prepared.every(other => other.object !== object),
	);
	const randomlyNamed = new Set(repeated.filter(({state}) => state === 'added').map(({address}) => address));
	const changesNothing =
		formatChart(stored) === formatChart(release) && preview.changes.every(({state}) => state === 'equal');
	const resolvedRequest = {...request, resolved: {values: inputs.values, revision: from}};
	const plan = buildBasePlan(facts.rendered!.operation, facts, {
		...shared,
		steps,
		checksums,
		blockers: [...prepared, ...blockers, ...pods.blockers],
		objects: listed.filter(({address}) => !randomlyNamed.has(address)),
		warnings: [
			...preview.warnings,
			...preparations.flatMap(({warnings}) => warnings),
			...listWarnings(facts, preview, objects),
			...listRecoveryWarnings(facts, objects),
			...pods.warnings,
		],
		notes:
			release === null
				? ['The chart was not rendered, so there is no preview.']
				: [
						...describeFoundChart(context, from),
						...preparations.flatMap(({notes}) => notes),
						...buildApplyNotes(facts, objects, shared.images),
					],
		standardNotes: compact([
			release !== null &&
				`CHART is a private copy of ${preview.chartSource ?? `the chart stored in revision ${from}`}. ` +
					'VALUES is a private file with ' +
					(from === null ? 'your values.' : `the values of revision ${from} and your changes.`),
		]),
	});
	return {
		...plan,
		objects: listed,
		to,
		policy,
		inputs,
		recovery,
		resolvedRequest,
		...(request.edit === true && release !== null && {request: resolvedRequest}),
		expectedManifest:
			preview.crds.kinds.length === 0 && repeated.every(({state}) => state === 'equal')
				? (release?.manifest ?? null)
				: null,
		values: listValueChanges(readStoredValues(stored), inputs.values, redactor).map(value =>
			value.change !== 'removed' && (changesNothing || preview.ignored.includes(value.path))
				? {...value, hasEffect: false}
				: value,
		),
		hookChanges: stored === null ? [] : listHookChanges(context),
		chart: {from: formatChart(stored), to: formatChart(release ?? stored)},
	};
};
