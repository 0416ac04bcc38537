import type {Release} from '../../helm/types.ts';
import {splitManifest} from '../../manifest/split.ts';
import type {Redactor} from '../../redact/types.ts';
import {formatChartWithVersion} from '../../release/history/revisions.ts';
import type {DecodedRecord, Helm2Metadata, LayerReport, RecordMismatch} from '../../release/record/types.ts';
import {formatBytes} from '../../shared/format.ts';
import {printYaml} from '../../shared/print-yaml.ts';
import {joinSafeText, safeLiteral, safeText, type SafeText} from '../../shared/safe-text.ts';
import {sanitizeReleaseStatus} from './color.ts';
import {describeHelmReaction, formatDecodeErrorCell, serializeDecodeError, toUtcTimestamp} from './json.ts';
import {toSafeJson, type Output, type SafeJson} from './output.ts';
import {createStatusCell, createTableCell, formatTerminalTable, type Cell} from './table.ts';

/** The documented format of `decode -o json`. Every key is always present; unknown values are null. */
export const serializeDecodedRecords = (
	records: readonly DecodedRecord[],
	otherObjectCount: number,
	output: Output,
): SafeJson => ({records: records.map(record => serializeDecodedRecord(record, output)), others: otherObjectCount});

const serializeDecodedRecord = (
	{object, driver, ok, release, layers, sizes, mismatches, decodeError, helm2}: DecodedRecord,
	output: Output,
): SafeJson => ({
	object: {
		kind: object.kind === null ? null : safeLiteral(object.kind),
		namespace: output.name(object.namespace),
		name: output.name(object.name),
	},
	driver: driver === null ? null : safeLiteral(driver),
	ok,
	release: serializeDecodedRelease(release ?? helm2, output),
	layers: layers.map(layer => ({layer: safeLiteral(layer.layer), ok: layer.ok, bytes: layer.bytes})),
	sizes: {payload: sizes.payload, json: sizes.json, parts: {...sizes.parts}},
	mismatches: mismatches.map(mismatch => serializeMismatch(mismatch, output)),
	fault: serializeDecodeError(decodeError, output),
});

/** Only the labels of a Helm 2 record are read, so it lacks most fields. */
const serializeDecodedRelease = (
	release: (Helm2Metadata & Partial<Release>) | Release | null,
	output: Output,
): SafeJson =>
	release && {
		name: output.name(release.name),
		namespace: output.name(release.namespace ?? null),
		version: release.version,
		status: sanitizeReleaseStatus(release.status, output),
		description: output.text(release.description ?? null),
		firstDeployed: toUtcTimestamp(release.firstDeployed ?? null),
		lastDeployed: toUtcTimestamp(release.lastDeployed ?? null),
		applyMethod: output.name(release.applyMethod ?? null),
		chart: {
			name: output.name(release.chart?.name ?? null),
			version: output.name(release.chart?.version ?? null),
			appVersion: output.name(release.chart?.appVersion ?? null),
		},
	};

const serializeMismatch = ({field, body, label, object}: RecordMismatch, output: Output): SafeJson => ({
	field: safeLiteral(field),
	body: output.name(body),
	label: output.name(label),
	object: output.name(object),
});

const slash = safeLiteral('/');

/**
 * Formats a table of records, followed by details of any decode errors and mismatches. A single record also shows its
 * content and encoding layers.
 */
export const formatDecodedRecords = (
	records: readonly DecodedRecord[],
	output: Output,
	redactor: Redactor,
): SafeText => {
	const details = records
		.filter(({decodeError, mismatches}) => records.length === 1 || decodeError !== null || mismatches.length > 0)
		.map(record => formatRecordDetails(record, output));
	const release = records.length === 1 ? records[0]!.release : null;
	const content = release === null ? [] : formatContent(release, output, redactor);
	return joinSafeText([formatRecordTable(records, output), ...content, ...details], safeLiteral('\n\n'));
};

const formatSection = (title: SafeText, lines: readonly SafeText[]): SafeText =>
	joinSafeText([title, ...(lines.length === 0 ? [safeLiteral('(none)')] : lines)], safeLiteral('\n  '));

const formatContent = (
	{description, config, manifest, hooks}: Release,
	output: Output,
	redactor: Redactor,
): readonly SafeText[] => {
	// Every key and value is redacted before printing, so the YAML is safe text.
	const values = printYaml(toSafeJson(redactor.json(config, ['config']), output.text))
		.trimEnd()
		.split('\n') as SafeText[];
	const resources = splitManifest(manifest)
		.filter(({content}) => content !== 'empty')
		.map(({kind, name, line}) =>
			kind === null || name === null
				? safeText`(invalid document at line ${line})`
				: safeText`${output.line(kind)}/${output.name(name)}`,
		);
	return [
		safeText`Description: ${output.line(description ?? '(none)')}`,
		formatSection(safeLiteral('User-supplied values:'), Object.keys(config).length === 0 ? [] : values),
		formatSection(safeLiteral('Resources:'), [
			...resources,
			...hooks.map(
				({kind, name, events}) =>
					safeText`${output.line(kind)}/${output.name(name)} (hook: ${output.line(events.join(', '))})`,
			),
		]),
	];
};

const formatStorageObjectName = ({object}: DecodedRecord, {name}: Output): SafeText =>
	object.kind === null
		? safeLiteral('(payload)')
		: joinSafeText(
				[safeLiteral(object.kind), ...[object.namespace, object.name].filter(part => part !== null).map(name)],
				slash,
			);

function getReleaseName({release, helm2}: DecodedRecord): string | null {
	const name = (release ?? helm2)?.name ?? '';
	return name === '' ? null : name;
}

const formatRecordTable = (records: readonly DecodedRecord[], output: Output): SafeText =>
	formatTerminalTable(
		[
			{title: 'OBJECT', minWidth: 16, cell: record => formatStorageObjectName(record, output)},
			{title: 'NAMESPACE', minWidth: 8, cell: ({release}) => output.name(release?.namespace ?? null)},
			{
				title: 'NAME',
				minWidth: 8,
				cell: record => createTableCell(output.name(getReleaseName(record)), 'strong'),
			},
			{title: 'REV', align: 'right', cell: ({release, helm2}) => (release ?? helm2)?.version ?? null},
			{title: 'STATUS', cell: ({release, helm2}) => createStatusCell((release ?? helm2)?.status ?? null, output)},
			{
				title: 'CHART',
				minWidth: 8,
				cell: ({release}) =>
					release &&
					output.name(
						formatChartWithVersion({chart: release.chart.name, chartVersion: release.chart.version}),
					),
			},
			{title: 'RESULT', minWidth: 12, cell: buildResultCell},
		],
		records,
		output,
	);

const buildResultCell = ({decodeError, helm2, mismatches}: DecodedRecord): Cell => {
	if (decodeError !== null) {
		return createTableCell(formatDecodeErrorCell(decodeError), 'bad');
	}

	if (helm2 !== null) {
		return createTableCell(safeLiteral('Helm 2 (labels only)'), 'attention');
	}

	return mismatches.length === 0
		? createTableCell(safeLiteral('ok'), 'good')
		: createTableCell(safeLiteral('ok, see below'), 'attention');
};

const formatRecordDetails = (record: DecodedRecord, output: Output): SafeText => {
	const {decodeError, mismatches, helm2, layers, sizes} = record;
	const helm2Notice = safeLiteral(
		'This is a Helm 2 (Tiller) record. Its body uses a different format and is not decoded.',
	);
	return joinSafeText(
		[
			safeText`${formatStorageObjectName(record, output)}:`,
			...(decodeError === null
				? []
				: [output.text(decodeError.message), describeHelmReaction(decodeError), output.text(decodeError.hint)]),
			...(helm2 === null ? [] : [helm2Notice]),
			...mismatches.map(mismatch => formatMismatch(mismatch, output)),
			...(layers.length === 0
				? []
				: [safeText`layers: ${joinSafeText(layers.map(formatLayer), safeLiteral(', '))}`]),
			...(sizes.payload === null ? [] : [safeText`stored: ${formatBytes(sizes.payload)} of 1.0 MiB`]),
		],
		safeLiteral('\n  '),
	);
};

const formatMismatch = (mismatch: RecordMismatch, {name}: Output): SafeText => {
	const values = (['body', 'label', 'object'] as const).flatMap(source =>
		mismatch[source] === null ? [] : [safeText`${safeLiteral(source)} has ${name(mismatch[source])}`],
	);
	return safeText`${safeLiteral(mismatch.field)} mismatch: ${joinSafeText(values, safeLiteral(', '))}`;
};

const formatLayer = ({layer, ok, bytes: size}: LayerReport): SafeText => {
	if (!ok) {
		return safeText`${safeLiteral(layer)} corrupt`;
	}

	return size === null ? safeLiteral(layer) : safeText`${safeLiteral(layer)} ${formatBytes(size)}`;
};
