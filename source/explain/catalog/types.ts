import type {Vocabulary} from '../../shared/vocabulary.ts';
import type {RuleId, Severity} from '../types.ts';

type RulePage = {
	readonly meaning: string;
	readonly impact: string;
	readonly evidence: string;
	readonly safe: string;
	readonly dangerous: string;
	readonly sources: readonly string[];
};

/** Names a problem in a table column, in at most 16 characters: `crash loop`. */
type Label = string;

/** A class of problems with a page in the runbook. `severity` is the usual severity of its findings. */
export type Rule = {
	readonly id: RuleId;
	readonly label: Label;
	readonly title: string;
	readonly severity: Severity;
	readonly page: RulePage;
};

/** Advice that names a command or a flag takes its words from the front end. */
type Advice = string | ((vocabulary: Vocabulary) => string);

type RuleEntry = Pick<Rule, 'label' | 'title' | 'severity'> &
	Omit<RulePage, 'evidence' | 'safe'> &
	Readonly<Record<'evidence' | 'safe', Advice>>;

export type RulePages = Partial<Record<RuleId, RuleEntry>>;

/** A specific reason for a problem. The texts have no final period, except for `meaning`. */
export type CauseEntry = {
	readonly label: Label;
	readonly title: string;
	readonly meaning?: string;
	/** An instruction. */
	readonly fix: string;
	/** A read-only command that confirms the cause. */
	readonly check?: readonly string[];
	/** Recognizes the cause in an error message that belongs to one of `rules`. The first match wins. */
	readonly pattern?: RegExp;
	readonly rules?: readonly RuleId[];
	/** The same message has several possible reasons, so a log alone never makes this cause certain. */
	readonly isGeneral?: boolean;
	/** Triage describes this error from the release and the cluster, so only explain uses this entry for it. */
	readonly hasDetector?: boolean;
};

/** Entries by code. Codes appear in JSON output, so never rename one. */
export type CauseEntries = Readonly<Record<string, CauseEntry>>;
