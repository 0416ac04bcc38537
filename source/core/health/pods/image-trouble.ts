import {getNonEmptyStringField, type ApiObject} from '../../object/api-value.ts';
import type {EventRecord} from '../events.ts';
import {normalizeStatusMessage} from '../words.ts';

/** Kubelet waiting reasons for an unavailable image. `sure` means that retrying cannot help. */
export const imagePullFailureReasons: ReadonlyMap<string, {readonly isDefinite: boolean}> = new Map([
	['ErrImagePull', {isDefinite: false}],
	['ImagePullBackOff', {isDefinite: false}],
	['ImageInspectError', {isDefinite: false}],
	['RegistryUnavailable', {isDefinite: false}],
	['SignatureValidationFailed', {isDefinite: false}],
	['InvalidImageName', {isDefinite: true}],
	['ErrImageNeverPull', {isDefinite: true}],
]);

/**
 * Boilerplate that precedes the cause. Newer kubelets repeat the cause in the back-off message; older ones report it
 * only in an event.
 */
const imageErrorPrefixPattern = /^(?:Back-off pulling image|Failed to pull image|Failed to apply default image tag|Failed to inspect image) "[^"]*"(?:: )?|^(?:ErrImagePull|ImageInspectError|RegistryUnavailable|InvalidImageName|SignatureValidationFailed): /v;

const extractImagePullCause = (message: string): string => {
	let cause = message;
	for (let before = ''; before !== cause;) {
		before = cause;
		cause = cause.replace(imageErrorPrefixPattern, '');
	}

	return cause === 'Back-off pulling image' ? '' : cause;
};

/** Takes the cause from the container's waiting state, or else from the latest image pull event. */
export const describeImagePullFailure = (name: string, image: string, waiting: ApiObject, events: readonly EventRecord[]): string => {
	const pullEvents = events.filter(({reason, message, container}) => reason === 'Failed' && (container === null || container === name) && /^Failed to (?:pull|apply|inspect)/v.test(message));
	const cause = [extractImagePullCause(normalizeStatusMessage(getNonEmptyStringField(waiting, 'message'))), ...pullEvents.map(({message}) => extractImagePullCause(message))].find(text => text !== '') ?? '';
	return `cannot pull image ${image}${cause === '' ? '' : `: ${cause}`}`;
};
