import type {LineStyle, StyledLine} from '../../shared/styled-line.ts';
import type {GroupMember} from '../group/types.ts';
import type {ListedBlocker} from './summary.ts';

export type PlanRow = {
	readonly section:
		| 'releases'
		| 'risk'
		| 'blockers'
		| 'overview'
		| 'changes'
		| 'run'
		| 'notes'
		// Only the full view has these, in place of `changes` and `run`.
		| 'values'
		| 'resources'
		| 'hooks'
		| 'steps'
		| 'prunes';
	/** Short columns before the text, such as a step's number. */
	readonly cells?: readonly string[];
	readonly text: string;
	readonly style?: LineStyle;
	/** The row belongs to the one above it, like a changed field to its resource. */
	readonly isNested?: boolean;
	readonly command?: string | undefined;
	readonly details?: readonly string[];
	/** Set for a line of a diff. */
	readonly line?: StyledLine;
	readonly address?: string | undefined;
	readonly blocker?: ListedBlocker;
	readonly member?: GroupMember;
};

export const sectionHeadings: Readonly<Partial<Record<PlanRow['section'], string>>> = {
	values: 'Values',
	resources: 'Resources',
	hooks: 'Hook changes',
	steps: 'Steps',
	prunes: 'Release records to delete',
	notes: 'Notes',
};

export const toNestedRows = (section: PlanRow['section'], lines: readonly StyledLine[] = []): readonly PlanRow[] =>
	lines.map(line => ({section, text: line.text, isNested: true, line}));

export const toTextRows = (section: PlanRow['section'], texts: readonly string[]): readonly PlanRow[] =>
	texts.map(text => ({section, text}));
