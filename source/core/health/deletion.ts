import {objectAt, textAt, type ApiObject} from '../object/api-value.ts';
import {conditionsOf, hasStatus, specOf, textListAt} from './read.ts';
import type {Judgement} from './types.ts';
import {failed, joined, progressing, saying} from './words.ts';

/** Conditions that the namespace controller sets when deletion is stuck (verified on Kubernetes 1.37.2). */
const stuck = new Set(['NamespaceDeletionDiscoveryFailure', 'NamespaceDeletionGroupVersionParsingFailure', 'NamespaceDeletionContentFailure']);
const remaining = new Set(['NamespaceContentRemaining', 'NamespaceFinalizersRemaining']);

/**
 * Reports what a terminating resource is waiting for, or null if it is not being deleted.
 * kstatus treats Terminating as neither ready nor failed. The conditions of a namespace list its remaining content and
 * any deletion failures.
 */
export const judgeDeletion = (object: ApiObject): Judgement | null => {
	const metadata = objectAt(object, 'metadata');
	if ((textAt(metadata, 'deletionTimestamp') ?? '') === '') {
		return null;
	}

	const finalizers = [...textListAt(metadata, 'finalizers'), ...textListAt(specOf(object), 'finalizers').filter(name => name !== 'kubernetes')];
	const holding = finalizers.length === 0 ? '' : ` and is waiting for finalizer${finalizers.length === 1 ? '' : 's'} ${finalizers.join(', ')}`;
	const conditions = textAt(object, 'kind') === 'Namespace' ? conditionsOf(object).filter(condition => hasStatus(condition, 'True')) : [];
	const blocking = conditions.filter(({type}) => stuck.has(type));
	const reason = joined(`it is being deleted${holding}`, ...[...blocking, ...conditions.filter(({type}) => remaining.has(type))].map(condition => saying('', condition)));
	return blocking.length > 0 ? failed(reason) : progressing(reason);
};
