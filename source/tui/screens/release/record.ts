import type {Revision} from '../../../core/ledger/types.ts';
import type {Fault, HelmReaction} from '../../../core/record/types.ts';
import {bytes, percent} from '../../../core/text/numbers.ts';
import {toned, type Toned} from '../../state/model.ts';

const label = (name: string): string => name.padEnd(16);
const fact = (name: string, value: string | number | null): Toned => value === null ? toned(`${label(name)}·`, 'quiet') : toned(`${label(name)}${value}`);
const heading = (text: string): readonly Toned[] => [toned(''), toned(text, 'strong')];

const reactions: Readonly<Record<HelmReaction, string>> = {
	skips: 'omits this record from helm list and helm history',
	panics: 'crashes when it reads this record',
	refuses: 'rejects this record',
	reads: 'can still read this record',
};

const faultLines = ({message, layer, offset, helm, hint}: Fault): readonly Toned[] => [
	toned(message, 'bad'),
	fact('layer', offset === null ? layer : `${layer}, at byte ${offset}`),
	fact('Helm', reactions[helm]),
	toned(''),
	toned(hint),
];

const objectLines = ({record: {object}, created}: Revision): readonly Toned[] => [
	fact('object', `${object.kind} ${object.namespace === null ? '' : `${object.namespace}/`}${object.name}`),
	...object.origin === null ? [] : [fact('read from', object.origin)],
	fact('uid', object.uid),
	fact('resourceVersion', object.resourceVersion),
	fact('created', created),
	...Object.entries(object.labels).map(([name, value], index) => fact(index === 0 ? 'labels' : '', `${name}=${value}`)),
	...object.writers.map(({manager, operation, time}) => fact('written by', `${manager}, ${operation}, ${time ?? 'time unknown'}`)),
];

const applyMethods: Readonly<Record<string, string>> = {ssa: 'server-side (ssa)', csa: 'client-side (csa)'};

const bodyLines = ({record: {decoded}}: Revision): readonly Toned[] => {
	const release = decoded?.release ?? null;
	if (release === null) {
		return decoded?.helm2 ? [...heading('Body'), toned('Helm 2 records are not decoded. The name, revision and status come from the labels.')] : [];
	}

	const {chart} = release;
	return [
		...heading('Body'),
		fact('release', `${release.name ?? '·'} in ${release.namespace ?? '·'}, revision ${release.version ?? '·'}`),
		fact('status', release.status),
		fact('description', release.description),
		fact('chart', `${chart.name ?? '·'} ${chart.version ?? '·'}, app version ${chart.appVersion ?? '·'}`),
		fact('first deployed', release.firstDeployed),
		fact('last deployed', release.lastDeployed),
		...release.deleted === null || release.deleted === '' ? [] : [fact('deleted', release.deleted)],
		...release.rollbackRevision === null ? [] : [fact('rollback to', release.rollbackRevision)],
		fact('apply method', release.applyMethod === null ? 'client-side (as in Helm 3)' : applyMethods[release.applyMethod] ?? release.applyMethod),
		fact('hooks', release.hooks.length),
	];
};

const layerLines = ({record: {decoded}}: Revision): readonly Toned[] => decoded === null || decoded.layers.length === 0
	? []
	: [...heading('Encoding layers (outermost first)'), ...decoded.layers.map(({layer, ok, bytes: size}) => toned(`${label(layer)}${ok ? 'ok' : 'broken'}${size === null ? '' : `${ok ? ' '.repeat(5) : ' '}${bytes(size)}`}`, ok ? 'plain' : 'bad'))];

/** The API server's size limit for the data of a Secret or ConfigMap. */
const limit = 1_048_576;

const sizeLines = ({record: {decoded}}: Revision): readonly Toned[] => {
	const {payload, json, parts} = decoded?.sizes ?? {payload: null, json: null, parts: {}};
	if (payload === null) {
		return [];
	}

	const filled = Object.entries(parts).filter(([, size]) => size > 0).toSorted(([, a], [, b]) => b - a);
	return [
		...heading('Size'),
		fact('stored', `${bytes(payload)}, ${percent(payload, limit)} of the 1 MiB limit`),
		...json === null ? [] : [fact('uncompressed', bytes(json))],
		...filled.map(([part, size]) => fact(`  ${part}`, `${bytes(size).padStart(9)}  ${percent(size, json ?? size).padStart(5)}`)),
	];
};

const mismatchLines = ({mismatches}: Revision): readonly Toned[] => mismatches.length === 0
	? []
	: [...heading('Mismatches between the body, labels and storage object'), ...mismatches.map(({field, body, label: said, object}) => toned(`${label(field)}body ${body ?? '·'}, label ${said ?? '·'}, object ${object ?? '·'}`, 'attention'))];

/** Builds the lines of the Record tab, starting with any decode error. */
export const recordText = (revision: Revision): readonly Toned[] => [
	...revision.fault === null ? [] : [...faultLines(revision.fault), toned('')],
	...objectLines(revision),
	...mismatchLines(revision),
	...bodyLines(revision),
	...layerLines(revision),
	...sizeLines(revision),
];
