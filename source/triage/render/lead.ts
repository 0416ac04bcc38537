/** The top of the first screen: a headline, and rows with what did not fit into it. */
import type {Confidence} from '../../explain/types.ts';
import {compact} from '../../shared/compact.ts';
import type {Finding, Triage} from '../types.ts';
import type {Row} from './rows.ts';
import {confidenceLabels} from './view.ts';

type Lead = {readonly headline: string; readonly doubt: string | null; readonly rows: readonly Row[]};

const formatDoubt = (confidence: Confidence): string | null =>
	confidence === 'certain' ? null : confidenceLabels[confidence];

export function getLead({state}: Triage, {title, split, confidence, severity}: Finding): Lead {
	if (split === undefined) {
		// A remark is no answer to whether the release works.
		const isRemark = severity === 'info' && state.name === 'working';
		return {headline: isRemark ? `No failure found. ${title}` : title, doubt: formatDoubt(confidence), rows: []};
	}

	const {headline, logged, operation} = split;
	const operationDoubt = confidence === split.confidence ? null : formatDoubt(confidence);
	return {
		headline,
		doubt: formatDoubt(split.confidence),
		rows: compact<Row>([
			logged !== null && {section: 'Logged', priority: -1, text: logged},
			operation !== null && {
				section: 'Helm',
				priority: 0,
				text: operation,
				...(operationDoubt !== null && {aside: `(${operationDoubt})`}),
			},
		]),
	};
}
