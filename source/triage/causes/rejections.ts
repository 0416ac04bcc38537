import {findErrorCause} from '../../explain/causes.ts';
import {extractRejectionReason} from '../../explain/error-text.ts';
import type {RuleId} from '../../explain/types.ts';
import {getReleaseResources} from '../evidence/changes.ts';
import {classifyClusterRejection} from '../evidence/cluster.ts';
import {findOperationFailure, type OperationFailure} from '../evidence/failure.ts';
import {getImpact} from '../precedence.ts';
import type {Facts, Finding, ResourceReference} from '../types.ts';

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

/** Adds a structured cause to a finding about a rejected request, unless a detector has already explained it. */
export function attachRejectionCause(facts: Facts, finding: Finding): Finding {
	const {row, cause, symptomOf, title} = finding;
	const failure = rejectionRuleIds.has(row) ? findOperationFailure(facts, row) : null;
	if (failure === null || cause !== undefined || symptomOf !== undefined) {
		return finding;
	}

	const {parsed, revision} = failure;
	const specific =
		findErrorCause(parsed) ?? (row === 'cluster-blocks' ? classifyClusterRejection(parsed.text) : null);
	return {
		...finding,
		cause: {
			code: specific?.code ?? row,
			reason: extractRejectionReason(revision?.description ?? parsed.text),
			summary: title.replace(/\.$/v, ''),
			resource: findRejectedResource(facts, failure),
		},
		impact: getImpact(finding),
	};
}
