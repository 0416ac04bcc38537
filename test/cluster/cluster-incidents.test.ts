import {describe, expect, it} from 'vitest';
import {triageRelease} from '../../source/triage/pipeline.ts';
import {valueOf} from '../scenarios/value-of.ts';
import {openClusterSession} from './harness/session.ts';
import {isOwnCluster, startTrial} from './harness/start-trial.ts';
import {incidents} from './incidents/all.ts';

const {signal} = new AbortController();

/** The recommended option for each incident, or null if the user must decide. */
const recommended: Readonly<Record<string, string | null>> = {
	'stolen-object': 'adopt',
	'taken-by-release': 'repair',
	'removed-api': 'mark-failed',
	'removed-api-unnoticed': 'repair',
	'records-deleted': 'upgrade',
	'uninstall-finalizer': 'wait',
	gitops: null,
	argo: null,
};

const cases = incidents
	.filter(({name}) => Object.hasOwn(recommended, name))
	.flatMap(incident => incident.majors.map(major => ({name: `${incident.name}, Helm ${major}`, incident, major})));

describe('triage of incidents that need cluster context', () => {
	it.concurrent.for(cases)(
		'reports the expected rule and recommendation: $name',
		async ({incident: {name, row, release, make, ownCluster}, major}, {skip}) => {
			skip(ownCluster && !isOwnCluster(), 'requires the built-in test cluster');
			const trial = await startTrial();
			try {
				await make(trial, major);
				const session = await openClusterSession(trial.kubeconfig, {
					namespace: trial.namespace,
					clientDead: 'the test ended it',
					helm: trial.program(major),
				});
				const {triage} = await valueOf(
					triageRelease(session, {namespace: trial.namespace, name: release, live: true}, signal),
				);
				expect({row: triage.findings[0]?.row, recommended: triage.recommended?.id ?? null}).toEqual({
					row,
					recommended: recommended[name],
				});
				expect(triage.unknown.filter(({verb}) => verb !== null)).toEqual([]);
			} finally {
				await trial.end();
			}
		},
	);
});
