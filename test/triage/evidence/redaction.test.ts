/** The final filter cannot recognize a secret that was cut, so the evidence must be redacted before anything cuts it. */
import {expect, it} from 'vitest';
import {listRows} from '../../../source/triage/render/rows.ts';
import {resource, service, workload, type Manifest} from '../../support/builders/manifests.ts';
import {at} from '../../support/builders/record.ts';
import type {Situation} from '../causes/situation.ts';
import {crash, dataFields, envFields, now, observe, repeat, serve, withEnv, writtenBy} from './scene.ts';

const password = 'zebra-quartz-walnut-violin-4471';
const secret = (value: string): Manifest => resource('v1', 'Secret', 'db', {data: {login: btoa(value)}});
const pad = (length: number): string => `${'a '.repeat(length / 2)}${password}${' b'.repeat(100)}`;
const edit = {manager: 'kubectl-edit', time: 9000};
const [edited, editedPod] = serve(withEnv({OPTIONS: pad(44)}));

const situations: Readonly<Record<string, Situation>> = {
	'a long value in a revision': {
		before: [secret(password), withEnv({})],
		live: [secret(password), ...crash(withEnv({OPTIONS: pad(14)}))],
	},
	'a long value in an edit': {
		stored: [secret(password), withEnv({OPTIONS: 'none'})],
		live: [secret(password), writtenBy(edited!, {...edit, fields: envFields('OPTIONS')}), editedPod!],
	},
	'a line of a file in a Secret': {
		stored: [secret('user app\nlogin first\n')],
		live: [writtenBy(secret(`user app\nlogin ${password}\n`), {...edit, fields: dataFields('login')})],
	},
	'a long event': {
		live: [
			secret(password),
			service(),
			...serve(workload()),
			resource('v1', 'Event', 'event', {
				type: 'Warning',
				reason: 'Failed',
				message: pad(66),
				lastTimestamp: at(now),
				involvedObject: {apiVersion: 'v1', kind: 'Service', name: 'web', namespace: 'shop'},
			}),
		],
	},
	'a long log line': {
		live: [secret(password), ...serve(workload())],
		logs: {'web-0': repeat(`ERROR ${pad(136)}`, 9900)},
	},
	'a lifecycle hook': {
		live: crash(
			workload({container: {lifecycle: {preStop: {exec: {command: ['stop', '--password', password]}}}}}),
			{started: 9800},
		),
	},
};

it.each(Object.entries(situations))('shows no part of a secret in %s', async (_title, situation) => {
	const triage = await observe(situation);
	const rows = listRows(triage, triage.findings[0]).map(({text, emphasis}) => [text, emphasis]);
	expect(JSON.stringify(triage.evidence)).toContain('⟨#');
	expect(JSON.stringify([triage.evidence, rows])).not.toMatch(/zebra|4471/v);
});
