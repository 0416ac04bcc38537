/**
 * A prompt with one or more steps. Each answer must equal the step's `expected` value, or be non-empty if that is null.
 */
export type Question = {
	/** Identifies the prompt in the answer event. */
	readonly id: string;
	readonly title: string;
	readonly lines: readonly string[];
	readonly steps: readonly QuestionStep[];
};

type QuestionStep = {readonly prompt: string; readonly expected: string | null};

/** The user confirms the protected context, then each paused GitOps owner, and finally the target of the action. */
export const buildConfirmationSteps = (context: string | null, owners: readonly string[], targetStep: QuestionStep): readonly QuestionStep[] => [
	...context === null ? [] : [{prompt: 'context:', expected: context}],
	...owners.map(expected => ({prompt: 'paused GitOps owner:', expected})),
	targetStep,
];
