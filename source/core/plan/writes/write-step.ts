import type {PlannedPatch, PlanStep} from '../types.ts';

type StepDescription = Pick<PlanStep, 'title' | 'effect'> & Partial<Pick<PlanStep, 'precondition' | 'reverse'>>;

/** The default precondition and undo texts describe a write to a release record. */
export const createWriteStep = (patch: PlannedPatch, {title, effect, ...description}: StepDescription): PlanStep => ({
	id: 'write',
	title,
	command: null,
	patch,
	effect,
	precondition: description.precondition ?? 'the record still has the planned UID and resourceVersion; otherwise the API server rejects the write',
	reverse: description.reverse ?? 'helm-triage undo restores the record from the backup unless the release has changed since',
});
