import {isPersonManager} from '../../../drift/managed-fields/managers.ts';
import {extractRejectionReason} from '../../../explain/error-text.ts';
import {explainLog} from '../../../explain/explain-log.ts';
import type {Release} from '../../../helm/types.ts';
import type {Revision} from '../../../release/history/types.ts';
import {lookupField} from '../../../shared/field-path.ts';
import {isRollback} from '../../revisions.ts';
import {isSameResource, listLiveResources} from '../../facts/workloads.ts';
import {offerKeepEdit} from '../../edits/keep-edits.ts';
import {buildRollbackOption} from '../../options/options.ts';
import {describeRewrites} from '../../edits/revert-edits.ts';
import {describeLeftover} from './live-leftovers.ts';
import {offerRecreation} from './recreate.ts';
import {canUpgradeFromRecord, offerUpgrade, offerValueRestore} from '../../options/upgrade-options.ts';
import type {Facts, Option} from '../../types.ts';
import type {Cause, Blame, ChangeSearch} from '../../causes/types.ts';
import {createFailureCause, formatResourceForTitle, type FailureDetails, type OperationFailure} from './failure.ts';
import {describeKnownError} from './error-cause.ts';
import {detectRejection, findRejectedResource} from './rejection.ts';

/** The API server names only `spec` for some kinds, and uses indexes where our paths use names. */
function matchRejectedField(kind: string, path: string | null): RegExp | null {
	if (kind === 'StatefulSet' && path === 'spec') {
		return /^spec\.(?:selector|serviceName|volumeClaimTemplates|podManagementPolicy)/u;
	}

	// Requests are validated against limits, so either may be wrong.
	const parts = path?.replace(/(?<=\.resources)\..*/u, '').split(/\[[^\]]*\]/u);
	return parts === undefined
		? null
		: new RegExp(`^${parts.map(part => part.replaceAll(/\W/gu, '.')).join('.*')}`, 'u');
}

function blameRejectedField(facts: Facts, failure: OperationFailure, search: ChangeSearch): Blame | null {
	const resource = findRejectedResource(facts, failure);
	const path = matchRejectedField(resource.kind, failure.parsed.path);
	return path === null || failure.revision === null ? null : search.blameRejection({resource, path});
}

/** An upgrade that no longer supplies the value has probably lost it, as when a values file is forgotten. */
function isAccident(failed: Revision, {values, baselines: [baseline]}: Blame): boolean {
	const isSupplied = (release: Release | null | undefined): boolean =>
		values.some(path => lookupField(release?.config ?? null, path) !== null);
	return !isRollback(failed) && isSupplied(baseline?.release) && !isSupplied(failed.record.decoded?.release);
}

/** Offers to recreate the resource, which gets the change through, or to set the value of the rejected field back. */
function createFieldCause(
	facts: Facts,
	failure: OperationFailure,
	blame: Blame | null,
	details: FailureDetails,
): Cause {
	const isReplacement = describeKnownError(facts, failure.parsed)?.code === 'replace-rejected';
	if (blame === null || failure.revision === null || failure.parsed.isBroad || isReplacement) {
		return createFailureCause(facts, failure, details);
	}

	const [baseline] = blame.baselines;
	// A Job is meant to change with the application, so setting its values back would abandon the upgrade.
	const restore =
		baseline === undefined || findRejectedResource(facts, failure).kind === 'Job'
			? null
			: offerValueRestore(facts, blame.values, baseline.release);
	const recreation = offerRecreation(facts, failure.revision);
	const upgrade = recreation?.id === 'upgrade' ? recreation : restore;
	const cause = {
		...createFailureCause(facts, failure, {...details, ...(upgrade && {upgrade})}),
		changes: blame.changes,
	};
	if (recreation?.id === 'upgrade') {
		const isWorkload = /^(?:Deployment|StatefulSet|DaemonSet|Service)$/u.test(
			findRejectedResource(facts, failure).kind,
		);
		const summary = 'The resource has since been deleted, and is missing until an upgrade creates it.';
		return isWorkload
			? {...cause, severity: 'critical', impact: {level: 'outage', summary}}
			: {...cause, impact: {level: 'blocked', summary}};
	}

	if (recreation === null) {
		return cause;
	}

	// Prefer restoring the old value if recreating the resource causes an outage, or the value was lost by accident.
	if (restore !== null && (recreation.risk === 'high' || isAccident(failure.revision, blame))) {
		const effect = `${restore.effect} This gives up the change of the field; to keep it, recreate the resource.`;
		return {...cause, fixes: [{...restore, effect}, recreation, ...cause.fixes.filter(fix => fix !== restore)]};
	}

	return {...cause, fixes: [recreation, ...cause.fixes], recommended: 'fix'};
}

export const detectImmutableField = detectRejection('immutable-field', (facts, failure, search) => {
	const object = formatResourceForTitle(failure.parsed.object, 'a resource');
	const blame = blameRejectedField(facts, failure, search);
	const {path} = failure.parsed;
	const field = path === 'spec' ? (/^spec\.\w+/u.exec(blame?.changes[0]?.path ?? '')?.[0] ?? path) : path;
	return createFieldCause(facts, failure, blame, {
		problem: `${field ?? 'a field'} of ${object} is immutable`,
		meaning:
			'The field cannot be changed after creation, so a retry fails the same way. Other resources may have been updated.',
		needs: 'the field set back to its live value in the chart or values',
		effect: 'Leaves the immutable field unchanged and applies everything else.',
		notChecked: 'the live value of the field, and the impact of recreating the resource',
		avoid: [
			'Do not force replacement: most kinds reject that too, and where it works the resource is deleted first.',
			...(/^(?:StatefulSet|PersistentVolume)/u.test(failure.parsed.object?.kind ?? '')
				? ['Do not delete PVCs to work around this: their data would be lost.']
				: []),
			'Do not delete the resource until you know the impact: ' +
				'old ReplicaSet pods keep serving after a selector change, and a deleted binding revokes ' +
				'permissions.',
		],
	});
});

export const detectObjectInvalid = detectRejection('object-invalid', (facts, failure, search) => {
	const leftover = describeLeftover(facts, failure);
	if (leftover !== null) {
		return createFailureCause(facts, failure, leftover);
	}

	const object = formatResourceForTitle(failure.parsed.object, 'a resource');
	const reason = extractRejectionReason(failure.parsed.text);
	const details = [failure.parsed.path, reason].filter(part => part !== null);
	return createFieldCause(facts, failure, blameRejectedField(facts, failure, search), {
		problem: [`${object} is invalid`, ...details].join(': '),
		meaning: 'A retry without a change fails the same way.',
		needs: 'a fix for the field named in the error',
		effect: 'Applies the corrected resources and any that the failed attempt did not reach.',
		notChecked: 'the live resource',
		avoid: ['Do not force the upgrade: the resource would still be invalid.'],
	});
});

const overwriteWarning =
	'This overwrites the manual edits and returns their fields to Helm. First ask why they were made.';

/** Forcing is no fix if a controller would take the field back. */
const canForce = ({helm}: Facts, {revision: failed}: OperationFailure): boolean =>
	failed !== null &&
	!(helm.known && helm.value.major < 4) &&
	explainLog(failed.description ?? '').every(
		({row, manager}) => row === 'apply-conflict' && isPersonManager(manager),
	);

/** Rolling back to the failed revision completes the upgrade without the chart, unless hooks have yet to run. */
const offerForcedApply = (facts: Facts, {revision: failed}: OperationFailure): readonly Option[] => {
	const to = failed?.revision ?? null;
	const hooks = failed?.record.decoded?.release?.hooks ?? [];
	if (to === null || hooks.some(({events}) => events.includes(to === 1 ? 'post-install' : 'post-upgrade'))) {
		return [];
	}

	const option = buildRollbackOption(facts, {to, warning: overwriteWarning, forceConflicts: true});
	return [{...option, id: 'fix', title: `Apply revision ${to} again with --force-conflicts`}];
};

/** Skips the fields that Helm owns: they differ only because the failed upgrade did not apply them. */
function offerKeepingConflicts(facts: Facts, failure: OperationFailure): readonly Option[] {
	const rejected = findRejectedResource(facts, failure);
	const resource = listLiveResources(facts).find(object => isSameResource(object, rejected));
	const changes = resource?.changes.filter(({blame}) => (blame?.manager ?? 'helm') !== 'helm') ?? [];
	return resource === undefined || changes.length === 0 ? [] : [offerKeepEdit(facts, {...resource, changes})];
}

export const detectApplyConflict = detectRejection('apply-conflict', (facts, failure) => {
	const object = formatResourceForTitle(failure.parsed.object, 'a resource');
	const {manager, path} = failure.parsed;
	const upgrade = canForce(facts, failure)
		? offerUpgrade(facts, {title: 'Upgrade with --force-conflicts', effect: overwriteWarning, forceConflicts: true})
		: null;
	const canTakeOver = failure.revision !== null && manager !== null && manager !== 'helm';
	const takeover = offerUpgrade(facts, {
		title: `Take the field from ${manager}`,
		effect: `Overwrites its value. ${describeRewrites([manager])}`,
		forceConflicts: true,
	});
	const forced = upgrade !== null && !canUpgradeFromRecord(facts) ? offerForcedApply(facts, failure) : [];
	const cause = createFailureCause(facts, failure, {
		problem: `field manager conflict on ${object}`,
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
		],
	});
	if (upgrade !== null) {
		return {...cause, fixes: [...cause.fixes, ...offerKeepingConflicts(facts, failure)]};
	}

	return canTakeOver ? {...cause, fixes: [...cause.fixes, {...takeover, id: 'fix', risk: 'high'}]} : cause;
});
