import type {Normalizer, NormalizerContext} from '../fold.ts';
import {findGoType} from './shapes/kinds.ts';

/** A custom resource without a status subresource keeps the manifest's status, owned by the manager that applied it. */
const isStatusOwnedByRelease = ({managers, releaseManager}: NormalizerContext): boolean => managers.some(({manager, subresource, owns, ownsBelow}) =>
	manager === releaseManager && subresource === null && (owns(['status']) || ownsBelow(['status'])));

/** Controllers own the status. The API server discards any status in a manifest. */
export const statusNormalizer: Normalizer = {
	code: 'status',
	kind: 'owner',
	reason(_change, context) {
		const isStatus = context.shape[0] === 'status' && (findGoType(context.group, context.kind) !== null || !isStatusOwnedByRelease(context));
		return isStatus ? 'the status is set by controllers, not by the manifest' : null;
	},
};
