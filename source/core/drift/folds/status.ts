import type {Fold, FoldContext} from '../fold.ts';
import {rootTypeOf} from './shapes/kinds.ts';

/** A custom resource without a status subresource keeps the manifest's status, owned by the manager that applied it. */
const isStoredByOurs = ({managers, ours}: FoldContext): boolean => managers.some(({manager, subresource, owns, ownsBelow}) =>
	manager === ours && subresource === null && (owns(['status']) || ownsBelow(['status'])));

/** Controllers own the status. The API server discards any status in a manifest. */
export const status: Fold = {
	code: 'status',
	kind: 'owner',
	reason(_change, context) {
		const isStatus = context.shape[0] === 'status' && (rootTypeOf(context.group, context.kind) !== null || !isStoredByOurs(context));
		return isStatus ? 'the status is set by controllers, not by the manifest' : null;
	},
};
