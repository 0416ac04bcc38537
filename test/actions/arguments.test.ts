import {readdirSync} from 'node:fs';
import path from 'node:path';
import {describe, expect, it} from 'vitest';
import {parseSuggestedCommand} from '../../source/actions/arguments.ts';
import {buildActionCommand, buildAdoptCommand, buildRepairCommand, quoteCommand} from '../../source/helm/command.ts';
import {drainSteps} from '../../source/shared/progress.ts';
import {triageRelease} from '../../source/triage/collect/facts.ts';
import {demoSession} from '../support/ui/demo-session.ts';

const release = {namespace: 'payments', name: 'api'};

const target = {release: 'api', namespace: 'payments', connectionFlags: ['--context=prod eu']};

describe('parseSuggestedCommand', () => {
	it.each(['failed', 'deployed', 'aside'] as const)('parses unlock --to %s', strategy => {
		expect(
			parseSuggestedCommand(
				quoteCommand(buildActionCommand('unlock', {...target, more: [`--to=${strategy}`]})),
				release,
			),
		).toEqual({kind: 'unlock', strategy});
	});

	it.each([
		[[], {kind: 'uninstall', keepHistory: false, bringBack: false, flags: {}}],
		[['--keep-history'], {kind: 'uninstall', keepHistory: true, bringBack: false, flags: {}}],
		[['--no-hooks'], {kind: 'uninstall', keepHistory: false, bringBack: false, flags: {noHooks: true}}],
		[['--bring-back'], {kind: 'uninstall', keepHistory: false, bringBack: true, flags: {}}],
	] as const)('parses an uninstall with flags %j', (extraFlags, request) => {
		expect(parseSuggestedCommand(buildActionCommand('uninstall', {...target, more: extraFlags}), release)).toEqual(
			request,
		);
	});

	it.each([
		['labels', ['--record=3', '--believe=body'], {record: '3', believe: 'body'}],
		['deployed', [], {}],
		['apis', ['--in-place'], {inPlace: true}],
		[
			'keep',
			['--object=PersistentVolumeClaim/payments/data', "--object=Secret/payments/it's"],
			{objects: ['PersistentVolumeClaim/payments/data', "Secret/payments/it's"]},
		],
		['aside', ['--record=sh.helm.release.v1.api.v3'], {record: 'sh.helm.release.v1.api.v3'}],
		['prune', ['--keep=10'], {limit: 10}],
	] as const)('parses repair --fix %s with flags %j', (fix, extraFlags, choice) => {
		expect(
			parseSuggestedCommand(quoteCommand(buildRepairCommand({...target, fix, more: extraFlags})), release),
		).toEqual({
			kind: 'repair',
			choice: {
				fix,
				record: null,
				believe: null,
				inPlace: false,
				limit: null,
				objects: [],
				finalizer: null,
				...choice,
			},
		});
	});

	it.each([
		[[], {direction: 'adopt', keep: false}],
		[['--keep'], {direction: 'adopt', keep: true}],
		[['--let-go'], {direction: 'let-go', keep: false}],
	] as const)('parses the resources of an adopt command with flags %j', (flags, choice) => {
		expect(
			parseSuggestedCommand(
				quoteCommand(
					buildAdoptCommand({...target, more: ['ConfigMap/a', 'Deployment.apps/payments/b', ...flags]}),
				),
				release,
			),
		).toEqual({
			kind: 'adopt',
			manifest: null,
			log: null,
			objects: ['ConfigMap/a', 'Deployment.apps/payments/b'],
			...choice,
		});
	});

	it('returns null for a command about another release', () => {
		const command = buildActionCommand('unlock', {...target, more: ['--to=failed']});
		expect(parseSuggestedCommand(command, {namespace: 'payments', name: 'web'})).toBeNull();
		expect(parseSuggestedCommand(command, {namespace: 'shop', name: 'api'})).toBeNull();
		expect(parseSuggestedCommand(command, {namespace: null, name: 'api'})).toEqual({
			kind: 'unlock',
			strategy: 'failed',
		});
	});

	it.each([
		'helm-triage adopt api --namespace=payments',
		'helm-triage adopt api --log=build.log --namespace=payments',
		'helm-triage repair api',
		'helm-triage repair api --fix=everything',
		'helm-triage repair api --fix=prune',
		'helm-triage repair api --fix=prune --keep=0',
		'helm rollback api 1 --namespace=payments',
		'helm-triage show api@1 values --recover=values-1.yaml --namespace=payments',
		'helm-triage unlock api --to=elsewhere',
		'helm-triage unlock api',
		'helm-triage constructor api',
		'kubectl delete job migrate; helm-triage unlock api --to=failed',
		'',
	])('returns null for a command that cannot be planned: %s', command => {
		expect(parseSuggestedCommand(command, release)).toBeNull();
	});
});

const scenarios = readdirSync(path.join(import.meta.dirname, '../../fixtures/scenarios')).filter(
	name => name !== 'mixed-releases',
);

describe('suggested commands in recorded incidents', () => {
	it.each(scenarios)('parses every helm-triage action suggested for %s', async name => {
		const {session, memory} = await demoSession({}, scenario => scenario, name);
		const [first] = memory.records.all();
		const names = new Set(memory.records.all().map(({object: {labels}}) => labels['name'] ?? labels['NAME'] ?? ''));
		for (const releaseName of names) {
			const result = await drainSteps(
				triageRelease(
					session,
					{namespace: first!.object.namespace, name: releaseName, live: true},
					new AbortController().signal,
				),
			);
			const suggestions = result.ok
				? result.value.triage.findings
						.flatMap(({options}) => options)
						.flatMap(({id, command}) =>
							// `show` and `diff` only print, so they have no plan.
							command !== null && /^helm-triage (?!show |diff )/v.test(command) ? [{id, command}] : [],
						)
				: [];
			expect(
				suggestions.filter(
					({command}) =>
						parseSuggestedCommand(command, {namespace: first!.object.namespace, name: releaseName}) ===
						null,
				),
			).toEqual([]);
		}
	});
});
