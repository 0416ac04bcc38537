import {mkdir, writeFile} from 'node:fs/promises';
import path from 'node:path';
import {describe, expect, it} from 'vitest';
import type {Plan} from '../../source/actions/plan/types.ts';
import {createCommandLine} from './harness/in-process.ts';
import {inTrial} from './harness/start-trial.ts';
import {majors} from './harness/trial.ts';

const files = {
	'Chart.yaml': '{apiVersion: v2, name: web, version: 1.0.0}',
	'values.yaml': `{extra: none, auth: '{{ htpasswd "ops" "fixed: one" }}'}`,
	'templates/secret.yaml': `apiVersion: v1
kind: Secret
metadata: {name: web}
data:
  htpasswd: {{ tpl .Values.auth . | b64enc }}
  config: {{ printf "admin: %s" ("fixed-two" | bcrypt) | b64enc }}
  extra: {{ tpl .Values.extra . | b64enc }}
`,
	'templates/deployment.yaml': `apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata:
      labels: {app: web}
      annotations: {checksum/secret: {{ include "web/templates/secret.yaml" . | sha256sum | quote }}}
    spec: {containers: [{name: web, image: "web:1"}]}
`,
};

describe.each(majors)('salted hashes with Helm %i', major => {
	it(
		'upgrades past a new salt, but not past a generated password',
		inTrial(async trial => {
			const directory = path.join(trial.home, 'web');
			await mkdir(path.join(directory, 'templates'), {recursive: true});
			await Promise.all(
				Object.entries(files).map(async ([name, text]) => writeFile(path.join(directory, name), text)),
			);
			await trial.helm(major, ['install', 'web', directory, '--wait']);
			const cli = createCommandLine(trial, major);
			const valuesFile = path.join(trial.home, 'values.json');
			const preview = async (extra: string): Promise<Plan> => {
				await writeFile(valuesFile, JSON.stringify({extra}));
				const {plan} = await cli.json<{plan: Plan}>('upgrade', 'web', '-f', valuesFile, '--dry-run');
				return plan;
			};

			const blocked = [
				{code: 'unstable-render', object: `Secret/${trial.namespace}/web`},
				{code: 'unstable-render', object: `Deployment.apps/${trial.namespace}/web`},
			];
			expect(await preview('{{ randAlphaNum 16 | bcrypt }}')).toMatchObject({reasons: blocked});
			expect(await preview('{{ bcrypt "used as a key" | sha256sum }}')).toMatchObject({reasons: [blocked[0]]});
			const salted = await preview('{{ htpasswd "ci" "fixed-three" }}');
			expect(salted.reasons).toEqual([]);
			expect(salted.rollouts).toHaveLength(1);
			expect(salted.warnings).toContainEqual(expect.stringContaining('data.htpasswd'));
			await cli.act('upgrade', 'web', '-f', valuesFile, '--wait=hookOnly');
		}),
	);
});
