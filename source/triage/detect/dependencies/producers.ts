import {textAt} from '../../../kubernetes/fields.ts';
import {findConditionWithStatus} from '../../../kubernetes/object-fields.ts';
import {getLiveObjectName} from '../../../kubernetes/resource-name.ts';
import {formatResource, observe, suspect} from '../../causes/cause.ts';
import type {Cause} from '../../causes/types.ts';
import {getLiveGraph} from '../../resources/graphs.ts';
import type {Facts} from '../../types.ts';
import {shortenError} from '../pods/crash-output.ts';
import {explainFailure} from './explain-failure.ts';

/** Traces a pod that lacks a Secret or one of its keys to the resource that should produce it. */
export function traceToProducer(facts: Facts, cause: Cause): Cause | null {
	const graph = getLiveGraph(facts);
	const workload = ['missing-secret', 'missing-key'].includes(cause.code) ? graph.find(cause.resource) : null;
	const edge = (workload ? graph.edgesFrom(workload, 'config') : [])
		.filter(({to}) => to.kind === cause.dependency?.kind && to.name === cause.dependency.name)
		.flatMap(({to}) => graph.edgesTo(to, 'produces'))[0];
	if (edge === undefined) {
		return null;
	}

	const producer = getLiveObjectName(edge.from);
	const condition =
		findConditionWithStatus(edge.from, 'Ready', 'False') ?? findConditionWithStatus(edge.from, 'Synced', 'False');
	if (condition === null && cause.code === 'missing-key') {
		return null;
	}

	const policy = textAt(edge.from, 'spec.target.creationPolicy') ?? '';
	if (['Merge', 'None'].includes(policy) && cause.code === 'missing-secret') {
		const note = observe(
			producer,
			`has creationPolicy ${policy}, so it does not create ${formatResource(edge.to)}`,
		);
		return {...cause, evidence: [note, ...cause.evidence], explains: [cause.resource, producer]};
	}

	return explainFailure(cause, {
		code: 'secret-not-produced',
		resource: producer,
		reason: condition?.reason ?? null,
		confidence: condition === null ? 'likely' : 'certain',
		summary:
			`${formatResource(producer)} has not written ${formatResource(edge.to)}, which ${formatResource(cause.resource)} needs` +
			(condition === null ? '' : `: ${shortenError(condition.message || condition.reason)}`),
		evidence: [
			observe(
				producer,
				condition === null
					? 'reports no error'
					: [condition.reason, condition.message].filter(part => part !== '').join(': '),
			),
		],
		suspects: [suspect(producer, /^spec/u)],
		explains: [cause.resource, producer],
		avoid: [`Do not create ${formatResource(edge.to)} by hand: its controller owns it.`],
	});
}
