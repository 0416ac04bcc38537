import type {Revision} from '../../../../release/history/types.ts';
import type {DecodeError, HelmDecodeBehavior} from '../../../../release/record/types.ts';
import {formatBytes, formatPercent} from '../../../../shared/format.ts';
import {withTone, type TonedText} from '../../../state/model.ts';

const padFieldLabel = (name: string): string => name.padEnd(16);
const formatRecordField = (name: string, value: string | number | null): TonedText =>
	value === null ? withTone(`${padFieldLabel(name)}·`, 'quiet') : withTone(`${padFieldLabel(name)}${value}`);
const formatRecordHeading = (text: string): readonly TonedText[] => [withTone(''), withTone(text, 'strong')];

const helmReactionMessages: Readonly<Record<HelmDecodeBehavior, string>> = {
	skips: 'omits this record from helm list and helm history',
	panics: 'crashes when it reads this record',
	refuses: 'rejects this record',
	reads: 'can still read this record',
};

const formatDecodeError = ({message, layer, offset, helm, hint}: DecodeError): readonly TonedText[] => [
	withTone(message, 'bad'),
	formatRecordField('layer', offset === null ? layer : `${layer}, at byte ${offset}`),
	formatRecordField('Helm', helmReactionMessages[helm]),
	withTone(''),
	withTone(hint),
];

const formatStorageObject = ({record: {object}, created}: Revision): readonly TonedText[] => [
	formatRecordField(
		'object',
		`${object.kind} ${object.namespace === null ? '' : `${object.namespace}/`}${object.name}`,
	),
	...(object.origin === null ? [] : [formatRecordField('read from', object.origin)]),
	formatRecordField('uid', object.uid),
	formatRecordField('resourceVersion', object.resourceVersion),
	formatRecordField('created', created),
	...Object.entries(object.labels).map(([name, value], index) =>
		formatRecordField(index === 0 ? 'labels' : '', `${name}=${value}`),
	),
	...object.writers.map(({manager, operation, time}) =>
		formatRecordField('written by', `${manager}, ${operation}, ${time ?? 'time unknown'}`),
	),
];

const applyMethodLabels: Readonly<Record<string, string>> = {ssa: 'server-side (ssa)', csa: 'client-side (csa)'};

const formatRecordBody = ({record: {decoded}}: Revision): readonly TonedText[] => {
	const release = decoded?.release ?? null;
	if (release === null) {
		return decoded?.helm2
			? [
					...formatRecordHeading('Body'),
					withTone('Helm 2 records are not decoded. The name, revision and status come from the labels.'),
				]
			: [];
	}

	const {chart} = release;
	return [
		...formatRecordHeading('Body'),
		formatRecordField(
			'release',
			`${release.name ?? '·'} in ${release.namespace ?? '·'}, revision ${release.version ?? '·'}`,
		),
		formatRecordField('status', release.status),
		formatRecordField('description', release.description),
		formatRecordField(
			'chart',
			`${chart.name ?? '·'} ${chart.version ?? '·'}, app version ${chart.appVersion ?? '·'}`,
		),
		formatRecordField('first deployed', release.firstDeployed),
		formatRecordField('last deployed', release.lastDeployed),
		...(release.deleted === null || release.deleted === '' ? [] : [formatRecordField('deleted', release.deleted)]),
		...(release.rollbackRevision === null ? [] : [formatRecordField('rollback to', release.rollbackRevision)]),
		formatRecordField(
			'apply method',
			release.applyMethod === null
				? 'client-side (as in Helm 3)'
				: (applyMethodLabels[release.applyMethod] ?? release.applyMethod),
		),
		formatRecordField('hooks', release.hooks.length),
	];
};

const formatEncodingLayers = ({record: {decoded}}: Revision): readonly TonedText[] =>
	decoded === null || decoded.layers.length === 0
		? []
		: [
				...formatRecordHeading('Encoding layers (outermost first)'),
				...decoded.layers.map(({layer, ok, bytes: size}) =>
					withTone(
						`${padFieldLabel(layer)}${ok ? 'ok' : 'broken'}` +
							(size === null ? '' : `${ok ? ' '.repeat(5) : ' '}${formatBytes(size)}`),
						ok ? 'plain' : 'bad',
					),
				),
			];

/** The API server's size limit for the data of a Secret or ConfigMap. */
const maxRecordBytes = 1_048_576;

const formatRecordSizes = ({record: {decoded, object}}: Revision): readonly TonedText[] => {
	const {payload, json, parts} = decoded?.sizes ?? {payload: null, json: null, parts: {}};
	if (payload === null) {
		return [];
	}

	const nonEmptyParts = Object.entries(parts)
		.filter(([, size]) => size > 0)
		.toSorted(([, a], [, b]) => b - a);
	return [
		...formatRecordHeading('Size'),
		formatRecordField(
			'stored',
			object.driver === 'sql'
				? formatBytes(payload)
				: `${formatBytes(payload)}, ${formatPercent(payload, maxRecordBytes)} of the 1 MiB limit`,
		),
		...(json === null ? [] : [formatRecordField('uncompressed', formatBytes(json))]),
		...nonEmptyParts.map(([part, size]) =>
			formatRecordField(
				`  ${part.padEnd(15)}`,
				`${formatBytes(size).padStart(9)}  ${formatPercent(size, json ?? size).padStart(5)}`,
			),
		),
	];
};

const formatRecordMismatches = ({mismatches}: Revision): readonly TonedText[] =>
	mismatches.length === 0
		? []
		: [
				...formatRecordHeading('Mismatches between the body, labels and storage object'),
				...mismatches.map(({field, body, label: labelValue, object}) =>
					withTone(
						`${padFieldLabel(field)}body ${body ?? '·'}, label ${labelValue ?? '·'}, object ${object ?? '·'}`,
						'attention',
					),
				),
			];

/** Describes a record and its storage object, starting with any decode error. */
export const buildMetadataLines = (revision: Revision): readonly TonedText[] => [
	...(revision.decodeError === null ? [] : [...formatDecodeError(revision.decodeError), withTone('')]),
	...formatStorageObject(revision),
	...formatRecordMismatches(revision),
	...formatRecordBody(revision),
	...formatEncodingLayers(revision),
	...formatRecordSizes(revision),
];
