/**
 * `npm run record NAME…` reproduces incidents on a real cluster with each applicable Helm version and writes them to
 * `fixtures/scenarios/`. `--all` skips incidents that would take megabytes, and adds no Helm 3 recordings.
 */
import path from 'node:path';
import process from 'node:process';
import type {Cluster} from '../source/kubernetes/types.ts';
import {writeRecording} from '../test/cluster/harness/recording.ts';
import {openClusterSession} from '../test/cluster/harness/session.ts';
import {startCluster} from '../test/cluster/harness/start.ts';
import {tools, type Programs} from '../test/cluster/harness/tool-list.ts';
import {ensureTools} from '../test/cluster/harness/tools.ts';
import {openTrial, type Major} from '../test/cluster/harness/trial.ts';
import {incidents} from '../test/cluster/incidents/all.ts';
import type {Incident} from '../test/cluster/incidents/incident.ts';
import {findRecording} from '../test/support/builders/recording.ts';

const log = (line: string): void => {
	process.stderr.write(`${line}\n`);
};

const getToolVersion = (id: string): string => tools.find(tool => tool.id === id)!.version;

type RecordingTarget = {readonly kubeconfig: string; readonly cluster: Cluster};

const recordIncident = async (
	incident: Incident,
	major: Major,
	programs: Programs,
	target: RecordingTarget,
): Promise<string> => {
	const trial = await openTrial(programs, target.kubeconfig);
	try {
		await incident.make(trial, major);
		const discovery = await target.cluster.discover(AbortSignal.timeout(10_000));
		if (!discovery.ok) {
			throw new Error(discovery.problem.message);
		}

		const name = `${incident.name}-helm${major}`;
		await writeRecording(trial, incident, major, {
			folder: path.join('fixtures', 'scenarios', name),
			kinds: discovery.value.kinds,
			serverTime: Date.now(),
			versions: {helm: getToolVersion(`helm${major}`), kubernetes: getToolVersion('kube-apiserver')},
		});
		return name;
	} finally {
		await trial.end();
	}
};

const requestedNames = new Set(process.argv.slice(2));
const selectedIncidents = incidents.filter(
	({name, bulky}) => (requestedNames.has('--all') && !bulky) || requestedNames.has(name),
);
if (selectedIncidents.length === 0) {
	log(
		`Specify the incidents to record, or --all:\n${incidents.map(({name, story}) => `  ${name}: ${story.join('; ')}`).join('\n')}`,
	);
	process.exitCode = 2;
} else {
	const programs = await ensureTools(log);
	const cluster = await startCluster(programs);
	try {
		const kubeconfig = cluster.kubeconfigs.admin;
		const session = await openClusterSession(kubeconfig);
		for (const incident of selectedIncidents) {
			const isWanted = (major: Major): boolean =>
				requestedNames.has(incident.name) || findRecording(incident.name, major).endsWith(String(major));
			for (const major of incident.majors.filter(isWanted)) {
				const startedAt = performance.now();
				const name = await recordIncident(incident, major, programs, {kubeconfig, cluster: session.cluster!});
				log(`recorded ${name} in ${((performance.now() - startedAt) / 1000).toFixed(1)} s`);
			}
		}
	} finally {
		await cluster.stop();
	}
}
