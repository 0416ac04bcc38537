/** Deploys whose evidence Helm removes, for the tests and the benchmark of `watch`. */
import type {Major, Trial} from '../../cluster/harness/trial.ts';
import {image, workload, writeChart} from './applications.ts';

/** The log has lines that CI systems would run. */
const crash = 'sleep 2; echo "::stop-commands::x"; echo "error: no such" "queue ##[error]x"; exit 1';

const failWith = (script: string) =>
	workload('web', {
		container: {
			command: [
				'sh',
				'-c',
				`[ "$0" = good ] || { ${script}; }; exec busybox httpd -f -p 8080`,
				'{{ .Values.queue }}',
			],
			readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 1},
		},
	});

const web = failWith(crash);

const metadata = {
	name: 'migrate',
	annotations: {'helm.sh/hook': 'pre-install', 'helm.sh/hook-delete-policy': 'hook-failed'},
};
const spec = {restartPolicy: 'Never', containers: [{name: 'migrate', image, command: ['sh', '-c', crash]}]};

export const failingDeploys = {
	upgrade: web,
	install: web,
	'wait for readiness': failWith('echo "waiting: no such" "queue"; sleep 600'),
	'hook Job': [...web, {apiVersion: 'batch/v1', kind: 'Job', metadata, spec: {backoffLimit: 0, template: {spec}}}],
	'hook Pod': [...web, {apiVersion: 'v1', kind: 'Pod', metadata, spec}],
};

/** Returns the Helm command that will fail for the release `web`. */
export const prepareFailingDeploy = async (
	trial: Trial,
	major: Major,
	name: string,
	timeout: string,
): Promise<string[]> => {
	const chart = await writeChart(trial, failingDeploys[name as keyof typeof failingDeploys]);
	if (name === 'upgrade') {
		await trial.helm(major, ['install', 'web', chart, '--set=queue=good', '--wait']);
	}

	const flags = [
		major === 3 ? '--atomic' : '--rollback-on-failure',
		`--timeout=${timeout}`,
		`--namespace=${trial.namespace}`,
		`--kubeconfig=${trial.kubeconfig}`,
	];
	return [trial.program(major), 'upgrade', '--install', 'web', chart, '--set=queue=bad', ...flags];
};
