import {explainLog} from '../../explain/explain-log.ts';
import {
	buildFailureFinding,
	findOperationFailure,
	formatFailedOperation,
	formatResourceForTitle,
	type OperationFailure,
} from '../detect/operations/failure.ts';
import {buildRollbackOption} from '../recommend/options.ts';
import type {Facts, Finding, Option, Rule} from '../types.ts';
import {canUpgradeFromRecord, offerUpgrade} from '../recommend/upgrade-options.ts';

const overwriteWarning =
	'This overwrites the manual edits and returns their fields to Helm. First ask why they were made.';

/** Forcing is no fix if a controller would take the field back. */
const canForce = ({helm}: Facts, {revision: failed}: OperationFailure): boolean =>
	failed !== null &&
	!(helm.known && helm.value.major < 4) &&
	explainLog(failed.description ?? '').every(
		({row, manager}) => row === 'apply-conflict' && /^(?:kubectl|k9s)/v.test(manager ?? ''),
	);

/** Rolling back to the failed revision completes the upgrade without the chart, unless hooks have yet to run. */
const offerForcedApply = (facts: Facts, {revision: failed}: OperationFailure): readonly Option[] => {
	const to = failed?.revision ?? null;
	const hooks = failed?.record.decoded?.release?.hooks ?? [];
	if (to === null || hooks.some(({events}) => events.includes(to === 1 ? 'post-install' : 'post-upgrade'))) {
		return [];
	}

	const {rollback} = facts.policies;
	const policies = {
		...facts.policies,
		rollback: {...rollback, forceConflicts: {...rollback.forceConflicts, value: true}},
	};
	return [
		{
			...buildRollbackOption({...facts, policies}, {to, risk: 'medium', warning: overwriteWarning}),
			id: 'fix',
			title: `Apply revision ${to} again with --force-conflicts`,
		},
	];
};

const evaluateApplyConflict = (facts: Facts): Finding | null => {
	const failure = findOperationFailure(facts, 'apply-conflict');
	if (failure === null) {
		return null;
	}

	const operation = formatFailedOperation(failure);
	const object = formatResourceForTitle(failure.parsed.object, 'a resource');
	const {manager, path} = failure.parsed;
	const upgrade = canForce(facts, failure)
		? offerUpgrade(facts, {
				title: 'Upgrade with --force-conflicts',
				effect: overwriteWarning,
				flags: ['--force-conflicts'],
			})
		: null;
	const forced = upgrade !== null && !canUpgradeFromRecord(facts) ? offerForcedApply(facts, failure) : [];
	return buildFailureFinding(facts, failure, {
		title: `${operation} failed: field manager conflict on ${object}.`,
		first: forced,
		...(upgrade !== null && {upgrade}),
		recommended: forced[0]?.id ?? 'upgrade',
		meaning: `Server-side apply does not overwrite ${path ?? 'a field'}, which ${manager ?? 'another field manager'} owns, unless forced.`,
		needs:
			`the conflict with ${manager ?? 'the field manager in the error'} resolved: ` +
			'find out why the field changed, then omit it from the chart if a controller owns it, copy the live ' +
			'value into your values, or return the field to Helm',
		effect: 'Applies the chart without conflicts. The other field manager keeps its fields.',
		notChecked: 'the fields that --force-conflicts would overwrite, and their live values',
		avoid: [
			'Do not use --force-conflicts routinely: it overwrites every conflicting field in the release and ' +
				'keeps fighting controllers.',
			'Do not force conflicts if the field manager is helm: another release applies the same resource.',
		],
	});
};

export const applyConflictRule: Rule = {
	id: 'apply-conflict',
	title: 'Field manager conflict',
	severity: 'warning',
	page: {
		meaning:
			'Helm 4 uses server-side apply. The API server rejects a change to a field that another field ' +
			'manager owns, such as an autoscaler, a manual edit, an operator or another release.',
		impact: 'The operation failed. Resources without conflicts may have been applied. Resources removed from the chart were not deleted.',
		evidence:
			"For each conflicting field, check the field manager, the path, the live value and the chart's value.",
		safe:
			'If a controller or autoscaler owns the field, omit it from the chart. ' +
			'For a manual edit, find out who made it and why. ' +
			'Then copy the value into your values, or review every conflict and run once with --force-conflicts.',
		dangerous: 'Leaving --force-conflicts on permanently. Forcing server-side apply for every release.',
		sources: ['k3s-io/helm-controller issue 343', 'elastic/cloud-on-k8s issue 8975', 'verified on Helm 4.3.1'],
	},
	evaluate: evaluateApplyConflict,
};
