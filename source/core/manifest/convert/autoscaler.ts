import {isMapping, type Mapping} from '../../record/json-kinds.ts';
import {mapListField, getChildList, getChildMapping, withKey} from './parts.ts';
import {noteLosslessChange, type ResourceConverter} from './types.ts';

const metricSourceKeys: Readonly<Record<string, string>> = {
	Resource: 'resource',
	ContainerResource: 'containerResource',
	Pods: 'pods',
	Object: 'object',
	External: 'external',
};

const legacyMetricFields = ['targetAverageUtilization', 'targetAverageValue', 'targetValue', 'averageValue', 'metricName', 'metricSelector'];

const convertMetricTarget = ({targetAverageUtilization, targetAverageValue, targetValue, averageValue}: Mapping): Mapping => {
	if (targetAverageUtilization !== undefined) {
		return {type: 'Utilization', averageUtilization: targetAverageUtilization};
	}

	const average = targetAverageValue ?? averageValue;
	return average === undefined ? {type: 'Value', value: targetValue ?? null} : {type: 'AverageValue', averageValue: average};
};

const convertMetricSource = (source: Mapping): Mapping => {
	if (!legacyMetricFields.some(key => Object.hasOwn(source, key))) {
		return source;
	}

	const {metricName, metricSelector, selector, target, ...rest} = source;
	const kept = Object.fromEntries(Object.entries(rest).filter(([key]) => !legacyMetricFields.includes(key)));
	const labelSelector = metricSelector ?? selector;
	return {
		...kept,
		...isMapping(target) && {describedObject: target},
		...metricName !== undefined && {metric: {name: metricName, ...labelSelector !== undefined && {selector: labelSelector}}},
		target: convertMetricTarget(source),
	};
};

/** Returns null for an unknown metric type. */
const getMetricSourceKey = ({type}: Mapping): string | null => typeof type === 'string' && Object.hasOwn(metricSourceKeys, type) ? metricSourceKeys[type]! : null;

const isLegacyMetric = (metric: Mapping): boolean => {
	const key = getMetricSourceKey(metric);
	return key !== null && legacyMetricFields.some(name => Object.hasOwn(getChildMapping(metric, key), name));
};

/**
 * Unlike `v2beta1`, `autoscaling/v2` and `v2beta2` put a metric's target in a separate field (Kubernetes deprecation
 * guide, 1.25).
 */
export const convertAutoscaler: ResourceConverter = value => {
	const spec = getChildMapping(value, 'spec');
	if (!getChildList(spec, 'metrics').some(metric => isMapping(metric) && isLegacyMetric(metric))) {
		return {value, flags: []};
	}

	const metrics = mapListField(spec, 'metrics', metric => {
		const key = getMetricSourceKey(metric);
		return key !== null && isLegacyMetric(metric) ? withKey(metric, key, convertMetricSource(getChildMapping(metric, key))) : metric;
	});
	return {value: withKey(value, 'spec', metrics), flags: [noteLosslessChange('spec.metrics', 'now use a separate target field')]};
};
