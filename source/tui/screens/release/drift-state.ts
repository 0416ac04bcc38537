import type {DriftLine, DriftText} from '../../../drift/format.ts';
import type {History} from '../../../release/history/types.ts';
import {notLoaded, type LoadState} from '../../state/loading.ts';
import {emptyPane} from '../../state/text-pane.ts';
import type {TextPane} from '../../state/text-rows.ts';

/** `address` names the resource that the line belongs to, if any. */
export type DriftTabLine = DriftLine & {readonly address?: string};

export type DriftState = {
	readonly text: LoadState<DriftText>;
	/** Identifies the revision and method of the last request. Null before the first one. */
	readonly of: string | null;
	readonly server: boolean;
	/** The history that the last request used. A newer one means that the result may be outdated. */
	readonly history: History | null;
	readonly pane: TextPane;
	readonly lines: readonly DriftTabLine[];
	/** Whether ignored differences are shown by default. */
	readonly all: boolean;
	/** The addresses of resources that the user expanded or collapsed individually. */
	readonly toggled: readonly string[];
};

export const emptyDriftState: DriftState = {
	text: notLoaded,
	of: null,
	server: false,
	history: null,
	pane: {...emptyPane, wrap: true, cursor: 0},
	lines: [],
	all: false,
	toggled: [],
};
