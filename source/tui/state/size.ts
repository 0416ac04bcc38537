/** The terminal's size in cells. */
export type Size = {readonly columns: number; readonly rows: number};

/** Below this size, the UI displays only a request to enlarge the terminal. */
const smallest: Size = {columns: 40, rows: 10};

export const fitsScreen = ({columns, rows}: Size): boolean => columns >= smallest.columns && rows >= smallest.rows;
