import {isList, isMapping} from '../../record/json-kinds.ts';
import type {JsonValue} from '../../record/types.ts';
import type {Normalizer, NormalizerContext} from '../fold.ts';

const hasAggregationRule = (role: JsonValue): boolean => {
	const rule = isMapping(role) ? role['aggregationRule'] : undefined;
	const selectors = rule !== undefined && isMapping(rule) ? rule['clusterRoleSelectors'] : undefined;
	return selectors !== undefined && isList(selectors) && selectors.length > 0;
};

const isClusterRole = ({group, kind}: NormalizerContext): boolean => group === 'rbac.authorization.k8s.io' && kind === 'ClusterRole';

/** A controller overwrites the rules of an aggregated ClusterRole. Changes to `aggregationRule` are still drift. */
export const aggregatedRulesNormalizer: Normalizer = {
	code: 'aggregated-rules',
	kind: 'owner',
	reason: (_change, context) => isClusterRole(context) && context.shape[0] === 'rules' && hasAggregationRule(context.desired) && hasAggregationRule(context.live)
		? 'a controller manages the rules of an aggregated ClusterRole'
		: null,
};
