import {mkdirSync, writeFileSync} from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import {isMapping, type JsonValue} from '../../../source/shared/json.ts';
import type {Programs} from '../harness/tool-list.ts';
import {openTrial, type Major, type Trial} from '../harness/trial.ts';
import type {Document, DriftCase} from './case.ts';

/** How a release is created, and how it is then upgraded or rolled back. */
export type Mode = {
	readonly name: string;
	readonly writes: ReadonlyArray<'upgrade' | 'rollback'>;
	/** The Helm version and flags that create revisions 1 and 2. */
	readonly made: {readonly major: Major; readonly flags: readonly string[]};
	/** The Helm version and flags for the operation under test. */
	readonly next: {readonly major: Major; readonly flags: readonly string[]};
};

export type DriftRun = {
	readonly namespace: string;
	readonly before: ReadonlyMap<string, JsonValue>;
	readonly after: ReadonlyMap<string, JsonValue>;
	/** Helm's stderr, or an empty string on success. */
	readonly stderr: string;
};

const kinds =
	'configmaps,secrets,deployments,statefulsets,daemonsets,jobs,cronjobs,services,hpa,pdb,serviceaccounts,roles,rolebindings,ingresses,networkpolicies,pvc,resourcequotas,gadgets.outcomes.example.test';

const getResourceKey = (document: Document): string => `${document.kind}/${document.metadata.name}`;

/** The only case without a manifest creates `cm-unlisted` itself. */
export const getCaseKey = (driftCase: DriftCase): string => {
	const document = driftCase.second ?? driftCase.first;
	return document === null ? 'ConfigMap/cm-unlisted' : getResourceKey(document);
};

const writeChart = (folder: string, documents: readonly Document[]): string => {
	mkdirSync(path.join(folder, 'templates'), {recursive: true});
	writeFileSync(path.join(folder, 'Chart.yaml'), 'apiVersion: v2\nname: outcomes\nversion: 0.1.0\n');
	writeFileSync(
		path.join(folder, 'templates', 'all.yaml'),
		documents.map(document => JSON.stringify(document)).join('\n---\n'),
	);
	return folder;
};

const readAll = async (trial: Trial): Promise<ReadonlyMap<string, JsonValue>> => {
	const {stdout} = await trial.kubectl(['get', kinds, '-o', 'json', '--show-managed-fields']);
	const {items} = JSON.parse(stdout) as {items: Document[]};
	return new Map(items.map(item => [getResourceKey(item), item]));
};

const isDocument = (document: Document | null): document is Document => document !== null;

/** Creates the release `api` with two revisions and applies the drift cases. Returns the chart of revision 2. */
export const createDriftedRelease = async (
	trial: Trial,
	{major, flags}: Mode['made'],
	cases: readonly DriftCase[],
): Promise<string> => {
	const [first, second] = (['first', 'second'] as const).map(revision =>
		writeChart(
			path.join(trial.home, revision),
			cases.map(driftCase => driftCase[revision]).filter(document => isDocument(document)),
		),
	);
	await trial.helm(major, ['install', 'api', first!, ...flags]);
	await trial.helm(major, ['upgrade', 'api', second!]);

	const edits = Object.fromEntries(
		cases
			.filter(driftCase => driftCase.edits.length > 0)
			.map(driftCase => [getCaseKey(driftCase), driftCase.edits]),
	);
	const editor = `${process.execPath} ${path.join(import.meta.dirname, 'editor.ts')}`;
	await trial.kubectl(
		[
			'edit',
			'-o',
			'json',
			...Object.keys(edits).map(key => key.replace(/^Gadget\//v, 'gadgets.outcomes.example.test/')),
		],
		{environment: {KUBE_EDITOR: editor, HELM_TRIAGE_EDITS: JSON.stringify(edits)}},
	);
	for (const {act} of cases) {
		await act?.(trial);
	}

	return second!;
};

/** Creates the drifted release, then upgrades it with the same chart or rolls it back to revision 1. */
export const runDriftCases = async (
	{programs, kubeconfig}: {readonly programs: Programs; readonly kubeconfig: string},
	mode: Mode,
	cases: readonly DriftCase[],
	write: 'upgrade' | 'rollback',
): Promise<DriftRun> => {
	const trial = await openTrial(programs, kubeconfig);
	try {
		const second = await createDriftedRelease(trial, mode.made, cases);
		const before = await readAll(trial);
		const arguments_ = write === 'upgrade' ? ['upgrade', 'api', second] : ['rollback', 'api', '1'];
		const {exitCode, stderr} = await trial.helm(mode.next.major, [...arguments_, ...mode.next.flags], {
			mayFail: true,
		});
		return {namespace: trial.namespace, before, after: await readAll(trial), stderr: exitCode === 0 ? '' : stderr};
	} finally {
		await trial.end();
	}
};

export const isRejectedResource = (stderr: string, key: string, namespace: string): boolean => {
	const [kind, name] = key.split('/') as [string, string];
	return (
		stderr.includes(`cannot patch "${name}" with kind ${kind}: `) ||
		new RegExp(String.raw`object ${namespace}/${RegExp.escape(name)} \S+, Kind=${kind}: `, 'v').test(stderr)
	);
};

/** Drops the status and server-managed metadata. */
export const stripServerFields = (live: JsonValue): JsonValue => {
	if (!isMapping(live)) {
		return live;
	}

	const {metadata, status: _status, ...rest} = live;
	const {labels = null, annotations = null} = isMapping(metadata ?? null)
		? (metadata as Readonly<Record<string, JsonValue>>)
		: {};
	return {...rest, labels, annotations};
};
