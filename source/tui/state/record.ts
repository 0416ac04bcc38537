import type {History, Revision} from '../../release/history/types.ts';
import type {Tone} from './model.ts';

export const recordParts = ['values', 'manifest', 'hooks', 'order', 'notes', 'files', 'json', 'metadata'] as const;

export type RecordPart = (typeof recordParts)[number];

/** `isAlternate` selects the computed values, or the uninstall order. */
export type RecordRequest = {
	readonly history: History;
	readonly revision: Revision;
	readonly part: RecordPart;
	readonly isAlternate: boolean;
	readonly isRevealed: boolean;
};

/** The text of one part. `tones` has the style of each line, unless the text is YAML. */
export type RecordText = {readonly text: string; readonly tones: readonly Tone[] | null; readonly isRevealed: boolean};
