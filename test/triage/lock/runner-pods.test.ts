import {describe, expect, it} from 'vitest';
import type {JsonValue} from '../../../source/shared/json.ts';
import {describeRunnerPod} from '../../../source/triage/facts/locks/activity.ts';
import {
	commonRunnerNamespaces,
	findRunners,
	startedAfterRecord,
	type HelmClientQuery,
} from '../../../source/triage/facts/locks/runner-pods.ts';
import {at, start} from '../../support/builders/record.ts';

type PodInput = {
	readonly name?: string;
	readonly labels?: Readonly<Record<string, string>>;
	readonly annotations?: Readonly<Record<string, string>>;
	readonly image?: string;
	readonly command?: readonly string[];
	/** Seconds after the start. */
	readonly started?: number;
	readonly ended?: number;
};

const pod = ({
	name = 'runner',
	labels = {},
	annotations = {},
	image = 'registry.example.test/job:1',
	command = [],
	started = 50,
	ended,
}: PodInput): JsonValue => ({
	apiVersion: 'v1',
	kind: 'Pod',
	metadata: {name, namespace: 'ci', labels, annotations, creationTimestamp: at(started - 5)},
	spec: {containers: [{name: 'main', image, command}]},
	status: {
		phase: ended === undefined ? 'Running' : 'Failed',
		startTime: at(started - 4),
		containerStatuses: [
			{
				name: 'main',
				state:
					ended === undefined
						? {running: {startedAt: at(started)}}
						: {terminated: {exitCode: 137, startedAt: at(started), finishedAt: at(ended)}},
			},
		],
	},
});

const query: HelmClientQuery = {release: 'web', namespace: 'shop', since: start + 100_000, writer: 'Helm'};

const matchPod = (input: PodInput, overrides: Partial<HelmClientQuery> = {}) =>
	findRunners([pod(input)], {...query, ...overrides});

const gitlab = {annotations: {'job.runner.gitlab.com/id': '1'}};

describe('findRunners', () => {
	it.each([
		['a GitLab runner', gitlab],
		['a GitLab runner', {name: 'runner-abc-project-17-concurrent-0-xyz'}],
		['a GitHub Actions runner', {labels: {'actions-ephemeral': 'True'}}],
		['a GitHub Actions runner', {image: 'ghcr.io/actions/actions-runner:2.300'}],
		['a Terraform agent', {image: 'hashicorp/tfc-agent:1.15'}],
		['a Terraform agent', {name: 'infra-tf-runner'}],
		['a Pulumi agent', {image: 'pulumi/pulumi:3'}],
		['an Argo Workflows step', {labels: {'workflows.argoproj.io/workflow': 'deploy-1'}}],
		['a Tekton task', {labels: {'tekton.dev/taskRun': 'deploy-1'}}],
		['a Jenkins agent', {labels: {'jenkins/label': 'maven'}}],
		['a Buildkite agent', {labels: {'buildkite.com/job-uuid': '1'}}],
		['a Rancher Helm operation', {name: 'helm-operation-x7abc'}],
		['a pod that runs Helm', {command: ['sh', '-c', 'helm list -A']}],
		['a pod that runs Helm', {image: 'alpine/helm:3.22.0'}],
	] as const)('recognizes %s that was running when the record was created: %j', (label, input) => {
		expect(matchPod(input)).toMatchObject([
			{label, namespace: 'ci', tie: 'time', state: 'running', started: start + 50_000, ended: null},
		]);
	});

	it('ignores unrelated pods and invalid input', () => {
		expect(matchPod({})).toEqual([]);
		expect(findRunners([null, 'text', {kind: 'Pod'}], query)).toEqual([]);
	});

	it('ignores runners that were not running when the record was created', () => {
		expect(matchPod({...gitlab, started: 110})).toEqual([]);
		expect(matchPod({...gitlab, started: 10, ended: 90})).toEqual([]);
		expect(matchPod(gitlab, {since: null})).toEqual([]);
	});

	it('tolerates one second of clock skew', () => {
		expect(matchPod({...gitlab, started: 101})).toHaveLength(1);
		expect(matchPod({...gitlab, started: 10, ended: 99})).toMatchObject([{state: 'ended', ended: start + 99_000}]);
	});

	it.each([
		['by a command', {command: ['helm', 'upgrade', '--install', 'web', './chart']}],
		['by a script', {command: ['sh', '-c', 'set -e; helm -n shop upgrade web ./chart --wait && echo done']}],
		[
			'when flags precede the release name',
			{
				command: [
					'helm',
					'--debug',
					'upgrade',
					'--timeout',
					'5m',
					'--install',
					'--namespace=shop',
					'web',
					'./chart',
				],
			},
		],
		['by a quoted name', {command: ['sh', '-c', 'helm upgrade --install "web" ./chart']}],
		['when Helm is invoked by its full path', {command: ['/usr/local/bin/helm', 'rollback', 'web', '3']}],
		['by its k3s label', {labels: {'helmcharts.helm.cattle.io/chart': 'web'}, name: 'helm-install-web-x'}],
	] as const)('links a pod to the release %s', (_, input) => {
		expect(matchPod(input)).toMatchObject([{tie: 'release'}]);
	});

	it.each([
		['another release', {command: ['helm', 'upgrade', 'web-2', './chart']}],
		[
			'a namespace with the same name',
			{command: ['helm', 'upgrade', '-n', 'web', '--timeout', '5m', 'api', './web']},
		],
		['an unrelated command in the script', {command: ['sh', '-c', 'helm upgrade other ./other; echo web']}],
		['a chart with the same name', {command: ['helm', 'template', 'web']}],
		['another k3s chart', {labels: {'helmcharts.helm.cattle.io/chart': 'traefik'}}],
	] as const)('does not mistake %s for the release', (_, input) => {
		expect(matchPod(input)).toMatchObject([{tie: 'time'}]);
	});

	it('includes a controller only if it wrote the record, and detects restarts', () => {
		const flux = {labels: {app: 'helm-controller'}, started: 110};
		expect(matchPod(flux)).toEqual([]);
		const [runner] = matchPod(flux, {writer: 'helm-controller'});
		expect(runner).toMatchObject({label: "Flux's helm-controller", tie: 'writer', started: start + 110_000});
		expect(startedAfterRecord(runner!, start + 100_000)).toBe(true);
		expect(startedAfterRecord({started: start + 101_000}, start + 100_000)).toBe(false);
		expect(startedAfterRecord({started: null}, start)).toBe(false);
	});

	it('matches release names literally', () => {
		expect(matchPod({command: ['helm', 'upgrade', 'w.b']}, {release: 'w.b'})).toMatchObject([{tie: 'release'}]);
		expect(
			matchPod({command: ['helm', 'upgrade', 'web-by-pod', './chart']}, {release: 'web-by-pod'}),
		).toMatchObject([{tie: 'release'}]);
		expect(matchPod({command: ['helm', 'upgrade', 'wxb']}, {release: 'w.b'})).toMatchObject([{tie: 'time'}]);
		expect(matchPod({command: ['helm', 'upgrade', 'x']}, {release: '(['})).toMatchObject([{tie: 'time'}]);
	});

	it('describes terminated and running pods', () => {
		const [runner] = matchPod({...gitlab, ended: 160});
		expect(describeRunnerPod(runner!, start + 220_000)).toMatchInlineSnapshot(
			`"pod ci/runner (a GitLab runner) was running when the record was created and may have run Helm; it terminated, 1 min ago"`,
		);
		expect(
			describeRunnerPod({...runner!, state: 'running', tie: 'release', ended: null}, start + 110_000),
		).toMatchInlineSnapshot(
			`"pod ci/runner (a GitLab runner) targets this release; it has been running for 1 min"`,
		);
	});
});

describe('commonRunnerNamespaces', () => {
	it('lists fewer than 25 namespaces without duplicates', () => {
		expect(new Set(commonRunnerNamespaces).size).toBe(commonRunnerNamespaces.length);
		expect(commonRunnerNamespaces.length).toBeLessThan(25);
	});
});
