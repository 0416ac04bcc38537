import {findErrorCause} from '../../explain/causes.ts';
import {extractRejectionReason} from '../../explain/error-text.ts';
import type {RuleId} from '../../explain/types.ts';
import {getLastRevision} from '../../release/history/revisions.ts';
import {getReleaseResources} from '../revisions.ts';
import {classifyClusterRejection} from '../detect/cluster/conditions.ts';
import {findOperationFailure, parseRevisionError, type OperationFailure} from '../detect/operations/failure.ts';
import {getImpact} from '../link/rank.ts';
import type {Facts, Finding, ResourceReference} from '../types.ts';
import {offerValueRestore} from '../recommend/upgrade-options.ts';
import {blameRejection} from '../blame/blame.ts';
import {shortenError} from '../detect/pods/crash-output.ts';
import {offerRecreation} from '../recommend/recreate.ts';

const rejectionRuleIds: ReadonlySet<RuleId> = new Set([
	'object-invalid',
	'immutable-field',
	'apply-conflict',
	'cluster-blocks',
	'forbidden',
]);

/** Errors often omit the namespace, which the failed revision's manifest supplies. */
function findRejectedResource({release}: Facts, {parsed, revision}: OperationFailure): ResourceReference {
	const [type = '', ...rest] = parsed.object?.split('/') ?? [];
	const name = rest.at(-1);
	if (name === undefined) {
		return {kind: 'Release', namespace: release.namespace, name: release.name};
	}

	const kind = type.split('.')[0]!;
	const failed = revision?.record.decoded?.release;
	const stored = (failed ? getReleaseResources(failed) : []).find(item => item.kind === kind && item.name === name);
	return {kind, namespace: rest.at(-2) ?? stored?.namespace ?? null, name};
}

/** The API server names only `spec` for some kinds, and uses indexes where our paths use names. */
function matchRejectedField(kind: string, path: string | null): RegExp | null {
	if (kind === 'StatefulSet' && path === 'spec') {
		return /^spec\.(?:selector|serviceName|volumeClaimTemplates|podManagementPolicy)/v;
	}

	// Requests are validated against limits, so either may be wrong.
	const parts = path?.replace(/(?<=\.resources)\..*/v, '').split(/\[[^\]]*\]/v);
	return parts === undefined
		? null
		: new RegExp(`^${parts.map(part => part.replaceAll(/\W/gv, '.')).join('.*')}`, 'v');
}

/** Names the change to a rejected field, and offers to set its value back or to recreate the resource. */
function explainRejectedField(
	facts: Facts,
	{row, options, title}: Finding,
	failure: OperationFailure,
): Partial<Finding> {
	const resource = findRejectedResource(facts, failure);
	const path = matchRejectedField(resource.kind, failure.parsed.path);
	if (path === null || failure.revision === null || (row !== 'immutable-field' && row !== 'object-invalid')) {
		return {};
	}

	const {
		changes,
		values,
		baselines: [baseline],
	} = blameRejection(facts, {resource, path});
	// A Job is meant to change with the application, so setting its values back would abandon the upgrade.
	const restore =
		baseline === undefined || resource.kind === 'Job' ? null : offerValueRestore(facts, values, baseline.release);
	const recreation = offerRecreation(facts, failure.revision);
	const upgrade = recreation?.id === 'upgrade' ? recreation : restore;
	const others = options.map(option => (option.id === 'upgrade' ? (upgrade ?? option) : option));
	const field = /^spec\.\w+/v.exec(changes[0]?.path ?? '')?.[0] ?? 'spec';
	return {
		changes,
		title: title.replace(': spec of ', `: ${field} of `),
		options: others,
		...(recreation?.id === 'fix' &&
			(restore === null
				? {options: [recreation, ...others], recommended: 'fix'}
				: {options: [...others, recreation]})),
	};
}

/** An error that no rule recognizes is still the best description of the failure. */
function quoteUnknownError({history, redactor}: Facts, finding: Finding): Finding {
	const last = getLastRevision(history);
	const error = /^\w+ "[^"]*" failed: (.+)/sv.exec(redactor.text(last?.description ?? ''))?.[1];
	return last === null ||
		error === undefined ||
		(parseRevisionError(last)?.confidence ?? 'cannot-tell') !== 'cannot-tell'
		? finding
		: {...finding, title: `${finding.title} Helm reported: ${shortenError(error)}.`};
}

/** Adds a structured cause to a finding about a rejected request, unless a detector has already explained it. */
export function attachRejectionCause(facts: Facts, finding: Finding): Finding {
	const {row, cause, symptomOf} = finding;
	if (cause === undefined && (row === 'failed-but-serving' || row === 'no-deployed-release')) {
		return quoteUnknownError(facts, finding);
	}

	const failure = rejectionRuleIds.has(row) ? findOperationFailure(facts, row) : null;
	if (failure === null || cause !== undefined || symptomOf !== undefined) {
		return finding;
	}

	const {parsed, revision} = failure;
	const specific =
		findErrorCause(parsed) ?? (row === 'cluster-blocks' ? classifyClusterRejection(parsed.text) : null);
	const explained = {...finding, ...explainRejectedField(facts, finding, failure)};
	return {
		...explained,
		cause: {
			code: specific?.code ?? row,
			reason: extractRejectionReason(revision?.description ?? parsed.text),
			summary: explained.title.replace(/\.$/v, ''),
			resource: findRejectedResource(facts, failure),
		},
		impact: getImpact(finding),
	};
}
