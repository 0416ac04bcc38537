/** One YAML or JSON document and its 1-based starting line. */
export type DocumentText = {readonly text: string; readonly line: number};

/** Valid YAML cannot contain an unindented `---` or `...` inside a document, so splitting there is safe. */
const documentSeparatorPattern = /^(?:---(?=[\t\n\r ]|$)|\.\.\.[\t ]*(?=\r?\n|$))/gmv;

/** Matches a line that is neither blank nor a comment. */
const contentLinePattern = /^[\t ]*[^\s#]/mv;

export const countLineBreaks = (text: string): number => {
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
	const addDocument = (end: number): void => {
		const part = text.slice(start, end);
		if (contentLinePattern.test(part)) {
			documents.push({text: part, line});
		}

		line += countLineBreaks(part);
	};

	for (const {index} of text.matchAll(documentSeparatorPattern)) {
		addDocument(index);
		start = index + 3;
	}

	addDocument(text.length);
	return documents;
};
