import {filledTextAt, type ApiObject} from '../../object/api-value.ts';
import type {EventRecord} from '../events.ts';
import {tidy} from '../words.ts';

/** Kubelet waiting reasons for an unavailable image. `sure` means that retrying cannot help. */
export const imageReasons: ReadonlyMap<string, {readonly sure: boolean}> = new Map([
	['ErrImagePull', {sure: false}],
	['ImagePullBackOff', {sure: false}],
	['ImageInspectError', {sure: false}],
	['RegistryUnavailable', {sure: false}],
	['SignatureValidationFailed', {sure: false}],
	['InvalidImageName', {sure: true}],
	['ErrImageNeverPull', {sure: true}],
]);

/**
 * Boilerplate that precedes the cause. Newer kubelets repeat the cause in the back-off message; older ones report it
 * only in an event.
 */
const preamble = /^(?:Back-off pulling image|Failed to pull image|Failed to apply default image tag|Failed to inspect image) "[^"]*"(?:: )?|^(?:ErrImagePull|ImageInspectError|RegistryUnavailable|InvalidImageName|SignatureValidationFailed): /v;

const causeIn = (message: string): string => {
	let cause = message;
	for (let before = ''; before !== cause;) {
		before = cause;
		cause = cause.replace(preamble, '');
	}

	return cause === 'Back-off pulling image' ? '' : cause;
};

/** Takes the cause from the container's waiting state, or else from the latest image pull event. */
export const imageTrouble = (name: string, image: string, waiting: ApiObject, events: readonly EventRecord[]): string => {
	const told = events.filter(({reason, message, container}) => reason === 'Failed' && (container === null || container === name) && /^Failed to (?:pull|apply|inspect)/v.test(message));
	const cause = [causeIn(tidy(filledTextAt(waiting, 'message'))), ...told.map(({message}) => causeIn(message))].find(text => text !== '') ?? '';
	return `cannot pull image ${image}${cause === '' ? '' : `: ${cause}`}`;
};
