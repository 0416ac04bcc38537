import type {ExplainFinding, RuleId, Severity} from '../../explain/types.ts';
import type {Cause} from '../causes/types.ts';
import type {Advice, Change, Impact} from '../types.ts';

/** A root cause with everything that it explains. It becomes one finding. */
export type Problem = {
	readonly root: Cause;
	/** The failures that follow from the root, and the same failure in other workloads. */
	readonly effects: readonly Cause[];
	readonly duplicateCount: number;
	/** The release states that the root explains. The finding has the rule of the first. */
	readonly states: readonly Cause[];
	readonly rule: RuleId;
	readonly severity: Severity;
	/** The worst impact of the root and its effects. */
	readonly impact: Impact;
	readonly logErrors: readonly ExplainFinding[];
	/** The code of a cause that explains this problem and is reported by another one. */
	readonly symptomOf?: string;
};

/** A problem after the blame and recommend stages. */
export type Diagnosis = Problem & {readonly changes: readonly Change[]; readonly advice: Advice};
