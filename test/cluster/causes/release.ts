import {mkdir, symlink, writeFile} from 'node:fs/promises';
import path from 'node:path';
import process from 'node:process';
import {execa} from 'execa';
import {expect, inject, vi} from 'vitest';
import {diagnoseFacts} from '../../../source/actions/diagnose.ts';
import {createCachedSession} from '../../../source/session/cache.ts';
import type {Session} from '../../../source/session/types.ts';
import {collectReleaseFacts, type TriageQuery} from '../../../source/triage/pipeline.ts';
import type {Facts, Triage} from '../../../source/triage/types.ts';
import {valueOf} from '../../scenarios/value-of.ts';
import {claim, resource, toManifestText, type Manifest} from '../../support/builders/manifests.ts';
import {getBundle} from '../harness/built.ts';
import {openClusterSession} from '../harness/session.ts';
import {apply, until, type Major, type Trial} from '../harness/trial.ts';

const {signal} = new AbortController();

/** A simulated container writes no log of its own. */
function replaceLogs({health}: Facts, lines: readonly string[] | undefined): Facts['health'] {
	if (!health.known || lines === undefined) {
		return health;
	}

	const workloads = (health.value.workloads ?? []).map(item => ({
		...item,
		logs: (item.logs ?? []).map(log => ({...log, lines})),
	}));
	return {...health, value: {...health.value, workloads}};
}

/** With `isOverdue`, the grace periods for pods and controllers count as expired. */
export async function diagnose(
	session: Session,
	query: TriageQuery,
	isOverdue: boolean,
	log?: readonly string[],
): Promise<Triage> {
	const cached = createCachedSession(session);
	const read = await valueOf(collectReleaseFacts(session, {...query, live: true}, signal, cached));
	const now = read.facts.now! + (isOverdue ? 600_000 : 0);
	return valueOf(
		diagnoseFacts(cached, {...read, facts: {...read.facts, now, health: replaceLogs(read.facts, log)}}, signal),
	);
}

export async function openRelease(trial: Trial, major: Major) {
	const {namespace, home, kubeconfig} = trial;
	const chart = path.join(home, 'chart');
	await mkdir(path.join(chart, 'templates'), {recursive: true});
	await mkdir(path.join(chart, 'crds'));
	await writeFile(path.join(chart, 'Chart.yaml'), 'apiVersion: v2\nname: shop\nversion: 1.0.0\n');
	await symlink(trial.program(major), path.join(home, 'helm'));
	await symlink(inject('cluster').programs.kubectl, path.join(home, 'kubectl'));
	await writeFile(
		path.join(home, 'helm-triage'),
		`#!/bin/sh\nexec "${process.execPath}" "${getBundle().cli}" "$@"\n`,
		{mode: 0o755},
	);
	const environment = {PATH: `${home}:${process.env['PATH']}`, HOME: home};
	const session = await openClusterSession(kubeconfig, {namespace, environment});
	const shell = async (command: string) =>
		execa('bash', ['-o', 'pipefail', '-c', command], {env: environment, extendEnv: false});
	let isOverdue = false;
	let log: readonly string[] | undefined;
	const waitFor = async (check: (triage: Triage) => void): Promise<Triage> =>
		vi.waitFor(
			async () => {
				const triage = await diagnose(session, {namespace, name: 'shop'}, isOverdue, log);
				check(triage);
				return triage;
			},
			{timeout: 40_000, interval: 700},
		);
	const expectCause = async (code: string): Promise<Triage> =>
		waitFor(({findings}) => {
			expect(findings[0]?.cause?.code ?? findings[0]?.row, findings.map(({title}) => title).join('\n')).toBe(
				code,
			);
		});
	const expectHealthy = async (): Promise<Triage> =>
		waitFor(({findings, live}) => {
			// A live patch is drift until the chart is corrected.
			expect(
				findings
					.filter(({cause, severity, row}) => Boolean(cause) || (severity !== 'info' && row !== 'drift'))
					.map(({title}) => title),
			).toEqual([]);
			expect(live?.ready).toBe(live?.objects);
		});
	const deploy = async (manifests: readonly Manifest[], ...flags: string[]): Promise<void> => {
		const template = toManifestText(manifests).replaceAll(/"(\{\{ toJson [^"]+)"/gv, '$1');
		await writeFile(path.join(chart, 'templates/all.yaml'), template);
		await trial.helm(major, ['upgrade', '--install', 'shop', chart, '--disable-openapi-validation', ...flags], {
			mayFail: true,
		});
	};

	return {
		trial,
		major,
		clientSide: major === 4 ? ['--server-side=false'] : [],
		deploy,
		expectCause,
		expectHealthy,
		/** Returns once the second in which the pods started is over, since timestamps are no more precise. */
		async deployHealthy(manifests: readonly Manifest[], ...flags: string[]): Promise<void> {
			await deploy(manifests, ...flags);
			await expectHealthy();
			const second = Math.ceil(Date.now() / 1000);
			await until('the next second', async () => Date.now() > second * 1000);
		},
		setLog(lines: readonly string[]): void {
			log = lines;
		},
		skipGracePeriods(): void {
			isOverdue = true;
		},
		setStatus: async (target: string, status: object) =>
			trial.kubectl([
				'patch',
				target,
				'--subresource=status',
				'--type=merge',
				`--patch=${JSON.stringify({status})}`,
			]),
		/** Waits for the only pod to be scheduled. */
		findPod: async (): Promise<string> =>
			vi.waitUntil(
				async () => {
					const {stdout} = await trial.kubectl([
						'get',
						'pods',
						'--field-selector=spec.nodeName!=',
						'--output=name',
					]);
					return stdout;
				},
				{timeout: 40_000, interval: 300},
			),
		writeCrd: async (crd: Manifest) => writeFile(path.join(chart, 'crds/crd.yaml'), toManifestText([crd])),
		async createClusterResources(...manifests: readonly Manifest[]): Promise<void> {
			trial.atEnd(async () =>
				trial.kubectl([
					'delete',
					'--wait=false',
					'--ignore-not-found',
					...manifests.map(({kind, metadata}) => `${kind}/${metadata.name}`),
				]),
			);
			await apply(trial, ...manifests);
		},
		/** Runs the option that only reads, which is never the recommended one. */
		async inspect(code: string, expectedCommand: RegExp): Promise<void> {
			const {findings, recommended} = await expectCause(code);
			const command = findings[0]?.options.find(({id}) => id === 'inspect')?.command ?? '';
			expect(recommended).toBeNull();
			expect(command).toMatch(expectedCommand);
			await shell(command);
		},
		async follow(code: string, expectedCommand: RegExp): Promise<void> {
			const {recommended} = await expectCause(code);
			const command = recommended?.helmCommand ?? recommended?.command ?? '';
			expect(command).toMatch(expectedCommand);
			const plan = /^helm-triage (?:delete-pod|repair|restart|rollback|upgrade) /v.test(command)
				? await shell(`${command} --dry-run -o json`)
				: null;
			await shell(
				plan === null
					? command
					: `${command} --confirm=shop --digest=${/"digest": ?"([^"]+)"/v.exec(plan.stdout)![1]}`,
			);
		},
	};
}

export type Incident = (release: Awaited<ReturnType<typeof openRelease>>) => Promise<void>;

export const badUpgrade =
	(code: string, command: RegExp, before: readonly Manifest[], after: readonly Manifest[]): Incident =>
	async ({deployHealthy, deploy, follow}) => {
		await deployHealthy(before);
		await deploy(after);
		await follow(code, command);
	};

export const rollback = /helm rollback shop 1 /v;

/** Each volume has a class of its own name. Without one, a pending claim of a concurrent test could bind it. */
export const volume = (name: string, spec: object) =>
	resource('v1', 'PersistentVolume', name, {
		spec: {
			storageClassName: name,
			accessModes: ['ReadWriteOnce'],
			capacity: {storage: '1Gi'},
			hostPath: {path: '/data'},
			...spec,
		},
	});

export const claimForVolume = (name: string) => claim({volumeName: name, storageClassName: name});
