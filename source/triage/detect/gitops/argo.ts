import {findApplicationProblem, formatApplicationStatus} from '../../../gitops/application.ts';
import type {LiveApplication, ArgoFacts} from '../../../gitops/types.ts';
import {evaluateResourceHealth} from '../../../health/status.ts';
import {listAt, textAt} from '../../../kubernetes/fields.ts';
import {getLiveObjectName} from '../../../kubernetes/resource-name.ts';
import {compact} from '../../../shared/compact.ts';
import {createReleaseCause, formatNames, formatResource} from '../../causes/cause.ts';
import {createEvidence} from '../../causes/evidence.ts';
import type {Cause} from '../../causes/types.ts';
import type {Evidence, Facts} from '../../types.ts';
import {shortenFluxError} from './helm-release.ts';

function quoteResourceStatuses({name, live}: LiveApplication): readonly Evidence[] {
	const byStatus = Map.groupBy(listAt(live, 'status.resources'), entry => {
		const health = textAt(entry, 'health.status') ?? 'Healthy';
		return health === 'Healthy' ? (textAt(entry, 'status') ?? 'Synced') : health;
	});
	byStatus.delete('Synced');
	return Array.from(byStatus, ([status, entries]) => {
		const names = entries.map(entry => `${textAt(entry, 'kind')}/${textAt(entry, 'name')}`);
		return createEvidence(`${status}: ${formatNames(names)}`, `Application ${name}`);
	});
}

function reportStatus(facts: Facts, application: LiveApplication, isExplained: boolean): Cause | null {
	const {namespace, name, errors, sync, health} = application;
	const problem = isExplained ? errors[0] : findApplicationProblem(application);
	const common = {
		code: 'argo-application',
		resource: {kind: 'Application', namespace, name},
		evidence: [
			...quoteResourceStatuses(application),
			...errors
				.map(error => createEvidence(error, `Application ${name}`))
				.filter(({what}, index) => index > 0 || shortenFluxError(facts, what) !== what),
		],
	};
	const summary = `Argo CD reports ${name} as ${formatApplicationStatus(application)}`;
	if (problem === undefined) {
		const meaning = 'The live resources differ from their source.';
		return sync === 'OutOfSync'
			? createReleaseCause(facts, {...common, rule: 'gitops-managed', summary, meaning})
			: null;
	}

	const meaning =
		errors.length > 0 ? 'Changes to its source may not be live.' : 'Argo CD finds a resource missing or failing.';
	return createReleaseCause(facts, {
		...common,
		rule: 'gitops-failed',
		summary:
			errors.length > 0 ? `Argo CD reports an error for ${name}: ${shortenFluxError(facts, problem)}` : summary,
		meaning,
		...(health === 'Degraded' && !isExplained && {impact: {level: 'degraded', summary: meaning}}),
	});
}

/** For reports and plans, which are about release records and do not read the application's pods. */
function reportMissingRecords(facts: Facts, {name, application, tracked}: ArgoFacts): Cause {
	const unready = tracked.find(item => evaluateResourceHealth(item).status !== 'ready');
	const problem = unready === undefined ? '' : `: ${formatResource(getLiveObjectName(unready))} is not ready`;
	return createReleaseCause(facts, {
		code: 'argo-application',
		rule: unready === undefined ? 'gitops-managed' : 'gitops-failed',
		summary: `Argo CD manages ${name} and writes no Helm records${problem}`,
		meaning: 'Helm cannot show or roll back this application. Only triage checks its pods.',
		evidence: [createEvidence(formatApplicationStatus(application), `Application ${name}`)],
	});
}

/** An Application's health sums up all of its resources, so it adds nothing to a cause and says nothing about one workload. */
export function traceApplication(facts: Facts, causes: readonly Cause[]): readonly Cause[] {
	const argo = facts.gitops?.argo;
	if (!argo) {
		return [];
	}

	const {standIn} = facts.release;
	const isExplained =
		standIn?.type === 'resources' || causes.some(({impact}) => !['info', 'risk'].includes(impact.level));
	const status = argo.application && reportStatus(facts, argo.application, isExplained);
	return compact([status, standIn === undefined && reportMissingRecords(facts, argo)]);
}
