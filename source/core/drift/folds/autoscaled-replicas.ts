import {lookupField} from '../fields/steps.ts';
import type {ManagedFieldsEntry} from '../fields/types.ts';
import type {Normalizer} from '../fold.ts';
import {findOwningManagers} from './holders-of.ts';

/**
 * The HorizontalPodAutoscaler is matched separately: it writes to the scale subresource as `kube-controller-manager`
 * (verified on Kubernetes 1.37.2).
 */
const autoscalerManagerPattern = /^(?:keda|kube-downscaler|.*autoscaler)/v;

const isAutoscaler = ({manager, subresource}: ManagedFieldsEntry): boolean => (manager === 'kube-controller-manager' && subresource === 'scale') || autoscalerManagerPattern.test(manager);

const mayScaleToZero = ({manager}: ManagedFieldsEntry): boolean => /^(?:keda|kube-downscaler)/v.test(manager);

/**
 * Ignores the replica count if an autoscaler targets the workload or owns the field.
 *
 * Manual scaling is still drift. So is a count of zero, which disables a HorizontalPodAutoscaler, unless it was set by
 * an autoscaler that supports scaling to zero.
 */
export const autoscaledReplicasNormalizer: Normalizer = {
	code: 'autoscaled-replicas',
	kind: 'owner',
	reason({change, live, path}, context) {
		if (context.shape.join('.') !== 'spec.replicas' || change === 'missing' || typeof live !== 'number') {
			return null;
		}

		const {releaseManager, kind, clusterContext, desired} = context;
		const name = lookupField(desired, ['metadata', 'name'])?.value;
		const scaler = typeof name === 'string' ? clusterContext.scaledByAutoscaler(kind, name) : null;
		const otherOwners = findOwningManagers(context, path).filter(({manager}) => manager !== releaseManager);
		const isScaled = otherOwners.length === 0 ? scaler !== null : otherOwners.every(entry => isAutoscaler(entry));
		return isScaled && (live > 0 || otherOwners.some(entry => mayScaleToZero(entry))) ? `${scaler ?? 'an autoscaler'} sets the number of replicas` : null;
	},
};
