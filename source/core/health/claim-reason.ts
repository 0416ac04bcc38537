import type {EventRecord} from './events.ts';
import type {HealthResult} from './types.ts';
import {reportFailed, joinReasons, formatStatusReason} from './words.ts';

/** The StorageClass and pods that explain why a PersistentVolumeClaim is unbound. */
export type PvcContext = {
	/** `spec.storageClassName`, or null if unset. */
	readonly className: string | null;
	/** The `volumeBindingMode` of the StorageClass, or null if the class does not exist. */
	readonly binding: string | null;
	/** False if StorageClasses could not be listed. */
	readonly classesKnown: boolean;
	/** Names of the pods that mount the PVC, or null if pods could not be listed. */
	readonly users: readonly string[] | null;
};

const describePendingBinding = ({className, binding, classesKnown, users}: PvcContext): string | null => {
	if (binding === 'WaitForFirstConsumer') {
		const bindingModeMessage = `StorageClass ${className ?? ''} uses WaitForFirstConsumer`;
		if (users === null) {
			return bindingModeMessage;
		}

		return users.length === 0 ? `${bindingModeMessage}, and no pod mounts the PVC yet, so this is expected` : `${bindingModeMessage}: waiting for pod ${users[0]!}${users.length > 1 ? ` or one of ${users.length - 1} others` : ''} to be scheduled`;
	}

	if (!classesKnown || binding !== null) {
		return null;
	}

	return className === null || className === ''
		? 'no StorageClass is set, so only a manually created PersistentVolume can be bound'
		: `StorageClass ${className} does not exist, so only a manually created PersistentVolume can be bound`;
};

/** Explains an unbound PVC from its StorageClass, the pods that mount it and its warning events. */
export const explainUnboundPvc = (baseHealth: HealthResult, pvc: PvcContext, warnings: readonly EventRecord[]): HealthResult => {
	if (baseHealth.status !== 'progressing') {
		return baseHealth;
	}

	const provisioningFailure = warnings.find(({reason}) => reason === 'ProvisioningFailed');
	if (provisioningFailure !== undefined) {
		return reportFailed(joinReasons(baseHealth.reason, formatStatusReason('', {reason: '', message: provisioningFailure.message}), 'unlikely to bind without intervention'));
	}

	const [newest] = warnings;
	return {...baseHealth, reason: joinReasons(baseHealth.reason, describePendingBinding(pvc), newest === undefined ? null : formatStatusReason('latest warning', newest))};
};
