import {isMapping, type Mapping} from '../../record/json-kinds.ts';
import {eachAt, itemsAt, mappingAt, withKey} from './parts.ts';
import {moved, type Convert} from './types.ts';

const sources: Readonly<Record<string, string>> = {
	Resource: 'resource',
	ContainerResource: 'containerResource',
	Pods: 'pods',
	Object: 'object',
	External: 'external',
};

const old = ['targetAverageUtilization', 'targetAverageValue', 'targetValue', 'averageValue', 'metricName', 'metricSelector'];

const targetOf = ({targetAverageUtilization, targetAverageValue, targetValue, averageValue}: Mapping): Mapping => {
	if (targetAverageUtilization !== undefined) {
		return {type: 'Utilization', averageUtilization: targetAverageUtilization};
	}

	const average = targetAverageValue ?? averageValue;
	return average === undefined ? {type: 'Value', value: targetValue ?? null} : {type: 'AverageValue', averageValue: average};
};

const sourceOf = (source: Mapping): Mapping => {
	if (!old.some(key => Object.hasOwn(source, key))) {
		return source;
	}

	const {metricName, metricSelector, selector, target, ...rest} = source;
	const kept = Object.fromEntries(Object.entries(rest).filter(([key]) => !old.includes(key)));
	const measured = metricSelector ?? selector;
	return {
		...kept,
		...isMapping(target) && {describedObject: target},
		...metricName !== undefined && {metric: {name: metricName, ...measured !== undefined && {selector: measured}}},
		target: targetOf(source),
	};
};

/** Returns null for an unknown metric type. */
const keyOf = ({type}: Mapping): string | null => typeof type === 'string' && Object.hasOwn(sources, type) ? sources[type]! : null;

const isOld = (metric: Mapping): boolean => {
	const key = keyOf(metric);
	return key !== null && old.some(name => Object.hasOwn(mappingAt(metric, key), name));
};

/**
 * Unlike `v2beta1`, `autoscaling/v2` and `v2beta2` put a metric's target in a separate field (Kubernetes deprecation
 * guide, 1.25).
 */
export const autoscaler: Convert = value => {
	const spec = mappingAt(value, 'spec');
	if (!itemsAt(spec, 'metrics').some(metric => isMapping(metric) && isOld(metric))) {
		return {value, flags: []};
	}

	const metrics = eachAt(spec, 'metrics', metric => {
		const key = keyOf(metric);
		return key !== null && isOld(metric) ? withKey(metric, key, sourceOf(mappingAt(metric, key))) : metric;
	});
	return {value: withKey(value, 'spec', metrics), flags: [moved('spec.metrics', 'now use a separate target field')]};
};
