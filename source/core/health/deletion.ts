import {getObjectField, getStringField, type ApiObject} from '../object/api-value.ts';
import {getConditions, hasStatus, getSpec, getStringList} from './read.ts';
import type {HealthResult} from './types.ts';
import {reportFailed, joinReasons, reportProgressing, formatStatusReason} from './words.ts';

/** Conditions that the namespace controller sets when deletion is stuck (verified on Kubernetes 1.37.2). */
const deletionFailureConditions = new Set(['NamespaceDeletionDiscoveryFailure', 'NamespaceDeletionGroupVersionParsingFailure', 'NamespaceDeletionContentFailure']);
const contentRemainingConditions = new Set(['NamespaceContentRemaining', 'NamespaceFinalizersRemaining']);

/**
 * Reports what a terminating resource is waiting for, or null if it is not being deleted.
 * kstatus treats Terminating as neither ready nor failed. The conditions of a namespace list its remaining content and
 * any deletion failures.
 */
export const evaluateDeletion = (object: ApiObject): HealthResult | null => {
	const metadata = getObjectField(object, 'metadata');
	if ((getStringField(metadata, 'deletionTimestamp') ?? '') === '') {
		return null;
	}

	const finalizers = [...getStringList(metadata, 'finalizers'), ...getStringList(getSpec(object), 'finalizers').filter(name => name !== 'kubernetes')];
	const finalizerSuffix = finalizers.length === 0 ? '' : ` and is waiting for finalizer${finalizers.length === 1 ? '' : 's'} ${finalizers.join(', ')}`;
	const conditions = getStringField(object, 'kind') === 'Namespace' ? getConditions(object).filter(condition => hasStatus(condition, 'True')) : [];
	const blocking = conditions.filter(({type}) => deletionFailureConditions.has(type));
	const reason = joinReasons(`it is being deleted${finalizerSuffix}`, ...[...blocking, ...conditions.filter(({type}) => contentRemainingConditions.has(type))].map(condition => formatStatusReason('', condition)));
	return blocking.length > 0 ? reportFailed(reason) : reportProgressing(reason);
};
