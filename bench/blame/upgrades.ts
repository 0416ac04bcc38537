/** Generates upgrades with one fault each, and diagnoses them from what their container logged. */
import {createHash} from 'node:crypto';
import {mkdtemp, readFile, rm, writeFile} from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import {drainSteps} from '../../source/shared/progress.ts';
import {triageRelease} from '../../source/triage/pipeline.ts';
import type {Finding} from '../../source/triage/types.ts';
import {resource, toManifestText, type Manifest} from '../../test/support/builders/manifests.ts';
import {at, buildStored} from '../../test/support/builders/record.ts';
import {createRealSession} from '../../test/support/builders/session-options.ts';
import {commonHarmlessChanges, getLabel, render, type Change, type Program} from './changes.ts';
import {programs} from './programs.ts';

const harmlessChangeCount = 20;

export const recordingPath = path.join(import.meta.dirname, '../../fixtures/blame-benchmark.json');

export type Upgrade = {
	readonly name: string;
	readonly program: Program;
	readonly fault: Change;
	readonly changes: readonly Change[];
};

/** How a real container ended. */
export type Run = {readonly exitCode: number; readonly reason: string; readonly log: readonly string[]};
export type Recording = {readonly seed: string; readonly runs: Readonly<Record<string, Run>>};
export type Outcome = {readonly upgrade: Upgrade; readonly finding: Finding | undefined; readonly isCorrect: boolean};

export const readRecording = async (): Promise<Recording> =>
	JSON.parse(await readFile(recordingPath, 'utf8')) as Recording;

function shuffle(changes: readonly Change[], seed: string): readonly Change[] {
	const hash = (change: Change): number =>
		createHash('sha256')
			.update(JSON.stringify([seed, change]))
			.digest()
			.readUInt32BE();
	return changes.toSorted((a, b) => hash(a) - hash(b));
}

export const listUpgrades = (seed: string): readonly Upgrade[] =>
	Object.entries(programs).flatMap(([programName, program]) =>
		program.faults.map((fault, index) => {
			const name = `${programName}-${index + 1}`;
			const pool = [...commonHarmlessChanges, ...program.harmless].filter(
				change => !('name' in change && 'name' in fault && change.name === fault.name),
			);
			const harmless = shuffle(pool, `${seed} ${name}`).slice(0, harmlessChangeCount);
			return {name, program, fault, changes: shuffle([...harmless, fault], `${name} ${seed}`)};
		}),
	);

/** Builds a release of two revisions around a run, as if its container had crashed that way three times. */
function buildObjects({program, changes}: Upgrade, {exitCode, reason}: Run): readonly Manifest[] {
	const labels = {app: 'web'};
	const revisions = [render('web', program, []), render('web', program, changes)];
	const manifests = revisions.map(({config, spec}) => [
		config,
		resource('apps/v1', 'Deployment', 'web', {
			spec: {selector: {matchLabels: labels}, template: {metadata: {labels}, spec}},
		}),
	]);
	const records = manifests.map((manifest, index) => {
		const {object, payload} = buildStored({
			revision: index + 1,
			created: (index + 1) * 1000,
			status: index === 0 ? 'superseded' : 'deployed',
			manifest: toManifestText(manifest),
		});
		return resource('v1', 'Secret', object.name, {
			type: 'helm.sh/release.v1',
			metadata: {labels: object.labels, creationTimestamp: object.createdAt},
			data: {release: payload},
		});
	});
	const status = {
		name: 'main',
		restartCount: 3,
		state: {waiting: {reason: 'CrashLoopBackOff'}},
		lastState: {terminated: {exitCode, reason}},
	};
	const pod = resource('v1', 'Pod', 'web-0', {
		metadata: {labels},
		spec: revisions[1]!.spec,
		status: {phase: 'Running', containerStatuses: [status]},
	});
	const metadata = {
		namespace: 'shop',
		creationTimestamp: at(2000),
		labels: {'app.kubernetes.io/managed-by': 'Helm'},
		annotations: {'meta.helm.sh/release-name': 'web', 'meta.helm.sh/release-namespace': 'shop'},
	};
	return [...records, ...manifests[1]!, pod].map(item => ({...item, metadata: {...metadata, ...item.metadata}}));
}

async function diagnose(upgrade: Upgrade, run: Run): Promise<Finding | undefined> {
	const from = await mkdtemp(path.join(os.tmpdir(), 'helm-triage-blame-'));
	const scenario = {
		name: upgrade.name,
		serverTime: at(2400),
		namespace: 'shop',
		kindsFrom: path.relative(from, path.join(path.dirname(recordingPath), 'discovery.json')),
		kinds: [],
		listed: [{apiVersion: 'v1', kind: 'Pod', namespaces: ['shop']}],
		logs: [true, false].map(previous => ({
			namespace: 'shop',
			pod: 'web-0',
			container: 'main',
			previous,
			lines: run.log,
		})),
	};
	try {
		await writeFile(path.join(from, 'scenario.json'), JSON.stringify(scenario));
		await writeFile(
			path.join(from, 'objects.json'),
			JSON.stringify({apiVersion: 'v1', kind: 'List', items: buildObjects(upgrade, run)}),
		);
		const query = {namespace: 'shop', name: 'web', live: true};
		const result = await drainSteps(
			triageRelease(await createRealSession({from}), query, new AbortController().signal),
		);
		if (!result.ok) {
			throw new Error(result.problem.message);
		}

		return result.value.triage.findings[0];
	} finally {
		await rm(from, {recursive: true});
	}
}

/** An answer is correct only if the first change is the faulty field, or the faulty line of the file. */
export async function scoreRecording({seed, runs}: Recording): Promise<readonly Outcome[]> {
	const outcomes: Outcome[] = [];
	for (const upgrade of listUpgrades(seed)) {
		const finding = await diagnose(upgrade, runs[upgrade.name]!);
		outcomes.push({
			upgrade,
			finding,
			isCorrect: finding?.changes?.[0]?.description.includes(getLabel(upgrade.fault)) === true,
		});
	}

	return outcomes;
}
