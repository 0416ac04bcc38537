/** The terminal's size in cells. */
export type TerminalSize = {readonly columns: number; readonly rows: number};

/** Below this size, the UI displays only a request to enlarge the terminal. */
const minTerminalSize: TerminalSize = {columns: 40, rows: 10};

export const isTerminalLargeEnough = ({columns, rows}: TerminalSize): boolean => columns >= minTerminalSize.columns && rows >= minTerminalSize.rows;
