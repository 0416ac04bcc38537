import {extractRejectionReason} from '../../explain/error-text.ts';
import {
	buildFailureFinding,
	findOperationFailure,
	formatFailedOperation,
	formatResourceForTitle,
} from '../detect/operations/failure.ts';
import type {Facts, Finding, Rule} from '../types.ts';

const evaluateObjectInvalid = (facts: Facts): Finding | null => {
	const failure = findOperationFailure(facts, 'object-invalid');
	if (failure === null) {
		return null;
	}

	const operation = formatFailedOperation(failure);
	const object = formatResourceForTitle(failure.parsed.object, 'a resource');
	const reason =
		extractRejectionReason(failure.parsed.text) ??
		/apply failed for object .*?Kind=\w+: (?!.* is invalid)(.+)/v.exec(failure.parsed.text)?.[1] ??
		null;
	const details = [failure.parsed.path, reason].filter(part => part !== null);
	return buildFailureFinding(facts, failure, {
		title: `${operation} failed: ${[`${object} is invalid`, ...details].join(': ')}.`,
		meaning:
			'The chart renders invalid output with these values. A retry fails the same way until you change them.',
		needs: 'a fix for the template or value named in the error',
		effect: 'Applies the corrected resources and any that the failed attempt did not reach.',
		notChecked: 'the live resource',
		avoid: [
			'Do not force the upgrade: the resource would still be invalid.',
			'Do not edit the live resource instead: the next upgrade fails the same way.',
		],
	});
};

export const objectInvalidRule: Rule = {
	id: 'object-invalid',
	title: 'Template error or invalid resource',
	severity: 'warning',
	page: {
		meaning:
			'A template fails to render, often because a value is missing or misspelled. ' +
			'Or the API server rejects a resource because of an unknown field, an invalid value, a duplicate ' +
			'key or invalid post-renderer output.',
		impact: 'The operation failed. Helm stops at a rejected create, and nothing is deleted.',
		evidence: 'The revision description names the resource and field, usually with the reason.',
		safe: 'Fix the chart or values, check the output of helm template, then upgrade.',
		dangerous: 'Forcing the upgrade. Editing the live resource instead.',
		sources: ['pkg/kube/client.go of Helm 3 and 4', 'verified on Helm 3.22.0 and 4.3.1'],
	},
	evaluate: evaluateObjectInvalid,
};
