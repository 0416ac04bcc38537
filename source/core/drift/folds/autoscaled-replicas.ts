import {valueAt} from '../fields/steps.ts';
import type {ManagedEntry} from '../fields/types.ts';
import type {Fold} from '../fold.ts';
import {holdersOf} from './holders-of.ts';

/**
 * The HorizontalPodAutoscaler is matched separately: it writes to the scale subresource as `kube-controller-manager`
 * (verified on Kubernetes 1.37.2).
 */
const autoscalers = /^(?:keda|kube-downscaler|.*autoscaler)/v;

const isAutoscaler = ({manager, subresource}: ManagedEntry): boolean => (manager === 'kube-controller-manager' && subresource === 'scale') || autoscalers.test(manager);

const mayScaleToZero = ({manager}: ManagedEntry): boolean => /^(?:keda|kube-downscaler)/v.test(manager);

/**
 * Ignores the replica count if an autoscaler targets the workload or owns the field.
 *
 * Manual scaling is still drift. So is a count of zero, which disables a HorizontalPodAutoscaler, unless it was set by
 * an autoscaler that supports scaling to zero.
 */
export const autoscaledReplicas: Fold = {
	code: 'autoscaled-replicas',
	kind: 'owner',
	reason({change, live, path}, context) {
		if (context.shape.join('.') !== 'spec.replicas' || change === 'missing' || typeof live !== 'number') {
			return null;
		}

		const {ours, kind, surroundings, desired} = context;
		const name = valueAt(desired, ['metadata', 'name'])?.value;
		const scaler = typeof name === 'string' ? surroundings.scaledByAutoscaler(kind, name) : null;
		const others = holdersOf(context, path).filter(({manager}) => manager !== ours);
		const isScaled = others.length === 0 ? scaler !== null : others.every(entry => isAutoscaler(entry));
		return isScaled && (live > 0 || others.some(entry => mayScaleToZero(entry))) ? `${scaler ?? 'an autoscaler'} sets the number of replicas` : null;
	},
};
