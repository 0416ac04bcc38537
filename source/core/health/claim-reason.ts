import type {EventRecord} from './events.ts';
import type {Judgement} from './types.ts';
import {failed, joined, saying} from './words.ts';

/** The StorageClass and pods that explain why a PersistentVolumeClaim is unbound. */
export type ClaimContext = {
	/** `spec.storageClassName`, or null if unset. */
	readonly className: string | null;
	/** The `volumeBindingMode` of the StorageClass, or null if the class does not exist. */
	readonly binding: string | null;
	/** False if StorageClasses could not be listed. */
	readonly classesKnown: boolean;
	/** Names of the pods that mount the PVC, or null if pods could not be listed. */
	readonly users: readonly string[] | null;
};

const waitsFor = ({className, binding, classesKnown, users}: ClaimContext): string | null => {
	if (binding === 'WaitForFirstConsumer') {
		const late = `StorageClass ${className ?? ''} uses WaitForFirstConsumer`;
		if (users === null) {
			return late;
		}

		return users.length === 0 ? `${late}, and no pod mounts the PVC yet, so this is expected` : `${late}: waiting for pod ${users[0]!}${users.length > 1 ? ` or one of ${users.length - 1} others` : ''} to be scheduled`;
	}

	if (!classesKnown || binding !== null) {
		return null;
	}

	return className === null || className === ''
		? 'no StorageClass is set, so only a manually created PersistentVolume can be bound'
		: `StorageClass ${className} does not exist, so only a manually created PersistentVolume can be bound`;
};

/** Explains an unbound PVC from its StorageClass, the pods that mount it and its warning events. */
export const claimReason = (own: Judgement, claim: ClaimContext, warnings: readonly EventRecord[]): Judgement => {
	if (own.status !== 'progressing') {
		return own;
	}

	const refused = warnings.find(({reason}) => reason === 'ProvisioningFailed');
	if (refused !== undefined) {
		return failed(joined(own.reason, saying('', {reason: '', message: refused.message}), 'unlikely to bind without intervention'));
	}

	const [newest] = warnings;
	return {...own, reason: joined(own.reason, waitsFor(claim), newest === undefined ? null : saying('latest warning', newest))};
};
