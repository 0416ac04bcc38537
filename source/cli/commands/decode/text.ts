import {splitManifest} from '../../../core/manifest/split.ts';
import {printYaml} from '../../../core/print/yaml.ts';
import type {DecodedRecord, LayerReport, Mismatch, Release} from '../../../core/record/types.ts';
import type {Redactor} from '../../../core/redact/redactor.ts';
import {bytes} from '../../../core/text/numbers.ts';
import {joinShown, shown, words, type Shown} from '../../../core/text/shown.ts';
import {faultCell, reactionWords} from '../../output/fault.ts';
import type {Output} from '../../output/output.ts';
import {shownJson} from '../../output/shown-json.ts';
import {statusTone, statusWord} from '../../output/status.ts';
import {cell, table, type Cell} from '../../output/table.ts';

const unknown = words('·');
const slash = words('/');

const head = [
	{title: words('OBJECT'), align: 'left', least: 16},
	{title: words('NAMESPACE'), align: 'left', least: 8},
	{title: words('NAME'), align: 'left', least: 8},
	{title: words('REV'), align: 'right', least: null},
	{title: words('STATUS'), align: 'left', least: null},
	{title: words('CHART'), align: 'left', least: 8},
	{title: words('RESULT'), align: 'left', least: 12},
] as const;

/**
 * Formats a table of records, followed by details of any decode errors and mismatches. A single record also shows its
 * content and encoding layers.
 */
export const decodeText = async (records: readonly DecodedRecord[], output: Output, redactor: Redactor): Promise<Shown> => {
	const rows = records.map(record => rowOf(record, output));
	const details = records
		.filter(({fault, mismatches}) => records.length === 1 || fault !== null || mismatches.length > 0)
		.map(record => detailOf(record, output));
	const release = records.length === 1 ? records[0]!.release : null;
	return joinShown([await table(head, rows, output), ...release === null ? [] : formatContent(release, output, redactor), ...details], words('\n\n'));
};

const formatSection = (title: Shown, lines: readonly Shown[]): Shown => joinShown([title, ...lines.length === 0 ? [words('(none)')] : lines], words('\n  '));

const formatContent = ({description, config, manifest, hooks}: Release, output: Output, redactor: Redactor): readonly Shown[] => {
	// Every key and value is redacted before printing, so the YAML is safe text.
	const values = printYaml(shownJson(redactor.json(config, ['config']), output.text)).trimEnd().split('\n') as Shown[];
	const resources = splitManifest(manifest)
		.filter(({content}) => content !== 'empty')
		.map(({kind, name, line}) => kind === null || name === null ? shown`(invalid document at line ${line})` : shown`${output.line(kind)}/${output.name(name)}`);
	return [
		shown`Description: ${output.line(description ?? '(none)')}`,
		formatSection(words('User-supplied values:'), Object.keys(config).length === 0 ? [] : values),
		formatSection(words('Resources:'), [...resources, ...hooks.map(({kind, name, events}) => shown`${output.line(kind)}/${output.name(name)} (hook: ${output.line(events.join(', '))})`)]),
	];
};

const objectName = ({object}: DecodedRecord, {name}: Output): Shown => object.kind === null
	? words('(payload)')
	: joinShown([words(object.kind), ...[object.namespace, object.name].filter(part => part !== null).map(name)], slash);

const rowOf = (record: DecodedRecord, output: Output): readonly Cell[] => {
	const {release, helm2, fault} = record;
	const status = release?.status ?? helm2?.status ?? null;
	const name = release?.name ?? helm2?.name ?? null;
	const revision = release?.version ?? helm2?.version ?? null;
	return [
		cell(objectName(record, output)),
		cell(nameCell(release?.namespace ?? null, output)),
		cell(nameCell(name, output), 'strong'),
		cell(revision === null ? unknown : shown`${revision}`),
		cell(statusWord(status, output) ?? unknown, statusTone(status)),
		cell(release === null ? unknown : chartWords(release.chart, output)),
		fault === null ? resultOf(record) : cell(faultCell(fault), 'bad'),
	];
};

const nameCell = (data: string | null, {name}: Output): Shown => data === null || data === '' ? unknown : name(data);

const chartWords = ({name, version}: {readonly name: string | null; readonly version: string | null}, output: Output): Shown => {
	const parts = [name, version].filter(part => part !== null);
	return parts.length === 0 ? unknown : output.name(parts.join('-'));
};

const resultOf = ({helm2, mismatches}: DecodedRecord): Cell => {
	if (helm2 !== null) {
		return cell(words('Helm 2 (labels only)'), 'attention');
	}

	return mismatches.length === 0 ? cell(words('ok'), 'good') : cell(words('ok, see below'), 'attention');
};

const detailOf = (record: DecodedRecord, output: Output): Shown => {
	const {fault, mismatches, helm2, layers, sizes} = record;
	return joinShown([
		joinShown([objectName(record, output), words(':')]),
		...(fault === null ? [] : [output.text(fault.message), reactionWords(fault), output.text(fault.hint)]),
		...(helm2 === null ? [] : [words('This is a Helm 2 (Tiller) record. Its body uses a different format and is not decoded.')]),
		...mismatches.map(mismatch => mismatchWords(mismatch, output)),
		...(layers.length === 0 ? [] : [shown`layers: ${joinShown(layers.map(layerWords), words(', '))}`]),
		...(sizes.payload === null ? [] : [shown`stored: ${bytes(sizes.payload)} of 1.0 MiB`]),
	], words('\n  '));
};

const mismatchWords = ({field, body, label, object}: Mismatch, output: Output): Shown => {
	const sides = [
		...side(words('body'), body, output),
		...side(words('label'), label, output),
		...side(words('object'), object, output),
	];
	return shown`${words(field)} mismatch: ${joinShown(sides, words(', '))}`;
};

const side = (where: Shown, value: string | null, {name}: Output): Shown[] => value === null ? [] : [shown`${where} has ${name(value)}`];

const layerWords = ({layer, ok, bytes: size}: LayerReport): Shown => {
	if (!ok) {
		return shown`${words(layer)} corrupt`;
	}

	return size === null ? words(layer) : shown`${words(layer)} ${bytes(size)}`;
};
