/** One YAML or JSON document and its 1-based starting line. */
export type DocumentText = {readonly text: string; readonly line: number};

/** Valid YAML cannot contain an unindented `---` or `...` inside a document, so splitting there is safe. */
const marker = /^(?:---(?=[\t\n\r ]|$)|\.\.\.[\t ]*(?=\r?\n|$))/gmv;

/** Matches a line that is neither blank nor a comment. */
const content = /^[\t ]*[^\s#]/mv;

export const countLines = (text: string): number => {
	let count = 0;
	for (let index = text.indexOf('\n'); index !== -1; index = text.indexOf('\n', index + 1)) {
		count++;
	}

	return count;
};

/**
 * Splits text at document markers so that each document can be parsed independently. Text after `---` on the same line
 * belongs to the new document. Documents with only whitespace and comments are dropped.
 */
export const splitDocuments = (text: string): readonly DocumentText[] => {
	const documents: DocumentText[] = [];
	let start = 0;
	let line = 1;
	const keep = (end: number): void => {
		const part = text.slice(start, end);
		if (content.test(part)) {
			documents.push({text: part, line});
		}

		line += countLines(part);
	};

	for (const {index} of text.matchAll(marker)) {
		keep(index);
		start = index + 3;
	}

	keep(text.length);
	return documents;
};
