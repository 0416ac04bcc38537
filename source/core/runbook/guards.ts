import {toolDisplayNames, pauseInstructions} from '../ownership/owner-words.ts';
import {createEvidence, insertEvidence} from './evidence.ts';
import type {Facts, Finding, Option} from './types.ts';

const runsHelm = ({id}: Option): boolean => ['rollback', 'upgrade', 'uninstall'].includes(id);

/**
 * Removes every option that runs Helm if a record was moved or copied from another namespace. Helm would report success
 * in the wrong namespace (verified on Helm 3 and 4).
 */
export const guardMisplacedRecords = (finding: Finding, {history}: Facts): Finding => {
	if (!history.anomalies.some(({code}) => code === 'elsewhere')) {
		return finding;
	}

	const options = finding.options.filter(option => !runsHelm(option));
	return {...finding, options, recommended: options.some(({id}) => id === finding.recommended) ? finding.recommended : null};
};

/**
 * Makes pausing an external owner, such as Flux, a prerequisite of every action and withdraws the recommendation. The
 * owner would revert manual changes or create a new revision.
 */
export const guardExternalOwners = (finding: Finding, {owners}: Facts): Finding => {
	const [owner] = owners;
	if (owner === undefined || finding.severity === 'info') {
		return finding;
	}

	const pause = `${toolDisplayNames[owner.tool]} paused first: ${pauseInstructions[owner.tool]}`;
	return {
		...finding,
		evidence: insertEvidence(finding.evidence, owners.map(({tool, mark, where}) => createEvidence(`managed by ${toolDisplayNames[tool]}: ${mark}`, where))),
		options: finding.options.map(option => option.id === 'wait' ? option : {...option, needs: option.needs === null ? pause : `${pause}; then ${option.needs}`}),
		recommended: null,
		avoid: [`Do not act until ${toolDisplayNames[owner.tool]} is paused: it will revert your changes or create a new revision.`, ...finding.avoid],
	};
};
