/**
Splits a text at YAML document markers, losslessly, so that redaction can be cached per document.

Unlike Helm's splitter, this does not cut at every line that starts with `---`: that would separate the body of a PEM key
from the `-----END` line that identifies it.
*/
export const splitAtDocumentMarkers = (text: string): string[] => text.split(/(?<=^|\n)(?=---(?:\s|$))/v);
