/** How the command line words a blocker. The UI names keys instead. */
import {compact} from '../../shared/compact.ts';
import type {PlanBlocker, Remedy} from './types.ts';

const remedySentences: Readonly<Record<Remedy, string>> = {
	'client-dead': 'If you know that the client has stopped, pass --client-dead REASON.',
	'download-chart': 'To get the complete chart from your repositories, add --download-chart.',
	'force-conflicts': 'Plan again with --force-conflicts to see which fields Helm would take over.',
	'no-hooks': 'Use --no-hooks to skip hooks.',
	suspend: 'Add --suspend to suspend it first.',
	'wait-legacy': 'Omit --wait, or pass --wait=legacy.',
	'wait-ordered': 'Pass --wait=ordered to keep the order.',
};

/** The message, followed by the flag that gets past the blocker. */
export const formatBlockerMessage = ({message, remedy, recreate}: PlanBlocker): string =>
	compact([
		message,
		remedy !== undefined && remedySentences[remedy],
		recreate !== undefined && `To delete it and create it again, add --recreate=${recreate}.`,
	]).join(' ');

export const formatBlockers = (blockers: readonly PlanBlocker[]): string =>
	blockers
		.map(blocker => compact([blocker.code, blocker.object ?? false, formatBlockerMessage(blocker)]).join(': '))
		.join(' ');
