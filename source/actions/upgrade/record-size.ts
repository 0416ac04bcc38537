/** Helm's dry run stores no record, so it does not notice one that is too large. */
import {Buffer} from 'node:buffer';
import type {Release} from '../../helm/types.ts';
import type {History} from '../../release/history/types.ts';
import {listChartFiles} from '../../release/record/chart-files.ts';
import {encodeRelease, maxPayloadBytes} from '../../release/record/encode.ts';
import {formatBytes} from '../../shared/format.ts';
import type {UpgradePreview} from './types.ts';

/** Go's gzip differs from ours by about 2%, so a record this close to the limit may or may not fit. */
const tolerance = 0.03;

const maxListedFiles = 3;

function measure(text: string): number {
	const encoded = encodeRelease(text);
	return encoded.ok ? encoded.payload.length : encoded.bytes;
}

type Part = readonly [file: string, stored: string];

/** A template is stored twice: as a file in base64, and rendered. Of a subchart, only the output is stored. */
function listParts(release: Release): readonly Part[] {
	const toFile = (source: string): string => source.slice(source.indexOf('/') + 1);
	return [
		...listChartFiles(release).map(([name, content]): Part => [
			name,
			typeof content === 'string' ? content : Buffer.from(content).toString('base64'),
		]),
		...release.manifest
			.split(/^# Source: /mu)
			.slice(1)
			.map((text): Part => [toFile(text.split('\n', 1)[0]!), text]),
		...release.hooks.map(({path, manifest}): Part => [toFile(path), manifest]),
		['the supplied values', JSON.stringify(release.config)],
	];
}

const describeLargestFiles = (release: Release): string =>
	[...Map.groupBy(listParts(release), ([file]) => file)]
		.map(([file, parts]) => ({file, size: measure(parts.map(([, stored]) => stored).join(''))}))
		.toSorted((a, b) => b.size - a.size)
		.slice(0, maxListedFiles)
		.map(({file, size}) => `${file} (${formatBytes(size)})`)
		.join(', ');

export function checkRecordSize(
	release: Release,
	driver: History['release']['driver'],
): Pick<UpgradePreview, 'blockers' | 'warnings'> {
	const fits = (bytes: number): boolean => driver === 'sql' || bytes < maxPayloadBytes * (1 - tolerance);
	const uncompressed = (4 * Buffer.byteLength(release.json)) / 3;
	const size = fits(uncompressed) ? uncompressed : measure(release.json);
	if (fits(size)) {
		return {blockers: [], warnings: []};
	}

	const isTooLarge = size > maxPayloadBytes * (1 + tolerance);
	const message =
		`The release record would take about ${Math.round((100 * size) / maxPayloadBytes)}% of the 1 MiB limit, ` +
		`so Helm ${isTooLarge ? 'would' : 'may'} fail to store it. Largest, as stored: ${describeLargestFiles(release)}. ` +
		'Exclude unused files with .helmignore, or move large resources to another release.';
	return isTooLarge
		? {blockers: [{code: 'record-too-large', message}], warnings: []}
		: {blockers: [], warnings: [message]};
}
