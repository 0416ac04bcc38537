import {isList, isMapping} from '../../../record/json-kinds.ts';
import type {JsonValue} from '../../../record/types.ts';
import {getFieldOrNull, toMappingOrEmpty, getStringOr} from './around.ts';
import type {DefaultingContext, FieldDefaults} from './types.ts';

const createScalingPolicy = (type: string, value: number): JsonValue => ({type, value, periodSeconds: 15});

const defaultScaleUpRules: JsonValue = {
	stabilizationWindowSeconds: 0,
	selectPolicy: 'Max',
	policies: [createScalingPolicy('Pods', 4), createScalingPolicy('Percent', 100)],
};

const defaultScaleDownRules: JsonValue = {selectPolicy: 'Max', policies: [createScalingPolicy('Percent', 100)]};

const getDefaultScalingRules = ({path}: DefaultingContext): JsonValue | undefined => path.includes('scaleUp') ? defaultScaleUpRules : (path.includes('scaleDown') ? defaultScaleDownRules : undefined);

const defaultFromScalingRules = (name: string) => (defaultContext: DefaultingContext): JsonValue | undefined => toMappingOrEmpty(getDefaultScalingRules(defaultContext))[name];

const defaultHpaMetrics: JsonValue = [{type: 'Resource', resource: {name: 'cpu', target: {type: 'Utilization', averageUtilization: 80}}}];

const isContainerLimit = ({stored}: DefaultingContext): boolean => getStringOr(stored, 'type', '') === 'Container';

const mergePreferringFirst = (...mappings: readonly JsonValue[]): JsonValue => Object.assign({}, ...mappings.filter(isMapping).toReversed()) as JsonValue;

/** From `pkg/apis/autoscaling` and `SetDefaults_LimitRangeItem`. Verified on Kubernetes 1.37.2. */
export const scalingDefaults: FieldDefaults = {
	'HorizontalPodAutoscalerSpec.minReplicas': 1,
	'HorizontalPodAutoscalerSpec.metrics'({stored}) {
		const metrics = getFieldOrNull(stored, 'metrics');
		return isList(metrics) && metrics.length > 0 ? undefined : defaultHpaMetrics;
	},
	'HorizontalPodAutoscalerSpec.targetCPUUtilizationPercentage': 80,
	'HorizontalPodAutoscalerBehavior.scaleUp': defaultScaleUpRules,
	'HorizontalPodAutoscalerBehavior.scaleDown': defaultScaleDownRules,
	'HPAScalingRules.stabilizationWindowSeconds': defaultFromScalingRules('stabilizationWindowSeconds'),
	'HPAScalingRules.selectPolicy': 'Max',
	'HPAScalingRules.policies': defaultFromScalingRules('policies'),
	'LimitRangeItem.default': defaultContext => isContainerLimit(defaultContext) ? mergePreferringFirst(getFieldOrNull(defaultContext.stored, 'default'), getFieldOrNull(defaultContext.stored, 'max')) : undefined,
	'LimitRangeItem.defaultRequest': defaultContext => isContainerLimit(defaultContext)
		? mergePreferringFirst(...['defaultRequest', 'default', 'max', 'min'].map(name => getFieldOrNull(defaultContext.stored, name)))
		: undefined,
};
