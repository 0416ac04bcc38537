import type {PlannedPatch, PlanStep} from '../types.ts';

type Words = Pick<PlanStep, 'title' | 'effect'> & Partial<Pick<PlanStep, 'precondition' | 'reverse'>>;

/** The default precondition and undo texts describe a write to a release record. */
export const writeStep = (patch: PlannedPatch, {title, effect, ...words}: Words): PlanStep => ({
	id: 'write',
	title,
	command: null,
	patch,
	effect,
	precondition: words.precondition ?? 'the record still has the planned UID and resourceVersion; otherwise the API server rejects the write',
	reverse: words.reverse ?? 'helm-triage undo restores the record from the backup unless the release has changed since',
});
