import {readdirSync} from 'node:fs';
import path from 'node:path';
import {describe, expect, it} from 'vitest';
import {parseOptionRequest} from '../../source/actions/arguments.ts';
import {findAction} from '../../source/actions/registry.ts';
import {parseFlags} from '../../source/cli/parse/flags.ts';
import {defineValueFlag} from '../../source/shared/flags.ts';
import {drainSteps} from '../../source/shared/progress.ts';
import {triageRelease} from '../../source/triage/pipeline.ts';
import {formatArguments} from '../../source/triage/request.ts';
import {demoSession} from '../support/ui/demo-session.ts';

/** The request that the command line makes of these arguments. */
function parse(name: string, ...argv: readonly string[]) {
	const action = findAction(name);
	const given = parseFlags(argv, [...(action?.flags ?? []), defineValueFlag('acknowledge CODE', 'list', '')], '');
	const request = given.ok ? action?.parse({...given.value, revision: null}) : undefined;
	return request?.ok === true ? request.value : null;
}

describe('action arguments', () => {
	it.each(['failed', 'deployed', 'aside'] as const)('parses unlock --to %s', strategy => {
		expect(parse('unlock', `--to=${strategy}`)).toEqual({kind: 'unlock', strategy});
	});

	it.each([
		[[], {kind: 'uninstall', keepHistory: false, bringBack: false, flags: {}}],
		[['--keep-history'], {kind: 'uninstall', keepHistory: true, bringBack: false, flags: {}}],
		[['--no-hooks'], {kind: 'uninstall', keepHistory: false, bringBack: false, flags: {noHooks: true}}],
		[['--bring-back'], {kind: 'uninstall', keepHistory: false, bringBack: true, flags: {}}],
	] as const)('parses an uninstall with flags %j', (extraFlags, request) => {
		expect(parse('uninstall', ...extraFlags)).toEqual(request);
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
		expect(parse('repair', `--fix=${fix}`, ...extraFlags)).toEqual({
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
		expect(parse('adopt', 'ConfigMap/a', 'Deployment.apps/payments/b', ...flags)).toEqual({
			kind: 'adopt',
			manifest: null,
			log: null,
			objects: ['ConfigMap/a', 'Deployment.apps/payments/b'],
			...choice,
		});
	});

	it.each([
		['adopt'],

		['repair'],
		['repair', '--fix=everything'],
		['repair', '--fix=prune'],
		['repair', '--fix=prune', '--keep=0'],
		['show', 'values', '--recover=values-1.yaml'],
		['unlock', '--to=elsewhere'],
		['unlock'],
		['constructor'],
	])('returns null for a request that cannot be planned: %s %s', (action, ...argv) => {
		expect(parse(action, ...argv)).toBeNull();
	});
});

const scenarios = readdirSync(path.join(import.meta.dirname, '../../fixtures/scenarios')).filter(
	name => name !== 'mixed-releases',
);

describe('suggested commands in recorded incidents', () => {
	it.each(scenarios)('plans the request that each printed command makes in %s', async name => {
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
						.flatMap(({command, request}) =>
							// `show` and `diff` only print, so they have no plan.
							command !== null && /^helm-triage (?!show |diff )/v.test(command)
								? [{command, request}]
								: [],
						)
				: [];
			for (const {command, request} of suggestions) {
				const planned = parseOptionRequest(request!);
				expect(planned, command).not.toBeNull();
				expect(planned, command).toEqual(parse(request!.action, ...formatArguments(request!)));
			}
		}
	});
});
