import {createEvidence} from '../detect/evidence.ts';
import {describeUnfinishedHelmRun} from '../lock/local-helm.ts';
import type {Facts, Finding, Rule} from '../types.ts';

const evaluateUnattendedAction = ({localRun: ownRun}: Facts): Finding | null => {
	if (!ownRun.known || !ownRun.value?.outcome) {
		return null;
	}

	const {
		action,
		outcome: {result, message, logFile},
	} = ownRun.value;
	return {
		row: 'unattended-action',
		severity: result === 'succeeded' ? 'info' : 'warning',
		confidence: 'certain',
		title: `The last ${action} ${result === 'interrupted' ? 'reported no result' : result} after helm-triage had exited.`,
		meaning: message,
		evidence: [
			createEvidence(describeUnfinishedHelmRun(ownRun.value), 'local journal'),
			...(logFile === null ? [] : [createEvidence(`Helm's output is in ${logFile}`, 'local journal')]),
		],
		options: [],
		recommended: null,
		avoid: [`Do not repeat the ${action} before checking the release history.`],
	};
};

/** Reports the outcome of a Helm process that outlived the helm-triage that started it. */
export const unattendedActionRule: Rule = {
	id: 'unattended-action',
	title: 'An action ended unattended',
	severity: 'warning',
	page: {
		meaning:
			'helm-triage was killed or lost its terminal during a rollback or uninstall. Helm kept running and has since exited.',
		impact: 'Nobody saw the result. If Helm failed before it wrote a revision, the release history shows no trace of the attempt.',
		evidence:
			'The journal and the saved Helm output on this machine. Shown for 24 hours, or until the next action or deploy.',
		safe: 'Read the Helm output, fix the cause of any error, and plan the action again.',
		dangerous: 'Assuming that the action completed because it was confirmed.',
		sources: ['docs/reference/safety.md'],
	},
	evaluate: evaluateUnattendedAction,
};
