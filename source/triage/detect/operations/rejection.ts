import {extractRejectionReason} from '../../../explain/error-text.ts';
import type {RuleId} from '../../../explain/types.ts';
import {getReleaseResources} from '../../revisions.ts';
import type {Facts, ResourceReference} from '../../types.ts';
import type {Cause, Detector, ChangeSearch} from '../../causes/types.ts';
import {describeKnownError} from './error-cause.ts';
import {findOperationFailure, type OperationFailure} from './failure.ts';

/** Errors often omit the namespace, which the failed revision's manifest supplies. */
export function findRejectedResource({release}: Facts, {parsed, revision}: OperationFailure): ResourceReference {
	if (parsed.object === null) {
		return {kind: 'Release', namespace: release.namespace, name: release.name};
	}

	const {kind, namespace, name} = parsed.object;
	const failed = revision?.record.decoded?.release;
	const stored = (failed ? getReleaseResources(failed) : []).find(item => item.kind === kind && item.name === name);
	return {kind, namespace: namespace ?? stored?.namespace ?? null, name};
}

/** Creates a detector for a request that the API server rejected, and adds the server's reason and the resource. */
export const detectRejection =
	(rule: RuleId, describe: (facts: Facts, failure: OperationFailure, search: ChangeSearch) => Cause): Detector =>
	(facts, search) => {
		const failure = findOperationFailure(facts, rule);
		if (failure === null) {
			return [];
		}

		const {parsed, revision} = failure;
		const cause = describe(facts, failure, search);
		const code = parsed.isBroad ? rule : (describeKnownError(facts, parsed)?.code ?? cause.code);
		const reason = extractRejectionReason(revision?.description ?? parsed.text);
		return [{...cause, isRejection: true, code, reason, resource: findRejectedResource(facts, failure)}];
	};
