import {formatApplicationStatus, listApplicationErrors} from '../../../gitops/argo.ts';
import {evaluateResourceHealth} from '../../../health/status.ts';
import {quoteCommand} from '../../../helm/command.ts';
import {getName, textAt} from '../../../kubernetes/fields.ts';
import {buildInspection, createReleaseCause} from '../../causes/cause.ts';
import {createEvidence, createUncheckedEvidence} from '../../causes/evidence.ts';
import type {Detector} from '../../causes/types.ts';
import {shortenFluxError} from './helm-release.ts';

export const detectArgoApplications: Detector = facts =>
	(facts.gitops?.argo ?? []).map(application => {
		const {name, namespace, live} = application;
		const workloads = application.workloads.map(workload => ({
			label: `${textAt(workload, 'kind')}/${getName(workload)}`,
			...evaluateResourceHealth(workload),
		}));
		const unready = workloads.find(({status}) => status !== 'ready');
		const errors = listApplicationErrors(application);
		const problem = unready === undefined ? errors[0] : `${unready.label} is not ready`;
		const {label} = unready ?? workloads[0]!;
		const where = `Application ${name}`;
		const status = formatApplicationStatus(application);
		return createReleaseCause(facts, {
			code: 'argo-application',
			rule: problem === undefined ? 'gitops-managed' : 'gitops-failed',
			summary:
				`Argo CD manages ${name}${live === null ? '' : ` (${status})`} and writes no Helm records` +
				(problem === undefined ? '' : `: ${shortenFluxError(facts, problem)}`),
			meaning: 'Helm cannot show or roll back this application. Change it in Git or in Argo CD.',
			evidence: [
				live === null
					? createUncheckedEvidence('its sync and health status', where)
					: createEvidence(status, where),
				...errors.map(error => createEvidence(error, where)),
				...workloads.map(workload =>
					createEvidence(`${workload.label}: ${workload.reason ?? workload.status}`),
				),
			],
			fixes: [
				buildInspection(
					`Diagnose ${label}`,
					{
						command: quoteCommand([
							'helm-triage',
							'triage',
							label.toLowerCase(),
							...facts.connectionFlags,
							`--namespace=${namespace}`,
						]),
						needs: [],
					},
					'Reads its pods, events and logs.',
				),
			],
			recommended: unready === undefined ? null : 'fix',
		});
	});
