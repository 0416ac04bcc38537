import type {RuleId} from '../../explain/types.ts';
import type {Rule} from '../types.ts';
import {detectors} from './registry.ts';

/** Creates the `evaluate` function of a rule whose findings come from detectors. */
export const evaluateCauses =
	(rule: RuleId): Rule['evaluate'] =>
	facts => {
		const cause = detectors.flatMap(detect => detect(facts)).find(found => found.rule === rule);
		return cause === undefined
			? null
			: {
					row: rule,
					severity:
						cause.impact.level === 'outage'
							? 'critical'
							: cause.impact.level === 'info'
								? 'info'
								: 'warning',
					confidence: cause.confidence,
					title: `${cause.summary}.`,
					meaning: cause.impact.summary,
					evidence: cause.evidence,
					options: cause.fixes,
					recommended: cause.fixes[0]?.id ?? null,
					avoid: cause.avoid ?? [],
				};
	};
