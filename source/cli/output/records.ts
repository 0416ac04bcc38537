import type {Release} from '../../helm/types.ts';
import {splitManifest} from '../../manifest/split.ts';
import type {Redactor} from '../../redact/types.ts';
import {formatChartWithVersion} from '../../release/history/revisions.ts';
import type {DecodedRecord, Helm2Metadata, LayerReport, RecordMismatch} from '../../release/record/types.ts';
import {formatBytes} from '../../shared/format.ts';
import {printYaml} from '../../shared/print-yaml.ts';
import {joinSafeText, safeLiteral, safeText, type SafeText} from '../../shared/safe-text.ts';
import {getStatusTone, sanitizeReleaseStatus} from './color.ts';
import {describeHelmReaction, formatDecodeErrorCell, serializeDecodeError, toUtcTimestamp} from './json.ts';
import {toSafeJson, type Output, type SafeJson} from './output.ts';
import {createTableCell, formatTerminalTable, type Cell} from './table.ts';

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

const recordColumns = [
	{title: safeLiteral('OBJECT'), align: 'left', minWidth: 16},
	{title: safeLiteral('NAMESPACE'), align: 'left', minWidth: 8},
	{title: safeLiteral('NAME'), align: 'left', minWidth: 8},
	{title: safeLiteral('REV'), align: 'right', minWidth: null},
	{title: safeLiteral('STATUS'), align: 'left', minWidth: null},
	{title: safeLiteral('CHART'), align: 'left', minWidth: 8},
	{title: safeLiteral('RESULT'), align: 'left', minWidth: 12},
] as const;

/**
 * Formats a table of records, followed by details of any decode errors and mismatches. A single record also shows its
 * content and encoding layers.
 */
export const formatDecodedRecords = async (
	records: readonly DecodedRecord[],
	output: Output,
	redactor: Redactor,
): Promise<SafeText> => {
	const rows = records.map(record => buildRecordRow(record, output));
	const details = records
		.filter(({decodeError, mismatches}) => records.length === 1 || decodeError !== null || mismatches.length > 0)
		.map(record => formatRecordDetails(record, output));
	const release = records.length === 1 ? records[0]!.release : null;
	return joinSafeText(
		[
			await formatTerminalTable(recordColumns, rows, output),
			...(release === null ? [] : formatContent(release, output, redactor)),
			...details,
		],
		safeLiteral('\n\n'),
	);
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

const buildRecordRow = (record: DecodedRecord, output: Output): readonly Cell[] => {
	const {release, helm2, decodeError} = record;
	const status = release?.status ?? helm2?.status ?? null;
	const name = release?.name ?? helm2?.name ?? null;
	const revision = release?.version ?? helm2?.version ?? null;
	return [
		createTableCell(formatStorageObjectName(record, output)),
		createTableCell(output.name(release?.namespace ?? null)),
		createTableCell(output.name(name === '' ? null : name), 'strong'),
		createTableCell(revision),
		createTableCell(sanitizeReleaseStatus(status, output), getStatusTone(status)),
		createTableCell(
			output.name(
				release && formatChartWithVersion({chart: release.chart.name, chartVersion: release.chart.version}),
			),
		),
		decodeError === null ? buildResultCell(record) : createTableCell(formatDecodeErrorCell(decodeError), 'bad'),
	];
};

const buildResultCell = ({helm2, mismatches}: DecodedRecord): Cell => {
	if (helm2 !== null) {
		return createTableCell(safeLiteral('Helm 2 (labels only)'), 'attention');
	}

	return mismatches.length === 0
		? createTableCell(safeLiteral('ok'), 'good')
		: createTableCell(safeLiteral('ok, see below'), 'attention');
};

const formatRecordDetails = (record: DecodedRecord, output: Output): SafeText => {
	const {decodeError, mismatches, helm2, layers, sizes} = record;
	return joinSafeText(
		[
			joinSafeText([formatStorageObjectName(record, output), safeLiteral(':')]),
			...(decodeError === null
				? []
				: [output.text(decodeError.message), describeHelmReaction(decodeError), output.text(decodeError.hint)]),
			...(helm2 === null
				? []
				: [
						safeLiteral(
							'This is a Helm 2 (Tiller) record. Its body uses a different format and is not decoded.',
						),
					]),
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
