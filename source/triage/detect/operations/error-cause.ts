import {describeFinding, type ErrorCause} from '../../../explain/causes.ts';
import type {ExplainFinding} from '../../../explain/types.ts';
import {getLastRevision} from '../../../release/history/revisions.ts';
import {formatValuePath} from '../../../values/paths.ts';
import {findMistypedValues} from '../../../values/template-error.ts';
import type {Facts} from '../../types.ts';

const maxListedValues = 3;

/** Describes an error as explain does, and adds what the values of the release show about it. */
export function describeError({redactor, history}: Facts, error: ExplainFinding): ErrorCause | null {
	const cause = describeFinding(error, text => redactor.text(text));
	const release = getLastRevision(history)?.record.decoded?.release;
	if (cause?.code !== 'template-error' || cause.subject !== undefined || !release) {
		return cause;
	}

	const paths = findMistypedValues(error.text, release.config);
	const keys = paths
		.slice(0, maxListedValues)
		.map(path => formatValuePath(path))
		.join(' or ');
	return keys === ''
		? cause
		: {
				...cause,
				title: `${cause.title}, probably because the chart expects another type for ${keys}`,
				fix: `Compare ${keys} in your values with helm show values of the new chart`,
			};
}

/** Returns the description of an error that replaces the one of its detector, if any. */
export function describeKnownError(facts: Facts, error: ExplainFinding): ErrorCause | null {
	const cause = describeError(facts, error);
	return cause?.hasDetector === true ? null : cause;
}
