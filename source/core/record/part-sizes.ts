import type {ReleaseJsonScan} from './read-release.ts';

/** Pairs the display name of each part with its path in the release JSON. */
const releasePartPaths: ReadonlyArray<readonly [string, string]> = [
	['manifest', 'manifest'],
	['hooks', 'hooks'],
	['values', 'config'],
	['chart templates', 'chart.templates'],
	['chart files', 'chart.files'],
	['chart values', 'chart.values'],
	['schema', 'chart.schema'],
	['notes', 'info.notes'],
];

/** Returns the JSON size in bytes of each part that is present. */
export const measureReleaseParts = ({spans}: ReleaseJsonScan): Readonly<Record<string, number>> => {
	const parts: Record<string, number> = {};
	for (const [part, path] of releasePartPaths) {
		const span = spans.get(path);
		if (span !== undefined) {
			parts[part] = span.end - span.start;
		}
	}

	return parts;
};
