/** Builds a release around a recorded log, and judges what `triage` prints by default. */
import {readdirSync, readFileSync} from 'node:fs';
import {mkdtemp, rm, writeFile} from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import {gunzipSync} from 'node:zlib';
import {runCli} from '../../test/cli/host.ts';
import {resource, toManifestText, type Manifest} from '../../test/support/builders/manifests.ts';
import {at, buildStored} from '../../test/support/builders/record.ts';

export type Recording = {
	readonly name: string;
	/** A `failing` program stays ready. */
	readonly kind: 'crash' | 'healthy' | 'failing';
	/** A pattern for the injected fault, written before the program ran. */
	readonly cause: string;
	readonly exitCode: number | null;
	readonly durationMs: number;
	/** The part of the log that triage reads, in milliseconds since the start. */
	readonly lines: ReadonlyArray<readonly [time: number, text: string]>;
};

export type Outcome = {readonly recording: Recording; readonly output: string; readonly isCorrect: boolean};

const fixtures = path.join(import.meta.dirname, '../../fixtures');
const extension = '.json.gz';
const startedAt = 1000;

export const listSets = (): readonly string[] =>
	readdirSync(path.join(fixtures, 'logs')).map(file => path.basename(file, extension));

export const readSet = (name: string): readonly Recording[] =>
	JSON.parse(gunzipSync(readFileSync(path.join(fixtures, 'logs', name + extension))).toString()) as Recording[];

/** The release has one revision, so there is no earlier log to compare with. */
function buildObjects({exitCode}: Recording): readonly Manifest[] {
	const labels = {app: 'web'};
	const spec = {containers: [{name: 'main', image: 'example.test/web:1'}]};
	const deployment = resource('apps/v1', 'Deployment', 'web', {
		spec: {selector: {matchLabels: labels}, template: {metadata: {labels}, spec}},
	});
	const {object, payload} = buildStored({revision: 1, created: startedAt, manifest: toManifestText([deployment])});
	const ready = Number(exitCode === null);
	const state =
		exitCode === null
			? {ready: true, started: true, state: {running: {startedAt: at(startedAt)}}}
			: {restartCount: 3, state: {waiting: {reason: 'CrashLoopBackOff'}}, lastState: {terminated: {exitCode}}};
	const status = exitCode === null ? 'True' : 'False';
	const metadata = {
		namespace: 'shop',
		creationTimestamp: at(startedAt),
		labels: {'app.kubernetes.io/managed-by': 'Helm'},
		annotations: {'meta.helm.sh/release-name': 'web', 'meta.helm.sh/release-namespace': 'shop'},
	};
	return [
		resource('v1', 'Secret', object.name, {
			type: 'helm.sh/release.v1',
			metadata: {labels: object.labels},
			data: {release: payload},
		}),
		{
			...deployment,
			status: {
				replicas: 1,
				updatedReplicas: 1,
				readyReplicas: ready,
				availableReplicas: ready,
				conditions: [{type: 'Available', status}],
			},
		},
		resource('v1', 'Pod', 'web-0', {
			metadata: {labels},
			spec,
			status: {
				phase: 'Running',
				conditions: [{type: 'Ready', status}],
				containerStatuses: [{name: 'main', ...state}],
			},
		}),
	].map(item => ({...item, metadata: {...metadata, ...item.metadata}}));
}

const formatTime = (offsetMs: number): string => new Date(Date.parse(at(startedAt)) + offsetMs).toISOString();

export async function replay(recording: Recording): Promise<Outcome> {
	const {name, kind, cause, durationMs} = recording;
	const from = await mkdtemp(path.join(os.tmpdir(), 'helm-triage-logs-'));
	const lines = recording.lines.map(([time, text]) => `${formatTime(time).replace('Z', '000000Z')} ${text}`);
	const scenario = {
		name,
		serverTime: formatTime(durationMs),
		namespace: 'shop',
		kindsFrom: path.relative(from, path.join(fixtures, 'discovery.json')),
		kinds: [],
		listed: [{apiVersion: 'v1', kind: 'Pod', namespaces: ['shop']}],
		logs: [true, false].map(previous => ({namespace: 'shop', pod: 'web-0', container: 'main', previous, lines})),
	};
	try {
		await writeFile(path.join(from, 'scenario.json'), JSON.stringify(scenario));
		await writeFile(
			path.join(from, 'objects.json'),
			JSON.stringify({apiVersion: 'v1', kind: 'List', items: buildObjects(recording)}),
		);
		const {code, stdout} = await runCli(['triage', 'shop/web', '--from', from]);
		// The advice below the evidence could match by chance.
		const output = stdout.split(/^(?:Checked|Not checked|Options)\b/mv)[0]!.replaceAll(/\s+/gv, ' ');
		const isCorrect = kind === 'healthy' ? code === 0 : code === 3 && new RegExp(cause, 'iv').test(output);
		return {recording, output, isCorrect};
	} finally {
		await rm(from, {recursive: true});
	}
}
