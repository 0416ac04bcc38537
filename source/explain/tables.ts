import type {LogSegment} from './types.ts';

/** The header of `kubectl get helmreleases` and `flux get helmreleases`. */
const headerPattern =
	/^(?:NAMESPACE\s+)?NAME\s+(?:AGE\s+|REVISION\s+SUSPENDED\s+)?READY\s+(?:STATUS|MESSAGE)(?!\s+RESTARTS)\b/u;

/** The revision is empty until the first install, and the last of the boolean columns is READY. */
const rowPattern = /^(?<names>(?:\S+\s+){1,3}?)(?:(?<ready>True|False|Unknown)(?:\s+|$)){1,2}/u;

/** Makes each row of a HelmRelease table a message about its own release, and reports the rows that are not ready. */
export function* splitTableRows(
	segments: Iterable<LogSegment>,
	onFailedRow: (row: LogSegment) => void,
): Generator<LogSegment, void> {
	let header: string | null = null;
	for (const segment of segments) {
		header = headerPattern.test(segment.text) ? segment.text : header;
		const match = header === null ? null : rowPattern.exec(segment.text);
		if (match === null) {
			yield segment;
			continue;
		}

		const names = match.groups!['names']!.split(/\s+/u);
		const [namespace, name] = header!.startsWith('NAMESPACE') ? names : [null, ...names];
		const about = {namespace: namespace ?? null, release: name!.split('/').at(-1)!};
		const row: LogSegment = {...segment, text: segment.text.slice(match[0].length), after: 'field', about};
		if (match.groups!['ready'] === 'False') {
			onFailedRow(row);
		}

		yield row;
	}
}
