/** Says what lies behind a symptom: the setting that explains it, or else the change that is blamed for it. */
import {capitalize} from '../../shared/format.ts';
import {parseTimestamp} from '../../shared/time.ts';
import {findLead} from '../blame/candidate.ts';
import {listSettings} from '../evidence/settings/settings.ts';
import {isSameResource} from '../facts/workloads.ts';
import type {Diagnosis} from '../link/types.ts';
import type {Change, Facts, Setting} from '../types.ts';

/** `text` continues the summary of a cause, and starts with its own punctuation. */
export type Explanation = {readonly text: string; readonly setting?: Setting['topic']};

const maxLineLength = 60;

/** The timeline has the values, but the name of a file says little without the line that changed. */
function describeField({parts, description, resource, before}: Change): string {
	if (parts === undefined) {
		return description;
	}

	const isFile = resource.kind === 'ConfigMap' && before?.includes('\n') === true;
	return isFile && parts.transition.length <= maxLineLength
		? `${parts.subject} (${parts.transition})`
		: parts.subject;
}

/** Example: `revision 7 removed Service/cache`. */
function describeChange(change: Change): string {
	const {release, revision, manager, author, parts} = change;
	const editor = manager === null ? 'something other than Helm' : author;
	const actor = revision === null ? editor : `revision ${revision}${release ? ` of ${release.name}` : ''}`;
	return parts?.verb === undefined
		? `${actor} changed ${describeField(change)}`
		: `${actor} ${parts.verb} ${parts.subject}`;
}

function explainByChange(facts: Facts, {root, changes}: Diagnosis): Explanation | null {
	const [first] = changes;
	if (first === undefined || (first.path === '' && isSameResource(first.resource, root.resource))) {
		return null;
	}

	const isAlone = changes.every(({description}) => description === first.description);
	const rest = isAlone ? '' : ', among other changes';
	// The fields of one manual edit were changed for one purpose, unlike those of a revision.
	const isSingledOut = isAlone || first.revision === null;
	// This summary ends by saying what changed, and when.
	if (root.code === 'dependency-changed') {
		const isKnown = isSingledOut || first.confidence !== 'cannot-tell';
		return {text: isKnown ? `, in ${describeField(first)}${rest}` : ''};
	}

	const clause = describeChange(first) + rest;
	if (first.confidence !== 'cannot-tell') {
		return {text: `. ${first.manager === null ? capitalize(clause) : clause}`};
	}

	const isClose = findLead(facts, root, parseTimestamp(first.time)) !== null;
	return isSingledOut && isClose ? {text: `. Just before that, ${clause}`} : null;
}

/** Returns null if the summary of the cause says it all, or nothing more is known. */
export function explainSymptom(facts: Facts, diagnosis: Diagnosis): Explanation | null {
	const {
		root,
		severity,
		changes: [change],
	} = diagnosis;
	// The summary says how the other release's server fails, and already names a manual scaling or deletion.
	if (root.upstream !== undefined && (change?.revision !== null || root.code !== 'dependency-down')) {
		return explainByChange(facts, diagnosis);
	}

	// The error of the API server names the rejected field, but not a manual edit beside it.
	if (root.isRejection && change?.revision === null) {
		return explainByChange(facts, diagnosis);
	}

	if (root.isReleaseState || root.setting !== undefined || severity === 'info') {
		return null;
	}

	const setting = listSettings(facts).find(
		({isDecisive, resource}) => isDecisive && isSameResource(resource, root.resource),
	);
	const isSymptom =
		root.error?.isApplication === true || root.code === 'dependency-changed' || root.controlled !== undefined;
	const isFieldBlamed = change !== undefined && change.confidence !== 'cannot-tell' && change.path !== '';
	if (setting !== undefined && !(isSymptom && isFieldBlamed)) {
		return {text: `. ${setting.summary}`, setting: setting.topic};
	}

	return isSymptom || change?.parts?.verb === 'removed' ? explainByChange(facts, diagnosis) : null;
}
